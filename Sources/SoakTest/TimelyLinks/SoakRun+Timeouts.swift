internal import PBFT
internal import Simulation

/// The check that no correct replica times out on a correct primary.
extension SoakRun {
  /// Returns a failure if `event` is a correct replica's timeout in a view with a correct primary.
  func unjustifiedTimeout(_ event: TraceEvent) -> LivenessFailure? {
    guard case .observed(.replica(let id), .held(let result)) = event.kind, result.rule == .timeout,
      !world.isFaulty(id), let viewNumber = result.values[.ownView],
      let replica = world.pbftReplica(id)
    else { return nil }
    let view: View = View(viewNumber)
    let members: Membership =
      replica.epochProofs.map(\.members).first { $0.epoch == view.epoch }
      ?? world.settings.initialMembers
    let primary: ReplicaID = members.primary(of: view)
    guard !world.isFaulty(primary) else { return nil }
    let viewChanges: LinkPattern = LinkPattern(
      from: .replica(id), to: nil, only: MessageFilter(.viewChange, views: view.next...view.next))
    return LivenessFailure(
      condition: .not(.sent(viewChanges, .atLeast, 1)),
      message:
        "\(id) timed out in view \(view.name), although its primary \(primary) is correct and the links are timely"
    )
  }

  /// Runs on without new requests, long enough for clients to retry and for timers to expire.
  ///
  /// If the resend timer is disabled, this also checks that no replica was left waiting for it.
  mutating func waitForTimeouts() {
    commandCountWhenFaultsStopped = commands.count
    let timeout: Duration = world.settings.viewChangeTimeout
    for _ in 0..<5 where !hasFailed && !world.holds(.idle) { attempt(.run(timeout)) }
    guard !hasFailed, world.rulesOff.contains(.resend) else { return }
    let n: SequenceNumber = highestExecuted
    let requests: [Request] = world.clients.filter { !$0.isReading }.compactMap(
      \.outstandingRequest)
    attempt(.run(timeout))
    guard !hasFailed else { return }
    let reason: String = "although the links are timely"
    if let replica = correctReplicas.first(where: { $0.lastExecuted < n }) {
      livenessFailure = LivenessFailure(
        condition: .executed(n, nil, .replica(replica.id)),
        message: "\(replica.id) needs its resend timer to reach \(n.label), \(reason)")
    } else if highestView == View(0), let primary = correctReplicas.first(where: \.isPrimary),
      let request = requests.first(where: { !primary.state.replies.hasExecuted($0) })
    {
      livenessFailure = LivenessFailure(
        condition: .accepted(RequestName(request), result: nil),
        message: "\(RequestName(request)) must be sent again, \(reason)")
    }
  }
}
