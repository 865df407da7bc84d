/// Avoids fetching a batch when the replica can rebuild the batch from requests that it already has
/// (§4.4).
extension Replica {
  /// The limit on how many multi-request batches `localBatch(with:)` tries.
  ///
  /// That method combines waiting requests until a combination has the wanted digest. If it reaches
  /// the limit, the batch must be fetched instead.
  private static let maxCandidateBatches: Int = 400

  /// Returns the batch with this digest, if it is in the log or can be rebuilt from waiting
  /// requests.
  ///
  /// Rebuilding is limited by `maxCandidateBatches`, and fails if the digest also covers the
  /// primary's clock reading. The result is nil if `settings` selects the behaviour of an earlier
  /// program release, which always fetched the batch.
  func localBatch(with digest: Digest) -> Batch? {
    guard !settings.emulates(.refetchingStoredRequests) else { return nil }
    if let loggedBatch = log.slots.lazy.flatMap(\.batches).first(where: { $0.digest == digest }) {
      return loggedBatch
    }
    let requests: [Request] = waitingRequests.map(\.request)
    var candidates: [[Request]] = requests.map { [$0] }
    var remainingCandidateCount: Int = Self.maxCandidateBatches
    for _ in 0..<settings.batchSize {
      if let match = candidates.lazy.map({ Batch($0) }).first(where: { $0.digest == digest }) {
        return match
      }
      let extendedCandidates = candidates.lazy.flatMap { partialBatch in
        requests.filter { !partialBatch.contains($0) }.map { partialBatch + [$0] }
      }
      candidates = Array(extendedCandidates.prefix(remainingCandidateCount))
      remainingCandidateCount -= candidates.count
    }
    return nil
  }

  /// Resumes processing the PRE-PREPAREs that were accepted without their requests, if the requests
  /// have since arrived.
  ///
  /// This does not apply to a batch that contains the primary's clock time as well as requests.
  mutating func fillInMissingBatches(_ effects: inout [Effect]) {
    for n in log.sequenceNumbers {
      guard log.hasSlot(n), let prePrepare = log[at: n].prePrepare,
        !log[at: n].hasBatch, let batch = localBatch(with: prePrepare.digest), batch.clock == nil
      else { continue }
      _ = installBatch(batch, at: n, &effects)
    }
  }

  /// Whether an accepted PRE-PREPARE lacks its requests.
  @inline(__always)
  var isBatchMissing: Bool {
    log.slots.indices.contains {
      !log.slots[$0].prePrepare.isNil && !log.slots[$0].hasBatch
    }
  }

  /// Whether the current view began with a NEW-VIEW and the replica still lacks the batch of an
  /// accepted PRE-PREPARE.
  @inline(__always)
  var isFetchingReproposals: Bool { !newView.isNil && isBatchMissing }
}
