package import Cells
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

  /// Plays the whole lesson and returns its error messages.
  ///
  /// Playback resumes after an error, unless the lesson is stuck: the failed attempt reached no new
  /// lesson stop (a point where the lesson waits for the user).
  package mutating func playWholeLesson() -> [String] {
    var problems: [String] = []
    while let lessonStopCountBefore = lesson?.reachedStops.count, let problem = playLesson() {
      problems.append(problem)
      if lesson?.reachedStops.count == lessonStopCountBefore { break }
    }
    return problems
  }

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

  /// Moves to a point in the history and draws the screen.
  ///
  /// `lessonStopIndex`, if given, identifies a point where the lesson waits for the user. The
  /// screen then shows the tab that the lesson selects there.
  package mutating func screenshot(at moment: Moment, stopIndex lessonStopIndex: Int?, size: Size)
    -> CellBuffer
  {
    seek(Moment(branch: moment.branch, step: max(moment.step - 1, 0)))
    let previousWorld: World = world
    seek(moment)
    (historyCache.previousWorld, preferences.showsAnimations, display.isForRecording) = (
      moment.step > 0 ? previousWorld : nil, false, true
    )
    if let lessonStopIndex {
      lesson?.lastVisitedStopIndex = lessonStopIndex
      applyLessonDisplaySettings()
    }
    _ = update(.resize(size))
    finishHistoryScans()
    notice = nil
    return draw(self, size)
  }

  /// Draws the tab that is shown at a lesson stop (a point where the lesson waits for the user).
  ///
  /// Returns nil for the Cluster, Network, Diagram and Compare tabs, because the exporters have
  /// their own drawing code for that content.
  /// Use one model for all stops, so that each continues the history scans of the one before.
  package mutating func tabScreenshot(at moment: Moment, stopIndex: Int, size: Size) -> (
    title: String, cells: CellBuffer
  )? {
    switch lesson?.displaySettingsByStop[stopIndex].tabSelection {
    case nil, .cluster, .network, .diagram, .compare: return nil
    default: seek(moment)
    }
    // The selection of an earlier stop must not decide what this one shows.
    (cursor, tabs[MessageTab.self]) = (ScreenSelection(), MessageTab())
    lesson?.lastVisitedStopIndex = stopIndex
    applyLessonDisplaySettings()
    _ = update(.resize(size))
    finishHistoryScans()
    let screen: CellBuffer = draw(self, size)
    let body: Region = BodyLayout(Scene(self)).tabContent
    let lastUsedRow: Int =
      (body.y..<body.endY).last { !screen.row($0).allSatisfy(\.isBlank) } ?? body.y
    return (tab.title, screen.rows(body.y..<lastUsedRow + 1))
  }
}
