internal import PBFT

/// The learner role: the leader announces which values are chosen, and a replica fetches any that
/// it lacks (Paxos Made Simple §2.3, §3).
extension PaxosReplica {
  /// Handles the leader's announcement that all entries up to `committed` are chosen.
  ///
  /// The announcement names a ballot but carries no values. Under the rule `commit-own-ballot`, the
  /// replica therefore marks an entry as chosen only if it was accepted in that ballot. The replica
  /// fetches the rest, because an entry from another ballot may differ from the chosen value.
  ///
  /// The COMMIT message that carries this announcement is not part of Paxos Made Simple.
  mutating func learnChosenEntries(
    upTo committed: SequenceNumber, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    let ruleValues = Values(
      .n, committed.number, .executed, executed.number, .view, message.view.number)
    if message.view > promisedBallot { observeHigherBallot(message.view, &effects) }
    guard committed > executed else { return .nothingNew(.commitOwnBallot, ruleValues) }
    for index in firstEntryIndex(from: executed.next)..<entries.count
    where entries[index].sequence <= committed && !entries[index].isChosen
      && (entries[index].ballot == message.view || isOff(.commitOwnBallot))
    {
      markChosen(at: index, .accepted(.commitOwnBallot, ruleValues), &effects)
    }
    execute(&effects)
    guard executed < committed else { return .accepted(.commitOwnBallot, ruleValues) }
    if let pendingCatchUp {
      self.pendingCatchUp?.lastNeeded = max(pendingCatchUp.lastNeeded, committed)
    } else {
      let pendingCatchUp = CatchUpRequest(
        lastNeeded: committed, replica: settings.primary(of: message.view))
      self.pendingCatchUp = pendingCatchUp
      send(pendingCatchUp, &effects)
    }
    return .notYet(.commitOwnBallot, ruleValues)
  }

  func send(_ pendingCatchUp: CatchUpRequest, _ effects: inout [Effect]) {
    guard pendingCatchUp.replica != id else { return }
    send(.catchUp(from: executed.next), to: pendingCatchUp.replica, &effects)
  }

  /// Answers a CATCH-UP with the chosen entries that this replica holds, beginning at `start`.
  ///
  /// The replica need not be the leader.
  func answerCatchUp(
    from start: SequenceNumber, _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    let chosenEntries = entries[firstEntryIndex(from: start)...].filter(\.isChosen)
    if !chosenEntries.isEmpty { send(.learn(chosenEntries), to: message.replica, &effects) }
    return .accepted(
      .statusHelps, Values(.replica, message.replica.index, .have, chosenEntries.count))
  }

  /// Handles a LEARN, whose chosen entries replace any values that this replica has merely
  /// accepted.
  mutating func handleLearn(
    _ entries: [AcceptedEntry], _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    let previousLastExecuted = executed
    for entry in entries
    where entry.sequence > executed && isAcceptableSequenceNumber(entry.sequence) {
      storeChosenEntry(entry, &effects)
    }
    execute(&effects)
    if let pendingCatchUp, executed >= pendingCatchUp.lastNeeded { self.pendingCatchUp = nil }
    let ruleValues = Values(.n, executed.number, .executed, previousLastExecuted.number)
    return executed > previousLastExecuted
      ? .accepted(.commitTold, ruleValues) : .nothingNew(.commitTold, ruleValues)
  }

  /// Stores an entry that another replica reports as chosen, unless this replica already has a
  /// chosen entry for that sequence number.
  mutating func storeChosenEntry(_ entry: AcceptedEntry, _ effects: inout [Effect]) {
    guard self[entry.sequence].map({ !$0.isChosen }) ?? true else { return }
    storeEntry(entry.batch, at: entry.sequence, in: entry.ballot, isChosen: true, &effects)
    reportChosen(
      entry, .accepted(.commitTold, Values(.n, entry.sequence.number, .executed, executed.number)),
      &effects)
  }

  /// Marks the entry at this index as chosen, and records that on disk.
  mutating func markChosen(at index: Int, _ result: RuleResult, _ effects: inout [Effect]) {
    entries[index].isChosen = true
    write(.entry(entries[index]), &effects)
    reportChosen(entries[index], result, &effects)
  }

  private func reportChosen(_ entry: AcceptedEntry, _ result: RuleResult, _ effects: inout [Effect])
  {
    executor.report(.chosen, entry.ballot, entry.sequence, entry.batch, result, &effects)
  }

  /// Executes the chosen entries in order, up to the first gap.
  mutating func execute(_ effects: inout [Effect]) {
    while let entry = self[executed.next], entry.isChosen {
      executor.execute(entry.batch, in: promisedBallot, isLeader: isLeader, &effects)
      electionCountSinceProgress = 0
      commitResendCount = 0
    }
  }
}
