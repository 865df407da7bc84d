internal import PBFT
package import Simulation

/// A mechanism that changes the course of a PBFT run, although section 4 of the paper lacks it.
package enum ProtocolAddition: Hashable, Sendable {
  /// A STATUS or the resend timer makes a replica send something that is missing.
  case retransmission
  /// Such a message arrives, and its recipient uses it.
  case resentMessage
  /// The primary times out in its own view. Section 4.4 gives the timer to backups only.
  case primaryTimeout

  /// Finds the addition in the last of `steps`, which holds the events of consecutive steps.
  package init?(inLastOf steps: ArraySlice<[TraceEvent]>, of world: World) {
    guard world.supports(.certificates), let events = steps.last, let trigger = events.first else {
      return nil
    }
    if events.contains(where: { Self.isTimeoutOfPrimary($0, after: steps, in: world) }) {
      self = .primaryTimeout
    } else if Self.startsRetransmission(trigger), !History.isHousekeeping(steps) {
      self = .retransmission
    } else if case .receive(let id, _, _, _, let result) = trigger.kind, result.verdict != .refused,
      Self.trigger(ofMessage: id, in: steps).map(Self.startsRetransmission) == true,
      result.values[.have] ?? 0 <= result.values[.need] ?? .max, !History.isHousekeeping(steps)
    {
      self = .resentMessage
    } else {
      return nil
    }
  }

  private static func startsRetransmission(_ event: TraceEvent) -> Bool {
    [.resendTimer, .statusMessage].contains(ResendCause(event))
  }

  /// Returns the first event of the step in which a message was sent.
  private static func trigger(ofMessage id: Int, in steps: ArraySlice<[TraceEvent]>) -> TraceEvent?
  {
    steps.suffix(History.maxLookbackSteps).last { events in
      events.count > 1
        && events.contains { if case .send(id, _, _, _, _) = $0.kind { true } else { false } }
    }?.first
  }

  private static func isTimeoutOfPrimary(
    _ event: TraceEvent, after steps: ArraySlice<[TraceEvent]>, in world: World
  ) -> Bool {
    guard case .observed(.replica(let id), .held(let result)) = event.kind, result.rule == .timeout,
      let view = result.values[.ownView].map({ View($0) }),
      world.settings(of: view).primary(of: view) == id
    else { return false }
    // Before it has entered its view, a primary runs the timer of §4.5.2 like any other replica.
    return view.numberInEpoch == 0 || world.pbftReplica(id)?.enteredView == view
      || steps.joined().contains {
        if case .observed(.replica(id), .view(view, true, _)) = $0.kind { true } else { false }
      }
  }
}
