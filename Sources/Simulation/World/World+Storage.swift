internal import PBFT

/// Methods that write to a replica's stable storage and restart the replica from it.
extension World {
  /// Writes a record to a replica's disk, if disks are simulated.
  ///
  /// The write happens before any message that depends on the record is sent.
  mutating func write(
    _ record: StableRecord, by replica: ReplicaID, _ traceEvents: inout [TraceEvent]
  ) {
    guard recordingOptions.contains(.storage) else { return }
    disks[replica.index].write(record)
    emit(.write(replica, record), &traceEvents)
  }

  /// Restarts a crashed replica from its disk, or with its memory intact if disks are not
  /// simulated.
  mutating func restart(_ replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    crashedFlags[replica.index] = false
    if !mustRecover(replica) { invariantChecker.serviceChecker.recordRestart(of: replica, at: now) }
    emit(.restart(replica), &traceEvents)
    if recordingOptions.contains(.storage) { restore(replica, &traceEvents) }
    resume(replica, &traceEvents)
  }

  /// Restarts a crashed replica with an empty disk, so that it forgets the messages that it sent.
  ///
  /// In Viewstamped Replication the replica recovers from the others, and counts as crashed until
  /// then (Viewstamped Replication Revisited, §4.3). In the other protocols it may contradict its
  /// earlier messages.
  mutating func restartWithEmptyDisk(_ replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    if !settings.protocol.hasRecovery {
      invariantChecker.serviceChecker.markFaulty(replica, at: now, hasAmnesia: true)
    }
    crashedFlags[replica.index] = false
    disks[replica.index] = disks[replica.index].afterDiskLoss(under: settings)
    if !mustRecover(replica) { invariantChecker.serviceChecker.recordRestart(of: replica, at: now) }
    emit(.fault(.restartEmpty(replica)), &traceEvents)
    restore(replica, &traceEvents)
    resume(replica, &traceEvents)
  }

  /// Whether the replica has lost its disk and must run the recovery protocol before it rejoins.
  ///
  /// This remains true if the replica crashes again before it has recovered.
  private func mustRecover(_ replica: ReplicaID) -> Bool {
    settings.protocol.hasRecovery && !rulesOff.contains(.recoveringSilent)
      && disks[replica.index].crashTolerant?.hasLostData == true
  }

  /// Rebuilds a replica from its disk.
  ///
  /// Under PBFT and Multi-Paxos, state that should have been saved but was lost, such as a vote, is
  /// reported as a violation.
  ///
  /// Under PBFT the invariant checker also records what the replica sent before the crash, to
  /// detect later contradictions.
  private mutating func restore(_ replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    let disk = disks[replica.index]
    if usesNonPBFTProtocol {
      let crashedNode: any Node = nodes[replica.index].node
      reportDurabilityViolations(
        crashedNode.asBuiltInNode?.promisesAndVotes(missingFrom: disk) ?? [], replica, &traceEvents)
      nodes[replica.index].node = type(of: crashedNode).init(
        restoring: disk, as: replica, settings: settings(of: replica),
        signer: configuration.signer(of: .replica(replica)),
        telling: recordingOptions.replicaReportingOptions)
      return
    }
    let crashedReplica = replicas[replica.index]
    reportDurabilityViolations(disk.durabilityViolations(of: crashedReplica), replica, &traceEvents)
    invariantChecker.recordPreCrashMessages(of: crashedReplica)
    // A tentative execution is not saved to disk, so the restart rolls it back.
    if let lostExecution = crashedReplica.tentativeExecution {
      pendingEffects.append(.observed(.rolledBack(lostExecution)))
    }
    replicas[replica.index] = Replica(
      restoring: disk, as: replica, settings: settings(of: replica), signer: crashedReplica.signer,
      telling: recordingOptions.replicaReportingOptions)
  }

  private mutating func reportDurabilityViolations(
    _ results: [RuleResult], _ replica: ReplicaID, _ traceEvents: inout [TraceEvent]
  ) {
    for result in results {
      runRecord.rulesCausingRejection[replica.index].insert(result.rule)
      emit(.observed(.replica(replica), .held(result)), &traceEvents)
    }
  }

  private mutating func resume(_ replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    step(.restart, at: replica)
    applyEffects(of: .replica(replica), &traceEvents)
  }

  /// Corrupts a value in a replica's memory and marks the replica as faulty.
  mutating func corruptState(of replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    invariantChecker.serviceChecker.markFaulty(replica, at: now)
    emit(.fault(.corruptState(replica)), &traceEvents)
    replicas[replica.index].corruptState()
  }

  /// Checks that a correct replica does not contradict what it sent before a restart.
  ///
  /// Does nothing if invariant checking is off.
  @inline(__always)
  mutating func checkRestartConsistency(
    _ message: Message, of owner: Principal, _ traceEvents: inout [TraceEvent]
  ) {
    guard recordingOptions.contains(.invariants), invariantChecker.hasRestarted(owner) else {
      return
    }
    reportViolations(
      invariantChecker.checkAfterRestart(message, by: owner), at: owner, &traceEvents)
  }
}
