internal import CrashTolerant
package import PBFT
package import Simulation

/// The progress of one replica on one sequence number, in any protocol.
package struct SequenceProgress: Hashable, Sendable {
  /// Extra information about a replica's progress on a sequence number, beyond its phase.
  package enum Detail: Hashable, Sendable {
    /// Votes arrived before the proposal.
    case earlyVotes(Int)
    /// The replica has no proposal in its current view, but has a prepared certificate from the
    /// given view.
    case preparedIn(View)
    /// The replica knows the digest and is fetching the request.
    case fetching
    /// The request is committed, but cannot execute until the given sequence number has executed.
    case waitsFor(SequenceNumber)
    /// After executing a request, the replica accepted a different one for the same sequence
    /// number; the value is the new digest.
    case replacedBy(Digest)
    /// A stable checkpoint covers the sequence number, so its messages are discarded (§4.3).
    case discarded
    /// A faulty primary has logged its proposal without sending it.
    case withheld
    /// The replica has executed the request before the COMMITs arrived (§5.1).
    case tentative
    /// The replica has rolled back a tentative execution from the given view (§5.1).
    case rolledBack(View)
    /// The replica cannot verify the client's MAC on a request in the PRE-PREPARE.
    ///
    /// In this state, `votes` counts the other backups' PREPAREs for that request.
    case unverified
    /// The replica executed the request because f + 1 replicas reported it as committed, in DECIDED
    /// messages.
    case reportedCommitted
  }

  package let sequence: SequenceNumber
  package var digest: Digest?
  /// The latest phase reached, or nil before the first phase.
  package var phase: Milestone?
  /// The votes collected towards the next phase; nil if this replica is not counting votes.
  package var votes: VoteCount?
  /// A special status that `phase` does not express; nil in the normal case.
  package var detail: Detail?
  /// The view or Paxos ballot in which the replica reached `phase`.
  ///
  /// The value is set only if the request is uncommitted and the replica has since moved to a later
  /// view.
  package var earlierView: View?
}

extension World {
  package func progress(of n: SequenceNumber, at id: ReplicaID) -> SequenceProgress {
    var progress: SequenceProgress =
      pbftReplica(id).map { self.progress(of: n, at: $0) } ?? nonPBFTProgress(of: n, at: id)
    if let executedDigest = executedDigest(at: n, by: id) {
      if let loggedDigest = progress.digest, loggedDigest != executedDigest {
        progress.detail = .replacedBy(loggedDigest)
      }
      progress.digest = executedDigest
    } else if (progress.votes != nil && isProposalWithheld(at: n, by: id))
      || hasUnsentProposal(at: n, id)
    {
      (progress.votes, progress.detail) = (nil, .withheld)
    }
    return progress
  }

  /// Returns the progress of a PBFT replica on sequence number `n`.
  package func progress(of n: SequenceNumber, at replica: Replica) -> SequenceProgress {
    let slot: SlotSummary = slotSummary(of: n, at: replica)
    var progress: SequenceProgress = SequenceProgress(sequence: n, digest: slot.digest)
    let voteCount: Int = slot.prepareVotes.count + slot.commitVotes.count
    if n <= replica.lastExecuted {
      progress.phase = .executed
      if n <= replica.lowWatermark { progress.detail = .discarded }
    } else if slot.phase == .committed {
      progress.phase = .committed
      if replica.lastExecuted.next < n { progress.detail = .waitsFor(replica.lastExecuted.next) }
    } else if slot.phase == .prepared {
      (progress.phase, progress.votes) = (.prepared, VoteCount(.commit, slot.commitTally))
    } else if slot.phase == .prePrepared {
      (progress.phase, progress.votes) = (.prePrepared, VoteCount(.prepare, slot.prepareTally))
    } else if slot.prePrepare != nil {
      progress.detail = .fetching
    } else if let proof = slot.certificate {
      (progress.digest, progress.detail) = (proof.digest, .preparedIn(proof.view))
    } else if voteCount > 0 {
      progress.detail = .earlyVotes(voteCount)
    }
    // A replica accepts no votes while it changes view (§4.4).
    if !replica.isActive { progress.votes = nil }
    if replica.settings.hasOptimisations { addOptimisationDetails(to: &progress, at: replica) }
    if progress.phase == .prePrepared || progress.phase == .prepared, progress.detail == nil,
      let view = slot.prePrepare?.view, view < replica.view
    {
      progress.earlierView = view
    }
    return progress
  }

  /// Adds the details that arise only with MACs or the optimisations of section 5.
  private func addOptimisationDetails(to progress: inout SequenceProgress, at replica: Replica) {
    let n: SequenceNumber = progress.sequence
    guard n > replica.lastExecuted else {
      if replica.wasForwarded(n) { progress.detail = .reportedCommitted }
      return
    }
    if let tentative = replica.tentativeExecution, tentative.sequence == n {
      (progress.digest, progress.detail) = (tentative.batch.digest, .tentative)
    } else if let rollback = replica.rolledBackExecution(at: n) {
      (progress.digest, progress.detail) = (rollback.batch.digest, .rolledBack(rollback.view))
    } else if let proposal = replica.unverifiedProposal(at: n) {
      (progress.digest, progress.detail) = (proposal.batch.digest, .unverified)
      progress.votes = VoteCount(
        .prepare, receivedCount: replica.vouchingReplicaCount(for: proposal.batch, at: n) - 1,
        requiredCount: replica.settings.voteThresholds.weakQuorum - 1)
    }
    let decidedDigests: [Digest] = replica.forwardedDecisions.filter { $0.sequence == n }.map(
      \.digest)
    if progress.votes == nil, progress.phase != .committed,
      let largestMatchingCount = decidedDigests.map({ digest in
        decidedDigests.count { $0 == digest }
      })
      .max()
    {
      progress.votes = VoteCount(
        .decided, receivedCount: largestMatchingCount,
        requiredCount: replica.settings.voteThresholds.weakQuorum)
    }
  }

  private func nonPBFTProgress(of n: SequenceNumber, at id: ReplicaID) -> SequenceProgress {
    let row: NodeSummary.LogRow? = logRow(at: n, of: id)
    var progress: SequenceProgress = SequenceProgress(sequence: n, digest: row?.digest)
    if n <= lastExecuted(of: id) {
      progress.phase = .executed
    } else if let row {
      let phases: [Milestone] = `protocol`.map(Milestone.all) ?? [.logged]
      progress.phase = zip(phases, row.cells).filter { $0.1 == .reached }.last?.0
      for case .tally(let receivedCount, let neededCount) in row.cells {
        progress.votes = VoteCount(
          `protocol`?.commitVoteKind ?? .accepted, receivedCount: receivedCount,
          requiredCount: neededCount)
      }
      if progress.phase == phases.first { progress.earlierView = earlierView(of: n, at: id) }
    }
    return progress
  }

  /// Returns the view of log entry `n`, if the VR or Multi-Paxos replica has since left that view.
  ///
  /// - VR: the replica's last normal view, while a view change is in progress.
  /// - Multi-Paxos: the entry's ballot, once the replica has promised a higher ballot.
  private func earlierView(of n: SequenceNumber, at id: ReplicaID) -> View? {
    if let replica = viewstampedReplica(id), replica.status == .viewChange,
      replica.lastNormalView < replica.view
    {
      return replica.lastNormalView
    }
    if let replica = paxosReplica(id), let ballot = replica[n]?.ballot,
      ballot < replica.promisedBallot
    {
      return ballot
    }
    return nil
  }

  /// Whether a faulty primary has logged a non-null batch without ever sending it in a PRE-PREPARE.
  ///
  /// The check relies on `requestLabels`, which lists the digests of the batches sent so far.
  private func hasUnsentProposal(at n: SequenceNumber, _ id: ReplicaID) -> Bool {
    guard isFaulty(id), let prePrepare = pbftReplica(id)?.log[n]?.prePrepare,
      prePrepare.replica == id
    else {
      return false
    }
    return prePrepare.digest != Batch.null.digest
      && requestLabels.firstIndex(of: prePrepare.digest) == nil
  }

  private func isProposalWithheld(at n: SequenceNumber, by id: ReplicaID) -> Bool {
    guard isFaulty(id), isLeading(id), let view = viewStatus(of: id)?.view,
      machines.allSatisfy({ $0 == id || digest(at: n, of: $0) == nil }),
      // An in-flight NEW-VIEW (START-VIEW in VR) may be carrying the proposal, in which case the
      // proposal is not withheld.
      !inFlight.contains(where: { $0.message.kind == .newView || $0.message.kind == .startView })
    else { return false }
    let proposalFilter: MessageFilter = MessageFilter(views: view...view, numbers: n...n)
    return copiesSent(like: LinkPattern(from: .replica(id), to: nil, only: proposalFilter)) == 0
  }
}

extension Replica {
  /// Returns the buffered PRE-PREPARE for `n` whose requests the replica could not authenticate, if
  /// any.
  ///
  /// The PRE-PREPARE stays buffered until other backups vouch for those requests.
  package func unverifiedProposal(at n: SequenceNumber) -> UnverifiedProposal? {
    unverifiedProposals.first { $0.prePrepare.sequence == n }
  }

  /// Whether the replica has received the named read-only request and cannot answer it yet (§5.1).
  package func hasPendingRead(named name: RequestName) -> Bool {
    pendingReads.contains { RequestName($0.request) == name }
  }

  /// The number that identifies the key that the replica currently uses to verify MACs.
  package var currentKeyNumber: Int { keyCounter % Authenticator.keyCount }
}
