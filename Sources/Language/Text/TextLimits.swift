/// Size limits on input text.
///
/// Input that exceeds a limit is rejected.
package enum TextLimits {
  /// The maximum size in bytes of a scenario, session or journal file.
  ///
  /// The limit leaves room for a typical session of a million steps.
  package static let maxFileSize: Int = 64_000_000

  /// The maximum number of lines in a file.
  ///
  /// This is enough for an autosaved session, which has fewer than four million lines even at
  /// `maxFileSize`.
  package static let maxLineCount: Int = 5_000_000

  /// The maximum number of commands in a scenario or session.
  ///
  /// It equals the default limit on the number of steps that `History` records.
  static let maxCommandCount: Int = 1_000_000

  /// The default maximum length in bytes of one line of input.
  package static let maxLineLength: Int = 1_000_000

  /// The maximum length in bytes of one line of a trace file.
  ///
  /// The limit is high because the line for a NEW-VIEW may list a replica's whole log.
  package static let maxTraceLineLength: Int = 64_000_000

  /// The maximum nesting depth of the `in` command.
  ///
  /// That command limits another command to some protocols. For example, `in vr crash R0` crashes
  /// R0 only in Viewstamped Replication.
  static let maxCommandNestingDepth: Int = 16
}
