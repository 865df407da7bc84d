internal import PBFT

/// One timer of a VR or Multi-Paxos replica.
///
/// After each event, the replica starts or stops the timer as needed.
struct ReplicaTimer: Hashable, Sendable {
  let name: TimerName
  private(set) var isSet = false
  /// The number of times that the timer has been started.
  ///
  /// Each expiry carries this number as its token, so that an expiry from an earlier start can be
  /// ignored.
  private var generation = 0
  /// The `progress` value that was passed to `update` when the timer was last started.
  private var progressAtLastStart = 0

  init(_ name: TimerName) { self.name = name }

  /// Starts the timer for `duration`, or stops the timer if `duration` is nil.
  ///
  /// A timer that is already running restarts only if `progress` has increased. For example, a
  /// replica can pass its last executed sequence number to restart the timer after each execution.
  mutating func update(_ duration: Duration?, progress: Int = 0, _ effects: inout [Effect]) {
    guard let duration else { return stop(&effects) }
    guard !isSet || progress > progressAtLastStart else { return }
    generation += 1
    (isSet, progressAtLastStart) = (true, progress)
    effects.append(.setTimer(name, token: generation, after: duration))
  }

  mutating func stop(_ effects: inout [Effect]) {
    guard isSet else { return }
    isSet = false
    effects.append(.stopTimer(name))
  }

  /// Marks the timer as expired, and returns whether the replica should act on the expiry.
  ///
  /// An expiry is ignored if the timer has since been stopped or restarted. If the user fires the
  /// timer manually, the expiry always counts.
  mutating func fire(_ token: Int) -> Bool {
    guard token == Replica.forcedToken || (isSet && token == self.generation) else { return false }
    isSet = false
    return true
  }

  /// Marks the timer as stopped.
  ///
  /// No `stopTimer` effect is needed, because the crash has already cancelled the timer.
  mutating func resetAfterCrash() { isSet = false }
}

/// The three timers that VR and Multi-Paxos replicas both have: view change, resend and idle.
struct ReplicaTimers: Hashable, Sendable {
  /// The timer that runs while the replica waits for the current leader to act or for a new leader
  /// to take over.
  var viewChange = ReplicaTimer(.viewChange)
  /// Makes the replica resend unanswered messages.
  var resend = ReplicaTimer(.resend)
  /// Makes an idle leader announce its commit number.
  var idle = ReplicaTimer(.idle)
  /// The number of heartbeats received from the leader, counted only if heartbeats are enabled.
  var heartbeatCount = 0

  mutating func resetAfterCrash() {
    viewChange.resetAfterCrash()
    resend.resetAfterCrash()
    idle.resetAfterCrash()
  }
}

extension ReplicaTimer: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(name, isSet, generation, progressAtLastStart)
  }
}

extension ReplicaTimers: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(viewChange, resend, idle, heartbeatCount)
  }
}
