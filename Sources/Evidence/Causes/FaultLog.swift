internal import PBFT
internal import Simulation

/// Reads a trace, and assigns each lost, late or false message to the fault that made it so.
struct FaultLog: Sendable {
  private(set) var faults: [RunFault]
  private(set) var delayedMessageIDs: Set<Int> = []
  /// The links that each link fault affects.
  private var linkFaults: [(fault: FaultID, links: Set<Link>)] = []
  /// The faults behind each false or repeated message, by its ID.
  private var falseMessages: [Int: [(fault: FaultID, act: RunFault.Act)]] = [:]
  /// The false messages that their recipients have buffered, to judge them later.
  private var buffered: [TracedMessage] = []

  /// The steps of the commands that the latest `end-view` stands for.
  var endViewSteps: Range<Int> = 0..<0

  init(_ settings: Settings) {
    // The size of a cluster cannot be changed in a replay.
    faults = settings.rulesDisabledByUser.filter { $0 != .clusterSize }.map {
      RunFault(command: .rule($0, isOn: false), commandEvents: [])
    }
  }

  /// Notes which of the earlier faults are at the primary when the question begins.
  mutating func beginQuestion(primary: ReplicaID?) {
    for fault in faults.ids {
      faults[fault].isAtPrimary =
        faults[fault].isInForce && faults[fault].isAt(primary)
    }
  }

  /// Takes the history's next step in `world`, adds it, and returns its events.
  mutating func addNextStep(of world: inout World, in history: History) -> [TraceEvent] {
    let primary = history.hasCommand(after: world.step) ? world.currentPrimary : nil
    world.deviations = []
    let events = history.advance(&world)
    add(events, in: world, primary: primary)
    world.deviations = nil
    return events
  }

  /// Adds the step that led to `world`; `primary` is the primary before it, if it is a command.
  mutating func add(_ events: [TraceEvent], in world: World, primary: ReplicaID?) {
    // A command that is meant for another protocol, or finds no message, has no further event.
    let given: FaultID? =
      events.count > 1 ? addCommand(events[0], in: world, primary: primary) : nil
    let deviations: [Deviation] = world.deviations ?? []
    let isGivenToNode: Bool = given.flatMap { faults[$0].node } != nil
    let isFromFaultyNode: Bool = isGivenToNode || !deviations.isEmpty
    for event in events {
      if case .observed(let node, .judgedLater(let message, let result)) = event.kind,
        let position = buffered.firstIndex(where: { $0.to == node && $0.message == message })
      {
        var copy: TracedMessage = buffered.remove(at: position)
        copy.event = event
        addReception(of: copy, result, in: world)
      }
      guard var copy = TracedMessage(event) else { continue }
      if case .replica(let id) = copy.to { copy.isRecipientReachable = !world.isCrashed(id) }

      for (fault, links) in linkFaults {
        guard let act = faults[fault].command.act(onLinkIn: event.kind),
          links.contains(Link(copy.from, copy.to)),
          faults[fault].command.linkPattern?.filter.matches(copy.message) ?? true
        else { continue }
        note(act, copy, by: fault)
      }
      if isFromFaultyNode,
        world.links.faultEffects(for: copy.message, on: Link(copy.from, copy.to)).isCut
      {
        copy.isRecipientReachable = false
      }
      if let given, let act = faults[given].command.act(in: event.kind) {
        note(act, copy, by: given)
      }
      switch event.kind {
      case .send, .drop(_, _, _, _, .withheld):
        for deviation in deviations where deviation.messageIDs.contains(copy.id) {
          note(RunFault.Act(deviation.kind), copy, by: latestFault(deviation.fault))
        }
      case .drop(_, _, _, .replica(let id), .crashed):
        note(.missed, copy, by: latestFault(.crash(id)))
      case .receive(_, _, _, _, let result): addReception(of: copy, result, in: world)
      default: break
      }
    }
  }

  private func latestFault(_ command: Command) -> FaultID? {
    faults.ids { $0.command == command }.last
  }

  /// Returns the fault that the event's command belongs to, if any.
  private mutating func addCommand(_ event: TraceEvent, in world: World, primary: ReplicaID?)
    -> FaultID?
  {
    guard let command = event.command, !command.isWorkload else { return nil }
    if endViewSteps.contains(event.step) { return addToEndView(event) }
    let inForce: [Command] = world.faultsInForce
    for fault in faults.ids
    where faults[fault].isInForce
      && !inForce.contains(faults[fault].command)
    {
      faults[fault].isInForce = false
      if !command.beginsFault { faults[fault].repair = event }
      if case .crash = faults[fault].command { faults[fault].commandEvents.append(event) }
    }
    defer { updateLinkFaults(in: world, afterRepair: !command.beginsFault) }
    guard command.beginsFault else { return nil }
    var new: RunFault = RunFault(
      command: command, commandEvents: [], isInForce: inForce.contains(command))
    new.isAtPrimary = new.isAt(primary)
    let fault: FaultID = earlierFault(continuedBy: command) ?? faults.add(new)
    faults[fault].commandEvents.append(event)
    return fault
  }

  private mutating func addToEndView(_ event: TraceEvent) -> FaultID {
    let current: FaultID? = faults.ids {
      $0.command == .endView && endViewSteps.contains($0.commandEvents[0].step)
    }.first
    let fault: FaultID =
      current ?? faults.add(RunFault(command: .endView, commandEvents: [], isInForce: false))
    faults[fault].commandEvents.append(event)
    return fault
  }

  /// All deliveries by hand together are one choice of order, and a repeated command renews its fault.
  private func earlierFault(continuedBy command: Command) -> FaultID? {
    if command.deliversByHand { return faults.ids(where: \.command.deliversByHand).first }
    return faults.ids { $0.isInForce && $0.command == command }.first
  }

  /// The network replaces a cut by a later one on the same link, but either stops the messages.
  private mutating func updateLinkFaults(in world: World, afterRepair: Bool) {
    var current: [FaultID: Set<Link>] = [:]
    for active in world.networkFaults {
      if let fault = latestFault(active.command) {
        current[fault, default: []].formUnion(active.links.map { Link($0.from, $0.to) })
      }
    }
    let faulty: Set<Link> = Set(current.values.joined())
    for (fault, links) in linkFaults {
      let isReplaced: Bool = !faults[fault].isInForce && faults[fault].repair == nil
      guard !afterRepair || isReplaced else { continue }
      switch faults[fault].command {
      case .cut, .partition, .holdLink:
        current[fault, default: []].formUnion(links.intersection(faulty))
      default: break
      }
    }
    linkFaults = current.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
  }

  private mutating func note(_ act: RunFault.Act, _ copy: TracedMessage, by fault: FaultID?) {
    guard let fault else { return }
    MessageGroup.add(copy, as: act, to: &faults[fault].acts)
    let isOfFirstStep: Bool = faults[fault].proposals.allSatisfy {
      $0.event.step == copy.event.step
    }
    if act == .added, copy.message.proposedBatch != nil, isOfFirstStep {
      faults[fault].proposals.append(copy)
    }
    switch act {
    case .delayed: delayedMessageIDs.insert(copy.id)
    case .altered, .added: falseMessages[copy.id, default: []].append((fault, act))
    case .repeated:
      // Either copy may be the one that arrives second.
      let original: Int =
        if case .duplicate(_, let id, _, _, _, _) = copy.event.kind { id } else { copy.id }
      for id in [copy.id, original].uniqued() {
        falseMessages[id, default: []].append((fault, act))
      }
    default: break
    }
  }

  /// These rules also reject the messages of correct replicas, so they say nothing about a fault.
  static let rulesForLateMessages: [Rule] = [
    .active, .sameView, .replyCurrent, .viewChangingSilent, .viewChangeCurrent, .newViewCurrent,
    .keyCurrent, .requestDuringViewChange, .recoveringSilent, .promiseHigher,
  ]

  private mutating func addReception(of copy: TracedMessage, _ result: RuleResult, in world: World)
  {
    guard let origins = falseMessages[copy.id], !Self.rulesForLateMessages.contains(result.rule)
    else { return }
    if case .replica(let id) = copy.to, world.isFaulty(id) { return }
    if result.verdict == .kept { buffered = buffered.suffix(200) + [copy] }
    for (fault, act) in origins {
      let reception: RunFault.Reception? =
        switch (result.rule, result.verdict) {
        case (.requestFresh, .accepted): .answeredAgain
        case (_, .nothingNew):
          act == .repeated && copy.message.kind != .status ? .ignoredAsRepeat : nil
        case _ where act == .repeated: nil
        case (.voteForOtherDigest, _): .mismatched
        case (let rule, .refused): .rejected(rule)
        default:
          copy.message.impersonator != nil && world.rulesOff.contains(.authentic)
            ? .acceptedForgery : nil
        }
      if let reception { MessageGroup.add(copy, as: reception, to: &faults[fault].receptions) }
    }
  }
}

extension RunFault.Act {
  fileprivate init(_ kind: Deviation.Kind) {
    self =
      switch kind {
      case .withheld: .withheld
      case .delayed: .delayed
      case .repeated: .repeated
      case .altered: .altered
      case .added: .added
      }
  }
}

extension World {
  /// The commands of the lasting faults, other than `twin`.
  fileprivate var faultsInForce: [Command] {
    var commands: [Command] =
      networkFaults.map(\.command) + machines.filter(isCrashed).map(Command.crash)
    commands += machines.flatMap { id in activeFaults(of: id).map { $0.command(for: id) } }
    commands += clients.map(\.id).compactMap { id in fault(of: id).map { .misbehaveClient(id, $0) }
    }
    return commands + settings.rulesDisabledByUser.map { .rule($0, isOn: false) }
  }
}
