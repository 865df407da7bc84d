internal import PBFT

/// The cluster's membership in each epoch, derived from the reconfigurations that correct replicas
/// have executed (not in the paper).
struct MembershipHistory: Equatable, Sendable {
  /// The membership of each epoch, starting with the initial one.
  private(set) var epochs: [Membership]
  /// The steps at which epochs 1, 2, … began.
  ///
  /// An epoch begins when the first correct replica enters it.
  private(set) var epochStartSteps: [Int] = []

  init(_ settings: Settings) { epochs = [settings.initialMembers] }

  func members(at n: SequenceNumber) -> Membership {
    epochs.count == 1 ? epochs[0] : epochs.last { n > $0.since } ?? epochs[0]
  }

  func members(of view: View) -> Membership { epochs[min(view.epoch, epochs.count - 1)] }

  /// Records the step at which the first correct replica began a new epoch.
  mutating func recordEpochStart(at step: Int) { epochStartSteps.append(step) }

  /// Returns the membership that was in effect at the given step.
  func members(atStep step: Int) -> Membership {
    epochs[min(epochStartSteps.count { $0 <= step }, epochs.count - 1)]
  }

  /// Adds an epoch if the executed request is a valid membership change.
  ///
  /// Later executions of the same request by other replicas are ignored.
  mutating func recordExecution(_ request: Request, at n: SequenceNumber, under settings: Settings)
  {
    guard case .members(let change) = request.operation, let currentMembership = epochs.last,
      request.client.isAdministrator, change.epoch == currentMembership.epoch,
      currentMembership.since < n || currentMembership.epoch == 0
    else { return }
    let remainingMembers = currentMembership.primaryOrder.filter { !change.leaving.contains($0) }
    guard remainingMembers.count + change.leaving.count == currentMembership.primaryOrder.count,
      !change.joining.contains(where: currentMembership.contains)
    else { return }
    let (members, interval) = (remainingMembers + change.joining, settings.checkpointInterval)
    guard members.count >= 4 || settings.rulesOff.contains(.leastMembers), !members.isEmpty else {
      return
    }
    epochs.append(
      Membership(
        epoch: currentMembership.epoch + 1,
        since: SequenceNumber((n.number + interval - 1) / interval * interval),
        leading: members))
  }
}
