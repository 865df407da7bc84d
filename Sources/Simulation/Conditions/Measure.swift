public import PBFT

/// A numeric property of a replica that a condition can compare with a constant.
public enum Measure: String, Hashable, Sendable, CaseIterable {
  /// The last executed sequence number.
  case executed
  /// The replica's active view; undefined during a view change.
  case view
  /// The view that the replica is changing to; undefined outside a view change.
  case changing
  /// The low watermark h: the sequence number of the last stable checkpoint.
  case stable

  /// Returns the value of this measure at a replica, or nil if it is undefined.
  func value(of replica: ReplicaID, in world: World) -> Int? {
    let viewStatus = world.viewStatus(of: replica)
    return switch self {
    case .executed: world.lastExecuted(of: replica).number
    case .view: viewStatus.flatMap { $0.isActive ? $0.view.number : nil }
    case .changing: viewStatus.flatMap { $0.isActive ? nil : $0.view.number }
    case .stable: world.allReplicas.lowWatermark(of: replica)?.number
    }
  }
}

/// A comparison operator, whose raw value is its spelling in a condition.
public enum Relation: String, Hashable, Sendable, CaseIterable {
  case equal = "="
  case atMost = "<="
  case atLeast = ">="

  func holds(_ lhs: Int, _ rhs: Int) -> Bool {
    switch self {
    case .equal: lhs == rhs
    case .atMost: lhs <= rhs
    case .atLeast: lhs >= rhs
    }
  }
}

/// The sets that a VIEW-CHANGE (C, P) and a NEW-VIEW (V, O) consist of (§4.4).
public enum ViewChangeSet: String, Hashable, Sendable, CaseIterable {
  /// The CHECKPOINTs that prove the stable checkpoint.
  case c = "C"
  /// The prepared certificates above the stable checkpoint.
  case p = "P"
  /// The VIEW-CHANGEs that justify the new view.
  case v = "V"
  /// The PRE-PREPAREs that the new primary issues for the new view.
  case o = "O"

  /// An element of one of the sets C, P, V and O.
  ///
  /// Elements of P and O are identified by sequence number, and elements of C and V by sender.
  public enum Entry: Hashable, Sendable {
    case number(SequenceNumber)
    case replica(ReplicaID)
  }

  /// Whether the set's elements are identified by sequence number rather than by sender.
  public var isKeyedBySequence: Bool { self == .p || self == .o }

  /// The kind of message that carries this set.
  public var kind: Message.Kind { self == .c || self == .p ? .viewChange : .newView }
}
