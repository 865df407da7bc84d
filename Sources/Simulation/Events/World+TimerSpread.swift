public import PBFT

/// Rescheduling view-change timers, so that the user can see what happens when they expire together
/// or one after another.
///
/// Nothing in §4.4 depends on the order in which timers expire: a view change needs 2f + 1
/// VIEW-CHANGEs in any order, and f + 1 make the other replicas join (§4.5.2). Timers are only ever
/// postponed, so no replica waits for less than its timeout T.
extension World {
  /// The default time between timer expiries for the `timers spread` command.
  public static let defaultTimerGap = Duration.milliseconds(300)

  /// The running view-change timers, ordered by replica ID.
  ///
  /// If a replica runs as two copies, the timer of the second copy (its twin) follows the
  /// original's.
  var viewChangeTimers: [PendingTimer] {
    func sortKey(_ pendingTimer: PendingTimer) -> (Int, Int) {
      guard case .replica(let replica) = pendingTimer.owner else { return (.max, 0) }
      return (replica.index, pendingTimer.isTwin ? 1 : 0)
    }
    return pendingTimers.filter { $0.name == .viewChange }.sorted { sortKey($0) < sortKey($1) }
  }

  /// Returns a new expiry time for each timer, such that the timers expire `gap` apart in replica
  /// order.
  ///
  /// The times are as early as possible without bringing any timer forward. Timers that are already
  /// spread therefore keep their times, and a gap of zero moves all timers to the latest expiry.
  /// Both copies of a replica that runs twice get the same time.
  func spreadExpiryTimes(_ timers: [PendingTimer], by gap: Duration) -> [Instant] {
    var ownerRanks: [Int] = []
    for (index, pendingTimer) in timers.enumerated() {
      let hasSameOwner = index > 0 && timers[index - 1].owner == pendingTimer.owner
      ownerRanks.append(index == 0 ? 0 : ownerRanks[index - 1] + (hasSameOwner ? 0 : 1))
    }
    let gapMicroseconds = gap.microseconds
    let firstExpiryMicroseconds =
      zip(timers, ownerRanks).map { $0.due.microseconds - $1 * gapMicroseconds }.max() ?? 0
    return ownerRanks.map { Instant(microseconds: firstExpiryMicroseconds + $0 * gapMicroseconds) }
  }

  /// Whether the running view-change timers already expire `gap` apart.
  public func areTimersSpread(by gap: Duration) -> Bool {
    let timers = viewChangeTimers
    return owners(of: timers).count > 1 && timers.map(\.due) == spreadExpiryTimes(timers, by: gap)
  }

  private func owners(of timers: [PendingTimer]) -> [Principal] {
    var owners: [Principal] = []
    for pendingTimer in timers where owners.last != pendingTimer.owner {
      owners.append(pendingTimer.owner)
    }
    return owners
  }

  func checkSpread(by gap: Duration) throws(CommandError) {
    guard gap <= .seconds(3_600) else {
      throw CommandError(
        "the gap between timers cannot exceed one hour", help: "300ms is enough to separate them")
    }
    let owners = owners(of: viewChangeTimers)
    guard owners.count > 1 else {
      throw CommandError(
        owners.first.map { "only \($0)'s view-change timer is running" }
          ?? "no view-change timer is running",
        help: "use `run` until at least two backups are waiting for a request")
    }
  }

  /// Reschedules the view-change timers to expire `gap` apart.
  ///
  /// Timers with equal expiry times fire in replica order.
  mutating func spreadTimers(by gap: Duration, _ traceEvents: inout [TraceEvent]) {
    let timers = viewChangeTimers
    emit(.fault(.spreadTimers(by: gap)), &traceEvents)
    for (pendingTimer, due) in zip(timers, spreadExpiryTimes(timers, by: gap)) {
      actsAsTwin = pendingTimer.isTwin
      defer { actsAsTwin = false }
      let postponedTimer = PendingTimer(
        owner: pendingTimer.owner, name: pendingTimer.name, due: due, token: pendingTimer.token,
        isTwin: pendingTimer.isTwin)
      eventQueue.set(timerSlot(pendingTimer.owner, pendingTimer.name), postponedTimer, due: due)
      if due != pendingTimer.due {
        emit(.timerSet(pendingTimer.owner, pendingTimer.name, for: due), &traceEvents)
      }
    }
  }
}
