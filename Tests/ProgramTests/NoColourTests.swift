import Foundation
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `Terminal output without colour` {
    @Test(arguments: ["env NO_COLOR=1", ""])
    func `monochrome output uses bold and reverse video but no colour on any tab`(
      environment: String
    ) async throws {
      let terminal = try Tmux()
      try await terminal.waitForText("$")
      let recordingURL = FileManager.default.temporaryDirectory
        .appendingPathComponent(UUID().uuidString)
      defer { try? FileManager.default.removeItem(at: recordingURL) }
      try terminal.record(to: recordingURL.path)

      if environment.isEmpty {
        try terminal.runProgram("--theme mono")
      } else {
        try terminal.runProgram(prefix: environment)
      }
      try await terminal.waitForText("? help")
      for keys in ["llll", "L", "Q", "V", "R", "T", "C", "b"] { try terminal.type(keys) }
      try await terminal.waitForText("What if")
      try terminal.press("Escape")
      try await terminal.eventually("it is closed", terminal.screen) {
        !$0.contains("What if")
      }
      try terminal.type("q")
      try await terminal.expectExit(status: 0)

      let rawOutput = try String(decoding: Data(contentsOf: recordingURL), as: UTF8.self)
      #expect(rawOutput.contains("\u{1B}[1m") || rawOutput.contains(";1m"))
      #expect(rawOutput.contains("\u{1B}[7m") || rawOutput.contains(";7m"))
      #expect(!rawOutput.contains(#/\x1B\[([0-9;]*;)?[34][0-8](;[0-9;]*)?m/#))
    }

    @Test(arguments: [
      ("env NO_COLOR=1", "--theme dark", ""), ("", "--theme mono", "t"),
      ("env NO_COLOR=1", "", "t"),
    ])
    func `a flag or the theme key brings the colours back`(
      environment: String, arguments: String, keys: String
    ) async throws {
      let terminal = try Tmux()
      try await terminal.waitForText("$")
      try terminal.runProgram(arguments, prefix: environment)
      try await terminal.waitForText("? help")
      if !keys.isEmpty { try terminal.type(keys) }
      try await terminal.eventually("it has colours", terminal.colouredScreen) {
        $0.contains("38;5;")
      }
    }
  }
}
