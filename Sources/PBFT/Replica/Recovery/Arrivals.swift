/// What a replica remembers about messages that it could not use when they arrived.
///
/// It is bounded for each sender, and lost in a crash.
struct Arrivals: EmptyByDefault {
  var earlyMessages: [EarlyMessage] = []
  var proposalTimes: [ProposalTime] = []
  /// The highest sequence number for which a proposal or vote may never count, because this replica
  /// has discarded it or its sender has skipped it.
  var lastIncomplete: SequenceNumber = .zero

  /// The receiver's clock when a PRE-PREPARE first arrived.
  struct ProposalTime: Hashable, Sendable {
    let prePrepare: PrePrepare
    let clock: Int
  }
}

extension Replica {
  var arrivals: Arrivals {
    @inline(__always) get { arrivalState.value }
    _modify { yield &arrivalState.value }
  }
}
