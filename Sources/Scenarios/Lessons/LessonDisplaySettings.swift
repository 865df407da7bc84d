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

  /// The display settings in effect at each lesson stop, followed by those at the scenario's end.
  package var displaySettingsByStop: [LessonDisplaySettings] {
    var (settingsByStop, display): ([LessonDisplaySettings], LessonDisplaySettings) = (
      [], LessonDisplaySettings()
    )
    for line in lines {
      display.apply(line.statement)
      guard line.statement.isLessonStop else { continue }
      settingsByStop.append(display)
      display.apply(.lesson(.highlight(nil)))
    }
    return settingsByStop + [display]
  }
}
