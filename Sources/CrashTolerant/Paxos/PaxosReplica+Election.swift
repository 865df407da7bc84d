public import PBFT

/// Phase 1 of Paxos, the leader election (Paxos Made Simple §2.2, §2.4).
///
/// A replica that times out starts a higher ballot, and becomes leader once a majority has sent
/// PROMISEs for that ballot.
extension PaxosReplica {
  mutating func startElection(_ effects: inout [Effect]) {
    highestRound += 1
    promisedBallot = View(id.index, in: highestRound)
    electionCountSinceProgress += 1
    role = .candidate
    (votes, pendingCatchUp) = ([], nil)
    // Record the ballot on disk, so that it is not reused after a restart (Paxos Made Simple §2.5).
    // This protection fails if the disk is lost or the rule `promise-durable` is disabled.
    write(.view(promisedBallot, isNormal: true, lastNormal: promisedBallot), &effects)
    reportRuleResult(
      .accepted(
        .ballotOwner, Values(.replica, id.index, .need, id.index, .view, promisedBallot.number)),
      &effects)
    effects.append(.observed(.view(promisedBallot, active: false, nil)))
    promises = [Promise(replica: id, acceptedEntries: Array(unexecutedEntries))]
    broadcastPrepare(&effects)
    becomeLeaderIfElected(&effects)
  }

  func broadcastPrepare(_ effects: inout [Effect]) {
    effects.append(.broadcast(makeMessage(.ask(from: executed.next))))
  }

  /// Counts a PROMISE (phase 1b), and makes this replica the leader once a majority has promised.
  mutating func handlePromise(
    _ acceptedEntries: [AcceptedEntry], _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    guard message.view == promisedBallot, settings.primary(of: promisedBallot) == id else {
      return .refused(.majorityPromises, comparedViewNumbers(message))
    }
    guard role == .candidate else {
      return .nothingNew(.majorityPromises, comparedViewNumbers(message))
    }
    promises.removeAll { $0.replica == message.replica }
    promises.append(
      Promise(
        replica: message.replica,
        acceptedEntries: acceptedEntries.filter { isAcceptableSequenceNumber($0.sequence) }
      ))
    let quorumResult = promiseQuorumResult
    becomeLeaderIfElected(&effects)
    return quorumResult
  }

  private var promiseQuorumResult: RuleResult {
    .quorumResult(
      .majorityPromises, have: promises.count, need: settings.voteThresholds.newView,
      in: promisedBallot)
  }

  /// Becomes leader once a majority, including this replica, has promised.
  ///
  /// The new leader re-proposes the unexecuted values that may have been chosen, then proposes the
  /// waiting requests.
  private mutating func becomeLeaderIfElected(_ effects: inout [Effect]) {
    guard promiseQuorumResult.verdict == .accepted else { return }
    role = .leader
    reportRuleResult(promiseQuorumResult, &effects)
    effects.append(.observed(.view(promisedBallot, active: true, nil)))
    // Store the entries that a PROMISE reports as already chosen, without waiting for new votes.
    for entry in promises.flatMap(\.acceptedEntries)
    where entry.isChosen && entry.sequence > executed {
      storeChosenEntry(entry, &effects)
    }
    let highestAcceptedSequence =
      promises.flatMap(\.acceptedEntries).map(\.sequence).max() ?? executed
    nextSequence = max(highestAcceptedSequence, logEnd, executed).next
    execute(&effects)
    // Force a new announcement of which entries are chosen. The leader does not re-propose entries
    // that it has executed, and other replicas may still lack them.
    lastAnnouncedCommit = .zero
    var n = executed
    while n.next < nextSequence {
      n = n.next
      repropose(n, &effects)
    }
    proposeWaitingRequests(&effects)
  }

  /// Re-proposes the value that may have been chosen at `n` (Paxos Made Simple §2.2, §3).
  ///
  /// If there is none, it proposes a no-op, unless the rule `no-op-fills` is disabled.
  private mutating func repropose(_ n: SequenceNumber, _ effects: inout [Effect]) {
    if let selectedEntry = entryToRepropose(at: n) {
      reportRuleResult(
        .accepted(.highestBallotValue, Values(.n, n.number, .view, selectedEntry.ballot.number)),
        &effects)
      reportRuleResult(.notYet(.noOpFills, Values(.n, n.number)), &effects)
      propose(selectedEntry.batch, at: n, &effects)
    } else if !isOff(.noOpFills) {
      reportRuleResult(.notYet(.highestBallotValue, Values(.n, n.number)), &effects)
      reportRuleResult(.accepted(.noOpFills, Values(.n, n.number)), &effects)
      propose(.null, at: n, &effects)
    }
  }

  /// Returns the entry that a new leader must re-propose at sequence number `n`, if any.
  ///
  /// A chosen entry in the leader's own log takes priority over the entries in the PROMISEs.
  func entryToRepropose(at n: SequenceNumber) -> AcceptedEntry? {
    self[n].flatMap { $0.isChosen ? $0 : nil } ?? entryFromPromises(at: n)
  }

  /// Returns the entry to re-propose at sequence number `n`, according to the PROMISEs.
  ///
  /// An entry that is already decided takes priority. Otherwise the entry with the highest ballot
  /// normally wins.
  public func entryFromPromises(at n: SequenceNumber) -> AcceptedEntry? {
    let candidates = promises.flatMap(\.acceptedEntries).filter { $0.sequence == n }
    if let chosenEntry = candidates.first(where: \.isChosen) { return chosenEntry }
    // With the rule `highest-ballot-value` disabled, the leader picks the lowest ballot instead.
    return isOff(.highestBallotValue)
      ? candidates.min { $0.ballot < $1.ballot } : candidates.max { $0.ballot < $1.ballot }
  }

  /// Handles a NACK, stepping down if it names a higher ballot.
  mutating func handleNack(
    _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    guard message.view > promisedBallot else {
      return .nothingNew(.nackTells, comparedViewNumbers(message))
    }
    observeHigherBallot(message.view, &effects)
    return .accepted(.nackTells, comparedViewNumbers(message))
  }

  /// Steps down on seeing a higher ballot, without promising that ballot (Paxos Made Simple §2.2).
  ///
  /// The replica remembers the ballot's round number, so that its own next ballot is higher.
  mutating func observeHigherBallot(_ ballot: View, _ effects: inout [Effect]) {
    highestRound = max(highestRound, ballot.epoch)
    stepDown(supersededBy: ballot, &effects)
  }

  mutating func stepDown(supersededBy ballot: View, _ effects: inout [Effect]) {
    let ballotNumbers = Values(.view, ballot.number, .ownView, promisedBallot.number)
    guard role != .follower else {
      return reportRuleResult(.nothingNew(.stepDown, ballotNumbers), &effects)
    }
    reportRuleResult(.accepted(.stepDown, ballotNumbers), &effects)
    becomeFollower()
  }

  mutating func becomeFollower() {
    role = .follower
    (promises, votes) = ([], [])
  }
}
