import PBFT
import Simulation
import SoakTest

/// A naive checker of the protocol invariants, against which tests compare the incremental
/// `InvariantChecker`.
///
/// It recomputes the invariants from the events of a run's correct replicas.
struct ReferenceProtocolChecker {
  private struct SlotRecord: Hashable {
    let replica: ReplicaID
    let view: View
    let sequence: SequenceNumber
    let digest: Digest
  }

  private var replicas: Set<ReplicaID> = []
  private var preparedSlots: Set<SlotRecord> = []
  /// The minimum, over all commits, of how many correct replicas had already prepared the request.
  private var minPreparedCountAtCommit = Int.max
  private var executedSlots: Set<SlotRecord> = []
  private var newViewSelections: [View: [Selection]] = [:]
  private var serviceChecker: ReferenceServiceChecker
  private(set) var enteredViewCount = 0
  private(set) var executionCount = 0

  /// Records the events of a random run, ignoring any replica that was ever Byzantine.
  init(_ walk: RandomWalk) {
    serviceChecker = ReferenceServiceChecker(faultyClient: walk.faultyClient)
    record(
      walk.soakRun.traceEvents.filter {
        switch $0.kind {
        case .observed(.replica(let replica), _), .send(_, _, .replica(let replica), _, _),
          .receive(_, _, _, .replica(let replica), _):
          !walk.byzantineReplicas.contains(replica)
        case .observed(.client, _): true
        default: false
        }
      })
  }

  private mutating func record(_ traceEvents: [TraceEvent]) {
    for traceEvent in traceEvents {
      serviceChecker.record(traceEvent.kind)
      switch traceEvent.kind {
      case .observed(.replica(let replica), .phase(.prepared, let view, let n, let digest, _)):
        replicas.insert(replica)
        preparedSlots.insert(SlotRecord(replica: replica, view: view, sequence: n, digest: digest))
      case .observed(_, .phase(.committed, let view, let n, let digest, _)):
        // A request that is committed-local at one replica must already be prepared at f + 1
        // correct replicas.
        let preparedCount = replicas.count {
          preparedSlots.contains(SlotRecord(replica: $0, view: view, sequence: n, digest: digest))
        }
        minPreparedCountAtCommit = min(minPreparedCountAtCommit, preparedCount)
      case .observed(.replica(let replica), .executedBatch(let n, let digest)):
        executionCount += 1
        executedSlots.insert(
          SlotRecord(replica: replica, view: View(0), sequence: n, digest: digest))
      case .observed(_, .view(let view, true, let newViewDetails?)):
        enteredViewCount += 1
        newViewSelections[view, default: []].append(newViewDetails.selection)
      default: break
      }
    }
  }

  /// Returns the violated invariants, sorted by raw value.
  ///
  /// The check assumes that all recorded replica events come from replicas that were correct for
  /// the whole run.
  func violatedInvariants(in cluster: Cluster) -> [Invariant] {
    var brokenInvariants = serviceChecker.violatedInvariants
    // No two correct replicas prepare different requests for the same view and sequence number.
    for (_, records) in Dictionary(
      grouping: preparedSlots, by: { [$0.view.number, $0.sequence.number] })
    where Set(records.map(\.digest)).count > 1 { brokenInvariants.insert(.preparedUnique) }
    let recordsByProposal = Dictionary(
      grouping: preparedSlots,
      by: {
        SlotRecord(replica: ReplicaID(0), view: $0.view, sequence: $0.sequence, digest: $0.digest)
      })
    if minPreparedCountAtCommit < cluster.weakQuorum {
      brokenInvariants.insert(.committedMeansPrepared)
    }
    // A request prepared at f + 1 correct replicas keeps its sequence number in every later
    // NEW-VIEW, unless that number is at most min-s.
    for (proposal, records) in recordsByProposal where records.count >= cluster.weakQuorum {
      for (view, viewSelections) in newViewSelections where view > proposal.view {
        for selection in viewSelections where proposal.sequence > selection.minS {
          if selection.reproposals.first(where: { $0.sequence == proposal.sequence })?.digest
            != proposal.digest
          {
            brokenInvariants.insert(.committedSurvives)
          }
        }
      }
    }
    for (_, records) in Dictionary(grouping: executedSlots, by: \.sequence)
    where Set(records.map(\.digest)).count > 1 { brokenInvariants.insert(.agreement) }
    return brokenInvariants.sorted { $0.rawValue < $1.rawValue }
  }
}
