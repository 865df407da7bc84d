import Cells
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

/// Presses random keys, and after each one tries Space, undo, redo and Ctrl-R on a copy.
@Suite(.serialized) struct `The basic controls work after any keys` {
  /// Free play, lessons and exercises.
  private static let starts = [
    "", ":open 2\n   ", ":open exercises/9\n ", "a", ":open 9\n  ", ":open exercises/1\n ",
    "cO ", ":world protocol=vr scheme=ideal\n",
  ]
  private static let commandKeys: [Key] = "cdeufnaxgwG%r".map { .character($0) }
  private static let otherKeys: [Key] =
    "    ...bbb0123OOUUZY]}hl,yk!p'vJ?K:ACNVLQDMRT\\|/z+-#^é".map { .character($0) } + [
      .enter, .enter, .enter, .escape, .escape, .escape, .up, .down, .down, .left, .right, .right,
      .tab, .backTab, .home, .end, .pageUp, .pageDown, .backspace, .delete, .shiftLeft,
      .shiftRight, .function(9), .control("g"),
    ]

  @Test(arguments: Seeds.sweep(1...120, atLeast: Self.starts.count))
  func `Space, undo, redo and Ctrl-R keep their promises, and no key is swallowed`(seed: UInt64)
    throws
  {
    var random = SplitMix64(seed)
    let first = try HeadlessProgram()
    var program = first
    program.type(Self.starts[Int(seed) % Self.starts.count])
    var keys: [Key] = []
    var undoneCount = 0
    while keys.count < 40 || undoneCount == 0 && keys.count < 600 {
      let isTyping = program.model.isPromptOpen || program.model.activeFilter != nil
      let choices =
        isTyping && random.next() % 3 == 0
        ? [.escape] : random.next() % 3 == 0 ? Self.commandKeys : Self.otherKeys
      let key = try #require(choices.randomElement(using: &random))
      keys.append(key)
      program.model.notice = nil
      let before = program
      let effect = program.press(key)
      let screen = program.screen
      let isSwallowed = effect == .none && screen == before.screen
      var problems = [
        isSwallowed ? "the key changed nothing" : nil,
        Self.problemOfSpace(program, showing: screen),
      ]
      if Self.givesCommand(key, from: before, to: program) {
        problems.append(Self.problemOfUndo(from: before, to: program))
        undoneCount += 1
      }
      if keys.count % 4 == 0 { problems.append(Self.problemOfStartingOver(program, first: first)) }
      for case let problem? in problems {
        return fail(
          "\(problem)\nafter \(keys)\n\(before.screen.text)\n\(program.screen.text)", seed)
      }
      program.tick(Int(random.next() % 6))
    }
    #expect(undoneCount > 0)
  }

  private static func problemOfSpace(_ before: HeadlessProgram, showing screen: CellBuffer)
    -> String?
  {
    let label = screen.footer.firstMatch(of: #/space (\w+)/#).map { String($0.1) }
    var after = before
    let effect = after.press(.character(" "))
    let (old, new) = (before.model, after.model)
    let newCommands = after.commands.dropFirst(before.commands.count)
    let isRight =
      switch label {
      case "run": !old.isRunning && new.isRunning && new.history.step == old.history.step
      case "pause": old.isRunning && !new.isRunning
      case "send":
        newCommands.count == 1 && newCommands.allSatisfy { $0.hasPrefix("request ") }
          && new.isRunning == (new.world.nextEvent != nil) && old.lesson?.taskStopIndex == nil
      case "play": new.presentation.answer?.index == 0
      case "next" where old.hasSolvedTask && old.presentation.answer == nil: effect != .none
      case "start": old.isFollowingScript && !new.isFollowingScript && !new.isRunning
      case "next", "begin": stop(of: new) != stop(of: old) || new.history.step != old.history.step
      default: new.history.step == old.history.step && new.isRunning == old.isRunning
      }
    return isRight ? nil : "Space does not do what the footer says: \(label ?? "nothing")"
  }

  private static func stop(of model: Model) -> [Int?] {
    [model.presentation.answer?.index, model.latestStopIndex]
  }

  private static func givesCommand(
    _ key: Key, from before: HeadlessProgram, to after: HeadlessProgram
  ) -> Bool {
    let isMenu = before.model.window is WhatIfWindow || before.model.window is ActionsMenu
    let isCommandKey = commandKeys.contains(key) && before.model.activeQuiz == nil
    return (isCommandKey || key == .enter && isMenu)
      && after.model.history.stepCount > before.model.history.stepCount
      && after.commands.count > before.commands.count && !before.model.isPromptOpen
  }

  private static func problemOfUndo(from before: HeadlessProgram, to after: HeadlessProgram)
    -> String?
  {
    var undone = after
    undone.press(undone.model.activeFilter == nil ? .delete : .character("U"))
    // A new branch begins with a wait of microseconds.
    let step = before.model.history.step
    let waited = undone.model.world.now.microseconds - before.model.world.now.microseconds
    guard undone.commands == before.commands, undone.model.history.step <= step + 1, waited < 100,
      undone.model.history.world(at: step) == before.model.world
    else { return "U does not restore the simulation:\n\(undone.screen.text)" }
    // Until the user chooses a message, the Message tab follows the bold line, which after the new
    // branch's wait describes the last event that changed something.
    let followsBoldLine =
      before.model.tab == .message && !before.model.tabs[MessageTab.self].isMessageChosen
    guard undone.model.tab == before.model.tab,
      followsBoldLine || undone.model.selection == before.model.selection
    else { return "U does not restore the tab and the selection:\n\(undone.screen.text)" }
    guard undone.model.notice?.text.contains(":redo") == true else {
      return "U does not offer redo"
    }
    var redone = undone
    redone.model.openPrompt("redo")
    redone.press(.enter)
    guard redone.model.world == after.model.world, redone.model.tab == after.model.tab,
      redone.model.selection == after.model.selection,
      redone.model.history.branches.count == after.model.history.branches.count
    else { return "redo does not reverse U:\n\(redone.screen.text)" }
    return nil
  }

  private static func problemOfStartingOver(_ before: HeadlessProgram, first: HeadlessProgram)
    -> String?
  {
    var after = before
    after.press(.control("r"))
    var expected = first
    expected.model.display.wantsBigMode = before.model.display.wantsBigMode
    expected.model.preferences = before.model.preferences
    _ = expected.model.update(.resize(HeadlessProgram.size))
    guard after.screenOfNewSession == expected.screen else {
      return "Ctrl-R does not give the first screen:\n\(after.screen.text)"
    }
    guard before.model.history.stepCount > 1 else { return nil }
    after.press(.character("U"))
    let isBack = after.model.world == before.model.world && after.model.tab == before.model.tab
    return isBack ? nil : "U does not return after Ctrl-R:\n\(after.screen.text)"
  }
}
