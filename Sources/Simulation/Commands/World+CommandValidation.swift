internal import PBFT

/// Validation of commands, which runs before a command changes any state.
extension World {
  func check(_ command: Command) throws(CommandError) {
    try checkProtocolSupport(command)
    switch command {
    case .step, .run: break
    case .advance, .endView: _ = try expand(command)
    case .runUntil(let condition, _): try validate(condition)
    case .deliver(let reference), .drop(let reference): _ = try eventQueueSlot(of: reference)
    case .duplicate(let reference): _ = try findInFlightOrDelivered(reference)
    case .alter(let reference, let alteration): try check(alteration, of: reference)
    case .each(let action, let pattern): try check(action.command(on: .described(pattern)))
    case .ifAny(let conditionalCommand): try validateConditionalCommand(conditionalCommand)
    case .among(let protocols, let restrictedCommand):
      try check(restrictedCommand, among: protocols)
    case .hold(let reference):
      guard try !findInFlight(reference, isHeld: false).envelope.isHeld else {
        throw CommandError(
          "the message is already held back", help: "use `release` to let it continue")
      }
    case .release(let reference):
      guard try findInFlight(reference, isHeld: true).envelope.isHeld else {
        throw CommandError("the message is not held back", help: "use `hold` to hold it back")
      }
    case .request(let client, let operation):
      try check(.client(client))
      try check(operation)
    case .load(let interval):
      guard let interval else { return }
      guard interval >= .milliseconds(1) else {
        throw CommandError(
          "a request every \(interval.textInLargestUnit) is too frequent",
          help: "the minimum interval is 1ms")
      }
    case .crash(let replica):
      try check(.replica(replica))
      guard !isCrashed(replica) else {
        throw CommandError(
          "\(replica) has already crashed", help: "use `restart \(replica)` to start it again")
      }
    case .restart(let replica), .restartEmpty(let replica):
      try check(.replica(replica))
      guard isCrashed(replica) else {
        throw CommandError("\(replica) is running", help: "run `crash \(replica)` first")
      }
    case .corruptState(let replica): try checkIsUp(replica)
    case .fire(let owner, let name): try check(owner, canFire: name)
    case .spreadTimers(let timerSpacing): try checkCanSpreadTimers(by: timerSpacing)
    case .delay, .jitter, .holdLink, .cut, .lose, .duplicateLink, .heal, .partition, .timeout:
      try checkNetworkCommand(command)
    case .rule(let rule, let isOn): try checkRuleChange(rule, isOn: isOn)
    case .silence, .equivocate, .misbehave, .honest, .forge: try checkFaultCommand(command)
    case .twin(let replica, let peerGroups): try validateTwinCommand(replica, peerGroups)
    case .misbehaveClient(let client, let fault):
      try check(.client(client))
      if let error = fault.validationError(under: settings) { throw error }
      switch fault {
      case .badMAC(let receivers): for replica in receivers { try check(.replica(replica)) }
      case .onlyTo(let replica): try check(.replica(replica))
      case .slow(let duration) where duration > .seconds(3_600):
        throw CommandError(
          "the delay cannot exceed one hour", help: "use `mute` to send nothing at all")
      default: break
      }
    case .honestClient(let client):
      try check(.client(client))
      guard clientFaults[client.index] != nil else {
        throw CommandError(
          "\(client) is not misbehaving", help: "use `misbehave \(client) …` to make it faulty")
      }
    }
  }

  /// Validates a command that applies only to some protocols, such as `in vr crash R0`.
  ///
  /// Such a command must not advance time. Otherwise, the clocks of protocols that are compared
  /// side by side would drift apart.
  private func check(
    _ restrictedCommand: Command, among protocols: [ReplicationProtocol]
  ) throws(CommandError) {
    switch restrictedCommand {
    case .step, .run, .runUntil, .among:
      throw CommandError(
        "time cannot advance for only some protocols", help: "remove `in`, as in `run 1s`")
    default: if protocols.contains(settings.protocol) { try check(restrictedCommand) }
    }
  }

  func check(_ principal: Principal) throws(CommandError) {
    switch principal {
    case .replica(let replica):
      guard replica.index < settings.machineCount else {
        throw CommandError(
          "there is no replica \(replica)",
          help: "the replicas are R0 to R\(settings.machineCount - 1)")
      }
    case .client(let client):
      guard client.index < clients.count else {
        throw CommandError(
          "there is no client \(client)",
          help: "the clients are \(clients.map(\.id.description).joined(separator: ", "))")
      }
    }
  }

  private func check(_ owner: Principal, canFire name: TimerName) throws(CommandError) {
    try check(owner, hasTimer: name)
    switch owner {
    case .replica(let replica):
      guard !isCrashed(replica) else {
        throw CommandError(
          "\(replica) has crashed, so its timers are not running",
          help: "run `restart \(replica)` first")
      }
    case .client(let client):
      guard clients[client.index].outstandingRequest != nil else {
        throw CommandError(
          "\(client) has no outstanding request", help: "send a request to start its timer")
      }
    }
    // A user-defined protocol (`protocol == nil`) might not handle a timer that it never set. For
    // such a protocol, allow only a running timer to fire.
    guard
      `protocol` != nil || pendingTimers.contains(where: { $0.owner == owner && $0.name == name })
    else {
      throw CommandError("\(owner)'s \(name.keyword) timer is not running")
    }
  }

  /// Checks that the cluster is reconfigurable and that the named replicas exist.
  ///
  /// Whether the change is allowed is not checked here. The cluster's members decide that, and
  /// report the outcome in their replies.
  private func check(_ change: MembershipChange) throws(CommandError) {
    guard settings.isReconfigurable else {
      throw CommandError(
        "this cluster cannot be reconfigured",
        help: "`world spare=2` starts a cluster with two spare machines")
    }
    for replica in change.joining + change.leaving { try check(.replica(replica)) }
  }

  /// Throws unless the replica or client exists and can have this kind of timer.
  ///
  /// The timer need not be running.
  func check(_ owner: Principal, hasTimer name: TimerName) throws(CommandError) {
    try check(owner)
    let isClient = if case .client = owner { true } else { false }
    guard isClient == (name == .retry) else {
      throw CommandError(
        "\(owner) has no \(name.keyword) timer",
        help: "replicas have view-change, resend and idle timers, and clients have a retry timer")
    }
    guard name != .keyRefresh || settings.usesMACs else {
      throw CommandError(
        "\(owner) has no key-refresh timer",
        help: "`world auth=macs` starts a cluster with MAC keys")
    }
    guard name != .rotate || settings.rotationInterval != nil else {
      throw CommandError(
        "\(owner) has no rotate timer",
        help: "`world protocol=pbft rotate=2s` starts a cluster with regular view changes")
    }
  }

  private func check(_ operation: Operation) throws(CommandError) {
    let texts: [String] =
      switch operation {
      case .put(let key, let value), .append(let key, let value): [key, value]
      case .add(let key, _), .get(let key), .delete(let key): [key]
      case .members: []
      }
    if case .members(let change) = operation { try check(change) }
    for text in texts where text.utf8.count > Operation.maxTextLength {
      throw CommandError(
        "a key or value of \(text.utf8.count) bytes is too long",
        help: "the limit is \(Operation.maxTextLength) bytes")
    }
  }
}

/// Validating a command without performing it.
extension World {
  /// Returns why the command is invalid in the current state, or nil if it passes validation.
  ///
  /// A valid command can still fail, as when `run until` never reaches its condition.
  public func validationError(for command: Command) -> CommandError? {
    do throws(CommandError) {
      try check(command)
      return nil
    } catch {
      return error
    }
  }
}
