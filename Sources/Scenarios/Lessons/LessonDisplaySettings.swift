package import Language
package import PBFT
package import Simulation

/// The display settings that a lesson has chosen: the tab, the selected replica, the layout and the
/// highlights.
package struct LessonDisplaySettings: Hashable, Sendable {
  package private(set) var tabSelection: TabSelection?
  package private(set) var selectedReplica: ReplicaID?
  /// Whether to use big mode, the enlarged layout for projectors; nil if the lesson does not say.
  package private(set) var isBigMode: Bool?
  /// The items highlighted on screen, which are cleared when the lesson continues.
  package private(set) var highlights: [HighlightTarget] = []
  /// The picture in place of the cluster, which is cleared with the highlights.
  package private(set) var picture: StopPicture?
  /// The screen of a `screen` line, which also lasts for only one stop.
  package private(set) var screen: ShownScreen?
  package private(set) var showsValues: Bool = false
  package private(set) var omittedParts: [OmittedPart] = []

  package init() {}

  /// A stop that only has a screen, or only selects a replica, cannot say which parts matter.
  package var showsWholeTab: Bool { screen != nil || selectedReplica != nil && highlights.isEmpty }

  /// The settings that remain in effect away from the lesson stop.
  package var withoutHighlights: LessonDisplaySettings {
    var settings: LessonDisplaySettings = self
    settings.highlights = []
    settings.picture = nil
    settings.screen = nil
    return settings
  }

  /// The settings with the tab and the replica of the stop's screen, if it has one.
  fileprivate var withTabOfScreen: LessonDisplaySettings {
    guard let screen else { return self }
    var settings: LessonDisplaySettings = self
    settings.tabSelection = TabSelection(named: screen.tab)
    settings.selectedReplica = screen.replica
    return settings
  }

  fileprivate mutating func apply(_ statement: Scenario.Statement) {
    switch statement {
    case .lesson(.show(let tabSelection)): self.tabSelection = tabSelection
    case .lesson(.focus(let replica)): self.selectedReplica = replica
    case .lesson(.bigMode(let isOn)): isBigMode = isOn
    case .lesson(.storedValues(let isOn)): showsValues = isOn
    case .lesson(.omit(let parts)): omittedParts = parts
    case .lesson(.highlight(let target?)): highlights.append(target)
    case .lesson(.highlight(nil)): highlights = []
    case .lesson(.picture(let picture)): self.picture = picture
    case .lesson(.screen(let screen)): self.screen = screen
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
      settingsByStop.append(display.withTabOfScreen)
      display = display.withoutHighlights
    }
    return settingsByStop + [display.withTabOfScreen]
  }
}
