internal import Foundation

/// A real terminal, provided by tmux and running a shell, that a test can type into and read.
///
/// tmux handles the same control sequences as other terminals. Methods such as `waitForText` poll
/// the terminal instead of sleeping for a fixed time.
public final class Tmux: Sendable {
  /// The longest time to wait for an expected state, generous enough for a busy machine.
  ///
  /// A passing test never waits this long.
  public static let timeout = Duration.seconds(20)

  public static let isInstalled = HostSystem.hasCommand("tmux")

  /// A shell without line editing, which would change the terminal's settings at each prompt.
  ///
  /// dash is preferred, because bash repairs the settings that a crashed program leaves behind.
  private static let interactiveShell =
    HostSystem.hasCommand("dash") ? "dash" : "bash --posix --norc --noediting +o history +H"

  private let socketPath = "\(HostSystem.temporaryFolder)/pbftscope-\(UUID().uuidString.prefix(8))"

  /// This terminal's `XDG_STATE_HOME`, a private folder that is deleted with the terminal.
  public var stateHome: String { socketPath + "-state" }

  /// This terminal's `XDG_CONFIG_HOME`, which holds no settings unless a test writes them.
  public var configHome: String { socketPath + "-config" }

  /// Starts a shell.
  ///
  /// `environment` holds extra arguments for `env`, such as `TERM=vt100`.
  public init(columns: Int = 80, rows: Int = 24, environment: String = "") throws {
    let shellCommand = """
      exec env -u LC_ALL -u LC_CTYPE -u NO_COLOR -u COLORFGBG -u SWIFT_BACKTRACE \
      -u ENV -u PROMPT_COMMAND HISTFILE= LANG=C.UTF-8 TERM=xterm-256color PS1='$ ' \
      XDG_STATE_HOME=\(stateHome.shellQuoted) XDG_CONFIG_HOME=\(configHome.shellQuoted) \
      env \(environment) \(Self.interactiveShell)
      """
    // Without `escape-time 0`, tmux delays each Esc to see whether it starts an escape sequence.
    try Self.shell(
      """
      SHELL=/bin/sh tmux -u -S \(socketPath.shellQuoted) -f /dev/null set -g escape-time 0 \\; \
      new-session -d -x \(columns) -y \(rows) \(shellCommand.shellQuoted) > /dev/null 2>&1
      """)
  }

  deinit {
    _ = try? tmux("kill-server")
    for path in [socketPath, stateHome, configHome] {
      try? FileManager.default.removeItem(atPath: path)
    }
  }

  // MARK: Sending input

  /// Types `text` literally, without interpreting key names.
  public func type(_ text: String) throws { try tmux("send-keys", "-l", text) }

  /// Presses the given keys in one burst.
  ///
  /// Keys are named as in tmux, such as `Enter` or `C-c`.
  public func press(_ keys: String...) throws { try tmux(["send-keys"] + keys) }

  /// Sends raw bytes to the program as terminal input.
  public func send(_ bytes: String) throws {
    try tmux(["send-keys", "-H"] + bytes.utf8.map { String($0, radix: 16) })
  }

  /// Types a command line and has the shell execute it.
  public func run(_ command: String) throws {
    try type(command)
    try press("Enter")
  }

  public func resize(columns: Int, rows: Int) throws {
    try tmux("resize-window", "-x", "\(columns)", "-y", "\(rows)")
  }

  public func paste(_ text: String) throws {
    try tmux("set-buffer", text)
    // The `-p` flag adds bracketed-paste markers if the program has enabled them.
    try tmux("paste-buffer", "-p")
  }

  /// Kills the running program and starts a fresh shell.
  public func restart() throws { try tmux("respawn-pane", "-k") }

  public func close() throws { try tmux("kill-server") }

  // MARK: Reading the terminal

  /// Returns the text on the screen, without trailing spaces or trailing empty rows.
  public func screen() throws -> String { try tmux("capture-pane", "-p") + "\n" }

  /// Returns the text on the screen, including escape sequences for colours and attributes.
  public func colouredScreen() throws -> String { try tmux("capture-pane", "-p", "-e") }

  /// Starts copying all terminal output to the file at `path`.
  public func record(to path: String) throws { try tmux("pipe-pane", "cat > \(path.shellQuoted)") }

  /// Returns the expansion of a tmux format string, such as `#{pane_pid}`.
  public func expandFormat(_ format: String) throws -> String {
    try tmux("display-message", "-p", format)
  }

  /// Returns the name of the running command, and the terminal modes that a program must restore on
  /// exit: alternate screen, cursor, mouse and keypad.
  public func terminalModes() throws -> String {
    try expandFormat(
      """
      alternate #{alternate_on} cursor #{cursor_flag} mouse #{mouse_any_flag} \
      keypad #{keypad_flag}#{keypad_cursor_flag} running #{pane_current_command}
      """)
  }

  /// Returns the terminal's `stty` settings.
  ///
  /// The `pendin` flag is left out, because macOS sets and clears it by itself.
  public func sttySettings() throws -> String {
    try Self.shell("stty -a < \(expandFormat("#{pane_tty}"))").replacing(
      #/[0-9]+ (rows|columns);|-?pendin/#, with: ""
    ).split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  /// Waits until `text` appears, and returns the whole screen.
  @discardableResult
  public func waitForText(_ text: String) async throws -> String {
    try await eventually("the screen shows “\(text)”", { try self.screen() }) { $0.contains(text) }
  }

  /// Polls `value` until it satisfies `isExpected`, and returns it; throws after ``timeout``.
  ///
  /// Most polls start tmux, so a long wait polls less often than a short one.
  @discardableResult
  public func eventually<Value>(
    _ expectation: String, _ value: () throws -> Value, until isExpected: (Value) -> Bool
  ) async throws -> Value {
    let deadline = ContinuousClock.now + Self.timeout
    var pause: Duration = .milliseconds(20)
    while true {
      let currentValue = try value()
      if isExpected(currentValue) { return currentValue }
      if ContinuousClock.now > deadline {
        throw TimeoutError(expected: expectation, found: "\(currentValue)")
      }
      try await Task.sleep(for: pause)
      pause = min(pause + .milliseconds(10), .milliseconds(100))
    }
  }

  /// The error thrown when an expected state does not appear in time, or when a shell command
  /// fails.
  public struct TimeoutError: Error, CustomStringConvertible {
    let expected: String
    let found: String
    public var description: String { "timed out waiting until \(expected); instead:\n\(found)" }

    public init(expected: String, found: String) {
      self.expected = expected
      self.found = found
    }
  }

  // MARK: Running commands

  @discardableResult
  private func tmux(_ arguments: String...) throws -> String { try tmux(arguments) }

  @discardableResult
  private func tmux(_ arguments: [String]) throws -> String {
    let words: [String] = ["tmux", "-u", "-S", socketPath] + arguments
    return try Self.output(of: words.joined(separator: " "), runProgram(words))
  }

  /// Runs a shell command and returns its output, or throws if the command fails.
  @discardableResult
  public static func shell(_ command: String) throws -> String {
    try output(of: command, runShell(command))
  }

  private static func output(of command: String, _ result: (status: Int32, output: String)) throws
    -> String
  {
    let text = result.output.trimmingSuffix { $0.isNewline }
    guard result.status == 0 else {
      throw TimeoutError(expected: "`\(command)` succeeds", found: text)
    }
    return text
  }
}

extension String {
  /// The string quoted as a single shell word.
  fileprivate var shellQuoted: String { "'" + replacing("'", with: #"'\''"#) + "'" }

  fileprivate func trimmingSuffix(while isUnwanted: (Character) -> Bool) -> String {
    var text = self[...]
    while let last = text.last, isUnwanted(last) { text.removeLast() }
    return String(text)
  }
}
