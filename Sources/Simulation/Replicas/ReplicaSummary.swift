internal import CrashTolerant
public import PBFT

/// The protocol-independent state of a replica.
public struct ReplicaSummary: Hashable, Sendable {
  public let id: ReplicaID
  /// The view that the replica is in or is changing to.
  ///
  /// It is the promised ballot in Multi-Paxos, and 0 in a protocol without views.
  public let view: View
  /// False during a view change, an election or a recovery.
  public let isActive: Bool
  /// Whether the replica is the active primary or leader of its view, or was when it crashed.
  public let isLeader: Bool
  /// The replica's role in its protocol's terms, such as `backup` or `follower`.
  public let role: String
  public let lastExecuted: SequenceNumber
  /// The highest sequence number with a proposal or vote in the replica's log; zero if there is
  /// none.
  public let lastLoggedSequence: SequenceNumber
  /// The low and high watermarks, *h* and *H*; nil in protocols other than PBFT.
  public let watermarks: ClosedRange<SequenceNumber>?
  public let state: Snapshot
  /// Whether this is a VR replica that has lost its state and is recovering.
  package private(set) var isRecovering: Bool = false

  init(_ replica: Replica) {
    (id, view, isActive) = (replica.id, replica.view, replica.isActive)
    isLeader = replica.isPrimary && replica.isActive
    role = replica.isActive ? replica.isPrimary ? "primary" : "backup" : "view change"
    (lastExecuted, state) = (replica.lastExecuted, replica.state)
    lastLoggedSequence =
      replica.log.slots.last {
        $0.prePrepare != nil || !$0.prepares.isEmpty || !$0.commits.isEmpty
      }?.sequence ?? .zero
    watermarks = replica.lowWatermark...replica.highWatermark
  }

  init(_ node: any Node, as id: ReplicaID) {
    let summary: NodeSummary = node.truncatedSummary(ofLast: 1)
    (self.id, view, isActive) = (id, node.stand?.view ?? View(0), node.stand?.isActive ?? true)
    (isLeader, role) = (summary.isLeader, summary.role)
    (lastExecuted, state) = (node.executed, node.state)
    lastLoggedSequence = summary.logRows.last?.sequence ?? .zero
    watermarks = nil
    isRecovering = (node as? ViewstampedReplica)?.status == .recovering
  }
}
