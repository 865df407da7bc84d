#if os(Linux)
  import Foundation
  import Testing
  import TmuxSupport

  @testable import pbftscope

  extension RealProgram {
    /// Tests the program's query for the terminal's background colour, with and without a reply.
    @Suite struct `Detecting the terminal's background colour` {
      private static let question = "\u{1B}]11;?\u{1B}\\\u{1B}[c"
      /// The reply to the device-attributes query, which follows the colour query and which every
      /// terminal supports.
      private static let kind = "\u{1B}[?62;22c"
      private static let (dark, light) = ("48;5;234m", "48;5;231m")

      private func started(
        _ arguments: [String] = [], _ environment: [String: String] = [:]
      ) throws -> (PseudoTerminal, Scratch) {
        let scratch = try Scratch()
        let terminal = try #require(
          PseudoTerminal(
            arguments + ["--no-tour", "--no-journal"], of: builtProgram("pbftscope"), columns: 80,
            rows: 24,
            state: scratch.path,
            environment: ["COLORFGBG": "", "COLORTERM": ""].merging(environment) { $1 }))
        return (terminal, scratch)
      }

      @Test(arguments: [("ffff/ffff/ffff", light), ("1e1e/1e1e/1e1e", dark)])
      func `the background colour that the terminal reports selects the theme`(colour: String, paper: String) throws {
        let (terminal, _) = try started()
        #expect(terminal.read(for: Tmux.patience, until: Self.question))
        terminal.type("\u{1B}]11;rgb:\(colour)\u{1B}\\" + Self.kind)
        #expect(terminal.read(for: Tmux.patience, until: paper))
      }

      @Test func `a late background-colour reply is applied and is not read as key presses`() throws {
        let (terminal, _) = try started()
        #expect(terminal.read(for: Tmux.patience, until: Self.dark))
        terminal.read(for: .milliseconds(300))
        for piece in ["\u{1B}]11;rgb:ff", "ff/ffff/ff", "ff\u{1B}", "\\", Self.kind] {
          terminal.type(piece)
          terminal.read(for: .milliseconds(20))
        }
        terminal.type("t")
        #expect(terminal.read(for: Tmux.patience, until: "theme high-contrast"))
      }

      @Test func `the theme follows COLORFGBG if the terminal does not reply`() throws {
        let (terminal, _) = try started([], ["COLORFGBG": "0;15"])
        #expect(terminal.read(for: Tmux.patience, until: Self.light))
      }

      @Test func `the background colour is not queried if a theme is configured`() throws {
        let (terminal, scratch) = try started(["--theme", "dark"])
        #expect(!terminal.read(for: .seconds(1), until: "\u{1B}]11"))
        terminal.type("t")
        #expect(terminal.read(for: Tmux.patience, until: "theme light"))
        try scratch.file("theme light\n", "pbftscope/config")
        let (other, _) = try started([], ["XDG_CONFIG_HOME": scratch.path])
        #expect(!other.read(for: .seconds(1), until: "\u{1B}]11"))
        other.type("t")
        #expect(other.read(for: Tmux.patience, until: "theme high-contrast"))
      }

      @Test func `a colour reply that arrives after quitting does not reach the shell`() throws {
        let scratch = try Scratch()
        let program = builtProgram("pbftscope")
        let line =
          "'\(program)' --no-tour --no-journal; stty -icanon min 0 time 10; echo; echo =$(cat | od -An -c)="
        let terminal = try #require(
          PseudoTerminal(
            ["-c", line], of: "/bin/sh", columns: 80, rows: 24, state: scratch.path))
        #expect(terminal.read(for: Tmux.patience, until: Self.question))
        terminal.type("q")
        // The program waits up to one second for the reply to its colour query.
        terminal.read(for: .milliseconds(20))
        terminal.type("\u{1B}]11;rgb:0000/0000/0000\u{1B}\\" + Self.kind)
        #expect(terminal.read(for: Tmux.patience, until: "=="))
      }

      /// A temporary folder that is deleted when the test ends.
      private final class Scratch {
        let path = FileManager.default.temporaryDirectory
          .appendingPathComponent(UUID().uuidString).path

        init() throws { try make(path) }
        deinit { try? FileManager.default.removeItem(atPath: path) }

        private func make(_ folder: String) throws {
          try FileManager.default.createDirectory(
            atPath: folder, withIntermediateDirectories: true)
        }

        func file(_ text: String, _ name: String) throws {
          let place = URL(fileURLWithPath: "\(path)/\(name)")
          try make(place.deletingLastPathComponent().path)
          try text.write(to: place, atomically: true, encoding: .utf8)
        }
      }
    }
  }
#endif
