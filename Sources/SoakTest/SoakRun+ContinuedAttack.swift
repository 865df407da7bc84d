internal import PBFT
internal import Simulation

/// A liveness check in which the network is reliable but Byzantine replicas keep attacking.
///
/// `pbftscope soak --mixed` runs this check.
extension SoakRun {
  /// A view-change timeout long enough for a correct primary to start its view and execute a
  /// request over the slowest links.
  private static let generousViewChangeTimeout: Duration = .seconds(20)

  /// Checks that a request executes within a bounded number of views, normally f + 1, while
  /// Byzantine replicas attack.
  ///
  /// At most f of any f + 1 consecutive views have a faulty primary (§4.5.2), and a view with a
  /// correct primary should make progress. The check is skipped if any protocol rule is disabled or
  /// all clients are faulty.
  mutating func checkProgressUnderAttack(until isOver: () -> Bool) {
    guard let client = world.clients.first(where: { !world.isFaulty($0.id) })?.id,
      world.rulesOff.isEmpty
    else { return }
    for machine in world.machines { attempt(.timeout(machine, Self.generousViewChangeTimeout)) }
    for faultyClient in world.clients where world.isFaulty(faultyClient.id) {
      attempt(.honestClient(faultyClient.id))
    }
    var attackRun: RandomWalk = RandomWalk(attacking: self)
    // First process the timers and messages that remain from before the network healed.
    for _ in 0..<10 { attackRun.attack(for: .seconds(1)) }
    let startTime: Instant = attackRun.world.now
    let deadline: Instant = startTime + attackRun.soakRun.recoveryTimeLimit
    let firstView: View = attackRun.soakRun.highestView
    attackRun.attackViewChange()
    attackRun.attempt(.request(client, .append(key: "x", value: "1")))
    let initialHighestExecuted: SequenceNumber = attackRun.soakRun.highestExecuted
    while attackRun.world.violations.isEmpty, attackRun.world.step < stepLimit, !isOver(),
      let pendingRequest = attackRun.world.clients[client.index].outstandingRequest
    {
      let view: View = attackRun.soakRun.highestView
      guard view.epoch == firstView.epoch,
        attackRun.soakRun.highestExecuted == initialHighestExecuted
      else {
        break
      }
      guard view <= attackRun.soakRun.lastViewAllowed(after: firstView),
        attackRun.world.now < deadline
      else {
        attackRun.soakRun.livenessFailure = LivenessFailure(
          condition: .executed(initialHighestExecuted.next, nil, .anyCorrect),
          message:
            "\(RequestName(pendingRequest)) has not executed from view \(firstView.name) to view \(view.name), "
            + "while only Byzantine replicas interfere (\(attackRun.world))")
        break
      }
      // Occasionally force a retry, because after many retries the client's backoff lasts for days.
      if attackRun.randomSource.chance(percent: 20) {
        attackRun.attempt(.fire(.client(client), .retry))
      }
      let elapsedMicroseconds: Int = attackRun.world.now.microseconds - startTime.microseconds
      attackRun.attack(for: Duration(microseconds: 200_000 + elapsedMicroseconds / 20))
    }
    self = attackRun.soakRun
  }

  var highestView: View { correctReplicas.map(\.view).max() ?? View(0) }
  var highestExecuted: SequenceNumber { correctReplicas.map(\.lastExecuted).max() ?? .zero }

  /// Returns the view by which a request must execute: normally f + 1 views after `first`.
  ///
  /// More views are allowed if each of those has a valid reason to fail:
  /// - The view's primary is faulty.
  /// - A PRE-PREPARE first reached a backup too late for the `clock` bound. Resending does not
  ///   update its time.
  private func lastViewAllowed(after first: View) -> View {
    var (view, viewCount, includesViewThatMustSucceed): (View, Int, Bool) = (first, 0, false)
    let members: Membership = world.members
    while viewCount <= members.cluster.faultsTolerated || !includesViewThatMustSucceed {
      (view, viewCount) = (view.next, viewCount + 1)
      if !world.isFaulty(members.primary(of: view)), !lateProposals.views.contains(view) {
        includesViewThatMustSucceed = true
      }
    }
    return view
  }
}
