import Cells
import Language
import PBFT
import Screens
import Simulation
import Testing

@Suite struct `Commands typed in other words` {
  @Test(arguments: [
    ("kill primary", "crash R0"), ("put x 1", "request alice put x 1"), ("go back", "back"),
    ("crash 1 and 2", "crash R1; crash R2"), ("set theme=light", "theme light"),
    ("send 3 requests", "request alice append x a (3 times)"), ("tab ladder", "show ladder"),
  ])
  func `are echoed, and do what the canonical command does`(line: String, echo: String) throws {
    var (stage, strict) = (try Stage(), try Stage())
    stage.command(line)
    #expect(stage.model.overlay == nil && stage.model.notice?.text == echo && stage.shows(echo))
    let canonical = echo.replacing(" (3 times)", with: "")
    for _ in 0..<(canonical == echo ? 1 : 3) {
      for command in canonical.split(separator: "; ") { strict.command(String(command)) }
    }
    #expect(stage.model.history.step == strict.model.history.step)
    #expect(stage.model.world.description == strict.model.world.description)
    #expect(
      stage.model.page == strict.model.page && stage.model.theme.name == strict.model.theme.name)
  }

  @Test(arguments: [("status", "`where`"), ("view change", "`force view change`")])
  func `name the other meaning of a key action`(line: String, other: String) throws {
    var stage = try Stage()
    stage.command(line)
    #expect(stage.shows(other))
  }

  @Test func `run starts the clock even during the tour`() throws {
    var stage = try Stage()
    stage.command("tour")
    stage.command("run")
    #expect(stage.shows("running"))
  }

  @Test func `are echoed in plain mode`() throws {
    var talk = `The linear mode`.Conversation(try Stage())
    for (line, echo) in [
      ("kill primary", "crash R0"), ("state 1", "state R1"), ("tab 2", "show network"),
      ("crash 1 2", "crash R1; crash R2"), ("heal R0", "restart R0"),
    ] {
      let told = talk.hear(line).told
      #expect(told.first == "read as: \(echo)" && told.count > 1, "\(told)")
    }
    let world = talk.stage.model.world
    #expect(world.machines.filter(world.isCrashed) == [ReplicaID(1), ReplicaID(2)])
    #expect(talk.hear("R3 crashed").told == ["no: R3 crashed"])
    #expect(talk.hear(":q!").response == .quit)
  }

  @Test func `run all or nothing`() throws {
    var stage = try Stage()
    stage.command("crash R2")
    stage.command("crash R1 R2")
    #expect(stage.model.overlay == .palette && stage.shows("R2 has already crashed"))
    #expect(!stage.model.world.isCrashed(ReplicaID(1)))
  }

  @Test func `undo and redo whole commands`() throws {
    var stage = try Stage()
    var steps = [stage.model.history.step]
    for line in ["run 300ms", "force view change", "step 4"] {
      stage.command(line)
      steps.append(stage.model.history.step)
    }
    for step in steps.dropLast().reversed() {
      stage.command("undo")
      #expect(stage.model.history.step == step)
    }
    for step in steps.dropFirst() {
      stage.command("redo")
      #expect(stage.model.history.step == step && stage.model.history.branches.count == 1)
    }
  }

  @Test func `change the display`() throws {
    var stage = try Stage()
    for line in [
      "theme light", "speed 2x", "ascii on", "ascii on", "set nomouse", "motion off", "big on",
      "select 2", "play", "play",
    ] {
      stage.command(line)
    }
    let model = stage.model
    #expect(model.theme.name == "light" && model.speed == .fast && model.glyphs.isASCII)
    #expect(!model.hasMouse && !model.hasMotion && model.isLarge && model.isRunning)
    #expect(model.replica == ReplicaID(2))
    stage.command("stop")
    stage.command("inspect primary")
    #expect(!stage.model.isRunning && stage.shows("State of R0"))
  }

  @Test func `reach every theme, pace and tab`() throws {
    #expect(ScreenCommand.themes == Themes.all.map(\.name))
    var stage = try Stage()
    for (word, speed) in zip(ScreenCommand.paces, Speed.allCases) {
      stage.command("pace \(word)")
      #expect(stage.model.speed == speed)
    }
    for page in Page.allCases.dropFirst().dropLast() {
      stage.command("next tab")
      #expect(stage.model.page == page)
    }
  }

  @Test(arguments: [
    ("q", Response.quit), (":q!", .quit), ("exit", .quit), ("save lecture", .save("lecture.pbft")),
    ("lesson 6", .open("6")), ("screenshot", .picture),
  ])
  func `are handed to the program`(line: String, response: Response) throws {
    var stage = try Stage()
    stage.type(":" + line)
    #expect(stage.press(.enter) == response)
  }

  @Test(arguments: [true, false]) func `wq quits only if nothing is lost`(isKept: Bool) throws {
    var stage = try Stage()
    stage.model.isKept = isKept
    stage.type(":wq")
    #expect((stage.press(.enter) == .quit) == isKept)
  }

  @Test func `do not give away the answer to a question`() throws {
    var stage = try Stage()
    stage.command("info")
    #expect(stage.shows("waiting: "))
    stage.press(.escape)
    stage.command("run 200ms")
    stage.command("ask")
    stage.command("info")
    #expect(stage.shows("last event: ") && !stage.shows("waiting: "), "\(stage.text)")
  }

  @Test func `reset starts again outside an exercise`() throws {
    var stage = try Stage()
    stage.type(":reset")
    #expect(stage.press(.enter) == .begin(stage.model.world.configuration))
  }

  @Test(arguments: ["kill primary", "crash 1 and 2", "force view change", "heal all"])
  func `do not get past what a task allows`(line: String) throws {
    let script = try Script(
      parsing: """
        partition R0 R1 | R2 R3 alice
        request alice append x a
        run 1s
        task "Heal it."
        goal alice/1 accepted
        allow heal
        """)
    var stage = try Stage(lesson: Lesson(script))
    stage.press(.character(" "))
    for line in [line, "heal all", "run 20 seconds"] { stage.command(line) }
    #expect(stage.text.lowercased().contains("solved") == (line == "heal all"), "\(stage.text)")
  }

  @Test(arguments: [
    ("delay", "example: delay R1>* 500ms"), ("kill", "syntax: crash REPLICA"),
    ("undo", "syntax: back [COUNT]"), ("theme", "example: theme light"), ("scrub", "key: >"),
    ("commands", "Network: delay, jitter"), ("crsh", "try `help crash`"),
  ])
  func `have help`(topic: String, text: String) throws {
    var stage = try Stage()
    stage.command("help \(topic)")
    #expect(stage.shows(text), "\(stage.text)")
  }

  @Test func `have help that fits a small screen`() throws {
    for guide in CommandGuide.all {
      var stage = try Stage()
      stage.command("help \(guide.name)")
      #expect(stage.shows("example: \(guide.name)") && !stage.shows("↓ more"), "\(stage.text)")
    }
  }
}
