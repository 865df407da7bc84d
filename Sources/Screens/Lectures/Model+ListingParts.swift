internal import Language
internal import Scenarios
internal import Simulation

/// Adds the session's questions to the list of parts, and says what the list has of the session.
extension Model {
  /// The commands of an exercise are its solution, which must not reach a handout.
  var listsQuestions: Bool { lesson?.taskStopIndex == nil }

  private var answeredInquiries: [RecordedQuestion] {
    listsQuestions ? history.recordedQuestions.filter(\.question.isAnswered) : []
  }

  var idOfCurrentQuestion: Int? { currentQuestion.flatMap { parts[key: history.key(of: $0)]?.id } }

  package mutating func recordExportOfParts(to path: String) {
    scenarioLibrary.parts.recordExport(to: path)
  }

  /// Notes that a file has this session, with its notes and questions.
  package mutating func recordSaveOfSession() {
    scenarioLibrary.parts.recordSave(of: entriesOfSession)
  }

  /// Notes that a file has this session together with the whole list.
  package mutating func recordSaveOfList() { scenarioLibrary.parts.recordSaveOfList() }

  /// Lists the outcome that has just been reached.
  mutating func listShownOutcome(of asked: AskedQuestion?) {
    guard listsQuestions, let shownOutcome else { return }
    guard let question = asked ?? endRecording(at: shownOutcome.steps.lowerBound),
      question.isAnswered
    else { return }
    let verdict: String = shownOutcome.sentences.joined(separator: " ")
    list(question, answerSteps: shownOutcome.steps, verdict: verdict)
  }

  /// Stores that a recording without a fault was run to its outcome; nil if there is no recording.
  private mutating func endRecording(at step: Int) -> AskedQuestion? {
    guard lesson == nil || hasPlainFile, recordingOnBranch != nil else { return nil }
    var question: AskedQuestion = AskedQuestion([], after: step, upTo: step, at: replica)
    question.isAnswered = true
    history.store(question)
    return question
  }

  /// If a recording leads to the question, that gets the outcome and becomes the question's part.
  mutating func list(
    _ question: AskedQuestion, answerSteps: ClosedRange<Int>, verdict: String?
  ) {
    let key: StateHash = history.key(of: question)
    let script: QuestionScript = QuestionScript(question, in: history)
    if let demo = demo(answering: question) {
      var scenario: Scenario = demo.scenarioWithoutSession
      scenario.title = script.title
      if parts[key: key] == nil { _ = scenarioLibrary.parts.add(Lecture.Part(scenario), key: key) }
      return
    }
    let recording: PartList.Entry? = recordingOnBranch
    var notes: [ListedNote] = recording.flatMap(self.notes) ?? []
    if let lastNote = notes.last, lastNote.step > answerSteps.upperBound { notes = [] }
    guard !notes.isEmpty || parts[key: key] == nil && !question.parts.isEmpty else { return }
    let scenario: Scenario = script.scenario(answeredIn: answerSteps, notes: notes)
    list(scenario, key: key, verdict: verdict, replacing: notes.isEmpty ? nil : recording?.id)
  }

  mutating func list(_ scenario: Scenario, key: StateHash, verdict: String?, replacing id: Int?) {
    if id == nil, parts.isFull { appendNotice("the list of parts is full, so this is not in it") }
    scenarioLibrary.parts.list(scenario, key: key, verdict: verdict, replacing: id)
  }

  /// Returns the rule's demo for which the session was opened, unless the question goes beyond it.
  func demo(answering question: AskedQuestion) -> Lesson? {
    question.opensSession && question.parts.count == 1 && question.followUpStart == 0 ? lesson : nil
  }

  /// The number of listed parts that are not this session's lesson, questions or recordings.
  package var partCountBeyondSession: Int { parts.entries.count - entriesOfSession.count }

  private var entriesOfSession: [PartList.Entry] {
    var copy: History = history
    var keys: Set<StateHash> = []
    for (branch, question) in answeredInquiries {
      copy.go(to: branch, step: question.end)
      keys.insert(copy.key(of: question))
    }
    return parts.entries.filter {
      keys.contains($0.key) || $0.id == teachingAids.shownEntry?.id
        || $0.notes.contains(where: teachingAids.writtenNotes.contains)
    }
  }

  /// Whether the user has written notes in this session, which only their parts show as stops.
  package var hasOwnNotes: Bool {
    // The notes that explain an attack have no screen.
    history.branches.contains { $0.notes.contains { $0.screen != nil } }
  }

  /// Whether the current branch has steps of the user's own that no part stands for.
  package var hasUnlistedRun: Bool {
    guard listsQuestions else { return false }
    let lastNote: Note? = history.notes(along: history.path(of: history.branch)).last {
      teachingAids.writtenNotes.identity(of: $0, in: history) != nil
        && $0.screen?.details[.stop] == nil
    }
    // A lesson that has gone on since that note is itself the part on the screen.
    if let lastNote, lastNote.step >= stepOfLatestStop, !(currentQuestion?.isAnswered ?? false) {
      return lastNote.step < history.step
    }
    if let question = currentQuestion {
      return !question.isAnswered || question.parts.isEmpty && idOfCurrentQuestion == nil
    }
    return teachingAids.shownEntry == nil && answeredInquiries.isEmpty && history.end > 1
  }

  /// Says how to play the questions of a session that has just been opened.
  package mutating func announceQuestions() {
    guard !answeredInquiries.isEmpty, notice == nil else { return }
    notice = Notice("\(hint(.listParts)) to play this session's questions")
  }
}

extension Lesson {
  var scenarioWithoutSession: Scenario {
    var copy: Scenario = scenario
    copy.session = nil
    return copy
  }
}
