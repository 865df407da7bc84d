internal import PBFT

/// Disks: what replicas write, and starting again with what is left.
extension World {
  /// A replica writes a record to its disk, before anything leaves that depends on it.
  mutating func write(
    _ record: StableRecord, by replica: ReplicaID, _ traceEvents: inout [TraceEvent]
  ) {
    guard records.contains(.storage) else { return }
    disks[replica.index].write(record)
    emit(.write(replica, record), &traceEvents)
  }

  /// A crashed replica starts again from its disk.
  mutating func restart(_ replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    crashed[replica.index] = false
    if !mustRecover(replica) { invariantChecker.service.restarted(replica, at: now) }
    emit(.restart(replica), &traceEvents)
    if records.contains(.storage) { restore(replica, &traceEvents) }
    resume(replica, &traceEvents)
  }

  /// A crashed replica starts again with an empty disk: nothing holds it to what it said before.
  ///
  /// In Viewstamped Replication it recovers from the others (VRR 4.3), and until it has it counts as crashed. Everywhere
  /// else it may contradict itself from now on.
  mutating func restartEmpty(_ replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    if !settings.protocol.hasRecovery {
      invariantChecker.service.markFaulty(replica, at: now, forgetting: true)
    }
    crashed[replica.index] = false
    disks[replica.index] = disks[replica.index].erased(under: settings)
    if !mustRecover(replica) { invariantChecker.service.restarted(replica, at: now) }
    emit(.fault(.restartEmpty(replica)), &traceEvents)
    restore(replica, &traceEvents)
    resume(replica, &traceEvents)
  }

  /// Whether it has lost its disk and has to ask the others before it takes part again: also after another crash.
  private func mustRecover(_ replica: ReplicaID) -> Bool {
    settings.protocol.hasRecovery && !rulesOff.contains(.recoveringSilent)
      && disks[replica.index].benign?.isEmpty == true
  }

  /// The invariant checker and the disk record what the replica said before the crash; any
  /// statement that the disk does not support is reported.
  private mutating func restore(_ replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    let disk = disks[replica.index]
    if usesOtherProtocol {
      let crashed: any Node = nodes[replica.index].node
      tellForgotten(crashed.builtIn?.commitments(missingFrom: disk) ?? [], replica, &traceEvents)
      nodes[replica.index].node = type(of: crashed).init(
        restoring: disk, as: replica, settings: settings(of: replica),
        signer: configuration.signer(of: .replica(replica)), telling: records.tells)
      return
    }
    let crashed = replicas[replica.index]
    tellForgotten(disk.forgotten(by: crashed), replica, &traceEvents)
    invariantChecker.remember(crashed)
    // A tentative execution is not on the disk.
    if let lost = crashed.tentative { pendingEffects.append(.observed(.rolledBack(lost))) }
    replicas[replica.index] = Replica(
      restoring: disk, as: replica, settings: settings(of: replica), signer: crashed.signer,
      telling: records.tells)
  }

  private mutating func tellForgotten(
    _ findings: [RuleResult], _ replica: ReplicaID, _ traceEvents: inout [TraceEvent]
  ) {
    for finding in findings {
      runRecord.refusedRules[replica.index].insert(finding.rule)
      emit(.observed(.replica(replica), .held(finding)), &traceEvents)
    }
  }

  private mutating func resume(_ replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    step(.restart, at: replica)
    applyEffects(of: .replica(replica), &traceEvents)
  }

  /// A value in a replica's memory changes by itself.
  mutating func corruptState(of replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    invariantChecker.service.markFaulty(replica, at: now)
    emit(.fault(.corruptState(replica)), &traceEvents)
    replicas[replica.index].corruptState()
  }

  /// Checks that a message of a correct, restarted replica contradicts nothing that it sent before.
  @inline(__always)
  mutating func checkRestartConsistency(
    _ message: Message, of owner: Principal, _ traceEvents: inout [TraceEvent]
  ) {
    guard records.contains(.invariants), invariantChecker.hasRestarted(owner) else { return }
    reportViolations(
      invariantChecker.checkAfterRestart(message, by: owner), at: owner, &traceEvents)
  }
}
