public import PBFT

/// What is done by hand to one copy of a message on its way out of a faulty sender.
public indirect enum Alteration: Hashable, Sendable {
  /// `view 3`
  case view(View)
  /// `n 5`
  case sequence(SequenceNumber)
  /// `digest B`: a PRE-PREPARE takes the requests of B along, where they are known.
  case digest(DigestName)
  /// `sender R2`: it claims to come from another replica.
  case sender(ReplicaID)
  /// `result LIE`: another result in a REPLY.
  case result(String)
  /// `drop`: it is withheld.
  case withheld
  /// `repeat 500ms`: a second copy that much after the first.
  case repeated(after: Duration)
  /// `stale`: in its place goes the latest earlier message of the same kind on the same link.
  case stale
  /// `corrupt`: some of its bytes are destroyed, as the network can do to anybody's messages.
  case corrupt
  /// `P 1 digest B`, `O 2 drop`, `V R3 view 2`: one element of a set in a VIEW-CHANGE or NEW-VIEW, signed again with the
  /// sender's key, whoever it is of.
  case entry(ViewChangeSet, ViewChangeSet.Entry, Alteration)

  /// The words with which an alteration begins, in the order in which help shows them.
  public static let words =
    Message.Field.allCases.map(\.rawValue) + [
      "drop", "repeat", "stale", "corrupt",
    ] + ViewChangeSet.allCases.map(\.rawValue)

  /// The words of what can be done to an element of a set.
  public static let entryWords = ["view", "n", "digest", "sender", "drop"]

  /// The field of the message that it changes, or nil.
  public var field: Message.Field? {
    switch self {
    case .view: .view
    case .sequence: .sequence
    case .digest: .digest
    case .sender: .sender
    case .result: .result
    case .withheld, .repeated, .stale, .corrupt, .entry: nil
    }
  }
}
