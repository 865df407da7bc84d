import Language
import PBFT
import PromptLanguage
import Simulation
import Testing

private let sampleScenario = """
  # a demo
  title "The primary \\"crashes\\""
  world n=7 seed=3 k=2 latency=10ms..20ms T=1.5s scheme=ideal

  say "Everything is calm."
  say "Then it is not."   # two lines, one paragraph
  request alice append x 1
  stop "before the crash"
  crash R6
  run until executed 1 within 60s
  expect executed 1 at all correct and not violated
  stop

  """

@Suite struct `Parsing a scenario` {
  @Test func `a scenario's title, settings and statements are parsed`() throws {
    let scenario = try Scenario(parsing: sampleScenario)
    #expect(scenario.title == "The primary \"crashes\"")
    #expect(scenario.configuration.settings.cluster.replicaCount == 7)
    #expect(scenario.configuration.settings.checkpointInterval == 2)
    #expect(scenario.configuration.leastLatency == .milliseconds(10))
    #expect(scenario.lines.map(\.number) == [5, 6, 7, 8, 9, 10, 11, 12])
    #expect(scenario.statements[3] == .lessonStop("before the crash"))
    #expect(scenario.statements[7] == .lessonStop(nil))
    #expect(scenario.commands.count == 3)
  }

  @Test func `a scenario is unchanged by printing and reparsing`() throws {
    let scenario = try Scenario(parsing: sampleScenario)
    let reparsed = try Scenario(parsing: scenario.text)
    #expect(reparsed.statements == scenario.statements)
    #expect(reparsed.title == scenario.title)
    #expect(reparsed.configuration == scenario.configuration)
    #expect(reparsed.text == scenario.text)
    #expect(
      reparsed
        == Scenario(
          title: scenario.title, configuration: scenario.configuration,
          statements: scenario.statements))
  }

  @Test(arguments: [
    (
      "",
      "line 1, column 1: the scenario has no commands (expected a line such as `request alice append x 1`)"
    ),
    (
      "# nothing\n\n",
      "line 1, column 1: the scenario has no commands (expected a line such as `request alice append x 1`)"
    ),
    (
      "\u{7f}ELF\u{2}\u{1}",
      "line 1, column 1: the control character U+007F is not allowed (expected printable text)"
    ),
    ("world n=17\nstep", "line 1, column 9: n = 17 is not a valid cluster size (expected 4 to 16)"),
    (
      "step\nworld n=7",
      "line 2, column 1: the `world` line comes too late (expected `world` before the first command)"
    ),
    (
      "world K=20\nstep",
      "line 1, column 1: L = 10: expected a log size from K = 20 to 4000, because the log must reach the next checkpoint"
    ),
    (
      "world seed=1 W=11\nstep",
      "line 1, column 14: W = 11: expected a window from 1 to the log size (L = 10)"
    ),
    (
      "world sed=1",
      "line 1, column 7: unknown setting \"sed\"; did you mean \"seed\"? (expected a setting: protocol, f, n, K, L, W, batch, T, client-timeout, seed, clients, latency, scheme, primaries, idle, rotate, spare, outstanding, order, vote-wait, clock, skew, timer-spread, auth, requests, key-refresh, tentative, reads, replies, digest-replies, without)"
    ),
    (
      "world spare=1 K=0\nstep",
      "line 1, column 15: K = 0: expected a checkpoint interval from 1 to 1000"
    ),
    ("world seed=1 seed=2", "line 1, column 14: seed is set twice"),
    (
      "world latency=5..6",
      "line 1, column 15: \"5..6\" is not a time range (expected times such as 50ms..100ms)"
    ),
    ("say hello", "line 1, column 5: unexpected \"hello\" (expected text in quotation marks)"),
    (
      "step\n\nexpct idle",
      "line 3, column 1: unknown command \"expct\"; did you mean \"expect\"? Try `expect idle`"
    ),
    (
      "world n=7\r\ncrash R7\r\n",
      "line 2, column 7: there is no replica R7; the replicas are R0, R1, R2, R3, R4, R5, R6 (the setting n=8 adds it)"
    ),
  ])
  func `an invalid scenario gives an error with its line and column`(text: String, message: String)
  {
    let error = #expect(throws: LanguageError.self) {
      try Scenario(reading: text)
    }
    #expect(error?.description == message)
  }

  @Test func `parsing a partial list of settings keeps the values of the other settings`() throws {
    let base = Configuration(seed: 9, clientCount: 3)
    let changedConfiguration = try Configuration(parsing: "n=10 client-timeout=500ms", base: base)
    #expect(changedConfiguration.seed == 9)
    #expect(changedConfiguration.clientCount == 3)
    #expect(changedConfiguration.settings.cluster.replicaCount == 10)
    #expect(
      try Configuration(parsing: changedConfiguration.text, base: Configuration())
        == changedConfiguration)
  }
}
