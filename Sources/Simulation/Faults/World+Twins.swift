public import PBFT

/// Replicas that run as two copies.
extension World {
  /// The second copy of a replica, while it has one.
  public func twin(of replica: ReplicaID) -> Replica? { twins[replica.index]?.replica }

  /// Whether a replica runs as two copies.
  public func hasTwin(_ replica: ReplicaID) -> Bool { twins[replica.index] != nil }

  /// Whether messages pass between somebody and a replica, or the second of its two copies.
  public func talks(_ other: Principal, to replica: ReplicaID, isTwin: Bool) -> Bool {
    twins[replica.index]?.talks(other, toSecond: isTwin) ?? true
  }

  /// The copy of a replica that somebody hears: the first, unless only the second talks to it.
  public func copy(of replica: ReplicaID, heardBy other: Principal) -> Replica {
    let first = replicas[replica.index]
    return talks(other, to: replica, isTwin: false) ? first : twin(of: replica) ?? first
  }

  func checkTwin(_ replica: ReplicaID, _ groups: [[Principal]]) throws(Refusal) {
    try check(.replica(replica))
    guard !isCrashed(replica) else {
      throw Refusal(
        "\(replica) has crashed and cannot be copied",
        help: "run `restart \(replica)` first")
    }
    if let twin = twins[replica.index], twin.groups == groups {
      throw Refusal(
        "\(replica) already runs as two copies",
        help: "give different groups, or stop the second copy with `honest \(replica)`")
    }
    guard groups.isEmpty || (groups.count == 2 && groups.allSatisfy { !$0.isEmpty }) else {
      throw Refusal(
        "the two copies need two groups, not \(groups.count(where: { !$0.isEmpty }))",
        help: "write `twin R3 R1 alice | R0 R2`, or `twin R3` to connect both copies to everyone")
    }
    var seen: [Principal] = []
    for member in groups.joined() {
      try check(member)
      guard member != .replica(replica) else {
        throw Refusal(
          "\(replica) cannot be in one of its own groups",
          help: "list only other replicas and clients")
      }
      guard !seen.contains(member) else {
        throw Refusal(
          "\(member) is in two groups",
          help: "leave it out of both groups to connect it to both copies")
      }
      seen.append(member)
    }
  }

  /// From here on there are two of it, equal at this moment in everything, their timers too.
  ///
  /// Messages already on their way reach the first copy. Where there are two copies already, only the groups change.
  mutating func makeTwin(_ replica: ReplicaID, _ groups: [[Principal]]) {
    if twins[replica.index] != nil {
      twins[replica.index]?.groups = groups
      return
    }
    judge.service.condemn(replica, at: now)
    twins[replica.index] = allReplicas.twin(of: replica, groups: groups)
    hasTwins = true
    for alarm in alarms where alarm.owner == .replica(replica) && !alarm.isTwin {
      var copy = alarm
      copy.isTwin = true
      agenda.set(twinTimer(replica, alarm.name), copy, due: alarm.due)
    }
  }

  /// The second copy stops, and what is on its way to it is lost.
  mutating func endTwin(_ replica: ReplicaID, _ happenings: inout [Happening]) {
    guard twins[replica.index] != nil else { return }
    for name in TimerName.allCases { agenda.cancel(twinTimer(replica, name)) }
    for (place, pending) in agenda.all {
      guard case .delivery(let envelope) = pending, envelope.toTwin,
        envelope.to == .replica(replica)
      else { continue }
      agenda.removeMessage(at: place)
      happened(
        .drop(
          id: envelope.id, envelope.message, from: envelope.from, to: envelope.to, .stopped),
        &happenings)
    }
    twins[replica.index] = nil
    if links.areFaulty { links.endTwin(of: replica) }
    hasTwins = twins.contains { $0 != nil }
  }

  /// The place of a second copy's timer in the agenda, after that of the load.
  @inline(__always)
  func twinTimer(_ replica: ReplicaID, _ name: TimerName) -> Int {
    loadTimer + 1 + replica.index * TimerName.count + Int(name.rawValue)
  }

  /// The copy whose effects are being carried out.
  func acting(_ replica: ReplicaID) -> Replica {
    actsAsTwin ? twins[replica.index]?.replica ?? replicas[replica.index] : replicas[replica.index]
  }

  /// Whether the copy that sends now talks to this principal at all.
  func isHeard(_ from: Principal, by to: Principal) -> Bool {
    guard case .replica(let replica) = from, let twin = twins[replica.index] else { return true }
    return twin.talks(to, toSecond: actsAsTwin)
  }

  /// The copies of the recipient that the sender talks to: not the second, and the second.
  func copies(of to: Principal, hearing from: Principal) -> [Bool] {
    guard case .replica(let replica) = to, let twin = twins[replica.index] else { return [false] }
    return [false, true].filter { twin.talks(from, toSecond: $0) }
  }

  /// A message arrives at the second copy.
  mutating func deliverToTwin(
    _ envelope: Envelope, _ replica: ReplicaID, _ happenings: inout [Happening]
  ) {
    moveClockOfTwin(replica)
    guard
      let finding = twins[replica.index]?.receive(
        envelope.message, over: envelope.from, into: &answer)
    else { preconditionFailure("a copy for a twin of \(replica) outlived it") }
    actsAsTwin = true
    happened(
      .receive(id: envelope.id, envelope.message, from: envelope.from, to: envelope.to, finding),
      &happenings)
    if records.contains(.happenings) { arrived.keep(envelope) }
    carryOut(of: envelope.to, &happenings)
    actsAsTwin = false
  }

  /// A timer of the second copy runs out.
  mutating func fireTwin(_ replica: ReplicaID, _ alarm: Alarm, _ happenings: inout [Happening]) {
    actsAsTwin = true
    happened(.timerFired(alarm.owner, alarm.name), &happenings)
    stepTwin(.timer(alarm.name, token: alarm.token), at: replica, &happenings)
  }

  /// The second copy, if there is one, takes new settings and acts on them.
  mutating func updateTwin(of replica: ReplicaID, to own: Settings, _ happenings: inout [Happening])
  {
    guard hasTwin(replica), !settings.followsEarlierRelease else { return }
    actsAsTwin = true
    moveClockOfTwin(replica)
    twins[replica.index]?.use(own, into: &answer)
    carryOut(of: .replica(replica), &happenings)
    actsAsTwin = false
  }

  private mutating func moveClockOfTwin(_ replica: ReplicaID) {
    if !skews.isEmpty, !hasGuests, !settings.followsEarlierRelease { moveClock(of: replica) }
  }

  /// The second copy handles an event other than a message.
  mutating func stepTwin(_ event: Event, at replica: ReplicaID, _ happenings: inout [Happening]) {
    actsAsTwin = true
    moveClockOfTwin(replica)
    twins[replica.index]?.step(event, into: &answer)
    carryOut(of: .replica(replica), &happenings)
    actsAsTwin = false
  }
}
