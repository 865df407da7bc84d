package import PBFT
package import Simulation

/// Every replica's log on one axis of sequence numbers.
///
/// The axis starts at 1 and can be of any length, so the grid is read as runs of like columns.
package final class LogGrid: Sendable {
  /// One sequence number, or a run of them in which each replica has the same state throughout.
  package struct Column: Hashable, Sendable {
    package let sequences: ClosedRange<SequenceNumber>
    /// One cell for each replica; those of a run have only a state.
    package let cells: [LogCell]
    package let disagreement: Disagreement?
    package let isInProgress: Bool

    /// Returns a run whose sequence numbers are all like this column.
    fileprivate func repeated(over range: ClosedRange<SequenceNumber>) -> Column {
      Column(
        sequences: range, cells: cells.map { LogCell(state: $0.state) }, disagreement: nil,
        isInProgress: isInProgress)
    }
  }

  package enum Disagreement: Hashable, Sendable {
    /// Different requests were proposed for one sequence number.
    case conflict
    /// Correct replicas executed different requests.
    case fork
  }

  package let logs: [ReplicaLog]
  /// The first sequence number that the cluster has yet to execute or, if it is idle, its last one.
  package let front: SequenceNumber
  private let forks: Set<SequenceNumber>
  private let world: World

  package init(_ world: World) {
    let executed: SequenceNumber = world.lastExecutedByCluster
    self.world = world
    let clusterView: ClusterView = world.clusterView
    logs = world.machines.map {
      ReplicaLog($0, in: world, executedByCluster: executed, clusterView: clusterView)
    }
    let isNextProposed: Bool = logs.contains { $0.entries[executed.next] != nil }
    front = isNextProposed || executed == .zero ? executed.next : executed
    // Of the forks that have left every log, the first is kept.
    let discarded: SequenceNumber = logs.compactMap(\.watermarks?.lowerBound).min() ?? .zero
    let allForks: [SequenceNumber] = world.forkedSequences
    forks = Set(allForks.prefix(1) + allForks.filter { $0 > discarded })
  }

  /// The highest sequence number that any log holds, has discarded or has missed.
  package var lastUsed: SequenceNumber { logs.map(\.lastExpected).max() ?? .zero }

  /// The highest watermark or, without watermarks, the first unused sequence number.
  package var end: SequenceNumber {
    logs.map { max($0.watermarks?.upperBound ?? $0.lastExpected.next, $0.lastExpected) }.max()
      ?? .zero
  }

  package func column(_ n: SequenceNumber) -> Column {
    let isFork: Bool = forks.contains(n)
    let cells: [LogCell] = logs.map { $0.cell(at: n, in: world, recallsExecution: isFork) }
    var (firstDigest, isConflict, isInProgress): (Digest?, Bool, Bool) = (nil, false, false)
    for index in cells.indices where logs[index].status != .crashed {
      isInProgress = isInProgress || cells[index].isInProgress
      guard let digest = cells[index].currentDigest else { continue }
      firstDigest = firstDigest ?? digest
      isConflict = isConflict || digest != firstDigest || !cells[index].otherDigests.isEmpty
    }
    return Column(
      sequences: n...n, cells: cells, disagreement: isFork ? .fork : isConflict ? .conflict : nil,
      isInProgress: isInProgress)
  }

  /// The lowest sequence number at which correct replicas executed different requests.
  package var firstFork: SequenceNumber? { forks.min() }

  package func stretches(of log: ReplicaLog, in range: ClosedRange<SequenceNumber>) -> [LogStretch]
  {
    log.stretches(in: range, world)
  }

  /// Divides the axis into as few columns as possible.
  ///
  /// No run crosses a watermark or checkpoint, or includes a disagreement. A run counts as fetched
  /// if its end does, because a state covers all earlier sequence numbers.
  package func runs() -> [Column] {
    func edges(of numbers: some Sequence<SequenceNumber>) -> [SequenceNumber] {
      numbers.flatMap { [$0 + -1, $0] }
    }
    var fixedEnds: Set<SequenceNumber> = Set(edges(of: forks))
    var ends: Set<SequenceNumber> = [end]
    for log in logs {
      fixedEnds.formUnion(log.unstableCheckpoints)
      fixedEnds.formUnion(
        [log.watermarks?.lowerBound, log.watermarks?.upperBound, log.stableCheckpoint].compactMap(
          \.self))
      ends.formUnion([log.lastExecuted, log.lastExpected] + edges(of: log.entries.keys))
    }
    var runs: [Column] = []
    for last in ends.union(fixedEnds).sorted() where last > .zero {
      let lastColumn: Column = column(last)
      var first: SequenceNumber = (runs.last?.sequences.upperBound ?? .zero).next
      if let previous = runs.last, !fixedEnds.contains(previous.sequences.upperBound),
        previous.disagreement == nil, lastColumn.disagreement == nil,
        previous.cells.elementsEqual(lastColumn.cells, by: { $0.state == $1.state })
      {
        first = runs.removeLast().sequences.lowerBound
      }
      runs.append(first == last ? lastColumn : lastColumn.repeated(over: first...last))
    }
    return runs
  }
}
