/// Restoring a replica from its disk after a crash.
extension Replica {
  /// Restores a crashed replica from its disk alone.
  ///
  /// The replica never becomes active in a view that it has left, and repeats the votes recorded on
  /// the disk.
  public init(
    restoring disk: StableStorage, as id: ReplicaID, settings: Settings, signer: Signer,
    telling reporting: ReportingOptions = .everything
  ) {
    self.init(id, settings: settings, signer: signer, telling: reporting)
    view = disk.view
    epochProofs = disk.epochs
    isActive = disk.isActive
    newView = disk.newView
    enteredView = disk.newView?.view ?? View(0)
    if let ownViewChange = disk.viewChange { viewChanges = [ownViewChange] }
    lastExecutionView = disk.lastExecutionView
    stable = disk.stable
    log.advance(to: stable.sequence)
    ownCheckpoints = disk.checkpoints.filter { $0.sequence >= stable.sequence }
    checkpoints = ownCheckpoints.map(\.message).filter { $0.sequence > low }
    replayExecution(from: disk)
    resumeEpoch()
    for entry in disk.entries where log.contains(entry.sequence) { restore(entry) }
    if settings.usesMACs { restoreClaims(from: disk) }
    if settings.hasOptimisations { restoreOptimisations(from: disk) }
    lastAssigned = max(
      low, newView?.prePrepares.last?.sequence ?? low, macs.startingCheckpoint?.sequence ?? low,
      log.slots.last { $0.prePrepare != nil }?.sequence ?? low)
    restoreWaitingRequests()
    // Resume fetching the stable checkpoint if the replica has not executed up to it, or if its own
    // state has a different digest.
    if lastExecuted < low || holdsWrongState, let digest = stable.digest {
      let sources = stable.checkpoints.map(\.replica).filter { $0 != id }
      if !sources.isEmpty, isOn(.stateTransfer) {
        transfer = Transfer(sequence: low, digest: digest, sources: sources, attempt: 0)
      }
    }
  }

  private var holdsWrongState: Bool {
    !settings.usesLegacy(.cancellingStateRepair)
      && ownCheckpoints.contains { $0.sequence == low && $0.digest != stable.digest }
  }

  /// Loads the last checkpoint on the disk and re-executes the later batches in order.
  private mutating func replayExecution(from disk: StableStorage) {
    if let last = disk.checkpoints.last {
      state = last.snapshot
      lastExecuted = last.sequence
    }
    // These effects were already reported before the crash.
    var discardedEffects: [Effect] = []
    while let batch = disk[lastExecuted.next]?.executed, lastExecuted.next > lastExecuted {
      lastExecuted = lastExecuted.next
      if settings.clockBound != nil { advanceTime(by: batch) }
      for request in batch.requests { _ = run(request, at: lastExecuted, &discardedEffects) }
    }
  }

  /// Re-enters the latest epoch whose starting checkpoint is stable on the disk.
  private mutating func resumeEpoch() {
    if let last = state.epochs.last(where: { $0.since <= stable.sequence }), last.epoch > view.epoch
    {
      view = View(0, in: last.epoch)
      (enteredView, isActive, newView) = (view, true, nil)
      viewChanges = []
    }
    enteredView = max(enteredView, View(0, in: view.epoch))
    signer = signer.advanced(toEpoch: view.epoch)
    updateMembership()
  }

  /// Rebuilds a log slot from the disk: the current view's PRE-PREPARE and votes, or an earlier
  /// view's prepared certificate.
  private mutating func restore(_ entry: StableStorage.Entry) {
    let n: SequenceNumber = entry.sequence
    log.addSlotIfMissing(n)
    for batch in entry.batches { log[at: n].add(batch) }
    if let proof = entry.prepared, proof.view < view || !isActive,
      proof.view.epoch == view.epoch
    {
      log[at: n].certificate = proof
    }
    guard isActive, let accepted = entry.accepted, accepted.view == view else { return }
    if accepted.digest == Batch.null.digest { log[at: n].add(.null) }
    log[at: n].accept(accepted, in: settings)
    log[at: n].handledPhase = log[at: n].hasBatch ? .prePrepared : .empty
    if !isPrimary {
      log[at: n].add(
        Prepare(view: view, sequence: n, digest: accepted.digest, replica: id, by: signer).vote,
        in: .prepare, settings)
    }
    guard let proof = entry.prepared, proof.view == view, proof.digest == accepted.digest,
      log[at: n].hasBatch
    else { return }
    for prepare in proof.prepares where prepare.replica != id {
      log[at: n].add(prepare.vote, in: .prepare, settings)
    }
    log[at: n].add(
      Commit(view: view, sequence: n, digest: accepted.digest, replica: id, by: signer).vote,
      in: .commit, settings)
    log[at: n].handledPhase = .prepared
    guard let committed = entry.committed, committed.prePrepare == accepted else { return }
    for commit in committed.commits where commit.replica != id {
      log[at: n].add(commit.vote, in: .commit, settings)
    }
    log[at: n].handledPhase = .committed
  }

  /// Requeues the unexecuted requests of accepted PRE-PREPAREs.
  ///
  /// Requests that were only queued are lost in a crash, and their clients retransmit them (§4.1).
  private mutating func restoreWaitingRequests() {
    for slot in log.slots where slot.sequence > lastExecuted {
      for request in slot.batch?.requests ?? [] {
        enqueue(request)
        if isPrimary, let index = waiting.firstIndex(where: { $0.request == request }) {
          waiting[index].isAssigned = true
        }
      }
    }
  }
}

extension StableStorage {
  /// Returns a violation for each view, vote, checkpoint or execution that `replica` has in memory
  /// but has not written to this disk.
  public func durabilityViolations(of replica: Replica) -> [RuleResult] {
    var results: [RuleResult] = []
    if view < replica.view || (view == replica.view && isActive != replica.isActive) {
      let rule: Rule = replica.isActive ? .durableNewView : .durableView
      results.append(.refused(rule, Values(.view, replica.view.number, .ownView, view.number)))
    }
    for slot in replica.log.slots { results += durabilityViolations(in: slot, of: replica) }
    for checkpoint in replica.ownCheckpoints where !checkpoints.contains(checkpoint) {
      results.append(.refused(.durableCheckpoint, Values(.n, checkpoint.sequence.number)))
    }
    var executed = checkpoints.last?.sequence ?? .zero
    while self[executed.next]?.executed != nil, executed.next > executed {
      executed = executed.next
    }
    if executed < replica.lastExecuted {
      results.append(
        .refused(
          .durableExecuted,
          Values(.n, executed.number, .executed, replica.lastExecuted.number)))
    }
    return results
  }

  private func durabilityViolations(in slot: Slot, of replica: Replica) -> [RuleResult] {
    var results: [RuleResult] = []
    let entry = self[slot.sequence]
    let values = Values(.n, slot.sequence.number, .view, replica.view.number)
    if let accepted = slot.prePrepare,
      accepted.replica == replica.id || slot.prepares.contains(where: { $0.replica == replica.id }),
      entry?.accepted != accepted
    {
      results.append(.refused(.durablePrePrepared, values))
    }
    if let commit = slot.commits.first(where: { $0.replica == replica.id }),
      entry?.prepared?.view != commit.view || entry?.prepared?.digest != commit.digest
    {
      results.append(.refused(.durablePrepared, values))
    } else if let proof = slot.certificate, entry?.prepared?.view ?? View(-1) < proof.view {
      results.append(
        .refused(
          .durablePrepared, Values(.n, slot.sequence.number, .view, proof.view.number)))
    }
    return results
  }
}

extension Replica {
  /// Writes a record to disk ahead of the message that depends on it.
  ///
  /// Nothing is written unless disk writes are simulated and `rule`, which requires the write, is
  /// enabled.
  @inline(__always)
  func write(_ rule: Rule, _ record: @autoclosure () -> StableRecord?, _ effects: inout [Effect]) {
    guard reporting.contains(.writes), !isOff(rule), let record = record() else { return }
    effects.append(.write(record))
  }

  /// Simulates memory corruption by altering one value in the service state.
  public mutating func corruptState() {
    let key = state.store.entries.first?.key ?? "bogus"
    _ = state.store.execute(.append(key: key, value: "?"))
    _ = optimisations.tentativeState?.store.execute(.append(key: key, value: "?"))
  }
}
