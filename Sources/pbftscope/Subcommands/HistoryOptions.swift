internal import ArgumentParser
internal import Simulation

/// The command-line options that limit the number of stored steps and turn autosaving on or off.
struct HistoryOptions: ParsableArguments {
  @Option(
    help: "The maximum number of steps in the history, including alternatives that you tried.")
  var historyLimit = History.defaultLimit

  @Flag(
    inversion: .prefixedNo,
    help: "Autosave the session to a journal file for `pbftscope resume`.")
  var journal = true

  /// Returns the history limit, or throws if it is out of range.
  func validatedLimit() throws -> Int { try validatedHistoryLimit(historyLimit) }
}

/// Returns the value of `--history-limit`, or throws if it is out of range.
func validatedHistoryLimit(_ limit: Int) throws -> Int {
  guard (1...1_000_000_000).contains(limit) else {
    throw fail("--history-limit \(limit): expected a number of steps from 1 to 1000000000")
  }
  return limit
}
