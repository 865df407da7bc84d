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
    completion: .file(), transform: resolveScenarioPath)
  var session: String?

  @Flag(help: "Print the current notes and exit.")
  var once = false

  private static let pollMicroseconds: UInt32 = 300_000

  func run() throws {
    let start = ContinuousClock.now
    let redrawsInPlace = isatty(STDOUT_FILENO) == 1 && !once
    var notes: (text: String, minutes: Int?)?
    var watcher = FileWatcher()
    var shownText = ""
    while true {
      // Reading a journal replays it, so that is done only after a change.
      if watcher.hasChanged(followedPaths) {
        do throws(FileError) { notes = try currentNotes() } catch {
          // A journal can be renamed or half written just when it is read.
          if notes == nil { throw fail(error.message) }
        }
      }
      let minutes = Int(start.duration(to: .now).components.seconds) / 60
      let plan = notes?.minutes.map { " of \($0)" } ?? ""
      let text = (notes?.text ?? "") + (redrawsInPlace ? "\n\n\(minutes)\(plan) minutes" : "")
      if text != shownText {
        shownText = text
        guard try show(text, inPlace: redrawsInPlace), !once else { return }
      }
      usleep(Self.pollMicroseconds)
    }
  }

  /// Returns false if the terminal can no longer be written.
  private func show(_ text: String, inPlace: Bool) throws -> Bool {
    guard inPlace else {
      try LineWriter.print(text: text, wrapsOnTerminal: true)
      return true
    }
    let page = StandardStreams.wrapped(escapingControlsExceptNewlines(text), for: STDOUT_FILENO)
    // Move the cursor to the top left and clear the screen, so that the notes do not scroll.
    return StandardStreams.writeUnescaped("\u{1b}[H\u{1b}[2J\(page)\n", on: STDOUT_FILENO) == nil
  }

  /// Every file that the notes may come from.
  private var followedPaths: [String] {
    (StateFolder()?.allPaths ?? []) + [session].compactMap(\.self)
  }

  /// Returns the session to follow, or a lecture's first part if that lecture is not open.
  ///
  /// Each part of a lecture has a journal of its own, so the newest one is looked up each time.
  private func followedRun() throws(FileError) -> (run: SessionFile.LoadedRun, path: String) {
    let newest: String? = StateFolder()?.journals.first?.path
    guard let path = session ?? newest else {
      throw FileError(
        "no lesson is open; open one in another terminal, for example with pbftscope 1-normal-case")
    }
    let run: SessionFile.LoadedRun = try SessionFile.loadWhole(path)
    guard let lecture = run.lecture, let newest, let journal = try? SessionFile.loadWhole(newest),
      journal.journalledParts?.list.lecturePath == lecture.path
    else { return (run, path) }
    return (journal, newest)
  }

  /// Returns the current speaker notes, and the planned duration.
  private func currentNotes() throws(FileError) -> (text: String, minutes: Int?) {
    let (run, path) = try followedRun()
    guard let lesson = run.lesson else { return ("no lesson is open in \(path)", nil) }
    var model: Model = Model(history: run.history, lesson: lesson)
    model.listParts(of: run)
    var scenario: Scenario = run.scenario
    scenario.session = nil
    scenario.title = model.partHeading ?? scenario.title
    let savedStop: Int? = run.session?.screen?.details[.stop].flatMap { $0 > 0 ? $0 - 1 : nil }
    do throws(LanguageError) {
      var notes = SpeakerNotes(
        try LessonOutline(scenario), at: savedStop ?? model.latestStopIndex)
      guard let id = model.playingPartID else { return (notes.text, scenario.metadata.minutes) }
      notes.nextPart = model.parts.neighbour(1, of: id)?.part.title
      return (notes.text, model.parts.lecture.metadata.minutes)
    } catch {
      throw FileError("\(path): \(error)")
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
  private func revealedSolution(to question: QuizQuestion) -> Solution? {
    outline.lessonStops.first { $0.question == question && $0.solution != nil }?.solution
  }
}
