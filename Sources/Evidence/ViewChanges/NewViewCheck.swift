package import PBFT
internal import Simulation

/// What the backups found when they computed O from the V of one NEW-VIEW (§4.4).
package struct NewViewCheck: Hashable, Sendable {
  package enum Verdict: Hashable, Sendable {
    case agrees, differs
    /// The rule that checks O was disabled.
    case skipped
    /// The NEW-VIEW failed an earlier check, such as that of V, so O was not computed.
    case rejectedEarlier
  }

  /// The verdict of the backup that received the NEW-VIEW last.
  package let verdict: Verdict
  /// All backups that reached this verdict.
  package let backups: [ReplicaID]
  package let step: Int

  /// Fails if no backup has checked the NEW-VIEW yet.
  init?(of newView: TrackedMessage<NewView>, in record: ViewChangeRecord, _ world: World) {
    let checks: [NewViewCheck] = world.machines.compactMap { id in
      let delivery: DeliveryRecord = newView.deliveryRecord(at: id)
      let isRuleOn: Bool = record.isNewViewVerified(at: delivery.step, in: world)
      return NewViewCheck(by: id, delivery, isRuleOn: isRuleOn)
    }
    guard let latest = checks.max(by: { $0.step < $1.step }) else { return nil }
    verdict = latest.verdict
    step = latest.step
    backups = checks.filter { $0.verdict == latest.verdict }.flatMap(\.backups)
  }

  private init?(by backup: ReplicaID, _ delivery: DeliveryRecord, isRuleOn: Bool) {
    guard case .judged(let result) = delivery.status else { return nil }
    backups = [backup]
    step = delivery.step
    switch result.deliveryCategory {
    case .rejected: verdict = result.rule == .newViewComputed ? .differs : .rejectedEarlier
    case .counted: verdict = isRuleOn ? .agrees : .skipped
    // With MACs, a backup checks the proposals before it waits to authenticate V.
    case .kept where result.rule == .ownWords: verdict = isRuleOn ? .agrees : .skipped
    default: return nil
    }
  }
}
