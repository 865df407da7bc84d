internal import Cells
internal import Language
internal import Scenarios
internal import Simulation
internal import Teaching

/// Asks the questions of a lesson or a quiz, and takes the user's answers.
extension Model {
  /// Records the user's answer to the current quiz or lesson question.
  ///
  /// In a lesson, playback then continues. Throws if there is no question, or if the lesson
  /// has already revealed the answer.
  mutating func answer(_ guess: StudentAnswer) throws(InputRefusal) {
    if teachingAids.quizSession != nil {
      teachingAids.quizSession?.recordAnswer(guess)
      return
    }
    guard let activeQuiz, let lesson, let lessonStopIndex = latestStopIndex,
      let questionDefinition = lesson.questionBlock(at: lessonStopIndex)
    else {
      throw InputRefusal("there is no question to answer here")
    }
    guard !activeQuiz.isRevealed else {
      throw InputRefusal("the answer has already been shown; \(hint(.nextLessonStop))")
    }
    self.lesson?.answers[questionDefinition.questionLineIndex, default: QuizResponse()].guess =
      guess
    try moveInLesson(nextLessonMove)
  }

  /// Handles a key press that picks a choice or starts a typed answer; returns whether the key was
  /// handled.
  mutating func beginAnswer(with key: Key) throws(InputRefusal) -> Bool {
    guard case .character(let character) = key, let activeQuiz, !activeQuiz.isRevealed,
      keys.action(for: key, on: tab) != .quit
    else { return false }
    if let choice = activeQuiz.question.choice(for: character) {
      try answer(.choice(choice))
    } else if activeQuiz.question.answerCanBegin(
      with: character, requestLabelCount: world.requestLabels.count)
    {
      openPrompt("answer \(character)")
    } else {
      return false
    }
    return true
  }

  mutating func execute(_ command: ClassroomCommand) throws(InputRefusal) -> UpdateEffect {
    // An answer that cannot be read stays at the prompt.
    if case .answer = command {} else { returnToTab() }
    switch command {
    case .ask: if !hasOpenQuestion { try askQuestionOrPromptForAnswer() }
    case .answer(let text): try answer(typed: text)
    case .showOfHands(let votesPerChoice): try recordShowOfHands(votesPerChoice)
    case .hint: try giveHint()
    case .solution: try showSolution()
    case .reset: return try resetExercise()
    case .continueLesson: return try perform(.continueOrPause)
    }
    return .none
  }

  private mutating func answer(typed text: String) throws(InputRefusal) {
    let guess: StudentAnswer?
    do throws(LanguageError) {
      guess = try activeQuiz?.question.studentAnswer(
        parsing: text, in: Vocabulary(world.configuration))
    } catch { throw .syntax(error) }
    returnToTab()
    guard let guess else { throw InputRefusal("there is no question to answer here") }
    try answer(guess)
  }

  private mutating func recordShowOfHands(_ votesPerChoice: [Int]) throws(InputRefusal) {
    guard let activeQuiz, !activeQuiz.question.choices.isEmpty, let lesson,
      let lessonStopIndex = latestStopIndex,
      let questionDefinition = lesson.questionBlock(at: lessonStopIndex)
    else {
      throw InputRefusal("there is no multiple-choice question here")
    }
    guard votesPerChoice.count <= activeQuiz.question.choices.count else {
      throw InputRefusal("the question has only \(activeQuiz.question.choices.count) choices")
    }
    self.lesson?.answers[questionDefinition.questionLineIndex, default: QuizResponse()]
      .votesPerChoice = votesPerChoice
  }

  /// Asks a quiz question about the current simulation state.
  ///
  /// If a question is still unanswered, this opens the answer prompt instead.
  mutating func askQuestionOrPromptForAnswer() throws(InputRefusal) {
    if let activeQuiz, !activeQuiz.isRevealed {
      return openPrompt("answer ")
    }
    if let unavailableReason = Quiz.unavailableReason(in: world) {
      throw InputRefusal(unavailableReason)
    }
    // Seed with the step number, so that a quiz started at a given step is reproducible.
    var session = teachingAids.quizSession ?? QuizSession(seed: UInt64(history.step), about: world)
    let hasQuestion =
      teachingAids.quizSession == nil
      ? session != nil : session?.moveToNextQuestion(about: world) == true
    teachingAids.quizSession = session
    if !hasQuestion {
      throw InputRefusal("there are no quiz questions about this step; \(hint(.continueStepping))")
    }
  }
}
