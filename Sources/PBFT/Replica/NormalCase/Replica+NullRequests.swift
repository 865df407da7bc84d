/// Null requests proposed by an idle primary (not in the paper).
///
/// A lagging replica may need the next checkpoint to catch up, and under light load that checkpoint
/// is far off. Null requests advance the sequence numbers without changing the state.
extension Replica {
  /// Starts or stops the idle timer, which runs only at an active primary and restarts with each
  /// proposal.
  mutating func updateIdleTimer(_ effects: inout [Effect]) {
    guard let interval = settings.idleInterval else { return }
    if isActive, isPrimary, transfer == nil, isOn(.idleNull) {
      guard idleTimerToken == nil else { return }
      let token = nextTimerToken()
      idleTimerToken = token
      effects.append(.setTimer(.idle, token: token, after: interval))
    } else if idleTimerToken != nil {
      idleTimerToken = nil
      effects.append(.stopTimer(.idle))
    }
  }

  mutating func idleTimerFired(_ token: Int, _ effects: inout [Effect]) {
    guard isCurrentTimer(token, running: idleTimerToken) else { return effects.report(.staleTimer) }
    idleTimerToken = nil
    guard isActive, isPrimary, transfer == nil, isOn(.idleNull) else { return }
    let n = nextSequence
    // Like any other proposal, the null request must wait until the primary may assign the next
    // sequence number (§4.2).
    let mayPropose: Bool = mayAssign(n) && !isBatchMissing
    effects.report(
      .idleTimerExpired(n, executed: lastExecuted, high: highWatermark, mayPropose: mayPropose))
    if mayPropose { assign(n, to: .null, &effects) }
  }
}
