package import Language
package import PBFT

/// What a lesson shows at a stop: the tab, the selected replica, the text size and the highlights.
package struct LessonDisplay: Hashable, Sendable {
  package private(set) var tabSelection: TabSelection?
  package private(set) var replica: ReplicaID?
  package private(set) var isBig: Bool?
  /// The highlighted targets, which are cleared at the lesson's next stop.
  package private(set) var pointers: [HighlightTarget] = []

  fileprivate mutating func take(_ statement: Scenario.Statement) {
    switch statement {
    case .lesson(.show(let tabSelection)): self.tabSelection = tabSelection
    case .lesson(.focus(let replica)): self.replica = replica
    case .lesson(.big(let isOn)): isBig = isOn
    case .lesson(.point(let pointer?)): pointers.append(pointer)
    case .lesson(.point(nil)): pointers = []
    default: break
    }
  }
}

extension Scenario {
  /// The indices of the lines at which the lesson pauses.
  package var stops: [Int] { lines.indices.filter { lines[$0].statement.isStop } }

  /// What the lesson shows when it stops at a line, or after the last line at the end of the
  /// scenario.
  package func display(at stop: Int) -> LessonDisplay {
    var stage = LessonDisplay()
    for (place, line) in lines.enumerated().prefix(stop + 1) {
      if place > 0, lines[place - 1].statement.isStop { stage.take(.lesson(.point(nil))) }
      stage.take(line.statement)
    }
    return stage
  }
}
