package import Language

/// The points that a submission earned, with the reasons for each missed goal.
package struct Grade: Hashable, Sendable {
  /// The name of the file that was graded.
  package let submissionName: String
  /// The student who handed in the file, if known.
  package var student: String?
  package let goals: [Goal]
  /// The branch that was graded, if the submission is a session.
  package internal(set) var branch: String?
  /// The error that ended grading early, if any.
  ///
  /// Examples are an unreadable file, an invalid or rejected command, and a command that the
  /// exercise forbids.
  package internal(set) var submissionError: SubmissionError?
  /// The number of commands that the submission used.
  package let commandCount: Int
  /// Remarks on text that was skipped.
  package internal(set) var warnings: [LineWarning] = []
  /// Why a person should check the points; nil if they are certain.
  package internal(set) var review: Review?

  /// A doubt about what a student meant, which changes the points.
  package struct Review: Hashable, Sendable, CustomStringConvertible {
    package let line: Int
    package let reason: String
    /// The points that are recorded.
    package let points: Int
    /// The points under the other reading.
    package let otherPoints: Int

    package var description: String {
      "marked for review: line \(line): \(reason); recorded \(pluralised(points, "point")), "
        + "but it could be \(otherPoints)"
    }
  }

  package struct Goal: Hashable, Sendable {
    package let text: String
    package let points: Int
    package let isReached: Bool
    /// The simulation step at which the goal was reached, if any.
    ///
    /// For a goal that must hold throughout the run, this is instead the step at which it was
    /// violated.
    package let reachedOrViolatedStep: Int?
    /// The reasons why the goal was missed, as the `why` command prints them, with each cause
    /// indented under its effect.
    package let reasons: [String]
  }

  package struct SubmissionError: Hashable, Sendable, CustomStringConvertible {
    package let line: Int
    package let text: String

    package var description: String { "line \(line): \(text)" }
  }

  /// Marks the grade because something that was not graded could earn any number of points.
  mutating func markForReview(line: Int, reason: String) {
    review = Review(line: line, reason: reason, points: points, otherPoints: maxPoints)
  }

  package var points: Int { goals.reduce(0) { $0 + ($1.isReached ? $1.points : 0) } }
  package var maxPoints: Int { goals.reduce(0) { $0 + $1.points } }
  package var hasFullMarks: Bool { goals.allSatisfy(\.isReached) }
}
