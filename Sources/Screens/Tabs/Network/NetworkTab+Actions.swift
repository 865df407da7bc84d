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
  case moveLinkSelection(Int)
  case chooseLink(NodePair)

  func perform(on tab: inout NetworkTab, _ context: inout ActionContext) {
    switch self {
    case .chooseLink(let pair): tab.selectedLink = pair
    case .moveLinkSelection(let distance):
      let pairs: [NodePair] = NetworkDrawing(scene: context.scene).networkLayout(
        context.layout.tabContent
      ).links.map(\.pair)
      let nextIndex: Int =
        (tab.selectedLink.flatMap(pairs.firstIndex) ?? (distance > 0 ? -1 : pairs.count)) + distance
      tab.selectedLink = pairs.indices.contains(nextIndex) ? pairs[nextIndex] : nil
    }
    (context.cursor.tab, context.cursor.focus) = (.network, .replicas)
  }
}
