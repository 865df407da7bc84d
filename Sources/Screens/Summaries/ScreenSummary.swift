package import Evidence
internal import Language
internal import Scenarios
package import Simulation

/// What a web page shows at a stop that has a `screen` line.
package struct ScreenSummary: Sendable {
  package let step: StepSummary
  /// The tab's tables or the two quorums; nil if the page's logs and diagram stand for the tab.
  package let panel: TabSummary?
  /// What the screen's diagram is about.
  package let diagram: MessageDiagram.Subject
}

extension Model {
  /// Shows a lesson's stop and describes it; nil unless the stop has a `screen` line.
  package mutating func screenSummary(at moment: Moment, stopIndex: Int, isLast: Bool)
    -> ScreenSummary?
  {
    guard lesson?.displaySettingsByStop[stopIndex].screen != nil else { return nil }
    showForExport(stopIndex, at: moment)
    useDisplaySettings(ofStop: stopIndex, isAtStop: true)
    let scene: Scene = Scene(self, highlightsSelectedReplica: false).sceneOfTab
    let quorums: OverlapDrawing? = scene.restoredQuorums.map {
      OverlapDrawing(scene: scene, overlap: $0)
    }
    let drawing = DiagramDrawing(
      scene: scene, selectedSubject: tabs[DiagramTab.self].selectedSubject)
    return ScreenSummary(
      step: StepSummary(self, isLast: isLast),
      panel: quorums?.summary ?? tabs[tab].summary(in: scene),
      diagram: drawing.shownDiagram.depictedPart)
  }
}
