import Cells
import Evidence
import Explanations
import Language
import PBFT
import PromptLanguage
import SeedSupport
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `A fault with random fields and a random moment` {
  private static let clusters = [
    "", "", "n=7", "protocol=vr", "protocol=paxos", "auth=macs", "K=2",
  ]
  private static let earlierCommands = [
    "step", "step 9", "run 1s", "crash R0", "crash R2", "cut R0<>*", "delay R1>R2 300ms",
    "load 300ms; run 700ms", "run until R1 executed 1; silence R0",
  ]

  @Test(arguments: Seeds.sweep(1...80))
  func `begins when the moment first holds, does what its line says, and is undone by U`(
    seed: UInt64
  ) throws {
    var random = SplitMix64(seed)
    let cluster = try #require(Self.clusters.randomElement(using: &random))
    let start = try ScreenDriver(
      cluster, try #require(Self.earlierCommands.randomElement(using: &random)))
    var askedCount = 0
    for _ in 1...8 {
      var driver = start
      driver.model.isRunning = false
      try chooseFault(in: &driver, using: &random)
      let editor = try #require(driver.menu?.editor)
      guard editor.plan.problem == nil, editor.plan.effect == .none, editor.item.moment != nil
      else { continue }
      askedCount += 1
      driver.press(.enter)
      let question = AskedFault(
        editor: editor, start: start.model.history.step, history: driver.model.history)
      for problem in question.problems {
        fail(
          "\(editor.sentence.text) when \(editor.text(of: .when)): \(editor.plan.lines): \(problem)",
          seed)
      }
      driver.type("U")
      if !isAsBefore(driver.model.history, start.model.history) {
        fail("U leaves something of \(editor.plan.lines)", seed)
      }
    }
    if askedCount == 0 { fail("no fault could be asked", seed) }
  }

  @Test(arguments: [-1, 1])
  func `the check notices a fault that begins one event early or late`(distance: Int) throws {
    var driver = try ScreenDriver("")
    var other = driver
    driver.type("b")
    try driver.choose("R1 has prepared A", in: .when)
    let editor = try #require(driver.menu?.editor)
    driver.press(.enter)
    let eventCount = driver.model.history.step - 2
    other.command("step \(eventCount + distance); crash R0")
    #expect(AskedFault(editor: editor, start: 1, history: driver.model.history).problems == [])
    #expect(other.model.world.isCrashed(ReplicaID(0)))
    #expect(AskedFault(editor: editor, start: 1, history: other.model.history).problems.count == 1)
  }

  /// Undo begins its branch with a wait of one microsecond.
  private func isAsBefore(_ history: History, _ before: History) -> Bool {
    history.world(at: before.step) == before.world
      && history.world.now <= before.world.now + Duration(microseconds: 1)
      && history.recordedCommands(after: before.step, upTo: history.end).isEmpty
  }

  /// Selects a fault that is not in force yet, and changes its fields with the keys.
  private func chooseFault(in driver: inout ScreenDriver, using random: inout SplitMix64) throws {
    var menu = WhatIfWindow(
      about: driver.model.selection, in: driver.model,
      opening: [.crashes, .network, .byzantine, .clients])
    let faults = menu.items.indices.filter {
      let item = menu.items[$0]
      let isLasting = item.commands.contains(where: \.isLastingFault) || item.commands.isEmpty
      return item.takesMoment && !item.isActive && !item.isCombined
        && isLasting
    }
    // Half of the questions come from the first page, which has the general entry.
    let candidates = Bool.random(using: &random) ? Array(faults.prefix(6)) : faults
    menu.selectedItemIndex = try #require(candidates.randomElement(using: &random))
    _ = menu.refresh(from: driver.model)
    driver.model.window = menu
    for _ in 0..<4 {
      let fields = (driver.menu?.editor?.fields ?? []).filter { $0 != .setUp && $0 != .when }
      guard let field = fields.randomElement(using: &random) else { break }
      try driver.focus(on: field)
      let takesDigit = driver.menu?.fieldForDigits != nil && Bool.random(using: &random)
      let digit = Key.character(Character("\(Int.random(in: 1...3, using: &random))"))
      driver.press(takesDigit ? digit : Bool.random(using: &random) ? .left : .right)
    }
    try driver.focus(on: .when)
    driver.type("\(Int.random(in: 0...3, using: &random))")
    driver.press(.right, times: Int.random(in: 1...11, using: &random))
  }
}

/// Compares the words of a fault that has been asked with the run, without the conditions of `run until`.
private struct AskedFault {
  let editor: QuestionEditor
  let start: Int
  let history: History

  var problems: [String] {
    let faults = editor.plan.question.ownCommands
    let recorded = history.recordedCommands(after: start, upTo: history.step)
    guard let first = recorded.first(where: { faults.contains($0.command) }) else {
      return ["the fault was not given"]
    }
    return problemsOfMoment(faultStep: first.step) + problemsOfWords(faults)
      + problemsOfPeriod(faults, from: first.step)
  }

  private func problemsOfMoment(faultStep: Int) -> [String] {
    guard let chosen = editor.item.moment else { return ["there is no moment"] }
    let before = history.world(at: faultStep - 1)
    if let delay = chosen.moment.delay {
      return before.now == history.world(at: start).now + delay ? [] : ["the wait is wrong"]
    }
    if chosen.moment.isBefore { return problemsOfMoment(chosen, before: faultStep) }
    if chosen.moment.isArranged {
      return holds(chosen, at: faultStep - 1) ? [] : ["the moment was not arranged"]
    }
    guard let step = (start...faultStep).first(where: { holds(chosen, at: $0) }) else {
      return ["the moment has not come"]
    }
    let hasOnlyCommandsBetween = (step..<faultStep).allSatisfy {
      history.recordedAction(after: $0)?.isCommand == true
    }
    return step > start && hasOnlyCommandsBetween
      ? [] : ["the moment is step \(step), and the fault \(faultStep)"]
  }

  /// Without the fault, the very next event must be the one that the words name.
  private func problemsOfMoment(_ chosen: MenuItem.ChosenMoment, before faultStep: Int) -> [String]
  {
    var last = faultStep - 1
    while last > start, history.recordedAction(after: last - 1)?.isCommand == true { last -= 1 }
    var world = history.world(at: last)
    let events = (try? world.perform(.step)) ?? []
    let isNext = events.contains { event in
      switch event.kind {
      case .send(_, let message, let from, _, _):
        ["its", "the"].contains {
          chosen.words.contains("\(from) sends \($0) \(message.kind.rawValue)")
        }
      case .observed(let node, .executed): chosen.words.contains("\(node) executes")
      default: false
      }
    }
    return isNext ? [] : ["the next event is another"]
  }

  /// Decides from the words, the replicas' state and the trace.
  private func holds(_ chosen: MenuItem.ChosenMoment, at step: Int) -> Bool {
    let world = history.world(at: step)
    let words = chosen.words
    let named = world.machines.filter { words.contains("\($0) has") }
    let subjects = named.isEmpty ? world.correctReplicas : named
    var n = SequenceNumber.zero
    if case .sequence(let sequence) = chosen.moment.topic { n = sequence }
    if let phase = Milestone.allCases.first(where: { words.contains(" \($0.name) ") }) {
      let reached = world.machines.filter {
        world.hasReached(phase, n, at: $0) || world.lastExecuted(of: $0) >= n
      }
      let names = subjects.compactMap { world.progress(of: n, at: $0).digest }.map(
        world.formatter.name)
      let isNamedRightly = words.hasSuffix(n.label) || names.allSatisfy(words.hasSuffix)
      return isNamedRightly
        && (words.hasPrefix("only") ? reached == named : subjects.allSatisfy(reached.contains))
    }
    if let match = words.firstMatch(of: #/checkpoint (\d+) is stable/#) {
      return world.correctReplicas.contains {
        world.pbftReplica($0)?.lowWatermark.number == Int(match.1)
      }
    }
    if let match = words.firstMatch(of: #/entered \w+ (.+)/#) {
      let statuses = subjects.compactMap(world.viewStatus).map {
        $0.isActive && $0.view.name == match.1
      }
      return words.hasPrefix("a replica") ? statuses.contains(true) : !statuses.contains(false)
    }
    let events = step > start ? Array(history.traceEvents(in: start + 1...step).joined()) : []
    if let match = words.firstMatch(of: #/(\w+) has a result/#) {
      return events.contains {
        if case .observed(let node, .accepted) = $0.kind { "\(node)" == match.1 } else { false }
      }
    }
    func hasSent(_ id: ReplicaID, where isMatch: (Message) -> Bool) -> Bool {
      events.contains {
        if case .send(_, let message, .replica(id), _, _) = $0.kind {
          isMatch(message)
        } else {
          false
        }
      }
    }
    if let match = words.firstMatch(of: #/(\w+) has resent/#) {
      return events.contains {
        if case .timerFired(let client, .retry) = $0.kind { "\(client)" == match.1 } else { false }
      }
    }
    let name = world.settings.protocol
    if words.contains("have sent their") {
      let primary = history.world(at: start).currentPrimary
      return world.correctReplicas.filter { $0 != primary }.allSatisfy { id in
        hasSent(id) { $0.kind == name.viewChangeKinds[0] }
      }
    }
    return named.count == 1
      && hasSent(named[0]) { message in
        words.contains("proposed")
          ? message.kind == name.proposalKind && message.sequence == n
          : words.hasSuffix(" " + message.kind.rawValue)
      }
  }

  /// Every node, kind of message, time and share of the line must be in the commands, and its verb must fit.
  private func problemsOfWords(_ faults: [Command]) -> [String] {
    let line = editor.sentence.text
    let commands = editor.plan.lines.joined(separator: "; ")
    var expected = line.matches(
      of: #/R\d+|alice|bob|\d+%|[A-Z][A-Z-]{3,}[A-Z](?=s)/#.wordBoundaryKind(.simple)
    )
    .map { String($0.output) }
    // These words name what is spared, or the messages that a behaviour changes.
    if let spared = line.firstMatch(of: #/all but (R\d+)/#) {
      expected.removeAll { $0 == spared.1 }
    }
    // The short command of an equivocation leaves its usual groups to the simulation.
    if case .equivocate(let id, Equivocation()) = faults[0] { expected = ["\(id)"] }
    if editor.item.group == .byzantine || editor.item.group == .clients, !line.contains("withholds")
    {
      expected.removeAll { $0.count > 3 && $0.first?.isUppercase == true }
    }
    for match in line.matches(of: #/(\d+) (ms|s)\b/#) {
      let microseconds = TimeLiteral.microseconds(String(match.1 + match.2)) ?? 0
      expected.append(Duration(microseconds: microseconds).text)
    }
    let verbs = [
      "crashes": "crash", "slower": "delay", "sends nothing": "silence|mute", "is cut off": "cut",
      "conflicting messages": "equivocate", "equivocates": "equivocate", "proposes A": "equivocate",
      "splits": "partition", "lose ": "cut|lose|drop",
      "delay ": "delay|hold", "hold ": "hold", "duplicate ": "duplicate", "withholds": "withhold",
    ]
    let wrongVerbs = verbs.filter { words, names in
      line.contains(words) && !names.split(separator: "|").contains { faults[0].text.contains($0) }
    }
    // A fault of the messages in flight names them by their numbers.
    let namesNumbers = faults[0].reference != nil
    let missing = namesNumbers ? [] : expected.filter { !commands.contains($0) }
    return (missing + wrongVerbs.keys).map { "the commands lack \"\($0)\"" }
  }

  private func problemsOfPeriod(_ faults: [Command], from step: Int) -> [String] {
    guard let period = editor.item.period else { return [] }
    let hasEnded = !history.world.faultsInForce.contains { faults.contains($0.command) }
    return hasEnded && history.world.now == history.world(at: step).now + period
      ? [] : ["the period is wrong"]
  }
}
