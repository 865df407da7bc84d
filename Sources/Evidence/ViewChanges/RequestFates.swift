package import PBFT
package import Simulation

/// The logs before one PBFT view change, and the fate of each request in them.
///
/// A replica that has left its view keeps its log until it enters the next. The state just before
/// the NEW-VIEW therefore has all the old logs.
package struct RequestFates: Sendable {
  package let view: View
  package let primary: ReplicaID

  /// Whether every rule was on, and no more replicas were Byzantine than are tolerated.
  package let isSafetyGuaranteed: Bool
  /// Whether correct replicas put their prepared certificates into their VIEW-CHANGEs.
  package let reportsCertificates: Bool
  /// The senders of the VIEW-CHANGEs in V.
  package let senders: [ReplicaID]
  /// The new primary as it was when it chose.
  @CopyOnWrite private(set) var chooser: Replica?
  /// The columns of the old logs in which a replica holds a request, or lacks a checkpoint.
  package private(set) var oldLogs: [SequenceNumber: LogGrid.Column] = [:]
  /// The most surprising comes first; empty while O is undecided, or if the NEW-VIEW is falsified.
  package private(set) var fates: [RequestFate] = []
  /// Whether the NEW-VIEW is sent; until then, the fates follow from the VIEW-CHANGEs so far.
  package private(set) var isDecided: Bool = false
  /// The highest stable checkpoint of any replica, at or below which the old logs matter little.
  package let latestCheckpoint: SequenceNumber
  /// The IDs of the NEW-VIEW's copies that are still in flight, and so can still be falsified.
  private var copiesInFlight: Set<Int> = []
  /// The step from which the value no longer changes, if the history has reached it.
  ///
  /// A NEW-VIEW that is altered after that step needs a new value.
  package private(set) var finalStep: Int?

  /// Whether the new primary has yet to make the VIEW-CHANGE that the fates already count on.
  package var isOwnViewChangePending: Bool { !isDecided && chooser?.view ?? view < view }

  private init(_ view: View, before world: World, _ choice: (v: [ViewChange], o: Selection)?) {
    (self.view, primary) = (view, world.settings(of: view).primary(of: view))
    let (grid, replicas): (LogGrid, [Replica]) = (LogGrid(world), Array(world.pbftReplicas))

    isSafetyGuaranteed = world.isSafetyGuaranteed
    reportsCertificates = !world.rulesOff.contains(.proofsInViewChange)
    senders = choice?.v.map(\.replica) ?? []
    chooser = replicas[primary.index]
    let running: [Replica] = replicas.filter { !world.isCrashed($0.id) && $0.isMember }
    let low: SequenceNumber = running.map(\.lowWatermark).min() ?? .zero
    latestCheckpoint = running.map(\.lowWatermark).max() ?? .zero
    let lastView: View = running.map(\.enteredView).max() ?? View(0)
    // An earlier view change has dealt with the log of a replica that has been down since.
    let current: [Replica] = replicas.filter {
      $0.isMember && (!world.isCrashed($0.id) || $0.enteredView >= lastView)
    }
    let reports: [(sequence: SequenceNumber, digest: Digest)] =
      choice?.v.flatMap(\.preparedDigests) ?? []
    let numbers: Set<SequenceNumber> = Set(current.flatMap(\.log.slots).map(\.sequence))
    for n in numbers.filter({ $0 > low }).sorted().suffix(NewViewDerivation.maxRows) {
      let column: LogGrid.Column = grid.column(n)
      // What only a Byzantine replica's own log has, or what a report has made up, has no fate.
      let digests: [Digest] =
        current.filter { !world.isFaulty($0.id) }.compactMap { column.cells[$0.id.index].digest }
        + reports.filter { $0.sequence == n }.map(\.digest).filter { digest in
          replicas.contains { $0.log[n]?.batches.contains { $0.digest == digest } == true }
        }
      if !digests.isEmpty || current.contains(where: { column.cells[$0.id.index].digest != nil }) {
        oldLogs[n] = column
      }
      guard let choice else { continue }
      fates += digests.uniqued().filter { $0 != Batch.null.digest }.map {
        RequestFate(of: $0, in: column, world, primary: primary, choice.v, choice.o)
      }
    }
    // The checkpoint's column shows which replicas are behind it, even if no log has an entry there.
    if latestCheckpoint > low { oldLogs[latestCheckpoint] = grid.column(latestCheckpoint) }
    fates.sort { $0.rank < $1.rank }
  }

  /// Finds the fates that the NEW-VIEW of a step decides, as far as they are known at `lastStep`.
  ///
  /// Fails if no PBFT primary starts its view in that step.
  package init?(newViewAt step: Int, upTo lastStep: Int, in history: History) {
    let events: [TraceEvent] = history.traceEvents(of: step)
    guard let entry = events.lazy.compactMap(\.ownViewEntry).first else { return nil }
    let own: NewView = entry.newView
    let sent: [(id: Int, message: NewView)] = events.compactMap {
      if case .send(let id, .newView(let message), _, _, _) = $0.kind { (id, message) } else { nil }
    }
    let isGenuine: Bool =
      !sent.isEmpty
      && sent.allSatisfy {
        $0.message.viewChanges == own.viewChanges && $0.message.prePrepares == own.prePrepares
      }
    let before: World = history.world(at: step - 1)
    self.init(own.view, before: before, isGenuine ? (own.viewChanges, entry.selection) : nil)
    isDecided = true
    copiesInFlight = Set(sent.map(\.id))

    // The limit keeps a request that is never proposed again from costing a replay of the whole run.
    let limit: Int = step + 1_000 + 4 * before.machines.count * before.machines.count * fates.count
    var next: Int = step
    while next <= min(lastStep, limit), canChange {
      let end: Int = min(lastStep, limit, next + History.snapshotInterval)
      history.visit(next...end) { for event in $0 { add(event) } }
      next = end + 1
    }
    if next > limit || !fates.contains(where: \.isOpen) { finalStep = max(next - 1, step) }
  }

  /// Finds the old logs and the fates for a table; fails for other protocols than PBFT.
  package init?(for table: ViewChangeTable, in history: History) {
    guard let primary = table.primary, let derivation = table.derivations.first else { return nil }
    let record: ViewChangeRecord = table.record
    if let step = record.viewChangeCompletions[primary.index]?.step,
      let decided = RequestFates(newViewAt: step, upTo: history.step, in: history)
    {
      self = decided
      return
    }
    let firstEntry: Int? = record.viewChangeCompletions.compactMap { $0?.step }.min()
    let lastStart: Int? = record.viewChangeStarts.compactMap { $0?.step }.max()
    let pastStep: Int? = firstEntry.map { $0 - 1 } ?? (table.isAbandoned ? lastStart : nil)
    let isCollecting: Bool =
      pastStep == nil && derivation.newView == nil && derivation.areProposalsDetermined
      && !derivation.viewChanges.isEmpty && !history.world.isCrashed(primary)
    self.init(
      table.view, before: history.world(at: pastStep ?? history.step),
      isCollecting ? (derivation.viewChanges, derivation.expectedProposals) : nil)
  }

  private var canChange: Bool {
    !fates.isEmpty && !copiesInFlight.isEmpty || fates.contains(where: \.isOpen)
  }

  private mutating func add(_ event: TraceEvent) {
    switch event.kind {
    case .receive(let id, .newView, _, _, _), .drop(let id, .newView, _, _, _):
      copiesInFlight.remove(id)
    case .alter(let id, .newView, _, _, .entry) where copiesInFlight.contains(id): fates = []
    case .send(_, .prePrepare(let proposal, let batch?), .replica(primary), _, _)
    where proposal.view == view:
      for index in fates.indices
      where fates[index].isOpen && fates[index].decision != .kept && !fates[index].requests.isEmpty
        && fates[index].requests.allSatisfy(batch.requests.contains)
      {
        fates[index].newSequence = proposal.sequence
      }
    case .observed(_, .phase(.committed, view, let n, let digest, _)):
      for index in fates.indices
      where fates[index].isOpen && fates[index].sequence == n && fates[index].digest == digest {
        fates[index].commitsAgain = true
      }
    default: break
    }
  }
}

extension TraceEvent {
  /// The NEW-VIEW with which a PBFT primary enters its own view in this event.
  var ownViewEntry: Observation.ViewEntry? {
    guard case .observed(.replica(let id), .view(_, true, let entry?)) = kind else { return nil }
    return entry.newView.replica == id ? entry : nil
  }
}

extension Outcome {
  /// Returns the fates in the last two view changes, unless the run has stalled in spite of them.
  func requestFates(in history: History) -> [RequestFates] {
    guard ending == .settled || progress.violation != earlierViolation else { return [] }
    // What a regular view change carries over explains only a violation.
    let regularSteps: [Int] = progress.viewStarts.filter {
      ending == .settled && progress.regularChanges.leadTo($0.view)
    }.map(\.event.step)
    return report.newViewSteps.filter { !regularSteps.contains($0) }.suffix(2).compactMap {
      RequestFates(newViewAt: $0, upTo: world.step, in: history)
    }
  }
}
