internal import PBFT

/// A heading of the Start tab that is closed at first, because a beginner does not need its demos.
enum DemoFolder: Hashable, Sendable, CaseIterable {
  case ruleDemos, otherProtocols

  /// Returns nil for a demo that is always listed.
  init?(of demo: DemoFile) {
    if demo.kind != .exercise, demo.group == .topic(.otherProtocols) {
      self = .otherProtocols
    } else if demo.kind == .rule {
      self = .ruleDemos
    } else {
      return nil
    }
  }

  var title: String {
    switch self {
    case .ruleDemos: "Rule demos: what fails without each rule"
    case .otherProtocols: "VR and Multi-Paxos"
    }
  }
}
