internal import PBFT
internal import Simulation

/// The views in which the network delivered a correct primary's proposal too late for the `clock`
/// bound, so that a correct backup rejected it.
///
/// Lateness is computed from the trace, so a backup's wrong rejection excuses nothing.
struct LateProposals: Sendable {
  private struct Arrival: Hashable {
    let backup: ReplicaID
    let view: View
    let sequence: SequenceNumber
  }

  private(set) var views: Set<View> = []
  private var timelyArrivals: Set<Arrival> = []

  mutating func record(_ event: TraceEvent, in world: World) {
    guard let bound = world.settings.maxClockDifference else { return }
    switch event.kind {
    case .receive(_, .prePrepare(let proposal, let batch), _, .replica(let backup), let result),
      .observed(
        .replica(let backup), .judgedLater(.prePrepare(let proposal, let batch), let result)):
      guard let proposedClock = batch?.clock, proposal.isAuthentic(for: backup),
        !world.isFaulty(backup), !world.isFaulty(proposal.replica)
      else { return }
      let arrival: Arrival = Arrival(
        backup: backup, view: proposal.view, sequence: proposal.sequence)
      if world.clock(of: backup, at: event.time) - bound.microseconds / 1_000 <= proposedClock {
        timelyArrivals.insert(arrival)
      } else if result.rule == .clockNear, !timelyArrivals.contains(arrival) {
        views.insert(proposal.view)
      }
    // Arrival times are not on the disk.
    case .restart(let backup): timelyArrivals = timelyArrivals.filter { $0.backup != backup }
    default: break
    }
  }
}
