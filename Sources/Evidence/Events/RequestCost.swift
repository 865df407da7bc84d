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

  public internal(set) var messages: Cost = Cost()
  public internal(set) var signatures: Operations = Operations()
  public internal(set) var macs: Operations = Operations()
  /// Whether the client has accepted a result.
  public internal(set) var isAccepted: Bool = false
  /// The number of message delays between the client's first message and the replies that it
  /// accepted (§5.1).
  ///
  /// Time spent waiting for a timer is not counted, but the delay of a lost reply is. The value is
  /// nil before the client accepts a result, and stays nil if a view change interrupted the
  /// request.
  public internal(set) var messageDelays: Int?
}
