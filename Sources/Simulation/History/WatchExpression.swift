public import PBFT

/// A property of one replica, such as its view, whose value the user can watch over time.
public struct WatchExpression: Hashable, Sendable {
  /// The replica property to watch.
  public enum Quantity: Hashable, Sendable {
    /// The view that the replica is in or is changing to.
    case view
    /// The low watermark *h* and the high watermark *H*.
    case low, high
    /// The last executed sequence number.
    case executed
    case status
    /// The phase that a sequence number has reached at the replica.
    case phase(SequenceNumber)
    /// The value of a key in the replica's key-value store.
    case value(key: String)
  }

  public enum Value: Hashable, Sendable {
    case number(Int)
    case status(Status)
    /// The latest phase that a sequence number has reached; nil if it has reached none.
    case milestone(Milestone?)
    /// A textual value; nil if there is no value, as for a missing key.
    case text(String?)
  }

  /// A replica's current role or activity.
  public enum Status: String, Hashable, Sendable {
    case crashed
    /// The replica has requested a view change that has not yet completed.
    case changesView = "view change"
    /// The replica is fetching the state of a checkpoint.
    case catchesUp = "catches up"
    case primary, backup
    /// A VR replica is recovering after losing its disk.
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
  /// Returns the current value of a watch expression, whose replica must exist in this cluster.
  public func value(of watchExpression: WatchExpression) -> WatchExpression.Value {
    let replica: ReplicaSummary = summary(of: watchExpression.replica)
    switch watchExpression.quantity {
    case .view: return .number(replica.view.number)
    case .low: return replica.watermarks.map { .number($0.lowerBound.number) } ?? .text(nil)
    case .high: return replica.watermarks.map { .number($0.upperBound.number) } ?? .text(nil)
    case .executed: return .number(replica.lastExecuted.number)
    case .status: return .status(status(of: replica))
    case .phase(let n):
      if let pbftReplica = pbftReplica(replica.id) {
        if pbftReplica.tentativeExecution?.sequence == n { return .text("tentative") }
        if pbftReplica.rolledBackExecution(at: n) != nil { return .text("rolled-back") }
      }
      return .milestone(
        Milestone.all(in: settings.protocol).last { hasReached($0, n, at: replica.id) })
    case .value(let key): return .text(replica.state.store[key])
    }
  }

  private func status(of replica: ReplicaSummary) -> WatchExpression.Status {
    if isCrashed(replica.id) { return .crashed }
    if replica.isActive, pbftReplica(replica.id)?.transfer != nil { return .catchesUp }
    return WatchExpression.Status(rawValue: replica.role) ?? (replica.isLeader ? .primary : .backup)
  }
}
