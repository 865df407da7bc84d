public import PBFT

/// The leader role: ordering requests with phase 2 alone, since a promise covers all later sequence
/// numbers (Paxos Made Simple §3).
extension PaxosReplica {
  var requestRejection: RuleResult? { nil }

  var knownLeader: ReplicaID? { role == .candidate || leader == id ? nil : leader }

  /// Returns whether an unexecuted entry holds this request or a later request from the same
  /// client.
  func isOrdered(_ request: Request) -> Bool {
    open.contains { $0.batch.orders(request) }
  }

  mutating func propose(_ request: Request, _ effects: inout [Effect]) -> SequenceNumber {
    let n: SequenceNumber = next
    propose(Batch([request]), at: n, &effects)
    next = n.next
    return n
  }

  /// Accepts a batch at n locally, and asks all other replicas to accept it.
  mutating func propose(_ batch: Batch, at n: SequenceNumber, _ effects: inout [Effect]) {
    if self[n]?.isChosen != true { hold(batch, at: n, in: promised, &effects) }
    var own = Votes(sequence: n)
    own.senders.insert(id)
    let last = executed
    votes.removeAll { $0.sequence == n || $0.sequence < last }
    votes.append(own)
    broadcast(batch, at: n, &effects)
  }

  /// Broadcasts an ACCEPT, which also announces the leader's last executed sequence number.
  mutating func broadcast(_ batch: Batch, at n: SequenceNumber, _ effects: inout [Effect]) {
    announced = executed
    effects.append(.broadcast(makeMessage(.accept(batch, n, committed: executed))))
  }

  /// Counts an ACCEPTED (phase 2b), which names a ballot and a sequence number but no value.
  mutating func count(
    _ n: SequenceNumber, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    guard leads, message.view == promised || isOff(.acceptedByMajority) else {
      // Votes from different ballots are not counted together (Paxos Made Simple §2.2).
      return .refused(.acceptedByMajority, values(message))
    }
    guard let place = votes.firstIndex(where: { $0.sequence == n }) else {
      let values = Values(.n, n.number, .executed, executed.number)
      guard n <= executed else { return .refused(.acceptedByMajority, values) }
      // A follower that repeats its ACCEPTED has not learnt that the value is chosen.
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

  /// Returns the replicas that have accepted the proposal at n, or nil if this replica is not the
  /// leader or no longer tracks n.
  public func votes(for n: SequenceNumber) -> ReplicaSet? {
    leads ? votes.first { $0.sequence == n }?.senders : nil
  }

  /// Marks as chosen each value that a majority has accepted in one ballot, then executes in order
  /// (Paxos Made Simple §2.2).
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
