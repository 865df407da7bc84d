package import Simulation

/// The teaching aids that are active: a lesson, a quiz or the tour.
package struct TeachingAids: Sendable {
  @CopyOnWrite package internal(set) var lesson: Lesson?
  /// The quiz in progress, if any.
  @CopyOnWrite var quizSession: QuizSession?
  /// The tour for new users.
  package internal(set) var tour: Tour?
}
