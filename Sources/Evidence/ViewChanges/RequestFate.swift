package import PBFT
internal import Simulation

/// What a view change does with a request that a log held at one sequence number (§4.4).
package struct RequestFate: Hashable, Sendable {
  package enum Decision: Hashable, Sendable {
    case kept
    /// O has this digest in the request's place; nil if O has nothing there.
    case replaced(by: Digest?)
    /// The view starts from this checkpoint, at or above the sequence number.
    case checkpointed(SequenceNumber)
  }

  package let digest: Digest
  package let sequence: SequenceNumber
  package let decision: Decision
  /// The senders in V that report the request as prepared, and the latest view that they name.
  package let reporters: [ReplicaID]
  package let reportedView: View?
  /// The view of the report that O follows at this sequence number.
  package let chosenView: View?
  /// The replicas that had prepared the request, and whose VIEW-CHANGEs are not in V.
  package let preparedOutsideV: [ReplicaID]
  /// The senders in V that had prepared the request, and report nothing at its sequence number.
  package let omittedBy: [ReplicaID]
  /// The Byzantine replicas, in V or not, that had prepared the request and hide that.
  package let hiddenBy: [ReplicaID]
  /// The correct replicas that had executed it here, and the running ones that had tentatively.
  package let executedBy, rolledBackBy: [ReplicaID]
  package let isExecutedByAllRunning: Bool
  package let wasCommitted: Bool
  /// Whether the new primary lacked the request when it chose O.
  package let mustBeFetched: Bool
  /// Another sequence number at which O has the request.
  package let otherSequence: SequenceNumber?
  /// The sequence number that the new primary has given it after O.
  package internal(set) var newSequence: SequenceNumber?
  /// Whether a replica has committed it at the same sequence number in the new view.
  package internal(set) var commitsAgain: Bool = false
  let requests: [Request]

  /// Reads the fate from the replicas' state before the NEW-VIEW, and from the sets V and O.
  init(
    of digest: Digest, in column: LogGrid.Column, _ world: World, primary: ReplicaID,
    _ viewChanges: [ViewChange], _ selection: Selection
  ) {
    let n: SequenceNumber = column.sequences.upperBound
    let row: Selection.Row? = selection.rows.first { $0.sequence == n }
    (self.digest, sequence) = (digest, n)
    decision =
      n <= selection.minS
      ? .checkpointed(selection.minS) : row?.digest == digest ? .kept : .replaced(by: row?.digest)
    chosenView = if case .proof(let view, _)? = row?.reason { view } else { nil }
    otherSequence = selection.rows.first { $0.digest == digest && $0.sequence != n }?.sequence

    let reports: [LogReport] = viewChanges.compactMap { LogReport(in: .viewChange($0), at: n) }
      .filter { $0.entry?.digest == digest }
    reporters = reports.map(\.sender).uniqued().sorted()
    reportedView = reports.compactMap(\.entry?.view).max()

    let replicas: [Replica] = Array(world.pbftReplicas)
    func holds(_ replica: Replica, _ phase: Phase) -> Bool {
      replica.log[n]?.prePrepare?.digest == digest && replica.phase(of: n) >= phase
    }
    let prepared: [ReplicaID] = replicas.filter {
      holds($0, .prepared) || $0.log[n]?.certificate?.digest == digest
    }.map(\.id)
    let outside: [ReplicaID] = prepared.filter { !viewChanges.map(\.replica).contains($0) }
    let omitting: [ReplicaID] = viewChanges.filter { message in
      prepared.contains(message.replica) && !message.preparedDigests.contains { $0.sequence == n }
    }.map(\.replica).sorted()
    preparedOutsideV = outside
    omittedBy = omitting
    hiddenBy = omitting.filter(world.isFaulty) + outside.filter(world.hidesCertificates)
    func ids(in states: LogCell.State...) -> [ReplicaID] {
      world.machines.filter {
        column.cells[$0.index].digest == digest && states.contains(column.cells[$0.index].state)
      }
    }
    executedBy = world.machines.filter {
      !world.isFaulty($0) && world.executedDigest(at: n, by: $0) == digest
    }
    rolledBackBy = ids(in: .tentative, .rolledBack).filter { !world.isCrashed($0) }
    isExecutedByAllRunning =
      !executedBy.isEmpty
      && world.members.replicas.allSatisfy {
        world.isFaulty($0) || world.isCrashed($0) || world.lastExecuted(of: $0) >= n
      }
    wasCommitted =
      !executedBy.isEmpty || replicas.contains { !world.isFaulty($0.id) && holds($0, .committed) }
    mustBeFetched =
      decision == .kept && world.lastExecuted(of: primary) < n
      && replicas[primary.index].missingBatches(of: selection).contains { $0.sequence == n }
    requests =
      replicas.lazy.compactMap { $0.log[n]?.batches.first { $0.digest == digest } }.first
      .map { Array($0.requests) } ?? []
  }

  /// Whether the new view has the request at its sequence number, or starts above it.
  package var survives: Bool { if case .replaced = decision { false } else { true } }

  /// Whether it is reported as prepared, and still loses its sequence number.
  package var isOverridden: Bool { !survives && !reporters.isEmpty }

  /// Whether the request was finished before the view change, which changes nothing for it.
  package var isRoutine: Bool { rank >= 4 }

  /// The order in which fates get room, from the most surprising.
  var rank: Int {
    switch decision {
    case .replaced: wasCommitted ? -1 : (reporters + preparedOutsideV + omittedBy).isEmpty ? 1 : 0
    case .kept: isExecutedByAllRunning ? 4 : !executedBy.isEmpty ? 3 : reporters.count == 1 ? 0 : 2
    case .checkpointed: 5
    }
  }

  /// Whether a later event of the new view can add to the fate.
  var isOpen: Bool {
    switch decision {
    case .replaced: newSequence == nil && otherSequence == nil
    case .kept: isExecutedByAllRunning && !commitsAgain
    case .checkpointed: false
    }
  }
}

extension World {
  fileprivate func hidesCertificates(_ id: ReplicaID) -> Bool {
    activeFaults(of: id).contains {
      if case .misconduct(let fault) = $0.behaviour { fault.kind == .hideProofs } else { false }
    }
  }
}
