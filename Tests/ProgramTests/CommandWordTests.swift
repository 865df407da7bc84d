import Cells
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens

@Suite struct `Command words in both front ends` {
  private func twoRoundsAfterCrash() throws -> HeadlessProgram {
    var program = try HeadlessProgram()
    for line in ["crash R0", "next round", "next round"] { program.command(line) }
    return program
  }

  @Test(arguments: ["undo", "undo-last", "take-back"])
  func `at the prompt, the word does what U does`(word: String) throws {
    var typed = try twoRoundsAfterCrash()
    var pressed = typed
    typed.command(word)
    pressed.type("U")
    #expect(!typed.model.world.isCrashed(ReplicaID(0)))
    #expect(typed.screen == pressed.screen)
    typed.command("redo")
    #expect(typed.model.world.isCrashed(ReplicaID(0)))
  }

  @Test(arguments: [
    ["what-if crash"], ["what-if lose new"], ["what-if 7 replicas"], ["what-if one-vote"],
    ["what-if crash", "outcome", "what-if R2 crashes during the last question"],
    ["advance R2 prepared 1", "end-view", "outcome", "play-choice 1"],
    ["crash R3", "what-if lose commit", "undo-last"],
    ["crash R3", "crash R1; crash R2", "undo-last"],
    ["crash R0; outcome; restart R0"],
    ["forward", "forward", "backward", "phase", "round", "crash R0", "back 3", "end"],
  ])
  func `the same lines give the same history`(lines: [String]) throws {
    let first = try HeadlessProgram()
    var screen = first
    var plain = first
    for line in lines {
      screen.command(line)
      #expect(!screen.model.isPromptOpen, "\(line)")
      _ = plain.enter(line)
    }
    #expect(screen.model.world.stateHash != first.model.world.stateHash)
    #expect(screen.model.world.stateHash == plain.model.world.stateHash)
    #expect(screen.commands == plain.commands)
    #expect(screen.model.history.latestQuestion == plain.model.history.latestQuestion)
  }

  @Test func `what-if lists candidates for words that it cannot read`() throws {
    var program = try HeadlessProgram()
    program.command("what-if crash zebra")
    #expect(program.commands.count == 1)
    #expect(program.screen.text.contains("the nearest entries:"))
    #expect(program.screen.text.contains("nothing was applied"))
    program.command("what-if")
    #expect(program.model.window is WhatIfWindow)
  }

  @Test func `each word of plain mode works at the prompt, or says why not`() throws {
    let start = try twoRoundsAfterCrash()
    for entry in CommandWord.entries {
      var program = start
      let example = entry.usagePattern.filter { !"[]".contains($0) }.replacing("FILE", with: "1")
      program.command(example)
      #expect(program.model.prompt.error == nil, "\(example)")
      guard program.model.isPromptOpen else { continue }
      var plain = start
      let reason = entry.difference ?? plain.enter(example)
      #expect(program.model.prompt.rejectionReason == reason, "\(example)")
    }
  }

  @Test func `a report that has no tab opens in a window`() throws {
    var screen = try twoRoundsAfterCrash()
    var plain = screen
    screen.command("cost")
    let window = try #require(screen.model.window as? TextWindow)
    #expect(window.lines.joined(separator: "\n") == plain.enter("cost"))
  }

  @Test(arguments: ["undo-last 2", "play-choice x", "what-if crash R9", "view-change 9"])
  func `a refused line stays at the prompt`(line: String) throws {
    var program = try twoRoundsAfterCrash()
    let position = program.model.history.position
    program.command(line)
    #expect(program.model.isPromptOpen && program.model.prompt.text == line)
    #expect(program.model.history.position == position)
  }

  @Test(arguments: ["rule quorom", "undo-last", "what-if zebra"])
  func `a refused word ends a paste`(line: String) throws {
    var model = try HeadlessProgram().model
    model.openPrompt("")
    _ = model.update(.paste("\(line)\ncrash R1\n"))
    #expect(model.prompt.pasteFailureNote != nil && !model.world.isCrashed(ReplicaID(1)))
  }

  @Test func `plain mode skips the commands after an outcome that fails`() throws {
    var program = try HeadlessProgram()
    program.model.open(History(Configuration(scheme: .ideal), limit: 20), nil)
    #expect(program.enter("crash R0; outcome; crash R1").hasSuffix("skipped: crash R1"))
    #expect(!program.model.world.isCrashed(ReplicaID(1)))
  }

  @Test func `next, previous and start keep their two meanings`() throws {
    var screen = try HeadlessProgram()
    screen.command("open 1")
    screen.type("   ")
    var plain = screen
    let step = screen.model.history.step
    for (word, distance) in [("next", 1), ("previous", 0)] {
      screen.command(word)
      _ = plain.enter(word)
      #expect(screen.model.history.step == step + distance)
      #expect(plain.model.latestStopIndex == 2 + distance)
    }
    screen.command("start")
    _ = plain.enter("start")
    #expect(screen.model.tab == .start && screen.model.history.step == step)
    #expect(plain.model.history.step == 0)
    screen.command("help start")
    #expect(screen.screen.text.contains("on the screen, `start` opens the Start tab"))
  }

  @Test func `plain mode says that it skips a command after a search`() throws {
    var program = try HeadlessProgram()
    let text = program.enter("crash R1", "retract 2; crash R2")
    #expect(text.contains("skipped: crash R2, because `retract 2` must be last"))
    #expect(!program.model.world.isCrashed(ReplicaID(2)))
  }
}
