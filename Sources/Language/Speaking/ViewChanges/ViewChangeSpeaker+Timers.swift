package import PBFT
internal import Simulation

/// When the timer of each replica runs out, and what comes then.
extension ViewChangeSpeaker {
  func alarm(_ id: ReplicaID) -> Instant? {
    alarms.first { $0.owner == .replica(id) && $0.name == .viewChange && !$0.isTwin }?.due
  }

  /// When its timer runs out, how long it was set for, and what comes then.
  package func timer(_ id: ReplicaID) -> String {
    guard !world.isCrashed(id) else { return "" }
    guard let own = world.pbft(id) else { return "" }
    guard let due = alarm(id) else {
      return whyNoTimer(own) + (hasOwnTimeout(own) ? "; \(patience(own))" : "")
    }
    let until = "until \(due.rounded) s"
    let base = own.settings.viewChangeTimeout
    let doublings = (0..<64).first { base.doubled($0) >= own.timeout } ?? 0
    let wait =
      doublings == 0
      ? patience(own)
      : "\(hasOwnTimeout(own) ? "its own " : "")T doubled "
        + "\(doublings == 1 ? "once" : "\(doublings) times"): \(seconds(own.timeout))"
    guard !isOff(.timeout) else {
      return "\(purpose(own)) \(until) (\(wait)), then nothing follows: timeout is off"
    }
    return "\(purpose(own)) \(until) (\(wait)), then it asks for view \(own.view.next.name) "
      + "with a wait of \(seconds(own.nextTimeout))"
  }

  /// Whether a command has given it a timeout that the others do not have.
  private func hasOwnTimeout(_ own: Replica) -> Bool {
    own.settings.viewChangeTimeout != world.settings.viewChangeTimeout
  }

  /// `T = 2 s`, and whose T it is where the others have another.
  private func patience(_ own: Replica) -> String {
    "\(hasOwnTimeout(own) ? "its own " : "")T = \(seconds(own.settings.viewChangeTimeout))"
  }

  /// What its timer runs on: `it waits for alice/1`.
  private func purpose(_ own: Replica) -> String {
    if case .runs(.change) = own.timerState { return "it waits for other members to take over" }
    guard case .runs(.request(let request)) = own.timerState else { return "its timer runs" }
    // Only without timer-stops does it run on after the execution (§4.4).
    return own.waiting.contains { $0.request == request }
      ? "it waits for \(request)" : "its timer runs on for \(request), which is done,"
  }

  private func whyNoTimer(_ own: Replica) -> String {
    guard case .rests(let rest) = own.timerState else { return "no timer" }
    // How many it holds has just been said.
    if case .fewViewChanges(_, let need) = rest { return "no timer until it holds \(need.now)" }
    return "no timer: \(speaker.why(rest))"
  }

  func shortTimer(_ id: ReplicaID) -> String {
    guard !world.isCrashed(id) else { return "" }
    guard let own = world.pbft(id) else { return "" }
    guard let due = alarm(id) else {
      return "no timer" + (hasOwnTimeout(own) ? "; \(patience(own))" : "")
    }
    if case .runs(.request) = own.timerState {
      return "\(purpose(own)) until \(due.rounded) s"
    }
    return isOff(.timeout)
      ? "its timer runs until \(due.rounded) s"
      : "it would ask for view \(own.view.next.name) at \(due.rounded) s"
  }

  /// All about its timer, and what waits there.
  package func timerDetails(_ id: ReplicaID) -> [String] {
    guard let own = world.pbft(id) else { return [] }
    var texts = [
      "\(patience(own)); \(own.timeoutsInVain) of its timers in a row ran out in vain; "
        + (isOff(.backOff)
          ? "no wait is longer: back-off is off"
          : own.settings.followsFirstRelease
            ? "each further view doubles the wait: \(waits(own))"
            : "after the first each doubles the wait: \(waits(own))")
    ]
    if !own.waiting.isEmpty {
      texts.append("waiting there: " + own.waiting.map { "\($0.request)" }.joined(separator: ", "))
    }
    return texts
  }

  /// How long it waits after each time-out in a row.
  private func waits(_ own: Replica) -> String {
    (0..<4).map { seconds(own.settings.viewChangeTimeout.doubled($0)) }.joined(separator: ", ")
      + " and so on"
  }
}
