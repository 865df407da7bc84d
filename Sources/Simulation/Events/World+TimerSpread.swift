public import PBFT

/// Rescheduling view-change timers to expire together or one after another, to show both races.
///
/// Nothing in §4.4 depends on the order in which timers expire: a view change needs 2f + 1
/// VIEW-CHANGEs in any order, and f + 1 make the other replicas join (§4.5.2). Timers are only ever
/// postponed, so no replica waits for less than its timeout T.
extension World {
  /// The gap between timers for a `timers spread` command that gives none.
  public static let ordinarySpread = Duration.milliseconds(300)

  /// The running view-change timers, ordered by replica ID, with a twin's timer after the
  /// original's.
  var viewChangeTimers: [PendingTimer] {
    func order(_ alarm: PendingTimer) -> (Int, Int) {
      guard case .replica(let replica) = alarm.owner else { return (.max, 0) }
      return (replica.index, alarm.isTwin ? 1 : 0)
    }
    return pendingTimers.filter { $0.name == .viewChange }.sorted { order($0) < order($1) }
  }

  /// Returns expiry times for the timers that are `gap` apart, in replica order.
  ///
  /// The times are as early as possible without bringing any timer forward. Timers that are already
  /// spread therefore keep their times, and a gap of zero moves all timers to the latest expiry. A
  /// replica and its twin get the same time.
  func spread(_ alarms: [PendingTimer], by distance: Duration) -> [Instant] {
    var places: [Int] = []
    for (index, alarm) in alarms.enumerated() {
      let isSame = index > 0 && alarms[index - 1].owner == alarm.owner
      places.append(index == 0 ? 0 : places[index - 1] + (isSame ? 0 : 1))
    }
    let step = distance.microseconds
    let first = zip(alarms, places).map { $0.due.microseconds - $1 * step }.max() ?? 0
    return places.map { Instant(microseconds: first + $0 * step) }
  }

  /// Whether the running view-change timers already expire `gap` apart.
  public func areTimersSpread(by distance: Duration) -> Bool {
    let alarms = viewChangeTimers
    return owners(of: alarms).count > 1 && alarms.map(\.due) == spread(alarms, by: distance)
  }

  private func owners(of alarms: [PendingTimer]) -> [Principal] {
    var owners: [Principal] = []
    for alarm in alarms where owners.last != alarm.owner { owners.append(alarm.owner) }
    return owners
  }

  func checkSpread(by distance: Duration) throws(CommandError) {
    guard distance <= .seconds(3_600) else {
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
  mutating func spreadTimers(by distance: Duration, _ traceEvents: inout [TraceEvent]) {
    let alarms = viewChangeTimers
    emit(.fault(.spreadTimers(by: distance)), &traceEvents)
    for (alarm, due) in zip(alarms, spread(alarms, by: distance)) {
      actsAsTwin = alarm.isTwin
      defer { actsAsTwin = false }
      let later = PendingTimer(
        owner: alarm.owner, name: alarm.name, due: due, token: alarm.token, isTwin: alarm.isTwin)
      eventQueue.set(timer(alarm.owner, alarm.name), later, due: due)
      if due != alarm.due { emit(.timerSet(alarm.owner, alarm.name, for: due), &traceEvents) }
    }
  }
}
