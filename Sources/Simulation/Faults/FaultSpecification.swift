public import PBFT

/// A replica's Byzantine fault, as the user specifies it.
///
/// It consists of a kind, a parameter, and a filter on recipients, sequence numbers and views.
public struct FaultSpecification: Hashable, Sendable {
  public let kind: FaultKind
  /// The fault's parameter; nil if its kind takes none or the default applies.
  public let parameter: Parameter?
  /// The filter that selects the messages that the fault affects.
  public let target: FaultTarget

  public init(
    _ kind: FaultKind, _ parameter: Parameter? = nil, target: FaultTarget = .everything
  ) {
    self.kind = kind
    self.parameter = parameter
    self.target = target
  }

  /// The value of a fault's parameter.
  public enum Parameter: Hashable, Sendable {
    case message(Message.Kind)
    case client(ClientID)
    case time(Duration)
    case count(Int)
    case view(View)
    case replica(ReplicaID)
    /// A keyword that selects a variant of the fault.
    ///
    /// For example, `twice` makes a faulty NEW-VIEW contain the same VIEW-CHANGE twice.
    case word(String)
  }
}

/// A filter for the messages that a fault applies to; all other messages are sent unchanged.
public struct FaultTarget: Hashable, Sendable {
  /// The recipients that the fault is limited to, written as `to R1,R2`; nil for all.
  public let recipients: [Principal]?
  /// The sequence numbers that the fault is limited to, written as `n 1..3`; nil for all.
  public let sequences: ClosedRange<SequenceNumber>?
  /// The views that the fault is limited to, written as `v 0..2`; nil for all.
  public let views: ClosedRange<View>?

  public static let everything = FaultTarget()

  public init(
    to recipients: [Principal]? = nil, numbers: ClosedRange<SequenceNumber>? = nil,
    views: ClosedRange<View>? = nil
  ) {
    self.recipients = recipients
    self.sequences = numbers
    self.views = views
  }

  /// Whether the fault applies to this message and recipient.
  ///
  /// A message without a view counts as belonging to the sender's current view. If the fault is
  /// limited to certain sequence numbers, it never applies to a message that has none.
  func covers(_ message: Message, to recipient: Principal, in view: View) -> Bool {
    covers(message.sequence, to: recipient, in: message.view ?? view)
  }

  func covers(_ n: SequenceNumber?, to recipient: Principal?, in view: View) -> Bool {
    if let recipients, recipient.map(recipients.contains) != true { return false }
    if let views, !views.contains(view) { return false }
    if let sequences, n.map(sequences.contains) != true { return false }
    return true
  }
}
