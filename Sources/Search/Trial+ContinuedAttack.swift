internal import PBFT
internal import Simulation

/// The `soak --mixed` check in which Byzantine replicas keep attacking after the network has
/// healed.
extension Trial {
  /// A view-change timeout long enough for a correct primary to start its view and execute a
  /// request over the slowest links.
  private static let timeout: Duration = .seconds(20)

  /// Checks that a request executes within f + 1 further views, whatever the Byzantine replicas
  /// send.
  ///
  /// At most f of these views have a faulty primary (§4.5.2), and a view with a correct primary
  /// must succeed.
  mutating func checkProgressUnderAttack(until isOver: () -> Bool) {
    guard let client = world.clients.first(where: { !world.isFaulty($0.id) })?.id,
      world.rulesOff.isEmpty
    else { return }
    for machine in world.machines { attempt(.timeout(machine, Self.timeout)) }
    for faulty in world.clients where world.isFaulty(faulty.id) {
      attempt(.honestClient(faulty.id))
    }
    var attack: RandomWalk = RandomWalk(attacking: self)
    // First let the timers and messages left over from the fault phase take effect.
    for _ in 0..<10 { attack.attack(for: .seconds(1)) }
    let begin: Instant = attack.world.now
    let end: Instant = begin + attack.trial.bound
    let first: View = attack.trial.highestView
    attack.attackViewChange()
    attack.attempt(.request(client, .append(key: "x", value: "1")))
    let executed: SequenceNumber = attack.trial.highestExecuted
    while attack.world.violations.isEmpty, attack.world.step < stepLimit, !isOver(),
      let waiting = attack.world.clients[client.index].outstanding
    {
      let view: View = attack.trial.highestView
      guard view.epoch == first.epoch, attack.trial.highestExecuted == executed else { break }
      guard view <= attack.trial.lastViewAllowed(after: first), attack.world.now < end else {
        attack.trial.unsettled = LivenessFailure(
          condition: .executed(executed.next, nil, .anyCorrect),
          sentence:
            "\(RequestName(waiting)) has not executed from view \(first.name) to view \(view.name), "
            + "while only Byzantine replicas interfere (\(attack.world))")
        break
      }
      // Force a retry, because after many retries the client's backoff lasts for days.
      if attack.randomSource.chance(20) { attack.attempt(.fire(.client(client), .retry)) }
      let elapsed: Int = attack.world.now.microseconds - begin.microseconds
      attack.attack(for: Duration(microseconds: 200_000 + elapsed / 20))
    }
    self = attack.trial
  }

  var highestView: View { correct.map(\.view).max() ?? View(0) }
  private var highestExecuted: SequenceNumber { correct.map(\.lastExecuted).max() ?? .zero }

  /// Returns the view by which a request must execute: normally f + 1 views after `first`.
  ///
  /// The limit is later if a random primary order puts more than f faulty primaries in a row. A
  /// view whose proposal missed the clock bound need not succeed either, because a resent proposal
  /// keeps its clock value.
  private func lastViewAllowed(after first: View) -> View {
    var (view, count, mustSucceed): (View, Int, Bool) = (first, 0, false)
    let members: Membership = world.members
    while count <= members.cluster.faultsTolerated || !mustSucceed {
      (view, count) = (view.next, count + 1)
      if !world.isFaulty(members.primary(of: view)), !viewsWithLateProposals.contains(view) {
        mustSucceed = true
      }
    }
    return view
  }
}
