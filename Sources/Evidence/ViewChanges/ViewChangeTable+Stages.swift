internal import PBFT
internal import Simulation

/// Finds the present stage of a PBFT view change, which is the latest one with an event.
///
/// The new primary collects its last VIEW-CHANGE and sends the NEW-VIEW in one step. So computing O
/// stays the present stage until a backup receives the result.
extension ViewChangeTable {
  private enum Stage: Int {
    case timeOut, collect, compute, check, resume, complete
  }

  mutating func findStageForPBFT(in world: World) {
    let selection: Selection? = record.viewChangeCompletions.indices.lazy.compactMap { [self] in
      ReplicaID($0) == primary ? nil : record.viewChangeCompletions[$0]?.reproposals
    }.first
    // A request that has lost its number may get one beyond the table's columns.
    let numbers: [SequenceNumber] =
      sequences + (requestFates?.fates ?? []).compactMap(\.newSequence)
    resumption = selection.flatMap { Resumption(of: view, $0, sequences: numbers, in: world) }
    let stage: Stage =
      selection.flatMap { stageAfterEntering(with: $0, in: world) }
      ?? stageBeforeEntering(in: world)
    completedStageCount = stage.rawValue
  }

  /// Whether a NEW-VIEW is on its way to a running backup.
  package var isNewViewInFlight: Bool { newViewCategories.contains(.inFlight) }

  /// Whether a PBFT backup has rejected the NEW-VIEW, and none has accepted one.
  package var isNewViewRejected: Bool {
    !derivations.isEmpty && newViewCategories.contains(.rejected)
      && !newViewCategories.contains(.counted)
  }

  private var newViewCategories: [DeliveryStatus.Category] {
    newViewRows.filter { $0.status == .sent }.flatMap(\.deliveries.values).map {
      $0.record.status.category
    }
  }

  private func stageBeforeEntering(in world: World) -> Stage {
    if newViewCategories.contains(where: \.hasArrived) { return .check }
    let hasQuorum: Bool =
      derivations[0].areProposalsDetermined
      && record.viewChangesForNewView(in: world).count
        >= world.settings(of: view).voteThresholds.newView
    if newViewRows[0].status != .provisional || hasQuorum { return .compute }
    let statuses: [DeliveryStatus] = viewChangeRows.compactMap {
      $0.deliveries[deliveryColumns[0]]?.record.status
    }
    let isCollecting: Bool = statuses.contains { $0.hasArrived || $0.category == .lost }
    return isCollecting ? .collect : .timeOut
  }

  /// Returns nil while the backups are still checking the NEW-VIEW.
  private func stageAfterEntering(with selection: Selection, in world: World) -> Stage? {
    let quorum: Int = world.settings(of: view).voteThresholds.quorum
    let entrySteps: [Int] = record.viewChangeCompletions.compactMap { $0?.step }
    guard entrySteps.count >= quorum else { return nil }
    guard let resumption else {
      // The backups have since crashed or left the view.
      let hasExecuted: Bool = members.contains { world.lastExecuted(of: $0) >= selection.maxS }
      return hasExecuted ? .complete : .resume
    }
    if isNewViewInFlight, !resumption.hasBegun { return nil }
    if resumption.isComplete { return .complete }
    return entrySteps.contains(world.step) && !resumption.hasBegun ? nil : .resume
  }
}
