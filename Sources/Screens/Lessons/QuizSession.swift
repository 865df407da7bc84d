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

  var activeQuiz: ActiveQuiz {
    ActiveQuiz(
      question: currentQuestion.question,
      response: QuizResponse(
        guess: submittedAnswer, solution: submittedAnswer == nil ? nil : currentQuestion.solution))
  }
}
