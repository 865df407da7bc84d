public import PBFT

/// Who leads orders requests: a promise for its ballot holds for every later number, and phase 2 alone is enough (PMS 3).
extension PaxosReplica {
  var requestRejection: RuleResult? { nil }

  var knownLeader: ReplicaID? { role == .candidate || leader == id ? nil : leader }

  /// Whether it has accepted it, or a later one of its client, at a number that is not executed.
  func isOrdered(_ request: Request) -> Bool {
    open.contains { $0.batch.orders(request) }
  }

  mutating func propose(_ request: Request, _ effects: inout [Effect]) -> SequenceNumber {
    let n: SequenceNumber = next
    propose(Batch([request]), at: n, &effects)
    next = n.next
    return n
  }

  /// Accepts it itself, and asks all others to.
  mutating func propose(_ batch: Batch, at n: SequenceNumber, _ effects: inout [Effect]) {
    if self[n]?.isChosen != true { hold(batch, at: n, in: promised, &effects) }
    var own = Votes(sequence: n)
    own.senders.insert(id)
    let last = executed
    votes.removeAll { $0.sequence == n || $0.sequence < last }
    votes.append(own)
    broadcast(batch, at: n, &effects)
  }

  /// With each ACCEPT all hear how far it has executed.
  mutating func broadcast(_ batch: Batch, at n: SequenceNumber, _ effects: inout [Effect]) {
    announced = executed
    effects.append(.broadcast(makeMessage(.accept(batch, n, committed: executed))))
  }

  /// An ACCEPTED, phase 2b: it names a ballot and a number, and no value.
  mutating func count(
    _ n: SequenceNumber, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    guard leads, message.view == promised || isOff(.acceptedByMajority) else {
      // Votes of different ballots do not add up (PMS 2.2).
      return .refused(.acceptedByMajority, values(message))
    }
    guard let place = votes.firstIndex(where: { $0.sequence == n }) else {
      let values = Values(.n, n.number, .executed, executed.number)
      guard n <= executed else { return .refused(.acceptedByMajority, values) }
      // Who says it again has not heard that it is chosen.
      send(.commit(executed), to: message.replica, &effects)
      return .nothingNew(.acceptedByMajority, values)
    }
    let isRepeated = votes[place].senders.contains(message.replica)
    votes[place].senders.insert(message.replica)
    let have = votes[place].senders.count
    let values = Values(.have, have, .need, settings.needs.quorum, .n, n.number)
    guard n > executed else {
      if isRepeated { send(.commit(executed), to: message.replica, &effects) }
      return .nothingNew(.acceptedByMajority, values)
    }
    choose(&effects)
    return RuleResult(
      .acceptedByMajority, have >= settings.needs.quorum ? .accepted : .notYet, values)
  }

  /// Who has accepted what it has proposed at a number; nil where it does not lead, or nobody is asked any more.
  public func votes(for n: SequenceNumber) -> ReplicaSet? {
    leads ? votes.first { $0.sequence == n }?.senders : nil
  }

  /// A value is chosen when q replicas have accepted it in one ballot (PMS 2.2).
  mutating func choose(_ effects: inout [Effect]) {
    let need = settings.needs.quorum
    for vote in votes where vote.sequence > executed && vote.senders.count >= need {
      guard let place = place(of: vote.sequence), !entries[place].isChosen else { continue }
      markChosen(
        at: place,
        .accepted(
          .acceptedByMajority,
          Values(.have, vote.senders.count, .need, need, .n, vote.sequence.number)), &effects)
    }
    execute(&effects)
  }
}
