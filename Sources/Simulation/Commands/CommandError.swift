/// The error for a command that cannot be performed in the current state of the simulation.
public struct CommandError: Error, Hashable, Sendable, CustomStringConvertible {
  /// What is wrong, in a sentence without a full stop.
  public let reason: String
  /// What would help, or empty.
  public let help: String

  public init(_ reason: String, help: String = "") {
    self.reason = reason
    self.help = help
  }

  public var description: String { help.isEmpty ? reason : "\(reason); \(help)" }
}

/// What was found possible when a command was checked, once more: nothing has happened since.
func checked<Value>(_ find: @autoclosure () throws(CommandError) -> Value) -> Value {
  do throws(CommandError) {
    return try find()
  } catch {
    preconditionFailure("it was checked, and is refused now: \(error)")
  }
}
