internal import Evidence
internal import Language
internal import PBFT
internal import PromptLanguage
package import Simulation

/// Builds a list of commands, and tries each on a copy of the simulation.
package struct CommandScript {
  package private(set) var world: World
  package private(set) var commands: [Command] = []
  private var ownCommands: [Command] = []
  /// Why the first rejected command was rejected.
  package private(set) var error: CommandError?
  /// A sentence for each stage that a set-up has waited for in vain.
  var missingStages: [String] = []

  private var earlierFaults: [NetworkFault]

  private static let maxRequests: Int = 1_000

  package init(_ world: World) {
    (self.world, earlierFaults) = (world, world.networkFaults)
    self.world.useSignatureScheme(.ideal)
  }

  var primary: ReplicaID { world.currentPrimary ?? ReplicaID(0) }

  /// Returns the events that the commands cause at once.
  @discardableResult
  package mutating func add(_ newCommands: [Command]) -> [TraceEvent] {
    commands += newCommands
    return newCommands.flatMap { command in
      do throws(CommandError) {
        try checkLength(of: command)
        return try world.perform(command)
      } catch {
        reject(error)
        return []
      }
    }
  }

  /// Rejects a long run, because the menu tries it after every key and cannot be interrupted.
  private func checkLength(of command: Command) throws(CommandError) {
    let (duration, goal): (Duration, Condition?)
    switch command {
    case .run(let time): (duration, goal) = (time, nil)
    case .runUntil(let condition, let limit?): (duration, goal) = (limit, condition)
    default: return
    }
    if let goal { try world.validate(goal) }
    var copy: World = world
    for _ in 0..<10 * world.trialStepLimit {
      guard let due = copy.nextEvent?.due, due <= world.now + duration, goal.map(copy.holds) != true
      else { return }
      _ = try copy.perform(.step)
    }
    throw CommandError(
      "`\(command.text)` has too many events for the menu", help: "give the commands at the prompt")
  }

  /// Adds the commands that the question is about, with any that bring a situation about.
  mutating func ask(_ fault: [Command], in situation: Situation? = nil) {
    ownCommands += fault.allSatisfy(\.isWorkload) ? fault : fault.filter { !$0.isWorkload }
    if let situation { situation.setUp(fault, in: &self) } else { add(fault) }
  }

  func question(_ parts: [QuestionPart]) -> PlannedQuestion {
    var question = PlannedQuestion(
      parts: parts, commands: commands,
      ownIndices: Set(commands.indices.filter { ownCommands.contains(commands[$0]) }))
    question.remark = missingStages.first
    return question
  }

  /// Records why the question cannot be asked, unless there is an earlier reason.
  private mutating func reject(_ reason: CommandError) { error = error ?? reason }

  /// Adds the commands of a template of the prompt, such as `crash $primary;run 1s`.
  mutating func add(template: String) {
    let context: PromptContext = PromptContext(world)
    for line in context.expand(template) {
      do throws(LanguageError) { add([try Command(parsing: line, in: context.vocabulary)]) } catch {
        reject(CommandError(error.message))
      }
    }
  }

  /// Heals links, and restores the faults that they had before the script.
  mutating func heal(_ patterns: [LinkPattern?]) {
    add(patterns.map(Command.heal))
    let remaining: [NetworkFault] = world.networkFaults
    add(earlierFaults.filter { !remaining.contains($0) }.map(\.command))
  }

  /// Ends faults, and restores any other that the same commands end.
  ///
  /// Set `isAsked` if the repair is what the question is about.
  mutating func repair(_ faults: [Command], isAsked: Bool = false) {
    let before = world
    let repairs = faults.compactMap(before.repair).uniqued()
    if isAsked { ask(repairs) } else { add(repairs) }
    earlierFaults.removeAll { faults.contains($0.command) }
    let remaining = world.faultsInForce
    let lost = before.faultsInForce.filter {
      !faults.contains($0.command) && !remaining.contains($0)
    }
    add(lost.flatMap { $0.commandsToRestore(in: before) })
  }

  /// Returns how long it takes until a step passes the test; nil if none does in a short trial.
  func time(until isReached: (World, [TraceEvent]) -> Bool) -> Duration? {
    var copy: World = world
    for _ in 0..<world.trialStepLimit {
      guard let events = try? copy.perform(.step) else { return nil }
      if isReached(copy, events) {
        return .milliseconds((copy.now.microseconds - world.now.microseconds) / 1_000 + 1)
      }
    }
    return nil
  }

  /// Adds a `run` command that lasts until the state passes the test.
  ///
  /// - Returns: The events of the run; nil if no state in a short trial passes.
  @discardableResult
  mutating func run(until isReached: (World) -> Bool) -> [TraceEvent]? {
    if isReached(world) { return [] }
    guard let duration = time(until: { world, _ in isReached(world) }) else { return nil }
    return add([.run(duration)])
  }

  /// Adds a `run` command that lasts until this time, unless that has passed.
  mutating func run(to time: Instant) {
    guard time > world.now else { return }
    add([.run(Duration(microseconds: time.microseconds - world.now.microseconds))])
  }

  /// Adds the commands that process this many events, and not the next.
  mutating func run(eventCount: Int) {
    var copy = world.unobservedCopy
    let times: [Instant] = (0..<eventCount).map { _ in
      copy.processOneEvent()
      return copy.now
    }
    guard let last = times.last, let next = copy.nextEvent?.due else { return }
    // `run` cannot stop between events of one instant, so those take a step each.
    let tiedCount = times.count { $0 == next }
    let length =
      (tiedCount == 0 ? last.microseconds : next.microseconds - 1) - world.now.microseconds
    let rounded = Duration.milliseconds((length + 999) / 1_000)
    if tiedCount < eventCount {
      add([.run(world.now + rounded < next ? rounded : Duration(microseconds: length))])
    }
    add(Array(repeating: .step, count: tiedCount))
  }

  /// Runs until no client waits, and returns false if one always does.
  @discardableResult
  mutating func finishRequests() -> Bool { run { !$0.hasWaitingRequest(of: nil) } != nil }

  /// Makes a client, by default the first, send requests until this sequence number will be used.
  mutating func request(upTo n: Int, from client: ClientID? = nil) {
    let count: Int = min(max(n - plannedSequence, 0), Self.maxRequests)
    add(world.newRequests(of: Array(repeating: client ?? world.clients[0].id, count: count)))
  }

  /// Sends a request, unless one is yet to be proposed.
  mutating func ensureRequest() { request(upTo: world.lastSequence.number + 1) }

  /// The first checkpoint that the present requests do not reach.
  var nextCheckpoint: Int {
    (plannedSequence / world.settings.checkpointInterval + 1) * world.settings.checkpointInterval
  }

  private var plannedSequence: Int {
    world.clients.reduce(world.lastSequence.number) { n, client in
      n + client.queue.count
        + client.unansweredRequests.count { world.proposedDigest(of: $0) == nil }
    }
  }
}

extension World {
  /// The most steps that the menu runs on a copy while it waits for something.
  var trialStepLimit: Int { 1_000 + 30 * cluster.replicaCount * cluster.replicaCount }
}
