internal import PBFT

/// Both directions of the link between two nodes.
struct NodePair: Hashable, Sendable {
  let first, second: Principal

  init(_ node: Principal, _ otherNode: Principal) {
    (first, second) = (min(node, otherNode), max(node, otherNode))
  }
}

/// An action that selects a link on the Network tab.
enum NetworkAction: TabAction {
  case moveLink(Int)
  case chooseLink(NodePair)

  func perform(on tab: inout NetworkTab, _ context: inout ActionContext) {
    switch self {
    case .chooseLink(let pair): tab.link = pair
    case .moveLink(let distance):
      let pairs: [NodePair] = NetworkDrawing(scene: context.scene).networkLayout(
        context.layout.tabContent
      ).links.map(\.pair)
      let next: Int =
        (tab.link.flatMap(pairs.firstIndex) ?? (distance > 0 ? -1 : pairs.count)) + distance
      tab.link = pairs.indices.contains(next) ? pairs[next] : nil
    }
    (context.cursor.tab, context.cursor.focus) = (.network, .replicas)
  }
}
