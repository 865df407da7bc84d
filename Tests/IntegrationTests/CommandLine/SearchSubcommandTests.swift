import FileFormats
import Language
import PBFT
import Scenarios
import Search
import SeedSupport
import Simulation
import Testing

@Suite struct `pbftscope search` {
  private func integerField(_ name: String, _ output: some StringProtocol) throws -> Int {
    try #require(
      String(output).firstMatch(of: Regex<(Substring, Substring)>("\"\(name)\":(\\d+)")).flatMap {
        Int($0.output.1)
      })
  }

  @Test func `a saved attack succeeds only while the rule that it exploits is disabled`()
    throws
  {
    let scratch = try ScratchDirectory()
    let (file, outputPath) = (
      try scratch.file("world n=4 without=highest-view\n"), "\(scratch.path)/found.pbft"
    )
    let result = try Program.run(
      "search '\(file)' --goal 'violated agreement' --plans 9000 -o '\(outputPath)'")
    #expect(
      result.status == 0 && result.output.contains("\n1. alice sends request A."),
      "\(result.output)")
    #expect(
      try scratch.text(of: "found.pbft").contains(
        "expect violated agreement\ncontrol not violated agreement\n"))
    for arguments in [
      "run '\(outputPath)'", "run '\(outputPath)' --with-rules", "check '\(outputPath)'",
    ] {
      let replay = try Program.run(arguments)
      #expect(replay.status == 0, "\(arguments): \(replay.output)")
    }
  }

  @Test(arguments: [
    "1-normal-case --without committed", "5-what-if --without committed",
    "30-leader-crash-compared --byzantine 2",
    "demos/pictures/tutorial.session --goal 'view 2'", "--world protocol=paxos --byzantine 1",
  ])
  func `an attack search can start from a finished lesson, a saved session or a new cluster`(
    arguments: String
  )
    throws
  {
    let scratch = try ScratchDirectory()
    let result = try Program.run("search \(arguments) --plans 9000 -o '\(scratch.path)/found.pbft'")
    #expect(result.status == 0, "\(result.output)")
    #expect(try Program.run("run '\(scratch.path)/found.pbft'").status == 0)
  }

  @Test(
    arguments: Sweep.sample([
      ("2-primary-crash", "committed"), ("4-equivocation", "proofs-in-view-change"),
      ("9-checkpoints", "highest-view"),
    ]))
  func `an attack search finds an agreement violation after a safety check is disabled mid-run`(
    lesson: String, rule: String
  ) throws {
    var scenario = try Scenario(parsing: RepositoryFiles.text(of: "demos/\(lesson).pbft"))
    scenario.configuration.scheme = .ideal
    var player = ScenarioPlayer(scenario)
    try player.play()
    var history = player.history
    history.go(to: 0, step: history.branches[0].end / 2)
    var world = history.world
    _ = try world.perform(Command(parsing: "rule \(rule) off", in: Vocabulary()))
    var search = try AttackSearch(
      for: .violated(.agreement), from: world, limits: SearchLimits(maxPlans: 20_000))
    search.runToCompletion()
    for command in try #require(search.attack).commands { _ = try world.perform(command) }
    #expect(world.holds(.violated(.agreement)) && world.faultCount <= 1)
  }

  @Test func `an unsuccessful search exits 1 and does not touch the output file`() throws {
    let scratch = try ScratchDirectory()
    let file = try scratch.file("# mine\n")
    let result = try Program.run("search --plans 200 -o '\(file)'")
    #expect(result.status == 1 && result.output.hasPrefix("none among 200 plans"))
    #expect(try scratch.text(of: "page.pbft") == "# mine\n")
    #expect(result.output.contains("With `--byzantine 2`, the search reaches the goal."))
  }

  @Test(
    arguments: Sweep.sample([
      ("soak --simulations 9", "simulations"), ("search --plans 1100", "plans"),
    ]))
  func `splitting a search into four shards does not change the total number of steps`(
    command: String, unit: String
  )
    throws
  {
    let unshardedOutput = try Program.run("\(command) --json").output
    let shardOutputs = try (1...4).map {
      try Program.run("\(command) --json --shard \($0)/4").output
    }
    for name in [unit, "steps"] {
      let counts = try shardOutputs.map { try integerField(name, $0) }
      #expect(try counts.reduce(0, +) == integerField(name, unshardedOutput) && !counts.contains(0))
    }
  }

  @Test(arguments: [
    ("search --without committed", 0, "\"attack\":{\"plan\":"),
    ("soak --without committed --print", 1, "\"failure\":{\"seed\":"),
  ])
  func `with --json, the "search" and "soak" subcommands print their result as one line of JSON`(
    command: String, status: Int32, expectedText: String
  ) throws {
    let result = try Program.run("\(command) --json")
    #expect(result.status == status && result.output.contains(expectedText))
    #expect(try JSON(parsing: Array(result.output.utf8)).text + "\n" == result.output)
  }

  @Test func `in plain-text mode, the search command finds an attack and runs it on the cluster`()
    throws
  {
    let result = try Program.shell(
      "printf 'search --byzantine 2\\nviolated agreement\\nneeded\\n' | '\(Program.path)' --plain --no-journal"
    )
    for expectedText in [
      "\nfound `violated agreement` in 2 moves", "\n1. ", "\nyes: violated agreement", "\nNeeded:",
    ] {
      #expect(result.output.contains(expectedText), "\(result.output)")
    }
  }

  @Test(arguments: [
    ("--goal 'not violated'", "already true"), ("--goal forked", "unknown condition"),
    ("--seconds 0", "0 seconds"), ("--plans 0", "0 plans"), ("--moves 0", "0 moves"),
    ("--byzantine 9", "allow 0 to 4"), ("--shard 0/4", "such as 2/4"), ("--jobs 0", "from 1"),
    ("nowhere.pbft", "nowhere.pbft"), ("1 --world n=7", "sets up its own cluster"),
    ("--without comited", "unknown rule"),
    ("--world protocol=vr --goal 'stable 1'", "no checkpoints"),
    ("-o /nowhere/found.pbft", "/nowhere"),
    ("demos/1-normal-case.pbft -o demos/1-normal-case.pbft", "the input file"),
  ])
  func `invalid search arguments exit 2 with a one-line error`(
    arguments: String, expectedText: String
  ) throws {
    let result = try Program.run("search \(arguments)")
    #expect(result.status == 2 && result.output.contains(expectedText), "\(result.output)")
    #expect(result.output.split(separator: "\n").count == 1)
  }
}
