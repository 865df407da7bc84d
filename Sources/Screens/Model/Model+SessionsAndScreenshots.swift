package import Cells
internal import Language
internal import Scenarios
package import Simulation

/// Handles file commands and shows their results.
extension Model {
  /// Replaces the history and the lesson, and keeps the display preferences.
  package mutating func open(_ history: History, _ lesson: Lesson?) {
    replace(with: Model(history: history, lesson: lesson))
  }

  /// Takes over another model's session, and keeps what belongs to the program as a whole.
  mutating func replace(with other: Model) {
    var model: Model = other
    (model.preferences, model.display, model.scenarioLibrary) = (
      preferences, display.copyForNewScenario, scenarioLibrary
    )
    model.scenarioLibrary.openFilePath = nil
    model.workQueue = WorkQueue(
      runsWorkInSlices: workQueue.runsWorkInSlices,
      isInterruptRequested: workQueue.isInterruptRequested, reportStep: workQueue.reportStep,
      pastedLines: workQueue.pastedLines, completedStepCount: workQueue.completedStepCount)
    self = model
    refreshDiagnoses()
  }

  /// The path of the open file; nil if the simulation was not started from a file.
  ///
  /// Setting it to a demo's path also selects that demo on the Start tab.
  package var openFilePath: String? {
    get { scenarioLibrary.openFilePath }
    set {
      scenarioLibrary.openFilePath = newValue
      update(StartTab.self) { $0.selectOpenFile(&$1) }
    }
  }

  /// Translates a file command, such as `save` or `open`, into the effect that the program must
  /// carry out.
  mutating func execute(_ command: FileCommand) -> UpdateEffect {
    switch command {
    case .save(let path): return .save(path)
    case .export(let path, let options): return .export(path, options)
    case .load(let path, let line): return .load(path, toLine: line)
    case .world(let configuration): return .startCluster(configuration)
    case .openAgain:
      if let id = playingPartID { return .openPart(PartList.Place(id, at: .start)) }
      return openFilePath.map { .open($0) } ?? .startCluster(world.configuration)
    case .open(let name):
      let typedName: String = name.lowercased()
      let demo: DemoFile? =
        scenarioLibrary.demos.first { $0.name.lowercased() == typedName }
        ?? scenarioLibrary.demos.first { $0.name == RenamedDemos.currentName(for: typedName) }
      return .open(demo?.path ?? name)
    }
  }
}

/// Prepares the model for screenshots that are made without a terminal.
extension Model {
  /// Shows a tab at the given screen size, without any pop-up window, notice or animation; an outcome stays.
  package mutating func show(_ newTab: Tab, at size: Size) {
    if openOutcome == nil { returnToTab() }
    preferences.showsAnimations = false
    start(on: newTab)
    notice = nil
    _ = update(.resize(size))
  }

  /// Shows `newTab` at launch, unless the simulated protocol does not support that tab.
  package mutating func start(on newTab: Tab) {
    guard newTab != tab else { return }
    do throws(InputRefusal) { _ = try perform(.showTab(newTab)) } catch { report(error) }
  }

  /// Plays the lesson up to a lesson stop, a point where it waits for the user.
  ///
  /// - Parameter lessonStopNumber: The stop to reach, counting from 1; nil plays the whole lesson.
  /// - Returns: An error message if playing fails, and otherwise nil.
  package mutating func playLesson(to lessonStopNumber: Int? = nil) -> String? {
    do throws(InputRefusal) {
      while let lesson, !lesson.isOver, lesson.reachedStops.count < lessonStopNumber ?? .max,
        !workQueue.isInterruptRequested()
      {
        try skipToNextStop()
      }
      guard let lessonStopNumber else {
        try resumeLessonAnswer(at: .max)
        return nil
      }
      // A saved session may be past the stop.
      let isReached = lesson?.reachedStops.indices.contains(lessonStopNumber - 1) ?? false
      if isReached, latestStopIndex != lessonStopNumber - 1 {
        try go(to: LessonPlace(stopsReached: lessonStopNumber, round: 0))
      }
      return nil
    } catch { return error.reason }
  }

  private mutating func skipToNextStop() throws(InputRefusal) {
    try change { model throws(InputRefusal) in
      try model.skipToEndOfStop()
      try model.moveInLesson(model.nextLessonMove)
      try model.finishJob()
      try model.updateSolution()
    }
  }

  /// Plays a short scenario to its end at once, also on a terminal.
  mutating func skipToLastStop() {
    let runsInSlices: Bool = workQueue.runsWorkInSlices
    workQueue.runsWorkInSlices = false
    _ = playLesson()
    workQueue.runsWorkInSlices = runsInSlices
  }

  /// Moves to a step of the current branch.
  package mutating func goTo(step: Int) {
    change { model in
      do throws(InputRefusal) {
        try model.performHistoryCommand(.goTo(step: step, branch: nil))
      } catch {
        model.report(error)
      }
    }
  }

  /// The title of a screenshot, for screen readers.
  package var screenshotTitle: String {
    "PBFTScope: the \(tab.title) tab, step \(history.step) of branch "
      + "\(history.branches[history.branch].name)"
  }

  /// A description of a screenshot in full sentences, for screen readers.
  package var screenshotDescription: String {
    commentary.statusReportLines.map { $0.sentenceCased + ($0.hasSuffix(".") ? "" : ".") }.joined(
      separator: " ")
  }

  /// The file name of a screenshot without its extension, such as `pbftscope-main-57-ladder`.
  package var screenshotName: String {
    "pbftscope-\(history.branches[history.branch].name)-\(history.step)-\(tab.hyphenatedTitle)"
  }
}
