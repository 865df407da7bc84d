internal import Scenarios
internal import Simulation
internal import Teaching

/// A running quiz: generated questions about the simulation's current state, and the user's score.
struct QuizSession: Sendable {
  private var quiz: Quiz
  private var currentQuestion: QuizItem
  private var submittedAnswer: StudentAnswer?
  private(set) var correctCount = 0
  private(set) var answeredCount = 0

  /// Starts a session with a question about the simulation's state; fails if no question applies.
  init?(seed: UInt64, about world: World) {
    var quiz = Quiz(seed: seed)
    guard let item = quiz.next(about: world) else { return nil }
    (self.quiz, self.currentQuestion) = (quiz, item)
  }

  /// Moves to the next question; returns false if there is none.
  mutating func moveToNextQuestion(about world: World) -> Bool {
    guard let next = quiz.next(about: world) else { return false }
    (currentQuestion, submittedAnswer) = (next, nil)
    return true
  }

  mutating func recordAnswer(_ guess: StudentAnswer) {
    guard self.submittedAnswer == nil else { return }
    self.submittedAnswer = guess
    answeredCount += 1
    if currentQuestion.solution.isCorrect(guess) { correctCount += 1 }
  }

  var activeQuestion: ActiveQuestion {
    ActiveQuestion(
      question: currentQuestion.question,
      response: QuestionResponse(
        guess: submittedAnswer, solution: submittedAnswer == nil ? nil : currentQuestion.solution))
  }
}

extension Model {
  /// Asks a quiz question about the current simulation state.
  ///
  /// If a question is still unanswered, this opens the answer prompt instead.
  mutating func askQuestionOrPromptForAnswer() throws(InputRefusal) {
    if let activeQuestion, !activeQuestion.isRevealed {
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
