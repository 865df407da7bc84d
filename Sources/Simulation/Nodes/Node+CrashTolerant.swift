public import CrashTolerant
public import PBFT

extension ViewstampedReplica: Node, BuiltInNode {
  public static var protocolName: String { ReplicationProtocol.vr.name }

  public init(
    restoring disk: StableStorage, as id: ReplicaID, settings: Settings, signer: Signer,
    telling reporting: ReportingOptions
  ) {
    self.init(
      restoring: disk.crashTolerant ?? CrashTolerantDisk(), as: id, settings: settings,
      signer: signer,
      telling: reporting)
  }

  /// The replica's view, and whether the replica is active in it (neither changing views nor
  /// recovering).
  public var stand: ViewStatus? { ViewStatus(view, isActive: status == .normal) }

  /// The replica's current role or status, for display.
  private var role: String {
    switch status {
    case .normal: isPrimary ? "primary" : "backup"
    case .viewChange: "view change"
    case .recovering: "recovering"
    }
  }

  /// A summary of the replica and its whole log, for display.
  public var portrait: NodeSummary { summary(ofLast: .max) }

  func summary(ofLast count: Int) -> NodeSummary {
    NodeSummary(
      leads: isLeader, role: role, columns: ["log", "committed", "exec"],
      numbers: entries.indices.suffix(count).compactMap { row(at: SequenceNumber($0 + 1)) })
  }

  func row(at n: SequenceNumber) -> NodeSummary.LogRow? {
    guard n > .zero, n <= logEnd else { return nil }
    let tally: NodeSummary.Cell = .tally(
      have: acknowledgementCount(for: n), need: settings.voteThresholds.prepares)
    return NodeSummary.LogRow(
      n, entries[n.number - 1].digest,
      n <= executed
        ? [.reached, .reached, .reached] : [.reached, isLeader ? tally : .empty, .empty])
  }

  func loggedBatches(after n: SequenceNumber) -> [(sequence: SequenceNumber, batch: Batch)] {
    entries.indices.dropFirst(max(n.number, 0)).map { (SequenceNumber($0 + 1), entries[$0]) }
  }

  /// Returns an empty array, because only Multi-Paxos replicas are checked for unsaved promises and
  /// votes.
  func promisesAndVotes(missingFrom disk: StableStorage) -> [RuleResult] { [] }
}

extension PaxosReplica: Node, BuiltInNode {
  public static var protocolName: String { ReplicationProtocol.paxos.name }

  public init(
    restoring disk: StableStorage, as id: ReplicaID, settings: Settings, signer: Signer,
    telling reporting: ReportingOptions
  ) {
    self.init(
      restoring: disk.crashTolerant ?? CrashTolerantDisk(), as: id, settings: settings,
      signer: signer,
      telling: reporting)
  }

  /// The ballot that the replica has promised, reported as its view.
  ///
  /// The replica counts as active unless it is a candidate for leader.
  public var stand: ViewStatus? { ViewStatus(promisedBallot, isActive: role != .candidate) }

  /// A summary of the replica and its whole log, for display.
  public var portrait: NodeSummary { summary(ofLast: .max) }

  func summary(ofLast count: Int) -> NodeSummary {
    NodeSummary(
      leads: isLeader, role: role.name, columns: ["accepted", "chosen", "exec"],
      numbers: entries.suffix(count).map(row))
  }

  func row(at n: SequenceNumber) -> NodeSummary.LogRow? { self[n].map(row) }

  private func row(_ entry: AcceptedEntry) -> NodeSummary.LogRow {
    let tally: NodeSummary.Cell? = votes(for: entry.sequence).map {
      .tally(have: $0.count, need: settings.voteThresholds.quorum)
    }
    return NodeSummary.LogRow(
      entry.sequence, entry.batch.digest,
      [
        .reached, entry.isChosen ? .reached : tally ?? .empty,
        entry.sequence <= executed ? .reached : .empty,
      ])
  }

  func loggedBatches(after n: SequenceNumber) -> [(sequence: SequenceNumber, batch: Batch)] {
    entries[firstEntryIndex(from: n.next)...].map { ($0.sequence, $0.batch) }
  }

  /// Returns a rule violation for each promise or accepted entry that is not saved on `disk`.
  func promisesAndVotes(missingFrom disk: StableStorage) -> [RuleResult] {
    disk.forgottenPromises(of: self)
  }
}

extension ReplicationProtocol {
  /// The ``Node`` type that implements this protocol's replicas.
  ///
  /// It is nil for PBFT, because the simulator uses the concrete type `Replica` for that protocol.
  var nodeType: (any (Node & MessageBuilder).Type)? {
    switch self {
    case .pbft: nil
    case .vr: ViewstampedReplica.self
    case .paxos: PaxosReplica.self
    }
  }
}
