import Foundation
import Testing
import TmuxSupport

@testable import pbftscope

extension ProgramInTerminal {
  /// Tests the program's query for the terminal's background colour, with and without a reply.
  @Suite struct `Detecting the terminal's background colour` {
    private static let backgroundQuery = "\u{1B}]11;?\u{1B}\\\u{1B}[c"
    /// A terminal's reply to the device-attributes query.
    ///
    /// The program sends this widely supported query right after the colour query.
    private static let deviceAttributesReply = "\u{1B}[?62;22c"
    private static let (darkBackgroundCode, lightBackgroundCode) = ("48;5;234m", "48;5;231m")

    private func launch(
      _ arguments: [String] = [], _ environment: [String: String] = [:]
    ) throws -> (PseudoTerminal, TemporaryFolder) {
      let stateFolder = try TemporaryFolder()
      let terminal = try #require(
        PseudoTerminal(
          arguments + ["--no-tour", "--no-journal"], of: builtProgramPath("pbftscope"),
          columns: 80,
          rows: 24,
          state: stateFolder.path,
          environment: ["COLORFGBG": "", "COLORTERM": ""].merging(environment) { $1 }))
      return (terminal, stateFolder)
    }

    @Test(arguments: [
      ("ffff/ffff/ffff", lightBackgroundCode), ("1e1e/1e1e/1e1e", darkBackgroundCode),
    ])
    func `the program picks a light or dark theme to match the terminal's background`(
      colour: String, backgroundCode: String
    ) throws {
      let (terminal, _) = try launch()
      #expect(terminal.read(for: Tmux.timeout, until: Self.backgroundQuery))
      terminal.type("\u{1B}]11;rgb:\(colour)\u{1B}\\" + Self.deviceAttributesReply)
      #expect(terminal.read(for: Tmux.timeout, until: backgroundCode))
    }

    @Test
    func `a late reply to the colour query sets the theme and is not mistaken for key presses`()
      throws
    {
      let (terminal, _) = try launch()
      #expect(terminal.read(for: Tmux.timeout, until: Self.darkBackgroundCode))
      terminal.read(for: .milliseconds(300))
      for piece in [
        "\u{1B}]11;rgb:ff", "ff/ffff/ff", "ff\u{1B}", "\\", Self.deviceAttributesReply,
      ] {
        terminal.type(piece)
        terminal.read(for: .milliseconds(20))
      }
      terminal.type("t")
      #expect(terminal.read(for: Tmux.timeout, until: "theme high-contrast"))
    }

    @Test(arguments: ["xterm", "screen"])
    func `a white terminal with eight colours gets the light theme`(name: String) throws {
      let (terminal, _) = try launch([], ["TERM": name])
      #expect(terminal.read(for: Tmux.timeout, until: Self.backgroundQuery))
      // `t` selects the theme after the current one.
      terminal.type("\u{1B}]11;rgb:ffff/ffff/ffff\u{1B}\\" + Self.deviceAttributesReply + "t")
      #expect(terminal.read(for: Tmux.timeout, until: "high-contrast"))
    }

    @Test func `the theme follows COLORFGBG if the terminal does not reply`() throws {
      let (terminal, _) = try launch([], ["COLORFGBG": "0;15"])
      #expect(terminal.read(for: Tmux.timeout, until: Self.lightBackgroundCode))
    }

    @Test func `the background colour is not queried if a theme is configured`() throws {
      let (terminal, stateFolder) = try launch(["--theme", "dark"])
      #expect(!terminal.read(for: .seconds(1), until: "\u{1B}]11"))
      terminal.type("t")
      #expect(terminal.read(for: Tmux.timeout, until: "theme light"))
      try stateFolder.write("theme light\n", to: "pbftscope/config")
      let (configuredTerminal, _) = try launch([], ["XDG_CONFIG_HOME": stateFolder.path])
      #expect(!configuredTerminal.read(for: .seconds(1), until: "\u{1B}]11"))
      configuredTerminal.type("t")
      #expect(configuredTerminal.read(for: Tmux.timeout, until: "theme high-contrast"))
    }

    @Test
    func `a reply to the colour query does not leak to the shell if the user has just quit`()
      throws
    {
      let stateFolder = try TemporaryFolder()
      let program = builtProgramPath("pbftscope")
      let shellCommand =
        "'\(program)' --no-tour --no-journal; stty -icanon min 0 time 10; echo; echo =$(cat | od -An -c)="
      let terminal = try #require(
        PseudoTerminal(
          ["-c", shellCommand], of: "/bin/sh", columns: 80, rows: 24, state: stateFolder.path))
      #expect(terminal.read(for: Tmux.timeout, until: Self.backgroundQuery))
      terminal.type("q")
      // Send the reply while the program is quitting. Before exiting, the program waits up to one
      // second for the reply.
      terminal.read(for: .milliseconds(20))
      terminal.type("\u{1B}]11;rgb:0000/0000/0000\u{1B}\\" + Self.deviceAttributesReply)
      #expect(terminal.read(for: Tmux.timeout, until: "=="))
    }

    /// A temporary folder that is deleted when this object is released.
    private final class TemporaryFolder {
      let path = FileManager.default.temporaryDirectory
        .appendingPathComponent(UUID().uuidString).path

      init() throws { try createFolder(path) }
      deinit { try? FileManager.default.removeItem(atPath: path) }

      private func createFolder(_ folder: String) throws {
        try FileManager.default.createDirectory(
          atPath: folder, withIntermediateDirectories: true)
      }

      func write(_ text: String, to name: String) throws {
        let url = URL(fileURLWithPath: "\(path)/\(name)")
        try createFolder(url.deletingLastPathComponent().path)
        try text.write(to: url, atomically: true, encoding: .utf8)
      }
    }
  }
}
