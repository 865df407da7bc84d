internal import PBFT

/// Events: what is pending happens, and its effects are carried out.
extension World {
  /// The next event happens.
  ///
  /// Returns false when nothing is pending.
  mutating func happenNext(_ happenings: inout [Happening]) -> Bool {
    guard let (due, place) = agenda.next() else { return false }
    now = max(now, due)
    step += 1
    if agenda.isMessage(place) {
      deliver(agenda.takeNextMessage(at: place), &happenings)
    } else {
      happen(agenda.takeNextTimer(at: place), &happenings)
    }
    return true
  }

  /// Something pending, already taken out of the agenda, happens now.
  mutating func happen(_ pending: Upcoming?, _ happenings: inout [Happening]) {
    switch pending {
    case .delivery(let envelope): deliver(envelope, &happenings)
    case .alarm(let alarm):
      if alarm.isTwin, case .replica(let replica) = alarm.owner {
        return fireTwin(replica, alarm, &happenings)
      }
      fire(alarm.owner, alarm.name, token: alarm.token, &happenings)
    case .load: loadNext(&happenings)
    case nil: break
    }
  }

  mutating func deliver(_ envelope: Envelope, _ happenings: inout [Happening]) {
    if case .replica(let replica) = envelope.to, crashed[replica.index] {
      happened(
        .drop(
          id: envelope.id, envelope.message, from: envelope.from, to: envelope.to, .crashed),
        &happenings)
      return
    }
    if envelope.toTwin, case .replica(let replica) = envelope.to {
      return deliverToTwin(envelope, replica, &happenings)
    }
    let finding: Finding
    switch envelope.to {
    case .replica(let replica):
      if hasGuests {
        finding = guests[replica.index].node.receive(
          envelope.message, over: envelope.from, into: &answer)
      } else {
        if !skews.isEmpty { moveClock(of: replica) }
        finding = replicas[replica.index].receive(
          envelope.message, over: envelope.from, into: &answer)
      }
    case .client(let client):
      finding = clients[client.index].receive(envelope.message, into: &answer)
    }
    if records.contains(.happenings) {
      happened(
        .receive(
          id: envelope.id, envelope.message, from: envelope.from, to: envelope.to, finding),
        &happenings)
      arrived.keep(envelope)
      if finding.verdict == .refused, case .replica(let replica) = envelope.to {
        past.refusedRules[replica.index].insert(finding.rule)
      }
    }
    if records.contains(.invariants), !hasGuests, case .replica(let replica) = envelope.to {
      judgeWindow(envelope.message, finding, replica, &happenings)
    }
    carryOut(of: envelope.to, &happenings)
    if villains != 0, case .replica(let replica) = envelope.to, misbehaves(replica) {
      answerAsVillain(to: envelope.message, replica, &happenings)
    }
  }

  mutating func fire(
    _ owner: Principal, _ name: TimerName, token: Int, _ happenings: inout [Happening]
  ) {
    happened(.timerFired(owner, name), &happenings)
    switch owner {
    case .replica(let replica): step(.timer(name, token: token), at: replica)
    case .client(let client):
      clients[client.index].step(.timer(name, token: token), into: &answer)
    }
    carryOut(of: owner, &happenings)
  }

  /// Carries out what a principal has answered, then what the adversary in it adds.
  mutating func carryOut(of owner: Principal, _ happenings: inout [Happening]) {
    if !answer.isEmpty { carryOutAnswer(of: owner, &happenings) }
    if villains != 0, !actsAsTwin, case .replica(let replica) = owner, misbehaves(replica) {
      sendOwnMessages(of: replica, &happenings)
    }
  }

  @inline(never)
  private mutating func carryOutAnswer(of owner: Principal, _ happenings: inout [Happening]) {
    // Taken out meanwhile: what follows at once is answered too.
    var effects: [Effect] = []
    swap(&effects, &answer)
    // Removing each from the end moves it out of the array, where reading it would copy it.
    if effects.count > 1 { effects.reverseByMoving() }
    while !effects.isEmpty { carryOut(effects.removeLast(), of: owner, &happenings) }
    swap(&effects, &answer)
  }

  /// Carries out one of the effects.
  private mutating func carryOut(
    _ effect: Effect, of owner: Principal, _ happenings: inout [Happening]
  ) {
    switch effect {
    case .broadcast(let message):
      judgeWord(message, of: owner, &happenings)
      if case .viewChange(let viewChange) = message, !actsAsTwin {
        past.lastViewChanges[viewChange.replica.index] = viewChange
      }
      if configuration.voteWait > .seconds(0), message.kind == .prepare {
        voteDelay = chance.votes.below(configuration.voteWait.microseconds + 1)
      }
      broadcast(message, from: owner, &happenings)
      voteDelay = 0
      if case .checkpoint(let checkpoint) = message, records.contains(.invariants) {
        tell(
          judge.service.took(checkpoint.sequence, checkpoint.digest, checkpoint.replica), at: owner,
          &happenings)
      }
    case .send(let message, let to):
      judgeWord(message, of: owner, &happenings)
      send(message, from: owner, to: to, &happenings)
    case .write(let record):
      if case .replica(let replica) = owner { write(record, by: replica, &happenings) }
    case .setTimer(let name, let token, let duration):
      setAlarm(owner, name, token: token, after: duration, &happenings)
    case .stopTimer(let name):
      agenda.cancel(timer(owner, name))
      happened(.timerStopped(owner, name), &happenings)
    case .observed(.epoch(let members)):
      begin(members, by: owner)
      if !records.isEmpty { note(.epoch(members), of: owner, &happenings) }
    case .observed(let observation):
      if hasGuests { noteRecovery(observation, of: owner) }
      // Nobody asks for most of it unless something is observed.
      if !records.isEmpty { note(observation, of: owner, &happenings) }
    }
  }

  /// The first correct replica that begins an epoch takes all along that is said of the cluster.
  private mutating func begin(_ members: Membership, by owner: Principal) {
    guard case .replica(let replica) = owner, !isFaulty(replica), !actsAsTwin,
      members.epoch > settings.members.epoch
    else { return }
    for _ in settings.members.epoch..<members.epoch { judge.beganEpoch(at: step) }
    settings.adopt(members)
  }

  /// Who has lost its memory counts as crashed until it takes part again (VRR 4.3).
  private mutating func noteRecovery(_ observation: PBFT.Observation, of owner: Principal) {
    guard case .view(_, active: true, _) = observation, case .replica(let replica) = owner else {
      return
    }
    judge.service.restarted(replica, at: now)
  }

  /// Each replica has a clock of its own, which goes ahead of the time that there is.
  @inline(__always)
  mutating func moveClock(of replica: ReplicaID) {
    let clock = now.microseconds / 1_000 + skews[replica.index]
    replicas[replica.index].clock = clock
    twins[replica.index]?.replica?.clock = clock
  }

  // MARK: Timers

  /// The place of a principal's timer in the agenda.
  ///
  /// Inlined, as all is that only reads and is asked at every event: to call it the whole world would be copied.
  @inline(__always)
  func timer(_ owner: Principal, _ name: TimerName) -> Int {
    if actsAsTwin, case .replica(let replica) = owner { return twinTimer(replica, name) }
    return links.index(of: owner) * TimerName.count + Int(name.rawValue)
  }

  /// The place of the timer of the load, after all others.
  var loadTimer: Int { links.endCount * TimerName.count }

  private mutating func setAlarm(
    _ owner: Principal, _ name: TimerName, token: Int, after duration: Duration,
    _ happenings: inout [Happening]
  ) {
    var duration = duration
    if case .client(let client) = owner, let misconduct = misconducts[client.index] {
      duration = misconduct.patience(duration)
    }
    // The world adds the random part, 0 to 5 % unless it is to be another, from a stream of its own.
    let most =
      duration.microseconds / 100 * configuration.timerSpread
      + duration.microseconds % 100 * configuration.timerSpread / 100
    let extra = chance.timers.below(most + 1)
    let due = now + Duration(microseconds: duration.microseconds + extra)
    agenda.set(
      timer(owner, name),
      Alarm(owner: owner, name: name, due: due, token: token, isTwin: actsAsTwin), due: due)
    happened(.timerSet(owner, name, for: due), &happenings)
  }
}

extension [Effect] {
  /// Like `reverse()`, which copies and releases each element that it swaps.
  fileprivate mutating func reverseByMoving() {
    var span: MutableSpan<Effect> = mutableSpan
    for index in 0..<span.count / 2 { span.swapAt(index, span.count - 1 - index) }
  }
}
