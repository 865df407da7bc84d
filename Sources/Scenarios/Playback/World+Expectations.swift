package import Simulation

extension World {
  /// Returns whether a scenario's `expect` line with this condition passes.
  ///
  /// - Throws: `CommandError` if the condition can never hold in this cluster.
  package func check(expectation condition: Condition) throws(CommandError) -> Bool {
    try validate(condition)
    return holds(condition)
  }
}
