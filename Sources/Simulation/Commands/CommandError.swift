/// The error for a command that cannot be performed in the current state of the simulation.
public struct CommandError: Error, Hashable, Sendable, CustomStringConvertible {
  /// A description of the problem, as a sentence without a full stop.
  public let reason: String
  /// Advice on how to fix the problem, or an empty string.
  public let help: String

  public init(_ reason: String, help: String = "") {
    self.reason = reason
    self.help = help
  }

  public var description: String { help.isEmpty ? reason : "\(reason); \(help)" }
}

/// Returns the result of a lookup that cannot fail, because it succeeded when the command was
/// validated.
///
/// Like `try!`, this traps if the lookup throws. The simulation must not have changed since the
/// validation.
func assumingValidated<Value>(_ lookup: @autoclosure () throws(CommandError) -> Value) -> Value {
  do throws(CommandError) {
    return try lookup()
  } catch {
    preconditionFailure("it was checked, and is refused now: \(error)")
  }
}
