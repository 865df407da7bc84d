import Foundation
import Testing
import TmuxSupport

/// Tests of the built program in a real terminal.
///
/// Each test has its own tmux, and the tests run one at a time.
@Suite(.serialized, .enabled(if: Tmux.isInstalled, "needs tmux")) struct ProgramInTerminal {}

extension Tmux {
  /// Types a command line that starts the program.
  ///
  /// The first-run tour is suppressed unless `isFirstRun` is true.
  func runProgram(
    _ arguments: String = "", prefix: String = "", isFirstRun: Bool = false
  ) throws {
    if !isFirstRun {
      let folder = stateHome + "/pbftscope"
      try FileManager.default.createDirectory(
        atPath: folder, withIntermediateDirectories: true,
        attributes: [.posixPermissions: 0o700])
      try Data().write(to: URL(fileURLWithPath: folder + "/toured"))
    }
    try run("clear; \(prefix) '\(builtProgramPath("pbftscope"))' \(arguments)")
  }

  /// Waits until the program has exited, and checks its exit status.
  func expectExit(status: Int) async throws {
    try await expectExit(of: "pbftscope", status: status)
  }
}
