package import Language
package import PBFT

/// The display settings that a lesson has chosen: the tab, the selected replica, the layout and the
/// highlights.
package struct LessonDisplaySettings: Hashable, Sendable {
  package private(set) var tabSelection: TabSelection?
  package private(set) var selectedReplica: ReplicaID?
  /// Whether to use big mode, the enlarged layout for projectors; nil if the lesson does not say.
  package private(set) var isBigMode: Bool?
  /// The items highlighted on screen, which are cleared when the lesson continues.
  package private(set) var highlights: [HighlightTarget] = []

  fileprivate mutating func apply(_ statement: Scenario.Statement) {
    switch statement {
    case .lesson(.show(let tabSelection)): self.tabSelection = tabSelection
    case .lesson(.focus(let replica)): self.selectedReplica = replica
    case .lesson(.bigMode(let isOn)): isBigMode = isOn
    case .lesson(.highlight(let target?)): highlights.append(target)
    case .lesson(.highlight(nil)): highlights = []
    default: break
    }
  }
}

extension Scenario {
  /// The indices of the lines at which the lesson stops and waits for the user.
  package var lessonStopLineIndices: [Int] {
    lines.indices.filter { lines[$0].statement.isLessonStop }
  }

  /// Returns the display settings in effect at the line with index `lineIndex`.
  ///
  /// An index past the last line gives the settings at the end of the scenario.
  package func displaySettings(at lineIndex: Int) -> LessonDisplaySettings {
    var display = LessonDisplaySettings()
    for (index, line) in lines.enumerated().prefix(lineIndex + 1) {
      if index > 0, lines[index - 1].statement.isLessonStop {
        display.apply(.lesson(.highlight(nil)))
      }
      display.apply(line.statement)
    }
    return display
  }
}
