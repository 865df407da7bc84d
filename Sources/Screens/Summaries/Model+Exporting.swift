package import Cells
internal import Evidence
package import Explanations
internal import Language
internal import Scenarios
package import Simulation

/// Lets exporters move through a finished run and capture the screen.
extension Model {
  /// The main simulation's history, followed by the history of each other protocol that runs the
  /// same scenario for comparison.
  package var comparedHistories: [History] {
    [history]
      + (comparesProtocols ? tabs[CompareTab.self].otherProtocolSimulations.map(\.history) : [])
  }

  /// One event formatter for each history in ``comparedHistories``.
  ///
  /// A request has the same letter (A, B, …) in all the formatters.
  package var formattersPerProtocol: [EventFormatter] { scenesPerProtocol.map(\.formatter) }

  /// The data needed to draw each protocol's simulation, in the order of ``comparedHistories``.
  var scenesPerProtocol: [Scene] {
    var model: Model = self
    model.cursor.tab = .cluster
    return comparesProtocols
      ? CompareDrawing(scene: Scene(model), tab: tabs[CompareTab.self]).comparedScenes
      : [Scene(model)]
  }

  /// Words the texts for a lecture's audience, as the screen does when it plays a part.
  package mutating func markAsExportedPart() { teachingAids.isExportedPart = true }

  /// Moves to the given branch and step, without preparing the tabs for drawing.
  ///
  /// To move and then draw the screen, call `screenshot`.
  package mutating func seek(_ moment: Moment) {
    if moment.branch == history.branch {
      history.seek(moment.step)
    } else {
      history.go(to: moment.branch, step: moment.step)
    }
    historyCache.previousWorld = nil
    if comparesProtocols { update(CompareTab.self) { $0.synchronise(with: $1.scene) } }
  }

  /// Adds the messages up to the current step, which every summary would otherwise collect anew.
  package mutating func updateMessageLog() { historyCache.messages.update(from: history) }

  /// Moves to a point in the history and draws the screen.
  ///
  /// `lessonStopIndex`, if given, identifies a point where the lesson waits for the user. The
  /// screen then shows the tab that the lesson selects there. With a note, it shows that note's screen.
  package mutating func screenshot(
    at moment: Moment, stopIndex lessonStopIndex: Int?, note: Note? = nil, size: Size
  ) -> CellBuffer {
    seek(Moment(branch: moment.branch, step: max(moment.step - 1, 0)))
    let previousWorld: World = world
    seek(moment)
    (historyCache.previousWorld, preferences.showsAnimations, display.isForRecording) = (
      moment.step > 0 ? previousWorld : nil, false, true
    )
    presentation.returnToScript()
    if let lessonStopIndex {
      presentation.visitStop(lessonStopIndex)
      applyLessonDisplaySettings()
    }
    guard let screen = note?.screen, !screen.isScripted else { return finishedScreen(size) }
    // The steps after the note do not keep its screen.
    var copy: Model = self
    copy.presentation.leaveScript()
    copy.show(screen.picture)
    return copy.finishedScreen(size)
  }

  private mutating func finishedScreen(_ size: Size) -> CellBuffer {
    _ = update(.resize(size))
    finishHistoryScans()
    notice = nil
    return draw(self, size)
  }

  /// Returns the tables that a lesson stop shows; nil if its tab has none.
  package mutating func tabSummary(at moment: Moment, stopIndex: Int) -> TabSummary? {
    let settings: LessonDisplaySettings? = lesson?.displaySettingsByStop[stopIndex]
    if let picture = settings?.picture {
      return StopPictureDrawing(scene: Scene(self), picture: picture).summary
    }
    let pointsAtOverlap: Bool = settings?.highlights.contains(.cluster(.overlap)) ?? false
    let tabHasTables: Bool =
      switch settings?.tabSelection {
      case nil, .cluster, .network, .diagram, .ladder, .compare: false
      case .timeline, .quorums, .viewChange, .message, .rules: true
      }
    guard pointsAtOverlap || tabHasTables else { return nil }
    showForExport(stopIndex, at: moment)
    let scene: Scene = Scene(self, highlightsSelectedReplica: false)
    var summary: TabSummary? = scene.pointedOverlap?.summary ?? tabs[tab].summary(in: scene)
    // The notes could give away the answer to an open question.
    if !mayShow.answers {
      summary?.notes.removeAll { !$0.contains(where: \.style.isHighlighted) }
    }
    return summary
  }

  /// Goes to a lesson's stop, and prepares its tab.
  mutating func showForExport(_ stopIndex: Int, at moment: Moment) {
    seek(moment)
    // The selection of an earlier stop must not decide what this one shows.
    cursor = ScreenSelection()
    tabs[MessageTab.self] = MessageTab()
    teachingAids.exportedLessonDisplay = nil
    presentation.visitStop(stopIndex)
    applyLessonDisplaySettings()
    _ = update(.resize(minimumScreenSize))
    finishHistoryScans()
  }

  /// Applies a lesson stop's display settings to the summaries, and its highlights if `isAtStop`.
  package mutating func useDisplaySettings(ofStop index: Int, isAtStop: Bool) {
    // A mere list of commands is shown as free play.
    guard let lesson, lesson.isTaught else { return teachingAids.exportedLessonDisplay = nil }
    let settings: LessonDisplaySettings = lesson.displaySettingsByStop[index]
    teachingAids.exportedLessonDisplay = isAtStop ? settings : settings.withoutHighlights
  }
}
