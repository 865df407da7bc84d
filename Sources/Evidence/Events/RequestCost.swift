/// The cost of one request, measured in message delays, messages, signatures and MACs.
///
/// Only the messages that ``MessageCostTracker`` counts are included. A message that serves a whole
/// batch is counted once for every request in the batch.
public struct RequestCost: Hashable, Sendable {
  /// How often signatures or MACs were computed and verified.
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
  public internal(set) var signatures: Operations = Operations()
  public internal(set) var macs: Operations = Operations()
  /// Whether the client has accepted a result.
  public internal(set) var isAccepted: Bool = false
  /// The number of message delays between the client's first message and the replies that it
  /// accepted (§5.1).
  ///
  /// A reply counts as one delay even if it is lost. Waiting for a timer does not count.
  ///
  /// The value is nil until the client accepts a result. It stays nil if a view change interrupted
  /// the request, except for a read that bypassed the primary.
  public internal(set) var messageDelays: Int?
}
