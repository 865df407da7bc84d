public import Benign
public import PBFT

extension ViewstampedReplica: Node {
  public static var protocolName: String { ReplicationProtocol.vr.name }

  public init(
    restoring disk: StableStorage, as id: ReplicaID, settings: Settings, signer: Signer,
    telling tells: Tells
  ) {
    self.init(
      restoring: disk.benign ?? BenignDisk(), as: id, settings: settings, signer: signer,
      telling: tells)
  }

  public var stand: Stand? { Stand(view, isActive: status == .normal) }

  /// What it does at present.
  private var role: String {
    switch status {
    case .normal: isPrimary ? "primary" : "backup"
    case .viewChange: "view change"
    case .recovering: "recovering"
    }
  }

  public var portrait: Portrait { tail(.max) }

  fileprivate func tail(_ count: Int) -> Portrait {
    Portrait(
      leads: leads, role: role, columns: ["log", "committed", "exec"],
      numbers: entries.indices.suffix(count).compactMap { row(SequenceNumber($0 + 1)) })
  }

  fileprivate func row(_ n: SequenceNumber) -> Portrait.Number? {
    guard n > .zero, n <= end else { return nil }
    let tally: Portrait.Cell = .tally(have: holders(of: n), need: settings.needs.prepares)
    return Portrait.Number(
      n, entries[n.number - 1].digest,
      n <= executed ? [.reached, .reached, .reached] : [.reached, leads ? tally : .empty, .empty])
  }
}

extension PaxosReplica: Node {
  public static var protocolName: String { ReplicationProtocol.paxos.name }

  public init(
    restoring disk: StableStorage, as id: ReplicaID, settings: Settings, signer: Signer,
    telling tells: Tells
  ) {
    self.init(
      restoring: disk.benign ?? BenignDisk(), as: id, settings: settings, signer: signer,
      telling: tells)
  }

  public var stand: Stand? { Stand(promised, isActive: role != .candidate) }

  public var portrait: Portrait { tail(.max) }

  fileprivate func tail(_ count: Int) -> Portrait {
    Portrait(
      leads: leads, role: role.word, columns: ["accepted", "chosen", "exec"],
      numbers: entries.suffix(count).map(row))
  }

  fileprivate func row(_ entry: Accepted) -> Portrait.Number {
    let tally: Portrait.Cell? = votes(for: entry.sequence).map {
      .tally(have: $0.count, need: settings.needs.quorum)
    }
    return Portrait.Number(
      entry.sequence, entry.batch.digest,
      [
        .reached, entry.isChosen ? .reached : tally ?? .empty,
        entry.sequence <= executed ? .reached : .empty,
      ])
  }
}

/// Parts of a portrait, without visiting the whole log: VR and Multi-Paxos never truncate theirs.
extension Node {
  func portrait(ofLast count: Int) -> Portrait {
    if let replica = self as? ViewstampedReplica { return replica.tail(count) }
    if let replica = self as? PaxosReplica { return replica.tail(count) }
    let whole: Portrait = portrait
    return Portrait(
      leads: whole.leads, role: whole.role, columns: whole.columns,
      numbers: whole.numbers.suffix(count))
  }

  func logRow(at n: SequenceNumber) -> Portrait.Number? {
    if let replica = self as? ViewstampedReplica { return replica.row(n) }
    if let replica = self as? PaxosReplica { return replica[n].map(replica.row) }
    return portrait.numbers.first { $0.sequence == n }
  }
}

extension ReplicationProtocol {
  /// What plays it; nil: the replicas of PBFT, which a world knows.
  var player: (any Node.Type)? {
    switch self {
    case .pbft: nil
    case .vr: ViewstampedReplica.self
    case .paxos: PaxosReplica.self
    }
  }
}
