internal import PBFT
internal import Simulation

/// The longest message delay at which no correct replica may time out on a correct primary.
///
/// The bound counts the messages that must arrive, one after another, between the start of a
/// view-change timer and the execution that stops it. They must fit into T.
struct TimelyBound {
  let settings: Settings
  /// The most requests that wait at once.
  let pendingRequestCount: Int
  /// Whether a faulty replica can be the primary, so that there may be a view change.
  let hasViewChanges: Bool
  /// Whether a faulty primary may leave a correct replica out.
  ///
  /// Only that replica's resend timer reveals it, so one resend period is deducted from T.
  let allowsForResend: Bool

  /// The longest delay on any link between correct replicas or clients.
  var maxDelay: Duration {
    // Timers run up to 5% late.
    let resendTime: Int = allowsForResend ? settings.resendPeriod.microseconds * 105 / 100 : 0
    // A message with an old key is rejected, answered with a NEW-KEY and sent again.
    let delaysPerMessage: Int = settings.usesMACs && settings.keyRefresh != nil ? 3 : 1
    return Duration(
      microseconds: (settings.viewChangeTimeout.microseconds - resendTime)
        / (messageCount * delaysPerMessage))
  }

  private var messageCount: Int {
    // The relayed REQUEST; STATUS, CHECKPOINT, FETCH, DATA and CHECKPOINT for a lagging replica.
    var count: Int = 6
    // The sequence numbers in progress, and then the requests in the primary's queue.
    count += Self.messagesPerRound * (1 + rounds(for: pendingRequestCount, settings.batchSize))
    // Two VIEW-CHANGEs (the second from a replica that joins), VIEW-CHANGE-ACK, FETCH, DATA and
    // NEW-VIEW; STATUS and VIEW-CHANGE-ACK for a backup that cannot verify it.
    if hasViewChanges { count += 8 }
    // Null requests up to the checkpoint; EPOCH, FETCH, DATA and the relayed REQUEST.
    if settings.isReconfigurable {
      count += Self.messagesPerRound * rounds(for: settings.checkpointInterval, 1) + 4
    }
    return count
  }

  /// PRE-PREPARE, PREPARE, COMMIT and CHECKPOINT.
  private static let messagesPerRound: Int = 4

  /// Returns how often the primary must wait for its window to move while it orders the requests.
  private func rounds(for requestCount: Int, _ batchSize: Int) -> Int {
    // The last stable checkpoint can be K − 1 below the last executed sequence number.
    let freeSequenceNumbers: Int = min(
      settings.assignAhead, settings.logSize - settings.checkpointInterval + 1)
    return (requestCount - 1) / (freeSequenceNumbers * batchSize) + 1
  }
}
