/// The points that a submission earned, with the reasons for each missed goal.
package struct Grade: Hashable, Sendable {
  /// The name of the file that was graded.
  package let name: String
  /// The student who handed in the file, if known.
  package var student: String?
  package let goals: [Goal]
  /// The line that stopped the run because it is invalid, was rejected or breaks the rules of the
  /// task.
  package internal(set) var problem: Problem?
  /// The number of commands that the submission used.
  package let commandCount: Int

  package struct Goal: Hashable, Sendable {
    package let text: String
    package let points: Int
    package let isReached: Bool
    /// The step at which the goal was reached; nil if there is no such step.
    ///
    /// For a goal that must hold throughout the run, this is instead the step at which it was
    /// violated.
    package let step: Int?
    /// The reasons why the goal was missed, as the `why` command prints them, with each cause
    /// indented under its effect.
    package let reasons: [String]
  }

  package struct Problem: Hashable, Sendable {
    package let line: Int
    package let text: String
  }

  package var points: Int { goals.reduce(0) { $0 + ($1.isReached ? $1.points : 0) } }
  package var maxPoints: Int { goals.reduce(0) { $0 + $1.points } }
  package var hasFullMarks: Bool { goals.allSatisfy(\.isReached) }
}
