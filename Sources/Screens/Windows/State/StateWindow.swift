internal import Cells
internal import PBFT
internal import Simulation

/// The window that shows the state of the selected replica or client.
struct StateWindow: ScrollingWindow {
  /// The client that a command has named, which the current tab may be unable to select.
  var namedClient: ClientID?
  /// The number of lines by which the window is scrolled.
  var scrollOffset: Int = 0
  var showsSelectedReplica: Bool { namedClient == nil }
  let showsCurrentStep: Bool = true

  private static let eventCount: Int = 20

  private func node(in scene: Scene) -> Principal {
    (namedClient ?? scene.cursor.client).map(Principal.client) ?? .replica(scene.replica)
  }

  func title(in scene: Scene) -> WindowTitle { "State of \(node(in: scene))" }

  /// Returns what the window must look up in the history: how many messages each client request has
  /// caused.
  func requiredHistoryData(in scene: Scene) -> [HistoryLookup] { [.costs] }

  func lines(for region: Region, _ scene: Scene) -> [[Span]] {
    let node: Principal = node(in: scene)
    guard case .replica(let id) = node else { return scene.stateLines(of: node) }
    let events: [[Span]] = scene.recentEvents(at: id, atMost: Self.eventCount).reversed().map {
      [Span($0.time.roundedSecondsText + " s  ", .muted), Span($0.texts[0], $0.style)]
    }
    let section: StateSection = StateSection("Recent events", events, placeholder: "none yet")
    return scene.stateLines(of: node) + section.lines(since: section)
  }
}

extension Scene {
  /// Returns a node's state, with the values that the last step changed highlighted.
  func stateLines(of node: Principal) -> [[Span]] {
    let sections: (World) -> [StateSection] =
      switch node {
      case .replica(let id): ReplicaStateDrawing(scene: self, id: id).sections
      case .client(let id): ClientStateDrawing(scene: self, id: id).sections
      }
    return zip(sections(world), sections(previousWorld)).flatMap { $0.lines(since: $1) }
  }
}
