internal import PBFT

/// The acceptor role: promising ballots and accepting values (Paxos Made Simple §2.2).
extension PaxosReplica {
  /// Handles a PREPARE (phase 1a), which covers all sequence numbers from `start` on.
  mutating func handlePrepare(
    from start: SequenceNumber, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    let ballot = message.view
    // Each ballot has one owner (Paxos Made Simple §2.5).
    guard settings.primary(of: ballot) == message.replica else {
      return .refused(.ballotOwner, ownerMismatchDetails(message))
    }
    guard ballot >= promisedBallot else { return reject(.promiseHigher, message, &effects) }
    let isNew = ballot > promisedBallot
    if isNew { recordPromise(ballot, &effects) }
    // A PROMISE lists every value accepted from `start` on, each with its ballot (Paxos Made Simple
    // §2.2, §3). Disabling the rule `promiseTells` leaves the list empty.
    let acceptedEntries =
      isOff(.promiseTells) ? [] : Array(entries[firstEntryIndex(from: start)...])
    reportRuleResult(
      RuleResult(
        .promiseTells, acceptedEntries.isEmpty ? .notYet : .accepted,
        Values(.n, start.number, .have, acceptedEntries.count)), &effects)
    send(.promise(acceptedEntries), to: message.replica, &effects)
    return isNew
      ? .accepted(.promiseHigher, comparedViewNumbers(message))
      : .nothingNew(.promiseHigher, comparedViewNumbers(message))
  }

  /// Returns the details for rejecting a message that uses another replica's ballot.
  ///
  /// They name the sender, the ballot's owner and the ballot.
  func ownerMismatchDetails(_ message: CrashTolerantMessage) -> Values {
    Values(
      .replica, message.replica.index, .need, settings.primary(of: message.view).index, .view,
      message.view.number)
  }

  /// Records the promise not to accept values in ballots lower than `ballot`.
  private mutating func recordPromise(_ ballot: View, _ effects: inout [Effect]) {
    stepDown(supersededBy: ballot, &effects)
    promisedBallot = ballot
    highestRound = max(highestRound, ballot.epoch)
    write(.view(promisedBallot, isNormal: true, lastNormal: promisedBallot), &effects)
    effects.append(.observed(.view(ballot, active: true, nil)))
    // A new proposer has taken over, so stop the timer that was waiting for the previous leader.
    replicaTimers.viewChange.stop(&effects)
  }

  /// Rejects a message and sends a NACK that names the higher promised ballot (Paxos Made Simple
  /// §2.2).
  ///
  /// No NACK is sent if the rule `nackTells` is disabled.
  private func reject(
    _ rule: Rule, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    if !isOff(.nackTells) { send(.nack, to: message.replica, &effects) }
    return .refused(rule, comparedViewNumbers(message))
  }

  /// Handles an ACCEPT (phase 2a); sequence numbers may arrive in any order.
  mutating func handleAccept(
    _ batch: Batch, at n: SequenceNumber, _ committed: SequenceNumber,
    _ message: CrashTolerantMessage,
    _ effects: inout [Effect]
  ) -> RuleResult {
    guard settings.primary(of: message.view) == message.replica else {
      return .refused(.ballotOwner, ownerMismatchDetails(message))
    }
    // An acceptor rejects ballots below the ballot that it has promised (Paxos Made Simple §2.2).
    guard message.view >= promisedBallot || isOff(.promiseKept) else {
      return reject(.promiseKept, message, &effects)
    }
    guard isAcceptableSequenceNumber(n) else {
      return .refused(.noOpFills, Values(.n, n.number, .executed, executed.number))
    }
    if message.view > promisedBallot { recordPromise(message.view, &effects) }
    let proposalDetails = Values(.n, n.number, .view, message.view.number)
    let isRedundant = self[n].map { $0.isChosen || $0.ballot == message.view && $0.batch == batch }
    if isRedundant != true { storeEntry(batch, at: n, in: message.view, &effects) }
    effects.append(
      .send(
        executor.message(.accepted(n), in: message.view), to: .replica(message.replica)))
    _ = learnChosenEntries(upTo: committed, message, &effects)
    // Acceptors trust a ballot's owner to propose only one value per sequence number, and do not
    // check this.
    return isRedundant == true
      ? .nothingNew(.oneValuePerBallot, proposalDetails)
      : .accepted(.promiseKept, self.comparedViewNumbers(message))
  }

  /// Logs a value accepted in a ballot and writes it to disk, replacing any earlier entry at n.
  mutating func storeEntry(
    _ batch: Batch, at n: SequenceNumber, in ballot: View, isChosen: Bool = false,
    _ effects: inout [Effect]
  ) {
    let entry = AcceptedEntry(n, ballot, batch, isChosen: isChosen)
    entries.insertOrReplace(entry)
    write(.entry(entry), &effects)
    guard !isChosen else { return }
    executor.report(
      .accepted, ballot, n, batch,
      .accepted(.oneValuePerBallot, Values(.n, n.number, .view, ballot.number)), &effects)
  }
}
