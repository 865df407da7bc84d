public import PBFT

/// A number that every replica has at every moment.
public enum Measure: String, Hashable, Sendable, CaseIterable {
  /// Last executed.
  case executed
  /// The view that it is active in; none while it changes.
  case view
  /// The view that it is changing to; none while it is active.
  case changing
  /// h.
  case stable

  /// What it is at a replica, or nil.
  func value(of replica: ReplicaID, in world: World) -> Int? {
    let stand = world.viewStatus(of: replica)
    return switch self {
    case .executed: world.lastExecuted(of: replica).number
    case .view: stand.flatMap { $0.isActive ? $0.view.number : nil }
    case .changing: stand.flatMap { $0.isActive ? nil : $0.view.number }
    case .stable: world.allReplicas.lowWatermark(of: replica)?.number
    }
  }
}

/// How a number is compared, as it is written.
public enum Relation: String, Hashable, Sendable, CaseIterable {
  case equal = "="
  case atMost = "<="
  case atLeast = ">="

  func holds(_ one: Int, _ other: Int) -> Bool {
    switch self {
    case .equal: one == other
    case .atMost: one <= other
    case .atLeast: one >= other
    }
  }
}

/// The sets that a VIEW-CHANGE (C, P) and a NEW-VIEW (V, O) consist of (§4.4).
public enum ViewChangeSet: String, Hashable, Sendable, CaseIterable {
  /// The CHECKPOINTs that prove the stable checkpoint.
  case c = "C"
  /// What prepared above it.
  case p = "P"
  /// The VIEW-CHANGEs that make the new view.
  case v = "V"
  /// What is proposed again.
  case o = "O"

  /// One element: by its sequence number in P and O, by its sender in C and V.
  public enum Entry: Hashable, Sendable {
    case number(SequenceNumber)
    case replica(ReplicaID)
  }

  /// Whether its elements go by sequence numbers.
  public var isNumbered: Bool { self == .p || self == .o }

  /// The kind of message that it is part of.
  public var kind: Message.Kind { self == .c || self == .p ? .viewChange : .newView }
}
