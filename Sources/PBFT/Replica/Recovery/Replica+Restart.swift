extension Replica {
  /// Restores a crashed replica from its disk alone.
  ///
  /// The replica stays bound by the votes recorded on the disk. It does not return to a view that,
  /// according to the disk, it has left.
  public init(
    restoring disk: StableStorage, as id: ReplicaID, settings: Settings, signer: Signer,
    telling reporting: ReportingOptions = .everything
  ) {
    self.init(id, settings: settings, signer: signer, telling: reporting)
    view = disk.view
    epochProofs = disk.epochProofs
    isActive = disk.isActive
    newView = disk.newView
    enteredView = disk.newView?.view ?? View(0)
    if let ownViewChange = disk.viewChange { viewChanges = [ownViewChange] }
    lastExecutionView = disk.lastExecutionView
    stableProof = disk.stableProof
    log.advanceWatermarks(to: stableProof.sequence)
    ownCheckpoints = disk.checkpoints.filter { $0.sequence >= stableProof.sequence }
    checkpoints = ownCheckpoints.map(\.message).filter { $0.sequence > lowWatermark }
    replayExecution(from: disk)
    restoreEpoch()
    for entry in disk.entries where log.contains(entry.sequence) { restore(entry) }
    if settings.usesMACs { restoreMACState(from: disk) }
    if settings.hasOptimisations { restoreOptimisations(from: disk) }
    lastAssigned = max(
      lowWatermark, newView?.prePrepares.last?.sequence ?? lowWatermark,
      macState.startingCheckpoint?.sequence ?? lowWatermark,
      log.slots.last { $0.prePrepare != nil }?.sequence ?? lowWatermark)
    restoreWaitingRequests()
    // Resume fetching the stable checkpoint if the replica has not executed up to it, or if its own
    // state has a different digest.
    if lastExecuted < lowWatermark || holdsWrongState, let digest = stableProof.digest {
      let sources = stableProof.checkpoints.map(\.replica).filter { $0 != id }
      if !sources.isEmpty, isOn(.stateTransfer) {
        transfer = Transfer(sequence: lowWatermark, digest: digest, sources: sources, attempt: 0)
      }
    }
  }

  private var holdsWrongState: Bool {
    !settings.emulates(.cancellingStateRepair)
      && ownCheckpoints.contains { $0.sequence == lowWatermark && $0.digest != stableProof.digest }
  }

  /// Loads the last checkpoint on the disk and re-executes the later batches in order.
  private mutating func replayExecution(from disk: StableStorage) {
    if let lastCheckpoint = disk.checkpoints.last {
      state = lastCheckpoint.snapshot
      lastExecuted = lastCheckpoint.sequence
    }
    // These effects were already reported before the crash.
    var discardedEffects: [Effect] = []
    while let batch = disk[lastExecuted.next]?.executedBatch, lastExecuted.next > lastExecuted {
      lastExecuted = lastExecuted.next
      if settings.maxClockDifference != nil { advanceTime(by: batch) }
      for request in batch.requests {
        _ = applyRequest(request, at: lastExecuted, &discardedEffects)
      }
    }
  }

  /// Restores the replica's epoch (the period between two changes of membership).
  ///
  /// If the stable checkpoint shows that a newer epoch has begun, the replica enters the first view
  /// of that epoch.
  private mutating func restoreEpoch() {
    if let latestMembers = state.memberships.last(where: { $0.since <= stableProof.sequence }),
      latestMembers.epoch > view.epoch
    {
      view = View(0, in: latestMembers.epoch)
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
    if let proof = entry.preparedProof, proof.view < view || !isActive,
      proof.view.epoch == view.epoch
    {
      log[at: n].certificate = proof
    }
    guard isActive, let prePrepare = entry.acceptedPrePrepare, prePrepare.view == view else {
      return
    }
    if prePrepare.digest == Batch.null.digest { log[at: n].add(.null) }
    log[at: n].accept(prePrepare, in: settings)
    log[at: n].handledPhase = log[at: n].hasBatch ? .prePrepared : .empty
    log[at: n].isPrepareSkipped = !isPrimary && isOff(.prepareRound)
    if !isPrimary, isOn(.prepareRound) {
      log[at: n].add(
        Prepare(view: view, sequence: n, digest: prePrepare.digest, replica: id, by: signer).vote,
        in: .prepare, settings)
    }
    guard let proof = entry.preparedProof, proof.view == view, proof.digest == prePrepare.digest,
      log[at: n].hasBatch
    else { return }
    for prepare in proof.prepares where prepare.replica != id {
      log[at: n].add(prepare.vote, in: .prepare, settings)
    }
    log[at: n].add(
      Commit(view: view, sequence: n, digest: prePrepare.digest, replica: id, by: signer).vote,
      in: .commit, settings)
    log[at: n].handledPhase = .prepared
    guard let committedBatch = entry.committedBatch, committedBatch.prePrepare == prePrepare else {
      return
    }
    for commit in committedBatch.commits where commit.replica != id {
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
        if isPrimary, let index = waitingRequests.firstIndex(where: { $0.request == request }) {
          waitingRequests[index].isAssigned = true
        }
      }
    }
  }
}

extension StableStorage {
  /// Checks that `replica` has saved its state to this disk, and returns a violation for each
  /// missing part.
  ///
  /// The check covers the replica's view, votes, checkpoints, prepared certificates and executed
  /// batches.
  public func durabilityViolations(of replica: Replica) -> [RuleResult] {
    var violations: [RuleResult] = []
    if view < replica.view || (view == replica.view && isActive != replica.isActive) {
      violations.append(.viewNotSaved(replica.view, wasEntered: replica.isActive, savedView: view))
    }
    for slot in replica.log.slots { violations += durabilityViolations(in: slot, of: replica) }
    for checkpoint in replica.ownCheckpoints where !checkpoints.contains(checkpoint) {
      violations.append(.checkpointNotSaved(checkpoint.sequence))
    }
    var lastExecutedOnDisk = checkpoints.last?.sequence ?? .zero
    while self[lastExecutedOnDisk.next]?.executedBatch != nil,
      lastExecutedOnDisk.next > lastExecutedOnDisk
    {
      lastExecutedOnDisk = lastExecutedOnDisk.next
    }
    if lastExecutedOnDisk < replica.lastExecuted {
      violations.append(
        .executionNotSaved(after: lastExecutedOnDisk, executed: replica.lastExecuted))
    }
    return violations
  }

  private func durabilityViolations(in slot: Slot, of replica: Replica) -> [RuleResult] {
    var violations: [RuleResult] = []
    let entry = self[slot.sequence]
    if let prePrepare = slot.prePrepare,
      prePrepare.replica == replica.id
        || slot.prepares.contains(where: { $0.replica == replica.id }),
      entry?.acceptedPrePrepare != prePrepare
    {
      violations.append(.prePrepareNotSaved(slot.sequence, in: replica.view))
    }
    if let commit = slot.commits.first(where: { $0.replica == replica.id }),
      entry?.preparedProof?.view != commit.view || entry?.preparedProof?.digest != commit.digest
    {
      violations.append(.certificateNotSaved(slot.sequence, in: replica.view))
    } else if let proof = slot.certificate, entry?.preparedProof?.view ?? View(-1) < proof.view {
      violations.append(.certificateNotSaved(slot.sequence, in: proof.view))
    }
    return violations
  }
}

extension Replica {
  /// Writes a record to disk before the message that depends on the record is sent.
  ///
  /// `rule` is the protocol rule that requires the write. Nothing is written if that rule is
  /// disabled or disk writes are not simulated.
  @inline(__always)
  func writeToDisk(
    _ rule: Rule, _ record: @autoclosure () -> StableRecord?, _ effects: inout [Effect]
  ) {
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
