/// Tracks the votes that a replica misses although the network lost nothing (not in the paper).
///
/// Once a checkpoint covers such a vote, its sender may have discarded it too. The replica then
/// fetches the checkpoint at once, because waiting for the resend timer would use up half of T.
extension Replica {
  /// Whether the replica may never get the votes for a sequence number that it has to execute.
  @inline(__always)
  var hasMissedVotes: Bool { !arrivalState.isEmpty && lastExecuted < arrivals.lastIncomplete }

  mutating func recordDiscarded(_ message: Message) {
    guard !settings.emulates(.forgettingDiscardedVotes) else { return }
    if message.kind.isProposalOrVote { recordMissedVotes(upTo: message.sequence) }
    if case .status(let status) = message { recordMissedVotes(upTo: status.skippedUpTo) }
  }

  mutating func recordMissedVotes(upTo n: SequenceNumber?) {
    if let n, n > max(lastExecuted, arrivals.lastIncomplete) { arrivals.lastIncomplete = n }
  }

  @inline(never)
  mutating func fetchStateIfVotesMissed(_ effects: inout [Effect]) {
    guard arrivals.lastIncomplete > .zero else { return }
    guard hasMissedVotes else { return arrivals.lastIncomplete = .zero }
    if isMember, let (n, digest) = stateTransferCandidate {
      startStateTransfer(n, digest, &effects)
    }
  }

  /// Returns whether the replica has executed a batch up to n without sending a COMMIT in this view.
  ///
  /// It may have executed the batch in an earlier view, or because of DECIDED messages.
  @inline(never)
  func hasUnsentVotes(upTo n: SequenceNumber) -> Bool {
    let candidates: [SequenceNumber] =
      (newView?.prePrepares.map(\.sequence) ?? [])
      + optimisations.executedBatches.filter(\.wasForwarded).map(\.sequence)
    return isActive
      && candidates.contains {
        $0 > lowWatermark && $0 <= min(n, lastExecuted)
          && log[$0]?.hasVote(from: id, in: .commit) != true
      }
  }

  /// Tells the others not to wait for this replica's votes up to its stable checkpoint.
  func announceSkippedVotes(_ effects: inout [Effect]) {
    guard !settings.emulates(.waitingForSkippedVotes) else { return }
    effects.append(.broadcast(.status(statusMessage(skippedUpTo: lowWatermark))))
  }

  /// Limits the record after a state transfer, so that a faulty replica's false sequence number has
  /// no lasting effect.
  ///
  /// A checkpoint beyond the limit is above the high watermark, and is fetched in any case.
  mutating func trimMissedVotes() {
    arrivals.lastIncomplete = min(arrivals.lastIncomplete, lastExecuted + settings.logSize)
  }
}
