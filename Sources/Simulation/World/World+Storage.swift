internal import PBFT

/// Disks: what replicas write, and starting again with what is left.
extension World {
  /// A replica writes a record to its disk, before anything leaves that depends on it.
  mutating func write(
    _ record: StableRecord, by replica: ReplicaID, _ happenings: inout [Happening]
  ) {
    guard records.contains(.storage) else { return }
    disks[replica.index].write(record)
    happened(.write(replica, record), &happenings)
  }

  /// A crashed replica starts again from its disk.
  mutating func restart(_ replica: ReplicaID, _ happenings: inout [Happening]) {
    crashed[replica.index] = false
    if !mustRecover(replica) { judge.service.restarted(replica, at: now) }
    happened(.restart(replica), &happenings)
    if records.contains(.storage) { restore(replica, &happenings) }
    resume(replica, &happenings)
  }

  /// A crashed replica starts again with an empty disk: nothing holds it to what it said before.
  ///
  /// In Viewstamped Replication it recovers from the others (VRR 4.3), and until it has it counts as crashed. Everywhere
  /// else it may contradict itself from now on.
  mutating func restartEmpty(_ replica: ReplicaID, _ happenings: inout [Happening]) {
    if !settings.protocol.hasRecovery { judge.service.condemn(replica, at: now, forgetting: true) }
    crashed[replica.index] = false
    disks[replica.index] = disks[replica.index].erased(under: settings)
    if !mustRecover(replica) { judge.service.restarted(replica, at: now) }
    happened(.fault(.restartEmpty(replica)), &happenings)
    restore(replica, &happenings)
    resume(replica, &happenings)
  }

  /// Whether it has lost its disk and has to ask the others before it takes part again: also after another crash.
  private func mustRecover(_ replica: ReplicaID) -> Bool {
    settings.protocol.hasRecovery && !rulesOff.contains(.recoveringSilent)
      && disks[replica.index].benign?.isEmpty == true
  }

  /// The judge and its disk remember what it said before the crash; what the disk does not back is named.
  private mutating func restore(_ replica: ReplicaID, _ happenings: inout [Happening]) {
    let disk = disks[replica.index]
    if hasGuests {
      let crashed: any Node = guests[replica.index].node
      tellForgotten(crashed.commitments(missingFrom: disk), replica, &happenings)
      guests[replica.index].node = type(of: crashed).init(
        restoring: disk, as: replica, settings: settings(of: replica),
        signer: configuration.signer(of: .replica(replica)), telling: records.tells)
      return
    }
    let crashed = replicas[replica.index]
    tellForgotten(disk.forgotten(by: crashed), replica, &happenings)
    judge.remember(crashed)
    replicas[replica.index] = Replica(
      restoring: disk, as: replica, settings: settings(of: replica), signer: crashed.signer,
      telling: records.tells)
  }

  private mutating func tellForgotten(
    _ findings: [Finding], _ replica: ReplicaID, _ happenings: inout [Happening]
  ) {
    for finding in findings {
      past.refusedRules[replica.index].insert(finding.rule)
      happened(.observed(.replica(replica), .held(finding)), &happenings)
    }
  }

  private mutating func resume(_ replica: ReplicaID, _ happenings: inout [Happening]) {
    step(.restart, at: replica)
    carryOut(of: .replica(replica), &happenings)
  }

  /// A value in a replica's memory changes by itself.
  mutating func corruptState(of replica: ReplicaID, _ happenings: inout [Happening]) {
    judge.service.condemn(replica, at: now)
    happened(.fault(.corruptState(replica)), &happenings)
    replicas[replica.index].corruptState()
  }

  /// A correct replica that has restarted says something: it must not contradict what it said before.
  @inline(__always)
  mutating func judgeWord(
    _ message: Message, of owner: Principal, _ happenings: inout [Happening]
  ) {
    guard judge.hasRestarted(owner), records.contains(.invariants) else { return }
    tell(judge.said(message, by: owner), at: owner, &happenings)
  }
}
