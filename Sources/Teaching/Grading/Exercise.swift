package import Language
internal import PBFT
package import Scenarios
package import Simulation

/// A page with a task, played up to the moment at which it hands over.
package struct Exercise: Sendable {
  package let title: String
  package let assignment: Assignment
  /// The cluster as the learner gets it.
  package let history: History
  let script: Script

  /// How far a submission may go: what takes more never ends, or might as well not.
  package static let mostSteps = 20_000

  /// Plays a page up to its task.
  ///
  /// - Parameters:
  ///   - script: The page.
  ///   - seed: The seed of its world, in place of its own.
  /// - Throws: `LanguageError` for a page without a task, or one that does not get there.
  package init(_ script: Script, seed: UInt64? = nil) throws(LanguageError) {
    guard let (line, assignment) = script.exercise, !assignment.goals.isEmpty else {
      throw LanguageError(
        line: 1, column: 1, problem: "this scenario has no task with a goal",
        expected: "lines such as `task \"…\"` and `goal R1 executed 1`")
    }
    var before = script
    before.lines = Array(script.lines[..<line])
    before.session = nil
    if let seed { before.configuration.seed = seed }
    // A submission cannot tell the difference, and real signatures take nearly all of the time.
    before.configuration.scheme = .ideal
    var player = Player(before, limit: 10 * Self.mostSteps)
    try player.play()
    if let failed = player.outcomes.first(where: { !$0.held }) {
      throw LanguageError(
        line: failed.line, column: 1,
        problem: "`\(failed.text)` failed before the task started: \(failed.failure ?? "")")
    }
    title = script.title ?? "exercise"
    self.assignment = assignment
    self.script = script
    history = player.history
  }
}
