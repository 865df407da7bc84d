package import Language
package import PBFT

/// The display settings while a lesson is paused: the tab, the selected replica, the text size and
/// the highlights.
package struct LessonDisplay: Hashable, Sendable {
  package private(set) var tabSelection: TabSelection?
  package private(set) var replica: ReplicaID?
  package private(set) var isBig: Bool?
  /// The items highlighted on screen, which are cleared when the lesson continues.
  package private(set) var highlights: [HighlightTarget] = []

  fileprivate mutating func apply(_ statement: Scenario.Statement) {
    switch statement {
    case .lesson(.show(let tabSelection)): self.tabSelection = tabSelection
    case .lesson(.focus(let replica)): self.replica = replica
    case .lesson(.big(let isOn)): isBig = isOn
    case .lesson(.point(let target?)): highlights.append(target)
    case .lesson(.point(nil)): highlights = []
    default: break
    }
  }
}

extension Scenario {
  /// The indices of the lines at which the lesson pauses.
  package var stops: [Int] { lines.indices.filter { lines[$0].statement.isStop } }

  /// Returns the display settings in effect at the line with index `lineIndex`.
  ///
  /// An index past the last line gives the settings at the end of the scenario.
  package func display(at stop: Int) -> LessonDisplay {
    var display = LessonDisplay()
    for (index, line) in lines.enumerated().prefix(stop + 1) {
      if index > 0, lines[index - 1].statement.isStop { display.apply(.lesson(.point(nil))) }
      display.apply(line.statement)
    }
    return display
  }
}
