import Cells
import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `Every entry of the menu shows its effect` {
  /// The entries that can change no message.
  private static let withoutEffect: Set<String> = [
    "clients=1", "scheme", "timer-current",
  ]

  @Test
  func `its run differs from the run without it, or the screen says that it does not`()
    throws
  {
    var testedSessions: Set<UpdateEffect> = []
    var count = 0
    for (index, keys) in ["", "O␛"].enumerated() {
      var start = try ScreenDriver.withRuleDemos()
      try start.ask(keys)
      var items = start.everyEntry
      // An entry that stands for a key, such as the one for traffic, has no plan to compare.
      items.removeAll { if case .action = $0.effect { true } else { false } }
      // The tests start from ideal signatures, and the program from real ones.
      items[try #require(items.firstIndex { $0.name == "scheme" })].effect = .setting(
        .scheme, "ideal")
      for item in Sweep.sample(items, offset: 5 * index) {
        let plan = item.plan(in: start.model.questionContext)
        guard plan.problem == nil,
          plan.effect == .none || testedSessions.insert(plan.effect).inserted
        else { continue }
        count += 1
        var driver = start
        if plan.effect == .none {
          try driver.model.give(.question(plan.question))
        } else {
          try driver.perform(plan.effect)
        }
        let warns = driver.text.containsWords("no effect here")
        let answer = driver.plainAnswer("outcome")
        let isIdle = Self.withoutEffect.contains { item.title.hasPrefix($0) || item.name == $0 }
        let comment: Comment =
          "\(keys) \(item.words(in: start.model.world)): \(plan.lines.prefix(9))\n\(answer.prefix(500))"
        #expect(try differs(driver.model, without: plan) != isIdle, comment)
        #expect(
          warns == isIdle && answer.contains("shows no effect") == (isIdle && plan.effect != .none),
          comment)
      }
    }
    #expect(count > Sweep.threshold(360))
  }

  /// Replays the run with and without the entry, and compares what the nodes send, accept and execute.
  private func differs(_ model: Model, without plan: MenuItem.Plan) throws -> Bool {
    let own = model.history.world(at: 0).configuration
    var other = own
    if !plan.question.settings.isEmpty {
      other = try #require(own.resetting(plan.question.settings))
    } else if let scenario = model.lesson?.scenario {
      other = ScenarioPlayer(scenario, keepsRulesEnabled: true).history.world.configuration
    }
    let asked =
      plan.effect != .none
      ? [] : plan.question.ownIndices.isEmpty ? plan.commands : plan.question.ownCommands
    let omitted = try asked.flatMap {
      $0.isPlanned
        ? try model.history.world(at: #require(model.currentQuestion).start).expand($0) : [$0]
    }
    let trace = model.history.traceEvents(in: 1...model.history.step).joined()
    func events(_ configuration: Configuration, omitting omitted: [Command]) -> [AnyHashable] {
      var configuration = configuration
      configuration.scheme = .ideal
      var (world, events) = (World(configuration), [TraceEvent]())
      func perform(_ command: Command) { events += (try? world.perform(command)) ?? [] }
      func run(until time: Instant) {
        if time > world.now {
          perform(.run(Duration(microseconds: time.microseconds - world.now.microseconds)))
        }
      }
      for event in trace {
        guard case .command(let command) = event.kind else { continue }
        run(until: event.time)
        if !omitted.contains(command) { perform(command) }
      }
      run(until: model.world.now)
      return events.map(\.kind).compactMap { event -> AnyHashable? in
        switch event.unwrappingTwin {
        case .send, .drop, .duplicate, .hold, .alter, .violation, .observed(_, .executed),
          .observed(_, .accepted), .observed(_, .stable):
          event
        case .receive(_, _, _, _, let result): result.verdict
        default: nil
        }
      }
    }
    return events(own, omitting: []) != events(other, omitting: omitted)
  }

  @Test(arguments: [
    (
      "", "bbatch=4\nO",
      ["With the default, batch=1, the run would use 4 sequence numbers instead of 2"]
    ),
    ("batch=4", "O", ["This run shows no effect of batch=4"]),
    ("", "breads=fast\nO", ["answer the read directly", "reads=ordered"]),
    ("", "bbogus\nO", ["R0 serves a bogus state", "R3 rejects"]),
    ("", "bbogus r2\nO", ["R2 serves a bogus state", "R3 rejects"]),
    ("", "bold timest\nO", ["with timestamp 1 instead of 2", "the stored reply again"]),
    ("protocol=vr", "brebroadcast", ["no effect here"]),
  ])
  func `the set-up makes it matter`(settings: String, keys: String, answer: [String]) throws {
    var driver = try ScreenDriver(settings)
    try driver.ask(keys)
    driver.expectPhrases(answer)
  }

  @Test(arguments: ["old-timestamps", "huge-timestamp"])
  func `a request that was sent under another timestamp is not said to be missing`(fault: String)
    throws
  {
    var driver = try ScreenDriver("", "misbehave bob \(fault)", "request bob append x 2")
    let answer = driver.plainAnswer("outcome")
    #expect(answer.contains("bob is left waiting") && !answer.contains("does not have"))
  }
}
