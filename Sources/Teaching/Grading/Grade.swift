/// What a submission is worth, and why no more.
package struct Grade: Hashable, Sendable {
  /// The file that was graded.
  package let name: String
  /// Who handed it in, if that is known.
  package var student: String?
  package let goals: [Goal]
  /// What stopped it: a line that is wrong, refused or against the rules of the task.
  package internal(set) var problem: Problem?
  /// How many commands it took.
  package let commands: Int

  package struct Goal: Hashable, Sendable {
    package let text: String
    package let points: Int
    package let isReached: Bool
    /// Where it came true, or was broken; nil where neither happened.
    package let step: Int?
    /// Why it did not come true, as `why` tells it; a cause further in than what it causes.
    package let reasons: [String]
  }

  package struct Problem: Hashable, Sendable {
    package let line: Int
    package let text: String
  }

  package var points: Int { goals.reduce(0) { $0 + ($1.isReached ? $1.points : 0) } }
  package var mostPoints: Int { goals.reduce(0) { $0 + $1.points } }
  package var hasFullMarks: Bool { goals.allSatisfy(\.isReached) }
}
