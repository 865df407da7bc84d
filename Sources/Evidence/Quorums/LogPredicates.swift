package import PBFT
package import Simulation

/// The three predicates of §4.2 for one proposal, read from the replicas' logs.
///
/// They keep the paper's definitions even if a disabled rule lets a replica act on fewer votes.
package struct LogPredicates: Hashable, Sendable {
  package enum Truth: Hashable, Sendable {
    case holds, fails
    /// The messages that would decide it have been discarded, by a checkpoint, a later view or a later epoch.
    case unknown
  }

  /// The PRE-PREPARE that gives m and v; nil if no replica has one for this sequence number.
  package let proposal: PrePrepare?
  package let sequence: SequenceNumber
  package let replica: ReplicaID
  package let prepared: Truth
  package let committedLocal: Truth
  package let committed: Truth
  /// The correct replicas i for which prepared(m, v, n, i) holds.
  package let preparedReplicas: [ReplicaID]
  /// The cluster that votes on the proposal.
  package let cluster: Cluster

  /// Reads the predicates for the replica's latest proposal or, if it has none, for another replica's.
  package init(_ n: SequenceNumber, at id: ReplicaID, in world: World) {
    let own = world.pbftReplica(id)
    let others = world.correctReplicas.compactMap(world.pbftReplica) + world.pbftReplicas
    let latestOfOthers = others.compactMap { $0.latestProposal(at: n) }.max { $0.view < $1.view }
    proposal = own?.latestProposal(at: n) ?? latestOfOthers
    let members = (proposal.map { world.settings(of: $0.view) } ?? world.settings(at: n)).members
    let correctReplicas = members.replicas.filter { !world.countsAsFaulty($0) }
      .compactMap(world.pbftReplica)
    let reader = LogReader(sequence: n, proposal: proposal, members: members)
    sequence = n
    replica = id
    cluster = members.cluster
    prepared = own.map(reader.prepared) ?? .fails
    committedLocal = own.map(reader.committedLocal) ?? .fails
    // A correct replica that follows every rule sends its COMMIT only when it is prepared.
    let committers = world.rulesOff.isEmpty ? reader.sendersOfCommits(in: correctReplicas) : []
    let truths = correctReplicas.map {
      committers.contains($0.id) ? .holds : reader.prepared(at: $0)
    }
    preparedReplicas = zip(correctReplicas, truths).filter { $1 == .holds }.map(\.0.id)
    // committed(m, v, n): prepared(m, v, n, i) holds for f + 1 non-faulty replicas (§4.2). What the
    // proof needs is one of them in every quorum (§4.5.1), which takes more if n > 3f + 1.
    let possibleCount = truths.count { $0 != .fails }
    if preparedReplicas.count >= cluster.blockingSetSize {
      committed = .holds
    } else {
      committed = possibleCount >= cluster.blockingSetSize ? .unknown : .fails
    }
  }
}

/// Looks for the messages of one proposal in a replica's log.
private struct LogReader {
  let sequence: SequenceNumber
  let proposal: PrePrepare?
  let members: Membership

  /// prepared(m, v, n, i): i has m, its PRE-PREPARE and 2f matching PREPAREs from different backups (§4.2).
  func prepared(at replica: Replica) -> LogPredicates.Truth {
    guard sequence > replica.lowWatermark else { return .unknown }
    guard let proposal else { return .fails }
    // A replica discards the votes of an epoch when it enters the next.
    guard replica.view.epoch <= proposal.view.epoch else { return .unknown }
    guard let slot = replica.log[sequence] else { return .fails }
    if isCurrent(in: slot), hasEnough(slot.prepares, for: proposal) { return .holds }
    if let certificate = slot.certificate, matches(certificate.prePrepare),
      hasEnough(certificate.prepares, for: proposal)
    {
      return .holds
    }
    // A replica keeps only its latest certificate, in memory and on disk.
    let isPreparedNow = slot.phase(in: replica.settings) >= .prepared
    let latestView = isPreparedNow ? slot.prePrepare?.view : slot.certificate?.view
    guard let latestView, latestView > proposal.view else { return .fails }
    return .unknown
  }

  /// committed-local(m, v, n, i): prepared, and i has 2f + 1 matching COMMITs from different replicas (§4.2).
  func committedLocal(at replica: Replica) -> LogPredicates.Truth {
    let prepared = prepared(at: replica)
    guard prepared == .holds, let slot = replica.log[sequence] else {
      return prepared
    }
    // A replica discards the COMMITs of a view when it enters another.
    guard isCurrent(in: slot) else { return .unknown }
    return sendersOfCommits(in: [replica]).count >= members.cluster.quorum ? .holds : .fails
  }

  /// Returns the replicas whose matching COMMIT is in the log of any of `replicas`.
  func sendersOfCommits(in replicas: [Replica]) -> Set<ReplicaID> {
    let commits = replicas.flatMap { $0.log[sequence]?.commits ?? [] }
    return Set(
      commits.filter { $0.view == proposal?.view && $0.digest == proposal?.digest }.map(\.replica))
  }

  private func isCurrent(in slot: Slot) -> Bool {
    slot.prePrepare.map(matches) ?? false && slot.batch?.digest == proposal?.digest
  }

  private func matches(_ prePrepare: PrePrepare) -> Bool {
    prePrepare.view == proposal?.view && prePrepare.digest == proposal?.digest
  }

  private func hasEnough(_ prepares: [Prepare], for proposal: PrePrepare) -> Bool {
    let votes = prepares.filter { $0.view == proposal.view && $0.digest == proposal.digest }
    let backups = Set(votes.map(\.replica)).subtracting([members.primary(of: proposal.view)])
    return backups.count >= members.cluster.prepareQuorum
  }
}

extension Replica {
  fileprivate func latestProposal(at n: SequenceNumber) -> PrePrepare? {
    log[n]?.prePrepare ?? log[n]?.certificate?.prePrepare
  }
}
