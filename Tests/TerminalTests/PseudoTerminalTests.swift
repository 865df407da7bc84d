import Foundation
import Testing
import TmuxSupport

@testable import pbftscope

extension RealTerminalTests {
  /// Covers situations that tmux cannot produce: invalid bytes, extreme window sizes and a
  /// terminal that stops reading the program's output.
  @Suite struct `A raw pseudo-terminal` {
    /// The bytes that the `TerminalProbe` helper program or the terminal driver treats as
    /// commands, such as quit or suspend.
    private static let reservedKeyBytes = Set([3, 26, 28] + Array("qmMtAEFHOSTWX".utf8))

    @Test(arguments: ["C.UTF-8", "C"])
    func `a key press is still decoded after a stray byte or a partial UTF-8 character`(
      locale: String
    ) throws {
      let inputLogger = try InputLoggerProcess(locale: locale)
      for byte in UInt8.min...UInt8.max where !Self.reservedKeyBytes.contains(byte) {
        for prefix: [UInt8] in [[], [0xC3], [0xE4, 0xB8]] {
          inputLogger.terminal.send(prefix)
          inputLogger.terminal.read(for: .milliseconds(1))
          inputLogger.terminal.send([byte])
          inputLogger.terminal.read(for: .milliseconds(1))
          inputLogger.terminal.type("\u{1B}[C")
          try inputLogger.waitForLoggedInput("key right", after: "\(prefix) \(byte)")
        }
      }
    }

    @Test(
      .enabled(
        if: access("/usr/share/i18n/charmaps/ISO-8859-1.gz", R_OK) == 0,
        "needs the locale sources of glibc"))
    func `a Latin-1 byte is decoded as its character in a Latin-1 locale`() throws {
      let folder = FileManager.default.temporaryDirectory.path + "/\(UUID().uuidString)"
      try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
      defer { try? FileManager.default.removeItem(atPath: folder) }
      // `localedef` exits with a non-zero status to warn that this locale is incomplete.
      try Tmux.shell("localedef -i POSIX -f ISO-8859-1 '\(folder)/latin1' 2> /dev/null || true")
      let inputLogger = try InputLoggerProcess(locale: "latin1", ["LOCPATH": folder])
      inputLogger.terminal.send([0xE9])
      try inputLogger.waitForLoggedInput("key é", after: "the byte E9")
    }

    @Test func `the program survives window sizes from 0 to 65,535`() throws {
      let inputLogger = try InputLoggerProcess()
      let dimensions: [UInt16] = [
        0, 1, 2, 7, 24, 63, 80, 120, 200, 255, 256, 300, 500, 999, 1_000, 1_001, 5_000, 32_767,
        32_768,
        65_535,
      ]
      for (columns, rows) in dimensions.flatMap({ side in dimensions.map { (side, $0) } }) {
        inputLogger.resize(columns, rows)
        inputLogger.terminal.read(for: .milliseconds(1))
      }
      inputLogger.resize(80, 24)
      try inputLogger.waitForLoggedInput("resize 80x24", after: "the last size")
    }

    @Test(
      .enabled(if: HostSystem.isLinux, "needs Linux, where a process can exit with unread output"),
      arguments: [SIGTERM, SIGINT, SIGUSR1])
    func `a signal ends the program even if the terminal has stopped reading its output`(
      signal: Int32
    ) throws {
      let inputLogger = try InputLoggerProcess()
      // Each key redraws the screen, and the test never reads that output.
      for keyIndex in 0..<2_000 { inputLogger.terminal.type(keyIndex % 2 == 0 ? "\u{C}" : "a") }

      kill(inputLogger.terminal.processID, signal)

      #expect(inputLogger.terminal.terminatingSignal(within: Tmux.timeout) == signal)
    }
  }
}

/// The `TerminalProbe` helper program, running in a pseudo-terminal without a display.
///
/// The program logs each decoded input to a file.
private final class InputLoggerProcess {
  let terminal: PseudoTerminal
  private let folder: URL
  private var consumedLogByteCount = 0

  init(locale: String = "C.UTF-8", _ environment: [String: String] = [:]) throws {
    folder = FileManager.default.temporaryDirectory.appendingPathComponent(UUID().uuidString)
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    terminal = try #require(
      PseudoTerminal(
        ["--record", folder.path + "/record"], of: ProbeProgram.path, columns: 80, rows: 24,
        state: folder.path, environment: environment.merging(["LC_ALL": locale]) { $1 }))
    #expect(terminal.read(for: Tmux.timeout, until: "probe 80x24"))
  }

  deinit { try? FileManager.default.removeItem(at: folder) }

  func resize(_ columns: UInt16, _ rows: UInt16) {
    var size = winsize(ws_row: rows, ws_col: columns, ws_xpixel: 0, ws_ypixel: 0)
    _ = ioctl(terminal.masterDescriptor, UInt(TIOCSWINSZ), &size)
  }

  /// Waits until the input log has grown and ends with `line`, and throws if that takes too long.
  func waitForLoggedInput(_ line: String, after context: String) throws {
    let deadline = ContinuousClock.now + Tmux.timeout
    while ContinuousClock.now < deadline {
      let logText = (try? String(contentsOfFile: folder.path + "/record", encoding: .utf8)) ?? ""
      if logText.utf8.count > consumedLogByteCount, logText.hasSuffix(line + "\n") {
        consumedLogByteCount = logText.utf8.count
        return
      }
      terminal.read(for: .milliseconds(1))
    }
    throw Tmux.TimeoutError(expected: "\(line) is understood after \(context)", found: "nothing")
  }
}

extension PseudoTerminal {
  /// Returns the signal that ended the program, 0 if it exited normally, or nil if it is still
  /// running after `time`.
  fileprivate func terminatingSignal(within time: Duration) -> Int32? {
    let deadline = ContinuousClock.now + time
    while ContinuousClock.now < deadline {
      var status: Int32 = 0
      if waitpid(processID, &status, WNOHANG) == processID {
        hasEnded = true
        return status & 0x7F
      }
      usleep(1_000)
    }
    return nil
  }
}
