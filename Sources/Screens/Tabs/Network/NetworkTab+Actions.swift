internal import Cells
internal import Explanations
internal import PBFT
internal import Simulation

/// Both directions of the link between two nodes.
struct NodePair: Hashable, Sendable {
  let first, second: Principal

  init(_ one: Principal, _ other: Principal) {
    (first, second) = (min(one, other), max(one, other))
  }
}

/// Selecting a link.
enum NetworkAction: TabAction {
  case moveLink(Int)
  case chooseLink(NodePair)

  func perform(on model: inout Model) -> UpdateEffect {
    switch self {
    case .chooseLink(let pair): model.link = pair
    case .moveLink(let distance):
      let scene: Scene = Scene(model)
      let pairs: [NodePair] = scene.networkLayout(scene.currentBodyLayout.rest).links.map(\.pair)
      let next: Int =
        (model.link.flatMap(pairs.firstIndex) ?? (distance > 0 ? -1 : pairs.count)) + distance
      model.link = pairs.indices.contains(next) ? pairs[next] : nil
    }
    (model.tab, model.focus) = (.network, .replicas)
    return .none
  }
}

extension Model {
  /// Applies a key to the selected link; false if the key has its usual meaning.
  mutating func actOnLink(_ action: Action) -> Bool {
    guard let pair = link else { return false }
    let links: LinkPattern = LinkPattern(from: pair.first, to: pair.second, bothWays: true)
    let kinds: [LinkCondition.Kind] = world.linkConditions.filter {
      $0.links.contains(where: links.matches)
    }.map(\.kind)
    switch action {
    case .delay:
      performCommand(kinds.contains(.slow) ? .heal(links) : .delay(links, by: .milliseconds(500)))
    case .drop: performCommand(kinds.contains { $0 >= .cut } ? .heal(links) : .cut(links))
    case .hold: performCommand(kinds.contains(.held) ? .heal(links) : .holdLink(links))
    case .restart: performCommand(.heal(links))
    case .focus, .nextPane, .previousPane, .up, .down:
      link = nil
      return false
    default: return false
    }
    return true
  }
}
