public import PBFT

/// Phase 2 of Paxos, in which the leader proposes requests and counts the votes.
///
/// The leader need not repeat phase 1 for each request, because its election covers all later
/// sequence numbers (Paxos Made Simple §3).
extension PaxosReplica {
  /// Always nil, because a Multi-Paxos replica is always ready to handle client requests.
  var reasonToIgnoreRequests: RuleResult? { nil }

  var knownLeader: ReplicaID? { role == .candidate || leader == id ? nil : leader }

  /// Returns whether an unexecuted entry holds this request or a later request from the same
  /// client.
  func isAlreadyProposed(_ request: Request) -> Bool {
    unexecutedEntries.contains { $0.batch.containsOrSupersedes(request) }
  }

  mutating func propose(_ request: Request, _ effects: inout [Effect]) -> SequenceNumber {
    let n: SequenceNumber = nextSequence
    propose(Batch([request]), at: n, &effects)
    nextSequence = n.next
    return n
  }

  /// Asks the other replicas to accept a batch at sequence number n.
  ///
  /// The leader also stores the batch in its own log, unless a value is already chosen at n.
  mutating func propose(_ batch: Batch, at n: SequenceNumber, _ effects: inout [Effect]) {
    if self[n]?.isChosen != true { storeEntry(batch, at: n, in: promisedBallot, &effects) }
    var initialVotes = Votes(sequence: n)
    initialVotes.senders.insert(id)
    let lastExecuted = executed
    votes.removeAll { $0.sequence == n || $0.sequence < lastExecuted }
    votes.append(initialVotes)
    broadcast(batch, at: n, &effects)
  }

  /// Broadcasts an ACCEPT, which also announces the leader's last executed sequence number.
  mutating func broadcast(_ batch: Batch, at n: SequenceNumber, _ effects: inout [Effect]) {
    lastAnnouncedCommit = executed
    effects.append(.broadcast(makeMessage(.accept(batch, n, committed: executed))))
  }

  /// Counts an ACCEPTED (phase 2b), which names a ballot and a sequence number but no value.
  mutating func handleAccepted(
    _ n: SequenceNumber, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    guard isLeader, message.view == promisedBallot || isOff(.acceptedByMajority) else {
      // Votes from different ballots are not counted together (Paxos Made Simple §2.2).
      return .refused(.acceptedByMajority, comparedViewNumbers(message))
    }
    guard let index = votes.firstIndex(where: { $0.sequence == n }) else {
      let resultDetails = Values(.n, n.number, .executed, executed.number)
      guard n <= executed else { return .refused(.acceptedByMajority, resultDetails) }
      // The sender may not have learnt that the value is chosen, so send it a COMMIT.
      send(.commit(executed), to: message.replica, &effects)
      return .nothingNew(.acceptedByMajority, resultDetails)
    }
    let isRepeated = votes[index].senders.contains(message.replica)
    votes[index].senders.insert(message.replica)
    let voteCount = votes[index].senders.count
    let resultDetails = Values(
      .have, voteCount, .need, settings.voteThresholds.quorum, .n, n.number)
    guard n > executed else {
      if isRepeated { send(.commit(executed), to: message.replica, &effects) }
      return .nothingNew(.acceptedByMajority, resultDetails)
    }
    markChosenAndExecute(&effects)
    return RuleResult(
      .acceptedByMajority, voteCount >= settings.voteThresholds.quorum ? .accepted : .notYet,
      resultDetails
    )
  }

  /// Returns the replicas that have accepted the proposal at n, or nil if this replica is not the
  /// leader or no longer tracks n.
  public func votes(for n: SequenceNumber) -> ReplicaSet? {
    isLeader ? votes.first { $0.sequence == n }?.senders : nil
  }

  /// Marks as chosen each value that a majority has accepted in one ballot, then executes in order
  /// (Paxos Made Simple §2.2).
  mutating func markChosenAndExecute(_ effects: inout [Effect]) {
    let quorumSize = settings.voteThresholds.quorum
    for vote in votes where vote.sequence > executed && vote.senders.count >= quorumSize {
      guard let index = entryIndex(of: vote.sequence), !entries[index].isChosen else { continue }
      markChosen(
        at: index,
        .accepted(
          .acceptedByMajority,
          Values(.have, vote.senders.count, .need, quorumSize, .n, vote.sequence.number)), &effects)
    }
    execute(&effects)
  }
}
