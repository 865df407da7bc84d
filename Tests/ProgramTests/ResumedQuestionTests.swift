import Cells
import Foundation
import Language
import PBFT
import SeedSupport
import Simulation
import Testing
import TmuxSupport

@testable import Screens
@testable import pbftscope

/// The tests run one at a time, so that they leave a thread for those that wait for a terminal.
@Suite(.serialized) struct `Questions lose no work` {
  @Test func `browsing demos does not displace the user's own sessions`() throws {
    let program = try JournalledProgram()
    program.type(":note \"earlier\"\n:open again\ncO:note \"mine\"\n")
    for _ in 0...StateFolder.maxJournals { program.type("bone-vote\nU") }
    #expect(try program.stopAndResume().contains(#/noted "mine"/#))
    for _ in 0...StateFolder.maxJournals { program.type(":open one-vote\n ") }
    program.quit()
    #expect(try program.savedNotes() == ["earlier", "mine"])
  }

  @Test(arguments: ["cOb7\nOU", "b7\nU", "cb7\n", "c:open 2\n", "cb7\ncb5\nUU\nU"])
  func `resume opens the session that was on screen`(keys: String) throws {
    let program = try JournalledProgram()
    program.type(keys)
    try program.stopAndResume()
  }

  @Test(arguments: Seeds.sweep(1...8))
  func `after random questions, resume restores the screen's state and every note`(seed: UInt64)
    throws
  {
    var random = SplitMix64(seed)
    let program = try JournalledProgram()
    let actions = [
      "c", "2c", "e", "0r", "n", "O", "O", "U", "U", "U", "U\n", "lll", "h", "o", "blose new\n",
      "bquor\n", "bold timest\n", "b5\n", "bbatch\n", "b3 rep\n", "bone-vote\n", ":set K=2\n",
      ":open 2\n  ", ":open exercises/9\n ", " ",
    ]
    var notes: Set<String> = []
    for round in 1...2 {
      for index in 0..<Int.random(in: 5...20, using: &random) {
        program.type(try #require(actions.randomElement(using: &random)))
        program.loop?.model.returnToTab()
        let history = try #require(program.loop?.model.history)
        guard index % 3 == 0, history.note(at: history.step) == nil else { continue }
        program.type(":note \"\(round).\(index)\"\n")
        notes.insert("\(round).\(index)")
      }
      try program.stopAndResume()
      #expect(try program.savedNotes().isSuperset(of: notes))
    }
  }

  @Test(arguments: [
    ("b 7 enter O", "7 replicas tolerate"), ("b 3 space r e p enter", "start of the rule's demo"),
    ("b 7 enter U", "earlier session again"),
  ])
  func `the keys of a screenshot open and leave sessions`(keys: String, text: String) throws {
    let screen = try Tmux.shell(
      "'\(builtProgramPath("pbftscope"))' shot 1 --stop 1 --keys '\(keys)'")
    #expect(screen.contains(text))
  }
}

extension ProgramInTerminal {
  @Test func `after SIGKILL, resume opens the cluster that U has returned to`() async throws {
    let program = try await MirroredTerminal.launch()
    let terminal = program.terminal
    for (keys, text) in [
      ("cO", "before proposing"), ("b7\r", "new cluster;"), ("O", "7 replicas tolerate"),
      ("U", "earlier session"),
    ] {
      try terminal.type(keys)
      try await terminal.waitForText(text)
    }
    try program.kill()
    try terminal.restart()
    try terminal.runProgram("resume")
    try await terminal.waitForText("resumed the last session")
    try terminal.type("U")
    try await terminal.waitForText("undid \"the primary R0 crashes\"")
  }
}
