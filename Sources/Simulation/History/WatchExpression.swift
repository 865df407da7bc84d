public import PBFT

/// A value of one replica that can be watched over time.
public struct WatchExpression: Hashable, Sendable {
  public enum Quantity: Hashable, Sendable {
    /// The view that it is in, or has asked for.
    case view
    /// The watermarks *h* and *H*.
    case low, high
    /// The last executed sequence number.
    case executed
    case status
    /// How far a sequence number has come.
    case phase(SequenceNumber)
    /// What its state holds under a key.
    case value(key: String)
  }

  public enum Value: Hashable, Sendable {
    case number(Int)
    case status(Status)
    /// Nil where nothing has been proposed yet.
    case milestone(Milestone?)
    /// Nil where the key has none.
    case text(String?)
  }

  /// What a replica is busy with.
  public enum Status: String, Hashable, Sendable {
    case crashed
    /// It has asked for a view, and has not entered it yet.
    case changesView = "view change"
    /// It fetches the state of a checkpoint.
    case catchesUp = "catches up"
    case primary, backup
    /// In VR, after it has lost its disk.
    case recovering
    /// The roles of Multi-Paxos.
    case leader, candidate, follower
  }

  public let replica: ReplicaID
  public let quantity: Quantity

  public init(_ replica: ReplicaID, _ quantity: Quantity) {
    self.replica = replica
    self.quantity = quantity
  }
}

extension World {
  /// The current value of a watch expression, whose replica must belong to this world.
  public func value(of watchExpression: WatchExpression) -> WatchExpression.Value {
    let replica: ReplicaSummary = summary(of: watchExpression.replica)
    switch watchExpression.quantity {
    case .view: return .number(replica.view.number)
    case .low: return replica.watermarks.map { .number($0.lowerBound.number) } ?? .text(nil)
    case .high: return replica.watermarks.map { .number($0.upperBound.number) } ?? .text(nil)
    case .executed: return .number(replica.lastExecuted.number)
    case .status: return .status(status(of: replica))
    case .phase(let n):
      if let own = pbft(replica.id) {
        if own.tentative?.sequence == n { return .text("tentative") }
        if own.rollback(of: n) != nil { return .text("rolled-back") }
      }
      return .milestone(
        Milestone.all(in: settings.protocol).last { hasReached($0, n, at: replica.id) })
    case .value(let key): return .text(replica.state.store[key])
    }
  }

  private func status(of replica: ReplicaSummary) -> WatchExpression.Status {
    if isCrashed(replica.id) { return .crashed }
    if replica.isActive, pbft(replica.id)?.transfer != nil { return .catchesUp }
    return WatchExpression.Status(rawValue: replica.role) ?? (replica.leads ? .primary : .backup)
  }
}
