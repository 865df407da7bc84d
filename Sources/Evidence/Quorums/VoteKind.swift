public import PBFT

/// The kinds of vote cast for a sequence number, in protocol order (§4.2, §4.3).
public enum VoteKind: Hashable, Sendable, CaseIterable {
  /// The primary's PRE-PREPARE, which also serves as the primary's vote.
  case prePrepare
  case prepare
  case commit
  case checkpoint

  /// The kind of message that carries the vote.
  public var messageKind: Message.Kind {
    switch self {
    case .prePrepare: .prePrepare
    case .prepare: .prepare
    case .commit: .commit
    case .checkpoint: .checkpoint
    }
  }
}
