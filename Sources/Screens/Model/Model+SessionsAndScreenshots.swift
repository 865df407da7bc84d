package import Cells
internal import Language
internal import Scenarios
package import Simulation

/// Handles file commands and shows their results.
extension Model {
  /// Shows a notice, such as the result of a file operation, until the next key press.
  package mutating func showNotice(_ text: String) {
    returnToTab()
    notice = Notice(text)
  }

  /// Says that the user stopped a file operation, and discards the rest of a paste.
  package mutating func showInterruption(_ text: String) {
    showNotice(text)
    cancelPastedLines()
  }

  /// Adds text to the notice that is showing, so that an error from start-up is not lost.
  mutating func appendNotice(_ text: String) {
    guard let notice else { return self.notice = Notice(text) }
    self.notice =
      notice.isError
      ? Notice(error: "\(notice.text); \(text)")
      : Notice("\(text); \(notice.text)")
  }

  mutating func showError(_ reason: String) { notice = Notice(error: reason) }

  /// Shows the report from loading a saved session.
  ///
  /// A one-line report appears as a status message, and a longer one opens a window.
  package mutating func show(report lines: [String]) {
    if lines.count > 1 {
      show(lines, titled: "About this session")
    } else if let line = lines.first {
      notice = Notice(line + (notice.map { "; " + $0.text } ?? ""))
    }
  }

  package mutating func show(_ paragraphs: [String], titled title: String) {
    window = TextWindow(title: title, lines: paragraphs, linesAreParagraphs: true)
  }

  /// Shows why a file operation failed.
  ///
  /// If the prompt is open, the error appears there, so that the user can correct the line.
  package mutating func showFileError(_ text: String) {
    if isPromptOpen {
      prompt.rejectionReason = text
    } else {
      notice = Notice(error: text)
    }
  }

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
    _ = perform(.showTab(newTab))
    notice = nil
    _ = update(.resize(size))
  }

  /// Shows `newTab` at launch, unless the simulated protocol does not support that tab.
  package mutating func start(on newTab: Tab) {
    if newTab != self.tab { _ = perform(.showTab(newTab)) }
  }

  /// Plays the lesson up to a lesson stop, a point where it waits for the user.
  ///
  /// - Parameter lessonStopNumber: The stop to reach, counting from 1; nil plays the whole lesson.
  /// - Returns: An error message if playing fails, and otherwise nil.
  package mutating func playLesson(to lessonStopNumber: Int? = nil) -> String? {
    while let lesson, !lesson.isOver, lesson.reachedStops.count < lessonStopNumber ?? .max {
      _ = update(.key(.character(" ")))
      if let notice, notice.isError { return notice.text }
    }
    if lessonStopNumber == nil { resumeLessonAnswer(at: .max) }
    guard let lessonStopNumber, let lesson,
      lesson.reachedStops.indices.contains(lessonStopNumber - 1),
      latestStopIndex != lessonStopNumber - 1
    else { return nil }
    presentation.leaveLessonAnswer()
    goTo(step: 0)
    for _ in 0..<lessonStopNumber {
      resumeLessonAnswer(at: .max)
      presentation.turn(toPage: .max)
      _ = update(.key(.character(" ")))
    }
    return notice.flatMap { $0.isError ? $0.text : nil }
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
    let stateBeforeMove = stateSnapshot
    performHistoryCommand(.goTo(step: step, branch: nil))
    updatePreviousWorld(stateBeforeMove)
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
