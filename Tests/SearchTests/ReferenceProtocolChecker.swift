import PBFT
import Search
import Simulation

/// Recomputes the protocol invariants naively from the events of a run's correct replicas, for
/// comparison with the incremental `InvariantChecker`.
struct ReferenceProtocolChecker {
  private struct Reached: Hashable {
    let replica: ReplicaID
    let view: View
    let sequence: SequenceNumber
    let digest: Digest
  }

  private var replicas: Set<ReplicaID> = []
  private var prepared: Set<Reached> = []
  /// The smallest number of correct replicas that had prepared a request when some replica
  /// committed it.
  private var fewestPrepared = Int.max
  private var executed: Set<Reached> = []
  private var selections: [View: [Selection]] = [:]
  private var promises: ReferenceServiceChecker
  private(set) var viewsEntered = 0
  private(set) var executions = 0

  /// Records the events of the clients and of the replicas that were correct throughout `walk`.
  init(_ walk: RandomWalk) {
    promises = ReferenceServiceChecker(faulty: walk.faultyClient)
    take(
      walk.trial.traceEvents.filter {
        switch $0.kind {
        case .observed(.replica(let replica), _), .send(_, _, .replica(let replica), _, _),
          .receive(_, _, _, .replica(let replica), _):
          !walk.faulty.contains(replica)
        case .observed(.client, _): true
        default: false
        }
      })
  }

  private mutating func take(_ traceEvents: [TraceEvent]) {
    for traceEvent in traceEvents {
      promises.take(traceEvent.kind)
      switch traceEvent.kind {
      case .observed(.replica(let replica), .phase(.prepared, let view, let n, let digest, _)):
        replicas.insert(replica)
        prepared.insert(Reached(replica: replica, view: view, sequence: n, digest: digest))
      case .observed(_, .phase(.committed, let view, let n, let digest, _)):
        // A request that is committed-local at one replica must already be prepared at f + 1
        // correct replicas.
        let holders = replicas.count {
          prepared.contains(Reached(replica: $0, view: view, sequence: n, digest: digest))
        }
        fewestPrepared = min(fewestPrepared, holders)
      case .observed(.replica(let replica), .executedBatch(let n, let digest)):
        executions += 1
        executed.insert(Reached(replica: replica, view: View(0), sequence: n, digest: digest))
      case .observed(_, .view(let view, true, let entrance?)):
        viewsEntered += 1
        selections[view, default: []].append(entrance.selection)
      default: break
      }
    }
  }

  /// Returns the violated invariants, sorted by raw value.
  ///
  /// Faulty replicas must have been faulty from the start, and their events must not have been
  /// recorded.
  func broken(in cluster: Cluster) -> [Invariant] {
    var broken = promises.broken
    // No two correct replicas prepare different requests for the same view and sequence number.
    for (_, same) in Dictionary(grouping: prepared, by: { [$0.view.number, $0.sequence.number] })
    where Set(same.map(\.digest)).count > 1 { broken.insert(.preparedUnique) }
    let agreed = Dictionary(
      grouping: prepared,
      by: {
        Reached(replica: ReplicaID(0), view: $0.view, sequence: $0.sequence, digest: $0.digest)
      })
    if fewestPrepared < cluster.weak { broken.insert(.committedMeansPrepared) }
    // A request prepared at f + 1 correct replicas keeps its sequence number in every later
    // NEW-VIEW, unless that number is at most min-s.
    for (one, holders) in agreed where holders.count >= cluster.weak {
      for (view, entered) in selections where view > one.view {
        for selection in entered where one.sequence > selection.minS {
          if selection.taken.first(where: { $0.sequence == one.sequence })?.digest != one.digest {
            broken.insert(.committedSurvives)
          }
        }
      }
    }
    for (_, same) in Dictionary(grouping: executed, by: \.sequence)
    where Set(same.map(\.digest)).count > 1 { broken.insert(.agreement) }
    return broken.sorted { $0.rawValue < $1.rawValue }
  }
}
