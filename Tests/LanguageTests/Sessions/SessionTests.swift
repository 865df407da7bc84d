import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

@Suite struct `Saving and loading sessions` {
  @Test
  func `saving and loading a session restores the same history`() throws {
    var branchCount = 0
    let seeds = Seeds.sweep(1...16)
    for seed in seeds {
      var user = try RandomUser(seed: seed)
      for _ in 0..<80 { user.performRandomAction() }
      let text = SessionWriter.fileContents(
        user.scenario, user.history, reached: user.reachedLessonStops, program: "0.1")
      do {
        let loadedSession = try SessionReader.read(text)
        #expect(loadedSession.report.lines == [])
        if let difference = user.difference(
          from: loadedSession.history, loadedSession.reachedLessonStops)
        {
          fail("\(difference)\n\(text)", seed)
        }
        let scenario = try Scenario(parsing: text)
        #expect(scenario == loadedSession.scenario && scenario.text == text)
        #expect(scenario.session?.lines.count == loadedSession.replayedLineCount)
        var appendingWriter = SessionWriter(
          continuing: try #require(scenario.session), loadedSession.history,
          reached: loadedSession.reachedLessonStops,
          program: "0.1")
        #expect(
          appendingWriter.lines(loadedSession.history, reached: loadedSession.reachedLessonStops)
            == [])
        #expect(
          SessionWriter.fileContents(
            loadedSession.scenario, loadedSession.history,
            reached: loadedSession.reachedLessonStops,
            program: "0.1") == text)
        var player = ScenarioPlayer(scenario)
        try player.play()
        #expect(player.passed && player.history.world == user.history.world)
      } catch {
        fail("\(error)\n\(text)", seed)
      }
      branchCount += user.history.branches.count
    }
    #expect(branchCount > seeds.count || seeds.count < 2)
  }

  @Test
  func `a session written incrementally loads as the same history`() throws {
    for seed in Seeds.sweep(1...16) {
      var user = try RandomUser(seed: seed + 1_000)
      var writer = SessionWriter()
      var text = writer.fileHeader(user.scenario, program: "0.1")
      var lineCountsPerWrite: Set<Int> = []
      for round in 0..<100 {
        user.performRandomAction()
        // Usually write after every action, as the autosave journal does, but sometimes only after
        // two actions.
        if round % 7 == 3 { continue }
        let lines = writer.lines(user.history, reached: user.reachedLessonStops)
        lineCountsPerWrite.insert(lines.count)
        text += lines.map { $0 + "\n" }.joined()
      }
      text += writer.lines(user.history, reached: user.reachedLessonStops).map { $0 + "\n" }
        .joined()
      #expect(lineCountsPerWrite.count > 3, "PBFT_SEED=\(seed)")
      do {
        let loadedSession = try SessionReader.read(text)
        #expect(loadedSession.report.lines == [])
        if let difference = user.difference(
          from: loadedSession.history, loadedSession.reachedLessonStops)
        {
          fail("\(difference)\n\(text)", seed)
        }
      } catch {
        fail("\(error)\n\(text)", seed)
      }
    }
  }

  @Test func `each incremental save writes only the changes since the previous save`() throws {
    var history = History(Configuration(seed: 1, scheme: .ideal))
    var writer = SessionWriter()
    #expect(writer.lines(history) == [])
    func expectedCheckCommand() -> String { "check \(history.step)" }
    /// Returns the lines that the writer adds to the session, with the hashes and the final
    /// checksum line removed.
    func newLines(_ reachedStops: [ReachedLessonStop] = []) -> [String] {
      writer.lines(history, reached: reachedStops).dropLast().map {
        String($0.split(separator: " ~")[0])
      }
    }

    try history.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    #expect(newLines() == ["request alice append x a", expectedCheckCommand()])
    try history.perform(.forward(12))
    #expect(newLines() == ["step 12", expectedCheckCommand()])
    #expect(newLines() == [])
    let startTime = history.world.now
    let startStep = history.step
    try history.perform(.run(Duration(microseconds: 90_001)))
    let eventCount = history.step - startStep - 1
    let timeAfterLastEvent = Duration(
      microseconds: 90_001 - (previousStepTime(history) - startTime.microseconds))
    #expect(
      newLines() == [
        "step \(eventCount)", "run \(timeAfterLastEvent.text)", expectedCheckCommand(),
      ])
    try history.perform(.back(9))
    try history.perform(.note("here"))
    #expect(newLines() == ["goto \(history.step)", "note \"here\""])
    try history.perform(.crash(ReplicaID(2)))
    #expect(newLines() == ["crash R2", "name crash-R2", expectedCheckCommand()])
    try history.perform(.name("without-R2"))
    try history.perform(.breakAt(.idle))
    #expect(newLines() == ["name without-R2", "break idle"])
    let forkStep = history.step - 1
    try history.perform(.goTo(step: forkStep, branch: "main"))
    try history.perform(.note(""))
    try history.perform(.breakOff(nil))
    try history.perform(.forget("without-R2"))
    #expect(
      newLines()
        == [
          "goto 0 of main", "forget without-R2", "goto \(forkStep)", "note \"\"", "break off idle",
        ])
    let reachedLessonStops = [ReachedLessonStop(1, Moment(branch: 0, step: 3))]
    #expect(
      newLines(reachedLessonStops) == ["goto 3", "reached 1", "goto \(forkStep)"])
    #expect(newLines() == ["reached 0"])
  }

  /// Returns the simulated time of the previous step, in microseconds.
  private func previousStepTime(_ history: History) -> Int {
    history.world(at: history.step - 1).now.microseconds
  }

  @Test func `two timeline branches that swap names keep their new names after saving and loading`()
    throws
  {
    var history = History(Configuration(seed: 1, scheme: .ideal))
    try history.perform(.request(ClientID(0), .get(key: "x")))
    for replica in [1, 2] {
      history.go(to: 0, step: 0)
      try history.perform(.crash(ReplicaID(replica)))
    }
    var text = SessionWriter.fileContents(
      Scenario(configuration: Configuration(seed: 1, scheme: .ideal), lines: []), history,
      program: "0.1")
    var writer = SessionWriter(
      continuing: try #require(Scenario(parsing: text).session), history, program: "0.1")
    try history.perform(.name("z"))
    history.go(to: 1)
    try history.perform(.name("crash-R2"))
    history.go(to: 2)
    try history.perform(.name("crash-R1"))
    let lines = writer.lines(history)
    #expect(lines.contains("name aside-1"))
    text += lines.map { $0 + "\n" }.joined()
    let loadedSession = try SessionReader.read(text)
    #expect(loadedSession.history.branches.map(\.name) == ["main", "crash-R2", "crash-R1"])
    #expect(loadedSession.history.branch == 2 && loadedSession.history.world == history.world)
  }

  @Test func `a timeline branch that only advances the clock survives saving and loading`()
    throws
  {
    let scenario = Scenario(configuration: Configuration(seed: 1, scheme: .ideal), lines: [])
    let text =
      scenario.text + "session 1 \"0.1\"\n"
      + "request alice get x\nstep 1\ngoto 1\nrun 1ms\nnote \"it waited\"\n"
    let loadedSession = try SessionReader.read(text)
    #expect(loadedSession.history.branches.map(\.name) == ["main", "wait"])
    #expect(
      loadedSession.history.step == 2
        && loadedSession.history.world.now == Instant(microseconds: 1_000))
    let reloadedSession = try SessionReader.read(
      SessionWriter.fileContents(scenario, loadedSession.history, program: "0.1"))
    #expect(reloadedSession.history.branches.map(\.name) == ["main", "wait"])
    #expect(reloadedSession.history.world == loadedSession.history.world)
    #expect(reloadedSession.history.note(at: 2) == "it waited")
  }

  @Test func `a session file stores a hash of the events every 1,024 steps and at the last step`()
    throws
  {
    var history = History(Configuration(seed: 1, scheme: .ideal))
    try history.perform(.load(every: .milliseconds(100)))
    try history.perform(.forward(2_100))
    let scenario = Scenario(configuration: Configuration(seed: 1, scheme: .ideal), lines: [])
    let text = SessionWriter.fileContents(scenario, history, program: "0.1")
    let savedScenario = try Scenario(parsing: text)
    let checkedSteps = (savedScenario.session?.lines ?? []).compactMap(\.entry.stepToVerify)
    #expect(checkedSteps == [1_024, 2_048, 2_101])
    #expect(try SessionReader.read(text).history.world == history.world)
  }
}
