internal import Language
package import Scenarios
internal import Simulation

/// Adds the session's lesson, questions and notes to the list of parts.
extension Model {
  /// The commands of an exercise are its solution, which must not reach a handout.
  private var listsQuestions: Bool { lesson?.taskStopIndex == nil }

  private var answeredQuestions: [RecordedQuestion] {
    listsQuestions ? history.recordedQuestions.filter(\.question.isAnswered) : []
  }

  var idOfCurrentQuestion: Int? { currentQuestion.flatMap { parts[key: history.key(of: $0)]?.id } }

  package mutating func adopt(_ journalled: JournalledPartList) {
    scenarioLibrary.parts = journalled.list
    teachingAids.shownEntry = journalled.shownEntry
  }

  /// Lists the lesson and the questions of a file that has just been opened.
  package mutating func listSession(from source: Lecture.Part.Source?) {
    let answersQuestion: Bool = history.branches[0].questions.contains(where: \.opensSession)
    if let lesson, lesson.isTaught, !answersQuestion { list(lesson, from: source) }
    var copy: History = history
    for (branch, question) in answeredQuestions where !parts.isFull {
      copy.go(to: branch, step: question.end)
      let nextCommand: Int? = copy.recordedCommands(after: question.end, upTo: copy.end).first?.step
      list(
        question, in: copy, answerSteps: question.end...(nextCommand.map { $0 - 1 } ?? copy.end),
        verdict: nil)
    }
  }

  private mutating func list(_ lesson: Lesson, from source: Lecture.Part.Source?) {
    var scenario: Scenario = lesson.scenario
    scenario.session = nil
    let id: Int? = scenarioLibrary.parts.add(lesson: Lecture.Part(scenario, source: source))
    teachingAids.shownEntry = id.map { PartList.ShownEntry($0, continues: false) }
    guard let id, let listed = parts[id: id]?.part.scenario else { return }
    var known: Set<String> = Set(listed.noteTexts)
    for (stop, position) in lesson.stopPositionsToSave.enumerated() {
      for note in history.notes(along: history.path(of: position.branch))
      where note.step <= position.step && known.insert(note.text).inserted {
        scenarioLibrary.parts.editScenario(of: id) { $0.addNote(note.text, at: .stop(stop)) }
      }
    }
  }

  /// Lists a question whose outcome has just been reached.
  mutating func listShownOutcome(of question: AskedQuestion) {
    guard listsQuestions, question.isAnswered, !question.parts.isEmpty, let shownOutcome else {
      return
    }
    guard !parts.isFull else {
      return appendNotice("the list of parts is full, so this question is not in it")
    }
    let verdict: String = shownOutcome.paragraphs.joined(separator: " ")
    list(question, in: history, answerSteps: shownOutcome.steps, verdict: verdict)
  }

  private mutating func list(
    _ question: AskedQuestion, in history: History, answerSteps: ClosedRange<Int>, verdict: String?
  ) {
    let key: StateHash = history.key(of: question)
    guard parts[key: key] == nil else { return }
    // The steps before a question may be those of other parts too, and a note belongs to one of them.
    let known: Set<String> = Set(parts.entries.flatMap(\.part.scenario.noteTexts))
    let notes: [Note] = history.notes(along: history.path(of: history.branch)).filter {
      $0.step <= answerSteps.upperBound
        && ($0.step > question.followUpStart || !known.contains($0.text))
    }
    let scenario: Scenario = QuestionScript.scenario(
      asking: question, in: history, answerSteps: answerSteps, notes: notes)
    scenarioLibrary.parts.add(Lecture.Part(scenario), key: key, verdict: verdict)
  }

  /// Puts the note at the current step into its part; a question that is listed later takes its own.
  mutating func listNote(_ text: String, replacing old: String?) {
    let owner: (id: Int, place: Scenario.NotePlace)? = ownerOfNote
    if let old {
      let holders: [Int] = parts.entries.filter { $0.part.scenario.noteTexts.contains(old) }.map(
        \.id)
      if let id = holders.first(where: { $0 == owner?.id }) ?? holders.last {
        return scenarioLibrary.parts.editScenario(of: id) { $0.replaceNote(old, with: text) }
      }
    }
    guard let owner, !text.isEmpty else { return }
    scenarioLibrary.parts.editScenario(of: owner.id) { $0.addNote(text, at: owner.place) }
  }

  private var ownerOfNote: (id: Int, place: Scenario.NotePlace)? {
    if listsQuestions, let question = currentQuestion, !question.parts.isEmpty {
      return placeOfNote(in: question)
    }
    guard lesson != nil, let id = teachingAids.shownEntry?.id else {
      let next: AskedQuestion? = history.branches[history.branch].questions.first {
        $0.isAnswered && $0.followUpStart >= history.step
      }
      return next.flatMap(placeOfNote)
    }
    let stop: Int = latestStopIndex ?? 0
    guard let answer = currentLessonAnswer else { return (id, .stop(stop)) }
    return (
      id, answer.isAtEnd ? .afterAnswer(ofStop: stop) : .duringAnswer(ofStop: stop, at: world.now)
    )
  }

  private func placeOfNote(in question: AskedQuestion) -> (id: Int, place: Scenario.NotePlace)? {
    guard let entry = parts[key: history.key(of: question)] else { return nil }
    let stop: Int = entry.part.scenario.lessonStopLineIndices.count - 1
    if shownOutcome != nil || history.step == history.end {
      return (entry.id, .afterAnswer(ofStop: stop))
    }
    let isAtQuestion: Bool = history.step <= history.firstPause(in: question)
    return (entry.id, isAtQuestion ? .stop(stop) : .duringAnswer(ofStop: stop, at: world.now))
  }

  /// The number of listed parts that are neither this session's lesson nor one of its questions.
  package var partCountBeyondSession: Int {
    var copy: History = history
    var keys: Set<StateHash> = []
    for (branch, question) in answeredQuestions {
      copy.go(to: branch, step: question.end)
      keys.insert(copy.key(of: question))
    }
    return parts.entries.count { !keys.contains($0.key) && $0.id != teachingAids.shownEntry?.id }
  }

  /// Whether the current branch has steps of the user's own that no answered question stands for.
  package var hasUnlistedRun: Bool {
    guard listsQuestions else { return false }
    if let question = currentQuestion { return !question.isAnswered || question.parts.isEmpty }
    return teachingAids.shownEntry == nil && answeredQuestions.isEmpty && history.end > 1
  }

  /// Says how to play the questions of a session that has just been opened.
  package mutating func announceQuestions() {
    guard !answeredQuestions.isEmpty, notice == nil else { return }
    notice = Notice("\(hint(.listParts)) to play this session's questions")
  }
}
