import TmuxSupport

/// Launches `TerminalProbe`, the helper program that these tests run in a terminal.
enum ProbeProgram {
  static let path = builtProgramPath("TerminalProbe")

  /// Starts the `TerminalProbe` helper program in a new terminal, and waits for its first frame.
  static func startInTerminal(
    columns: Int = 80, rows: Int = 24, environment: String = "", options: String = ""
  ) async throws -> Tmux {
    let terminal = try Tmux(columns: columns, rows: rows, environment: environment)
    try terminal.runProbe(options)
    try await terminal.waitForText("probe \(columns)x\(rows)")
    return terminal
  }
}

extension Tmux {
  /// Types a command line that starts the `TerminalProbe` helper program.
  func runProbe(_ options: String = "", prefix: String = "") throws {
    try run("clear; \(prefix) '\(ProbeProgram.path)' \(options)")
  }

  /// Waits until the probe program has exited, and checks its exit status.
  func expectExit(status: Int) async throws {
    try await expectExit(of: "TerminalProbe", status: status)
  }

  /// Returns the probe program's process ID, or nil if it is not running.
  func probeProcessID() throws -> Int32? { try processID(of: "TerminalProbe") }
}
