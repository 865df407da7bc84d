import Cells
import Language
import PromptLanguage
import PBFT
@testable import Screens
import Simulation
import Testing

@Suite struct `Alternative wordings of prompt commands` {
  @Test(arguments: [
    ("kill primary", "crash R0"), ("put x 1", "request alice put x 1"), ("go back", "back"),
    ("crash 1 and 2", "crash R1; crash R2"), ("set theme=light", "theme light"),
    ("send 3 requests", "request alice append x a (3 times)"), ("tab ladder", "show ladder"),
  ])
  func `typing a synonym such as "kill primary" runs its equivalent, "crash R0"`(
    line: String, expectedEcho: String
  ) throws {
    var (driver, canonicalDriver) = (try ScreenDriver(), try ScreenDriver())
    driver.command(line)
    #expect(
      driver.model.tabTakesKeys && driver.model.notice?.text == expectedEcho)
    let canonicalCommands = expectedEcho.replacing(" (3 times)", with: "")
    for _ in 0..<(canonicalCommands == expectedEcho ? 1 : 3) {
      for command in canonicalCommands.split(separator: "; ") {
        canonicalDriver.command(String(command))
      }
    }
    #expect(driver.model.history.step == canonicalDriver.model.history.step)
    #expect(driver.model.world.description == canonicalDriver.model.world.description)
    #expect(
      driver.model.tab == canonicalDriver.model.tab
        && driver.model.preferences.theme.name == canonicalDriver.model.preferences.theme.name)
  }

  @Test(arguments: [("status", "`where`"), ("view change", "`force view change`")])
  func `typing an ambiguous command shows a hint about another command the user may have meant`(
    line: String, alternative: String
  ) throws {
    var driver = try ScreenDriver()
    driver.command(line)
    #expect(driver.shows(alternative))
  }

  @Test func `the "run" command starts playback even during the introductory tour`() throws {
    var driver = try ScreenDriver()
    driver.command("tour")
    driver.command("run")
    #expect(driver.shows("running"))
  }

  @Test func `--plain mode prints the standard form of a command typed as a synonym`() throws {
    var plainModeSession = `Plain mode`.PlainModeSession(try ScreenDriver())
    for (line, echo) in [
      ("kill primary", "crash R0"), ("state 1", "state R1"), ("tab 2", "show network"),
      ("crash 1 2", "crash R1; crash R2"), ("heal R0", "restart R0"),
    ] {
      let output = plainModeSession.enter(line).output
      #expect(output.first == "read as: \(echo)" && output.count > 1, "\(output)")
    }
    let world = plainModeSession.driver.model.world
    #expect(world.machines.filter(world.isCrashed) == [ReplicaID(1), ReplicaID(2)])
    #expect(plainModeSession.enter("R3 crashed").output == ["no: R3 crashed"])
    #expect(
      plainModeSession.enter("expect not R1 tentative 1").output.joined().contains(
        "it needs tentative=on"))
    #expect(plainModeSession.enter(":q!").response == .quit)
  }

  @Test func `"crash R1 R2" fails and leaves R1 running if R2 has already crashed`() throws {
    var driver = try ScreenDriver()
    driver.command("crash R2")
    driver.command("crash R1 R2")
    #expect(driver.model.isPromptOpen && driver.shows("R2 has already crashed"))
    #expect(!driver.model.world.isCrashed(ReplicaID(1)))
  }

  @Test func `prompt commands change the theme, speed and other display settings`() throws {
    var driver = try ScreenDriver()
    for line in [
      "theme light", "speed 2x", "ascii on", "ascii on", "set nomouse", "motion off", "big on",
      "select 2", "play", "play",
    ] {
      driver.command(line)
    }
    let model = driver.model
    #expect(
      model.preferences.theme.name == "light" && model.preferences.speed == .fast
        && model.preferences.glyphs.isASCII)
    #expect(
      !model.preferences.capturesMouse && !model.preferences.showsAnimations
        && model.display.wantsBigMode
        && model.isRunning)
    #expect(model.replica == ReplicaID(2))
    driver.command("stop")
    driver.command("inspect primary")
    #expect(!driver.model.isRunning && driver.shows("State of R0"))
  }

  @Test func `prompt commands can select the themes, playback speeds and tabs`() throws {
    #expect(ScreenCommand.themes == Themes.all.map(\.name))
    var driver = try ScreenDriver()
    for (word, speed) in zip(ScreenCommand.speedLabels, Speed.allCases) {
      driver.command("pace \(word)")
      #expect(driver.model.preferences.speed == speed)
    }
    for tab in Tab.allCases.dropFirst().dropLast() {
      driver.command("next tab")
      #expect(driver.model.tab == tab)
    }
  }

  @Test(arguments: [
    ("q", UpdateEffect.quit), (":q!", .quit), ("exit", .quit),
    ("save lecture", .save("lecture.pbft")),
    ("lesson 6", .open("6")), ("screenshot", .screenshot),
  ])
  func `typed commands can quit, save the session, open a lesson and take a screenshot`(
    line: String, effect: UpdateEffect
  ) throws {
    var driver = try ScreenDriver()
    driver.type(":" + line)
    #expect(driver.press(.enter) == effect)
  }

  @Test(arguments: [true, false])
  func `the ":wq" command quits if autosave is on, and refuses to quit if it is off`(
    isAutosaved: Bool
  ) throws {
    var driver = try ScreenDriver()
    driver.model.scenarioLibrary.isAutosaved = isAutosaved
    driver.type(":wq")
    #expect((driver.press(.enter) == .quit) == isAutosaved)
  }

  @Test func `the info command does not give away the answer to an unanswered quiz question`()
    throws
  {
    var driver = try ScreenDriver()
    driver.command("info")
    #expect(driver.shows("waiting: "))
    driver.press(.escape)
    driver.command("run 200ms")
    driver.command("ask")
    driver.command("info")
    #expect(driver.shows("last event: ") && !driver.shows("waiting: "), "\(driver.text)")
  }

  @Test func `the reset command starts a new cluster with the same configuration`() throws {
    var driver = try ScreenDriver()
    driver.type(":reset")
    #expect(driver.press(.enter) == .startCluster(driver.model.world.configuration))
  }

  @Test(arguments: ["kill primary", "crash 1 and 2", "force view change", "heal all"])
  func `a command that an exercise forbids cannot be run by typing a synonym`(line: String)
    throws
  {
    let scenario = try Scenario(
      parsing: """
        partition R0 R1 | R2 R3 alice
        request alice append x a
        run 1s
        task "Heal it."
        goal alice/1 accepted
        allow heal
        """)
    var driver = try ScreenDriver(lesson: Lesson(scenario))
    driver.press(.character(" "))
    for line in [line, "heal all", "run 20 seconds"] { driver.command(line) }
    #expect(driver.text.lowercased().contains("solved") == (line == "heal all"), "\(driver.text)")
  }

  @Test(arguments: [
    ("delay", "example: delay R1>* 500ms"), ("kill", "syntax: crash REPLICA"),
    ("undo", "syntax: undo"), ("theme", "example: theme light"), ("scrub", "key: >"),
    ("commands", "Network: delay, jitter"), ("crsh", "try `help crash`"),
  ])
  func `the help command explains a given topic, or suggests a command if the topic is misspelt`(
    topic: String, text: String
  ) throws {
    var driver = try ScreenDriver()
    driver.command("help \(topic)")
    #expect(driver.shows(text), "\(driver.text)")
  }

  @Test(arguments: [
    ("crash R1; crash R2", [1, 2]), ("crash R1; crash R1", []),
    ("kill 1;mute R3; crash R2", [1, 2]),
    ("crash R1; run 1s; crash R2", [1, 2]), ("crash R1; run 1s; crash R1; crash R2", [1]),
    ("run 5s; crash primary", []),
  ])
  func `a semicolon separates commands`(line: String, crashed: [Int]) throws {
    var driver = try ScreenDriver()
    driver.command(line)
    let world = driver.model.history.world
    #expect((0..<4).filter { world.isCrashed(ReplicaID($0)) } == crashed, "\(driver.text)")
    var plainModel = try ScreenDriver().model
    _ = plainModel.handleLine(line) { _ in }
    #expect((0..<4).filter { plainModel.history.world.isCrashed(ReplicaID($0)) } == crashed)
  }

  @Test func `a pasted line can hold several commands`() throws {
    var driver = try ScreenDriver()
    driver.press(.character(":"))
    _ = driver.model.update(.paste("crash R1; run 1s\nrestart R1; step 2; crash R2\ncrash R3\n"))
    let world = driver.model.history.world
    #expect((0..<4).filter { world.isCrashed(ReplicaID($0)) } == [2, 3], "\(driver.text)")
    #expect(driver.shows("ran 6 pasted lines"), "\(driver.text)")
  }

  @Test func `the help for every command fits on a small screen without scrolling`() throws {
    let scrollHint = "▼ more"
    var keyList = try ScreenDriver()
    keyList.command("legend")
    #expect(keyList.shows(scrollHint), "\(keyList.text)")
    for guide in CommandGuide.all {
      var driver = try ScreenDriver()
      driver.command("help \(guide.name)")
      #expect(driver.shows("example: \(guide.name)") && !driver.shows(scrollHint), "\(driver.text)")
    }
  }
}
