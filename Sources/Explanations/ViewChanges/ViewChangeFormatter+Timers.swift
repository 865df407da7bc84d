package import PBFT
internal import Simulation

/// Descriptions of each replica's view-change timer and the effect of its expiry.
extension ViewChangeFormatter {
  func timerDeadline(_ id: ReplicaID) -> Instant? {
    pendingTimers.first { $0.owner == .replica(id) && $0.name == .viewChange && !$0.isTwin }?.due
  }

  /// Returns the replica's state; nil if it has crashed.
  private func running(_ id: ReplicaID) -> Replica? { world.isCrashed(id) ? nil : world.pbft(id) }

  /// Describes a replica's view-change timer: its deadline, its duration and the effect of its
  /// expiry.
  package func timer(_ id: ReplicaID) -> String {
    guard let own = running(id) else { return "" }
    guard let due = timerDeadline(id) else {
      return whyNoTimer(own) + (hasOwnTimeout(own) ? ", \(patience(own))" : "")
    }
    let until = "expires at \(due.rounded) s"
    let base = own.settings.viewChangeTimeout
    let doublings = (0..<64).first { base.doubled($0) >= own.timeout } ?? 0
    let wait =
      doublings == 0
      ? patience(own)
      : "\(hasOwnTimeout(own) ? "its own " : "")timeout doubled "
        + "\(doublings == 1 ? "once" : "\(doublings) times"), to \(seconds(own.timeout))"
    guard !isOff(.timeout) else {
      return "\(purpose(own)) \(until) (\(wait)), with no effect because rule timeout is disabled"
    }
    return "\(purpose(own)) \(until) (\(wait)), then it requests view \(own.view.next.name) "
      + "with a timeout of \(seconds(own.nextTimeout))"
  }

  /// Returns whether a command has overridden this replica's view-change timeout.
  private func hasOwnTimeout(_ own: Replica) -> Bool {
    own.settings.viewChangeTimeout != world.settings.viewChangeTimeout
  }

  /// Formats a replica's base timeout, as in `timeout T = 2 s`, prefixed with "its own" if the
  /// timeout is overridden.
  private func patience(_ own: Replica) -> String {
    "\(hasOwnTimeout(own) ? "its own " : "")timeout T = \(seconds(own.settings.viewChangeTimeout))"
  }

  /// Names a replica's timer by what it is waiting for, as in `its timer for alice/1`.
  private func purpose(_ own: Replica) -> String {
    if case .runs(.change) = own.timerState { return "its timer for the reconfiguration" }
    guard case .runs(.request(let request)) = own.timerState else { return "its timer" }
    // The timer outlives the request's execution only if the rule `timer-stops` is disabled (§4.4).
    return own.waiting.contains { $0.request == request }
      ? "its timer for \(request)" : "its timer for \(request) (already executed)"
  }

  private func whyNoTimer(_ own: Replica) -> String {
    guard case .rests(let rest) = own.timerState else { return "timer off" }
    // The preceding progress sentence already gives the number of VIEW-CHANGEs received.
    if case .fewViewChanges(_, let need) = rest {
      return "timer off until it has \(need.now) VIEW-CHANGEs"
    }
    return "timer off (\(formatter.why(rest)))"
  }

  /// Describes a replica's timeout, its back-off and its pending requests.
  package func timerDetails(_ id: ReplicaID) -> [String] {
    guard let own = world.pbft(id) else { return [] }
    let backOff: String =
      isOff(.backOff)
      ? "the timeout never grows, because rule back-off is disabled"
      : own.settings.restores(.backOffByViews)
        ? "each further view doubles the timeout: \(waits(own))"
        : "the timeout doubles each time a view change fails: \(waits(own))"
    var texts: [String] = [
      "\(patience(own)); its current timeout: \(seconds(own.timeout))", backOff,
    ]
    if !own.waiting.isEmpty {
      texts.append(
        "pending requests: " + own.waiting.map { "\($0.request)" }.joined(separator: ", "))
    }
    return texts
  }

  /// Lists the first four timeouts of a replica's exponential back-off.
  private func waits(_ own: Replica) -> String {
    (0..<4).map { seconds(own.settings.viewChangeTimeout.doubled($0)) }.joined(separator: ", ")
      + " and so on"
  }
}
