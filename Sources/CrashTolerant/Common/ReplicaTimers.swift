internal import PBFT

/// One timer of a VR or Multi-Paxos replica, which runs for as long as its condition holds.
struct ReplicaTimer: Hashable, Sendable {
  let name: TimerName
  private(set) var isSet = false
  private var token = 0
  /// What had been seen when it was set.
  private var mark = 0

  init(_ name: TimerName) { self.name = name }

  /// Runs the timer for `duration`, or stops it if that is nil; a running timer restarts when
  /// `seen` has increased.
  mutating func update(_ duration: Duration?, seen: Int = 0, _ effects: inout [Effect]) {
    guard let duration else { return stop(&effects) }
    guard !isSet || seen > mark else { return }
    token += 1
    (isSet, mark) = (true, seen)
    effects.append(.setTimer(name, token: token, after: duration))
  }

  mutating func stop(_ effects: inout [Effect]) {
    guard isSet else { return }
    isSet = false
    effects.append(.stopTimer(name))
  }

  /// Handles an expiry; returns false if the token is stale.
  mutating func fire(_ token: Int) -> Bool {
    guard token == Replica.forcedToken || (isSet && token == self.token) else { return false }
    isSet = false
    return true
  }

  /// A crash has stopped it.
  mutating func forget() { isSet = false }
}

/// The three timers that VR and Multi-Paxos replicas both have: view change, resend and idle.
struct ReplicaTimers: Hashable, Sendable {
  /// Runs while the replica waits for the leader, or for the next leader.
  var viewChange = ReplicaTimer(.viewChange)
  /// What has not been answered is said again.
  var again = ReplicaTimer(.resend)
  /// Makes a leader with nothing to propose announce what is decided.
  var idle = ReplicaTimer(.idle)
  /// How often the leader has been heard of, where it has a heartbeat.
  var heard = 0

  mutating func forget() {
    viewChange.forget()
    again.forget()
    idle.forget()
  }
}

extension ReplicaTimer: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(name, isSet, token, mark)
  }
}

extension ReplicaTimers: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(viewChange, again, idle, heard)
  }
}
