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
