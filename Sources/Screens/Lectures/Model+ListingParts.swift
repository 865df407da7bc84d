package import Language
package import Scenarios
internal import Simulation

/// Adds the session's lesson and questions to the list of parts.
extension Model {
  /// The commands of an exercise are its solution, which must not reach a handout.
  var listsQuestions: Bool { lesson?.taskStopIndex == nil }

  private var answeredInquiries: [RecordedQuestion] {
    listsQuestions ? history.recordedQuestions.filter(\.question.isAnswered) : []
  }

  var idOfCurrentQuestion: Int? { currentQuestion.flatMap { parts[key: history.key(of: $0)]?.id } }

  package mutating func adopt(_ journalled: JournalledPartList) {
    scenarioLibrary.parts = journalled.list
    teachingAids.shownEntry = journalled.shownEntry
    teachingAids.writtenNotes = journalled.writtenNotes
    guard journalled.hasNotesWithoutIdentity else { return }
    listNotesOfSession(apartFrom: Set(parts.entries.flatMap(\.part.scenario.noteTexts)))
  }

  /// Lists the lesson, the questions and the notes of a file that has just been opened.
  package mutating func listSession(from source: Lecture.Part.Source?, comments: Comments) {
    listNotesOfSession(apartFrom: [])
    let answersQuestion: Bool = history.branches[0].questions.contains(where: \.opensSession)
    if let lesson, lesson.isTaught, !answersQuestion {
      let part = Lecture.Part(lesson.scenarioWithoutSession, source: source, comments: comments)
      let id: Int? = scenarioLibrary.parts.add(lesson: part)
      teachingAids.shownEntry = id.map { PartList.ShownEntry($0, continues: false) }
      if let id { assignNotesToStops(of: lesson, in: id) }
    }
    var copy: History = history
    for (branch, question) in answeredInquiries where !parts.isFull {
      copy.go(to: branch, step: question.end)
      let nextCommand: Int? = copy.recordedCommands(after: question.end, upTo: copy.end).first?.step
      list(
        question, in: copy, answerSteps: question.end...(nextCommand.map { $0 - 1 } ?? copy.end),
        verdict: nil)
    }
  }

  package mutating func recordExportOfParts(to path: String) {
    scenarioLibrary.parts.recordExport(to: path)
  }

  /// Notes that a file has this session, with its notes and questions.
  package mutating func recordSaveOfSession() {
    scenarioLibrary.parts.recordSave(of: entriesOfSession, notes: teachingAids.writtenNotes)
  }

  /// Lists a question whose outcome has just been reached.
  mutating func listShownOutcome(of question: AskedQuestion) {
    guard listsQuestions, question.isAnswered, !question.parts.isEmpty, let shownOutcome else {
      return
    }
    guard !parts.isFull else {
      return appendNotice("the list of parts is full, so this question is not in it")
    }
    let verdict: String = shownOutcome.sentences.joined(separator: " ")
    list(question, in: history, answerSteps: shownOutcome.steps, verdict: verdict)
  }

  private mutating func list(
    _ question: AskedQuestion, in history: History, answerSteps: ClosedRange<Int>, verdict: String?
  ) {
    let key: StateHash = history.key(of: question)
    if let demo = demo(answering: question) {
      var scenario: Scenario = demo.scenarioWithoutSession
      scenario.title = QuestionScript.title(ofDemoFor: question, in: history)
      let id: Int? = parts[key: key]?.id ?? scenarioLibrary.parts.add(demo: scenario, key: key)
      if let id { assignNotesToStops(of: demo, in: id) }
      return
    }
    let notes: [(step: Int, note: ListedNote)] = notesWithoutPart(
      in: history, upTo: answerSteps.upperBound)
    guard let listed = parts[key: key] else {
      let scenario: Scenario = QuestionScript.scenario(
        asking: question, in: history, answerSteps: answerSteps, notes: notes)
      return scenarioLibrary.parts.add(question: scenario, key: key, verdict: verdict)
    }
    let stop: Int = listed.part.scenario.lessonStopLineIndices.count - 1
    for (step, note) in notes {
      let isAfterAnswer: Bool = step >= answerSteps.upperBound
      scenarioLibrary.parts.assign(
        note, to: listed.id, at: isAfterAnswer ? .afterAnswer(ofStop: stop) : .stop(stop))
    }
  }

  /// Returns the rule's demo for which the session was opened, unless the question goes beyond it.
  func demo(answering question: AskedQuestion) -> Lesson? {
    question.opensSession && question.parts.count == 1 && question.followUpStart == 0 ? lesson : nil
  }

  /// The number of listed parts that are neither this session's lesson nor one of its questions.
  package var partCountBeyondSession: Int { parts.entries.count - entriesOfSession.count }

  private var entriesOfSession: [PartList.Entry] {
    var copy: History = history
    var keys: Set<StateHash> = []
    for (branch, question) in answeredInquiries {
      copy.go(to: branch, step: question.end)
      keys.insert(copy.key(of: question))
    }
    return parts.entries.filter { keys.contains($0.key) || $0.id == teachingAids.shownEntry?.id }
  }

  /// Whether the current branch has steps of the user's own that no answered question stands for.
  package var hasUnlistedRun: Bool {
    guard listsQuestions else { return false }
    if let question = currentQuestion { return !question.isAnswered || question.parts.isEmpty }
    return teachingAids.shownEntry == nil && answeredInquiries.isEmpty && history.end > 1
  }

  /// Says how to play the questions of a session that has just been opened.
  package mutating func announceQuestions() {
    guard !answeredInquiries.isEmpty, notice == nil else { return }
    notice = Notice("\(hint(.listParts)) to play this session's questions")
  }
}

extension Lesson {
  fileprivate var scenarioWithoutSession: Scenario {
    var copy: Scenario = scenario
    copy.session = nil
    return copy
  }
}
