internal import ArgumentParser
internal import Cells
internal import Language
internal import Platform
internal import Scenarios
internal import Screens
internal import Simulation

/// `pbftscope notes [SESSION]`: shows the speaker notes of a lesson that is running in another
/// terminal.
struct NotesCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "notes",
    abstract: "Show a lesson's speaker notes in a second terminal.",
    discussion: """
      The notes follow a lesson or lecture that is open in another terminal, by reading its autosaved journal. They \
      include the right answers and the next stop, and the class does not see them. Press Ctrl-C to quit.
      """)

  @Argument(
    help: "A lecture, or a journal from `resume --list`. Default: the newest journal.",
    completion: .file())
  var session: String?

  @Flag(help: "Print the current notes and exit.")
  var once = false

  func run() throws {
    let start = ContinuousClock.now
    var shownText = ""
    let redrawsInPlace = isatty(STDOUT_FILENO) == 1 && !once
    while true {
      let notes = try currentNotes()
      if notes.text != shownText {
        shownText = notes.text
        if !redrawsInPlace { try LineWriter.print(text: shownText, wrapsOnTerminal: true) }
      }
      if once { return }
      if redrawsInPlace {
        let elapsedMinutes = Int(start.duration(to: .now).components.seconds) / 60
        let plannedMinutesText = notes.minutes.map { " of \($0)" } ?? ""
        let page: String = StandardStreams.wrapped(
          escapingControlsExceptNewlines(shownText), for: STDOUT_FILENO)
        // Move the cursor to the top left and clear the screen, so that the notes do not scroll.
        if StandardStreams.writeUnescaped(
          "\u{1b}[H\u{1b}[2J\(page)\n\n\(elapsedMinutes)\(plannedMinutesText) minutes\n",
          on: STDOUT_FILENO) != nil
        {
          return
        }
      }
      usleep(300_000)
    }
  }

  /// Returns the current speaker notes, and the planned duration.
  ///
  /// Each part of a lecture has a journal of its own, so the newest one is looked up each time.
  private func currentNotes() throws -> (text: String, minutes: Int?) {
    let newest: String? = StateFolder()?.journals.first?.path
    guard let path = session ?? newest else {
      throw fail(
        "no lesson is open; open one in another terminal, for example with pbftscope 1-normal-case")
    }
    var run: SessionFile.LoadedRun = try SessionFile.loadOrExit(path)
    let lecture: (value: Lecture, path: String)? = run.lecture
    if let lecture, let newest,
      let journal = try? SessionFile.load(
        newest, limit: History.defaultLimit, toLine: nil, partialLoadCommand: String.init),
      journal.journalledParts?.list.lecturePath == lecture.path
    {
      run = journal
    }
    guard let lesson = run.lesson else { return ("no lesson is open in \(path)", nil) }
    var model: Model = Model(history: run.history, lesson: lesson)
    model.listParts(of: run)
    var scenario: Scenario = run.scenario
    scenario.session = nil
    scenario.title = model.partHeading ?? scenario.title
    let savedStop: Int? = run.session?.screen?.details[.stop].flatMap { $0 > 0 ? $0 - 1 : nil }
    do throws(LanguageError) {
      var notes = SpeakerNotes(
        try LessonOutline(scenario), at: savedStop ?? lesson.latestStopIndex(in: run.history))
      guard let id = model.playingPartID else { return (notes.text, scenario.metadata.minutes) }
      notes.nextPart = model.parts.neighbour(1, of: id)?.part.title
      return (notes.text, lecture?.value.metadata.minutes)
    } catch {
      throw fail("\(path): \(error)")
    }
  }
}

/// The teacher's notes for the current lesson stop (a point where the lesson waits) and for the
/// next one.
struct SpeakerNotes {
  let outline: LessonOutline
  /// The zero-based index of the latest point at which the lesson stopped to wait; nil if it has
  /// not stopped yet.
  let lessonStopIndex: Int?
  /// The title of the part that follows in a lecture.
  var nextPart: String?

  init(_ outline: LessonOutline, at lessonStopIndex: Int?) {
    (self.outline, self.lessonStopIndex) = (outline, lessonStopIndex)
  }

  var text: String {
    let lessonStopCount = outline.lessonStops.count
    var lines = [outline.scenario.title ?? "A lesson"]
    if let lessonStopIndex, lessonStopIndex < lessonStopCount {
      lines.append("stop \(lessonStopIndex + 1) of \(lessonStopCount)")
      lines += describe(outline.lessonStops[lessonStopIndex])
    } else if lessonStopIndex == nil {
      lines.append("before stop 1 of \(lessonStopCount)")
    }
    let nextLessonStopIndex = lessonStopIndex.map { $0 + 1 } ?? 0
    if nextLessonStopIndex < lessonStopCount {
      lines += ["", "next:"] + describe(outline.lessonStops[nextLessonStopIndex]).map { "  \($0)" }
    } else {
      lines += ["", nextPart.map { "next part: \($0)" } ?? "the lesson ends here"]
    }
    return lines.joined(separator: "\n")
  }

  private func describe(_ stop: LessonOutline.LessonStop) -> [String] {
    var lines = stop.text.isEmpty ? [] : ["\"\(stop.text)\""]
    lines += stop.notes.map { "* \($0)" } + stop.answerTexts
    if let question = stop.question {
      lines += question.listedChoices
      let solution = stop.solution ?? revealedSolution(to: question)
      if let solution {
        lines.append("answer: \(question.correctAnswerText(solution))")
        lines += solution.explanationTexts
      }
    }
    if let studentTask = stop.assignment, !studentTask.solution.isEmpty {
      lines.append("one solution: \(studentTask.solution.map(\.text).joined(separator: "; "))")
    }
    return lines
  }

  /// Returns the solution that the lesson shows for `question`; nil if the lesson never shows one.
  private func revealedSolution(to question: Question) -> Solution? {
    outline.lessonStops.first { $0.question == question && $0.solution != nil }?.solution
  }
}
