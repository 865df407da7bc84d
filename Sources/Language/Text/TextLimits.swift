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
  /// An autosaved session reaches `maxFileSize` first, at fewer than four million lines.
  package static let maxLineCount: Int = 5_000_000

  /// The maximum number of commands in a scenario or session.
  ///
  /// By default, `History` records at most the same number of steps.
  static let maxCommandCount: Int = 1_000_000

  /// The maximum length in bytes of a command line.
  package static let maxLineLength: Int = 1_000_000

  /// The maximum length in bytes of one line of a trace file.
  ///
  /// The limit is high because the line for a NEW-VIEW may list a replica's whole log.
  package static let maxTraceLineLength: Int = 64_000_000

  /// The maximum number of prefixes, such as `in vr`, that restrict one command to particular
  /// protocols.
  static let maxProtocolPrefixes: Int = 16
}
