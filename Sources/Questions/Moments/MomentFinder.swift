internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// A moment that a copy of the run has reached.
///
/// This is a class so that unoptimised code does not copy the simulation.
final class FoundMoment: Sendable {
  /// The moment as it was sought, with its topic.
  let moment: FaultMoment
  /// The commands that lead there.
  let commands: [Command]
  let world: World
  let words: String

  init(_ moment: FaultMoment, commands: [Command], world: World, words: String) {
    self.moment = moment
    self.commands = commands
    self.world = world
    self.words = words
  }
}

extension FoundMoment {
  /// Sentences that say how the moment comes about.
  var remarks: [String] {
    let needsRequests = commands.contains(where: \.isWorkload)
    let workload = needsRequests ? "A client first sends more requests." : nil
    return [workload, remarkOnEvent].compactMap(\.self)
  }

  /// Says what the menu does to get there, or what has been sent by then and so escapes a fault of its sender.
  private var remarkOnEvent: String? {
    if moment.isArranged, let id = moment.replica {
      return "`advance` delivers only the messages that \(id) needs."
    }
    if moment.isBefore {
      return "The cluster runs up to that event, which the fault can still prevent."
    }
    guard moment.delay == nil else { return "Digits change the time." }
    if case .stableCheckpoint(.any) = moment.event {
      return "The fault begins once the checkpoint is stable at the first replica."
    }
    let sent = world.inFlight.filter { $0.sent == world.now }.sorted { $0.id < $1.id }
    guard let sender = sent.last?.from else { return nil }
    let kinds = sent.filter { $0.from == sender }.map(\.message.kind.rawValue).uniqued()
    return "The fault begins just after \(sender) has sent \(kinds.joinedAsList())."
  }
}

/// Finds a moment on a copy of the run, with the commands that lead there.
final class MomentFinder {
  let world: World
  private let context: QuestionContext

  /// `world` may be later than that of `context`, if a question has earlier faults.
  init(_ world: World, in context: QuestionContext) {
    self.world = world
    self.context = context
  }

  /// Returns the moment with the sequence number, view or request that it is about.
  func withTopic(_ moment: FaultMoment) -> FaultMoment {
    moment.with(topic: world.topic(of: moment, chosen: context.chosenSequence))
  }

  /// Finds a moment; if it does not come by itself, a client first sends what it needs.
  ///
  /// - Throws: `CommandError` if the moment does not come in a trial run.
  func find(_ moment: FaultMoment) throws(CommandError) -> FoundMoment {
    let moment = withTopic(moment)
    if case .reached(let phase, .only(let id)) = moment.event {
      return try arrange(moment, phase: phase, at: id)
    }
    if moment.isBefore, world.condition(for: moment).map(world.holds) ?? false {
      throw CommandError(
        "the moment \"\(world.words(for: moment))\" has passed",
        help: "name a later request, or go back in time")
    }
    if let found = find(moment, by: horizon) { return found }
    for sender in sendersOfFurtherRequests {
      if let found = find(moment, after: { addRequests(for: moment, from: sender, to: &$0) }) {
        return found
      }
    }
    if moment.maySupposeViewChange, case .view = moment.topic, !context.countsCommands,
      let found = find(moment, after: { Situation.viewChangeWithRequest.setUp([], in: &$0) })
    {
      return found
    }
    throw CommandError(
      "the moment \"\(world.words(for: moment))\" does not come in a trial run",
      help: impossibility(of: moment) ?? "choose another, or first add a fault that leads to it")
  }

  private func find(_ moment: FaultMoment, after setUp: (inout CommandScript) -> Void)
    -> FoundMoment?
  {
    var script = CommandScript(world)
    setUp(&script)
    guard !script.commands.isEmpty, script.error == nil,
      let found = MomentFinder(script.world, in: context).find(moment, by: horizon)
    else { return nil }
    return FoundMoment(
      moment, commands: script.commands + found.commands, world: found.world, words: found.words)
  }

  /// Says why no fault could lead to the moment, as when the protocol has no such phase.
  private func impossibility(of moment: FaultMoment) -> String? {
    guard let goal = world.condition(for: moment) else { return nil }
    do {
      try world.validate(goal)
      return nil
    } catch {
      return error.reason
    }
  }

  /// Finds a moment that has its topic, if it comes by itself and no later than `end`.
  func find(_ moment: FaultMoment, by end: Instant) -> FoundMoment? {
    if let delay = moment.delay {
      var script = CommandScript(world)
      script.add([.run(delay)])
      return script.error == nil ? found(moment, by: script.commands, in: script.world) : nil
    }
    guard let goal = world.condition(for: moment), (try? world.validate(goal)) != nil else {
      return nil
    }
    var copy = world.copyForTrialRun(for: goal)
    let isReached =
      copy.holds(goal)
      || copy.processEvents(dueBy: min(end, horizon), orUntil: goal, maxEvents: maxEvents)
        == .reachedGoal
    guard isReached else { return nil }
    let exact = copy.exactForm(of: moment)
    if moment.isBefore {
      guard copy.step > world.step else { return nil }
      var script = CommandScript(world)
      script.run(eventCount: copy.step - world.step - 1)
      return FoundMoment(
        moment, commands: script.commands, world: script.world, words: copy.wordsOnReaching(exact))
    }
    let condition = copy.shortCondition(for: exact, since: world) ?? goal
    return FoundMoment(
      moment, commands: [.runUntil(condition, within: nil)], world: copy,
      words: copy.wordsOnReaching(exact))
  }

  /// If the first client is stuck, only another can bring a moment about.
  private var sendersOfFurtherRequests: [ClientID] {
    guard !context.countsCommands, world.loadInterval == nil else { return [] }
    return ([world.clients[0].id] + world.idleClients.prefix(1)).uniqued()
  }

  /// Long enough for several view changes in a row, and within the limit of `run until`.
  private var horizon: Instant {
    let length = max(world.settings.viewChangeTimeout.doubled(4), .seconds(60))
    return world.now + min(length, World.defaultRunTimeLimit)
  }

  /// The most events that the copy runs to reach a moment, which is 7,400 with four replicas.
  private var maxEvents: Int { 5 * world.trialStepLimit }

  private func addRequests(
    for moment: FaultMoment, from sender: ClientID, to script: inout CommandScript
  ) {
    switch moment.topic {
    case .sequence(let n): script.request(upTo: n.number, from: sender)
    case .request(let name) where !world.hasWaitingRequest(of: name.client):
      script.add(world.newRequests(of: [name.client]))
    // The backups start their timers only for a request that they cannot execute (§4.4).
    case .view: script.add(world.newRequests(of: [sender]))
    case .request, .letter, .client, nil: break
    }
  }

  private func arrange(_ moment: FaultMoment, phase: Milestone, at id: ReplicaID)
    throws(CommandError) -> FoundMoment
  {
    let refusal = "the moment \"\(world.words(for: moment))\" cannot be arranged"
    guard case .sequence(let n) = moment.topic else { throw CommandError(refusal) }
    var script = CommandScript(world)
    script.add([.advance(id, phase, n)])
    if let error = script.error { throw CommandError(refusal, help: error.reason) }
    let arranged = script.world
    let other = arranged.machines.first { other in
      let condition = Condition(phase, n, .replica(other))
      return other != id && arranged.holds(condition)
    }
    if let other { throw CommandError(refusal, help: "\(other) has \(phase.name) it too") }
    return found(moment, by: script.commands, in: arranged)
  }

  private func found(_ moment: FaultMoment, by commands: [Command], in world: World) -> FoundMoment
  {
    FoundMoment(moment, commands: commands, world: world, words: world.wordsOnReaching(moment))
  }
}
