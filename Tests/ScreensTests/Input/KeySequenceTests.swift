import Cells
import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `Key sequences and the screens they produce` {
  @Test func `stepping back and forward again restores the same screen`() throws {
    var driver = try ScreenDriver()
    driver.press(.right)
    #expect(driver.shows("step 2/2 "))
    let screenAfterStep = driver.text
    driver.press(.pageUp, .character("l"))
    #expect(driver.text == screenAfterStep)
    driver.press(.left, .left, .left)
    #expect(driver.shows("already at the first step"))
  }

  @Test func `the ] and [ keys move forward and back through the phases of a request`() throws {
    var driver = try ScreenDriver()
    var screens: [String] = []
    while driver.model.world.clients[0].lastAcceptedReply == nil {
      screens.append(driver.textWithoutTimeline)
      driver.press(.character("]"))
      try #require(screens.count < 12)
    }
    #expect((4...6).contains(screens.count), "\(screens.count) presses")
    // Skip the first screen: it was captured before any phase began, so the [ key cannot return to
    // it.
    for screen in screens.dropFirst().reversed() {
      driver.press(.character("["))
      #expect(driver.textWithoutTimeline == screen)
    }
    driver.press(.character("["))
    #expect(driver.shows("there is no new phase before step"))
  }

  @Test
  func `pressing "c" crashes the selected replica, and pressing it again restarts the replica`()
    throws
  {
    var driver = try ScreenDriver()
    driver.press(.character("2"), .character("c"))
    #expect(driver.shows("R2 ✗ CRASHED") && driver.shows("faulty 1/1"))
    driver.press(.character("3"), .character("c"))
    #expect(driver.shows("faulty 2/1: no progress"))
    driver.press(.character("c"), .character("c"), .character("r"))
    #expect(driver.shows("R3 ✗ CRASHED") == false)
    driver.press(.character("r"))
    #expect(driver.shows("R3 is running; run `crash R3` first"))
  }

  @Test
  func `after a rewind, crashing a replica creates a history branch and keeps the original run`()
    throws
  {
    var driver = try ScreenDriver()
    driver.press(.step, times: 8)
    driver.press(.stepBack, times: 4)
    driver.press(.character("c"))
    #expect(
      driver.shows(" R0 crashed, step 6/6 ") && driver.shows("on a new branch, keeping the old one")
    )
    driver.press(.character("o"))
    #expect(driver.shows("branch 1 of 2") && driver.timeline().contains(" step 9/9 "))
    #expect(driver.model.history.end == 9)
  }

  @Test
  func `rewinding and repeating the same command does not create a duplicate history branch`()
    throws
  {
    var driver = try ScreenDriver()
    driver.press(.step, times: 8)
    driver.press(.stepBack, times: 4)
    driver.press(.character("c"), .left)
    #expect(driver.model.history.branches.count == 2)
    driver.command("goto 5 of main")
    driver.press(.character("c"))
    #expect(driver.model.history.branches.count == 2 && driver.model.history.branch == 1)
    #expect(driver.shows("already on branch \"R0 crashed\""), "\(driver.text)")
    driver.command("goto 1 of main")
    driver.command("run 130ms")
    #expect(driver.shows("already on branch main"), "\(driver.text)")
    driver.command("goto 1")
    driver.command("break R1 prepared 1")
    driver.command("run until alice/1 accepted")
    #expect(driver.shows("stopped at a breakpoint: R1 prepared 1"), "\(driver.text)")
    #expect(driver.model.world.clients[0].lastAcceptedReply == nil)
  }

  @Test func `the user can select, inspect and drop a message with the keyboard`() throws {
    var driver = try ScreenDriver()
    driver.press(.right, .down, .down, .character("M"))
    #expect(driver.model.tab == .message && driver.shows("PRE-PREPARE, v=0, n=1"))
    #expect(driver.render(80, 40).text.contains("is signed with R0's key"))
    driver.press(.escape, .character("x"))
    #expect(driver.model.world.inFlight.count == 2)
    driver.press(.down, .character("g"))
    #expect(driver.shows("R1 receives PRE-PREPARE"))
  }

  @Test func `the command prompt offers Tab completion and lets the user edit a rejected command`()
    throws
  {
    var driver = try ScreenDriver()
    driver.type(":cra")
    #expect(driver.shows("crash"))
    driver.press(.tab)
    #expect(driver.shows(": crash "))
    driver.type("R9")
    driver.press(.enter)
    #expect(driver.shows("R9"))
    driver.press(.backspace)
    driver.type("1")
    driver.press(.enter)
    #expect(driver.shows("R1 ✗ CRASHED"))
    driver.type(":q")
    #expect(driver.press(.escape) == .none)
  }

  @Test func `Esc does not quit the program, and q quits only when no pop-up window is open`()
    throws
  {
    var driver = try ScreenDriver()
    #expect(driver.press(.escape) == .none)
    driver.press(.character("p"))
    #expect(driver.press(.character("q")) == .none)
    #expect(driver.press(.character("q")) == .quit)
    #expect(driver.press(.control("c")) == .quit)
  }

  @Test func `the playback timer runs only while the simulation is playing`() throws {
    var driver = try ScreenDriver()
    #expect(driver.model.tickInterval == nil)
    driver.press(.character("."))
    #expect(driver.model.tickInterval != nil)
    let step = driver.model.history.step
    driver.tickToNextEvent()
    #expect(driver.model.history.step == step + 1)
    driver.press(.character(" "))
    #expect(driver.model.tickInterval == nil)
  }

  @Test func `an unbound key shows a notice, and pasted text is not treated as keys`() throws {
    var driver = try ScreenDriver()
    driver.press(.character("^"))
    #expect(driver.shows("\"^\" does nothing"))
    let screenBefore = driver.text
    #expect(driver.model.update(.paste("qqq")) == .none)
    #expect(driver.text == screenBefore)
    for key: Key in [.function(12), .unbound, .delete, .control("z")] { driver.press(key) }
    driver.press(.character("9"))
    #expect(driver.shows("there is no R9"))
  }

  @Test func `the Space key advances a lesson, and Backspace goes back`() throws {
    let scenario = try Scenario(
      parsing: """
        title "The normal case"
        say "A request arrives."
        request alice append x a
        stop
        say "The primary proposes it."
        run until R0 pre-prepared 1
        stop "Look at R0."
        run until alice/1 accepted
        expect executed 1
        say "Done."
        """)
    var driver = try ScreenDriver(lesson: Lesson(scenario))
    #expect(driver.words(of: "title") == "The normal case" && driver.shows("space begin"))
    driver.press(.character(" "))
    #expect(driver.showsStop("1/3 A request arrives."))
    driver.press(.character(" "))
    #expect(driver.showsStop("2/3 The primary proposes it. Look at R0."))
    driver.press(.character(" "))
    #expect(driver.showsStop("3/3 Done.") && driver.shows("A  executed"))
    driver.press(.pageDown)
    #expect(driver.shows("the lesson is over"))
    driver.press(.backspace)
    #expect(driver.showsStop("2/3 The primary"))
    driver.press(.character(" "))
    #expect(driver.showsStop("3/3 Done."))

    // Go back in the history and then crash a replica, which starts a new branch. The lesson must
    // still be able to continue on the original branch.
    driver.press(.backspace)
    driver.press(.left)
    driver.press(.character("c"))
    #expect(driver.shows("R0 crashes.") && driver.model.history.branch == 1)
    driver.press(.backspace)
    #expect(driver.showsStop("1/3 A request arrives.") && driver.model.history.step == 1)
    driver.press(.character(" "))
    #expect(driver.showsStop("2/3 The primary proposes it.") && driver.model.history.branch == 0)
  }

  @Test
  func `if the user advances the simulation mid-lesson, the lesson continues on a new branch`()
    throws
  {
    let scenario = try Scenario(
      parsing: """
        say "One."
        request alice append x a
        stop
        request bob append x b
        say "Two."
        stop "Three."
        """)
    var driver = try ScreenDriver(lesson: Lesson(scenario))
    driver.press(.character(" "))
    driver.press(.right, .right)
    driver.press(.character(" "))
    #expect(
      driver.text.containsWords(
        "the lesson continues on a new branch; your changes are on branch main (press o to switch)")
    )
    #expect(driver.showsStop("2/2 Two. Three.") && driver.model.history.branches.count == 2)
    // Going back and forward again must reuse the new branch.
    driver.press(.backspace)
    #expect(driver.showsStop("1/2 One.") && driver.model.history.step == 1)
    driver.press(.character(" "))
    #expect(driver.showsStop("2/2 Two. Three.") && driver.model.history.branch == 1)
  }

  @Test
  func `keys pressed while the help window is open do not affect the simulation`() throws {
    var driver = try ScreenDriver()
    driver.press(.character("T"))
    #expect(driver.model.tab == .timeline)
    driver.press(.character("?"))
    let world = driver.model.world
    for key: Key in [.character("c"), .character(" "), .right, .character("x")] {
      driver.press(key)
      #expect(driver.model.world == world && driver.model.activeFilter != nil)
    }
    // The first Esc closes the help window, and the second returns to the Cluster tab.
    driver.press(.escape)
    #expect(driver.model.tabTakesKeys && driver.model.tab == .timeline)
    driver.press(.escape)
    #expect(driver.model.tab == .cluster)
  }

  @Test func `the user is told when a new note replaces an existing one`() throws {
    var driver = try ScreenDriver()
    driver.press(.right)
    for text in ["first", "second"] {
      driver.press(.character("\""))
      driver.press(.control("u"))
      for character in text { driver.press(.character(character)) }
      driver.press(.enter)
      #expect(driver.model.history.note(at: driver.model.history.step) == text)
    }
    #expect(driver.shows("replaced the note \"first\""))
  }

  @Test func `the interface still works after repeated use of every keyboard shortcut except quit`()
    throws
  {
    var driver = try ScreenDriver()
    for round in 0..<Sweep.count(6) {
      for entry in KeyTable.table where entry.action != .quit {
        for key in entry.keys {
          driver.press(key)
          if driver.model.isPromptOpen { driver.press(.escape) }
          _ = driver.render(60 + round * 13, 18 + round * 5)
        }
      }
    }
    // One Esc closes a window, and one clears a search.
    driver.press(.escape, .escape, .character("C"))
    #expect(driver.shows("? help"), "\(driver.text)")
  }
}

extension Key {
  /// A key with no binding.
  fileprivate static var unbound: Key { .function(24) }
}
