/// The cost of one request, measured in message delays, messages, signatures and MACs.
///
/// Only the messages that ``MessageCostTracker`` counts are included. A message that serves a whole
/// batch is counted once for every request in the batch.
public struct RequestCost: Hashable, Sendable {
  /// Counts of cryptographic operations: computing and verifying signatures or MACs.
  public struct Operations: Hashable, Sendable {
    /// The number of signatures or MACs computed.
    ///
    /// A multicast needs one signature, or one MAC per receiver; an identical resend needs none.
    public internal(set) var computed: Int = 0
    /// The number of signatures or MACs verified: one per received message, plus one when a backup
    /// checks the request in a PRE-PREPARE.
    public internal(set) var verified: Int = 0
  }

  /// The number of messages sent for the request, by kind.
  public internal(set) var messages: Cost = Cost()
  /// The number of signatures computed and verified for the request.
  public internal(set) var signatures: Operations = Operations()
  /// The number of MACs computed and verified for the request.
  public internal(set) var macs: Operations = Operations()
  /// Whether the client has accepted a result.
  public internal(set) var isAccepted: Bool = false
  /// The request's latency in one-way message delays, from the client's first message to the result
  /// (§5.1).
  ///
  /// If a lost reply forces a retry, the failed attempt counts too. Time spent waiting for timers
  /// does not count.
  ///
  /// The value is nil until the client accepts a result. It stays nil if a view change occurred in
  /// the meantime, unless the request was a read that bypassed the primary.
  public internal(set) var messageDelays: Int?
}
