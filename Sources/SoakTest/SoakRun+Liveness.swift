internal import PBFT
internal import Simulation

/// The liveness checks that run after the faults have stopped.
extension SoakRun {
  /// A failure to make progress before the deadline.
  struct LivenessFailure: Hashable, Sendable {
    /// The condition that was not met in time.
    let condition: Condition
    /// A description of the failure for the user.
    let message: String
  }

  /// Ends the run with its `livenessCheck`.
  mutating func checkRecovery(until isOver: () -> Bool = { false }) {
    switch livenessCheck {
    case .recovery: checkRecoveryWithoutFaults(until: isOver)
    case .timelyLinks: waitForTimeouts()
    case .lastingFaults: checkServiceWithLastingFaults()
    }
  }

  /// Stops the faults, and checks that lagging replicas catch up and pending requests complete.
  private mutating func checkRecoveryWithoutFaults(until isOver: () -> Bool) {
    stopFaults()
    if !world.supports(.certificates) { return checkVROrPaxosLiveness(until: isOver) }
    if combinesOptionalFeatures { return checkRecoveryFromMixedFaults(until: isOver) }
    checkConvergence(until: isOver)
    checkLiveness(until: isOver)
    // Force a replica to fall behind by disconnecting it for a while, to test that it catches up.
    isolateOneReplica()
    checkConvergence(until: isOver)
  }

  /// Heals all links, releases held messages, restarts crashed replicas and silences Byzantine
  /// ones.
  package mutating func stopFaults() {
    commandCountWhenFaultsStopped = commands.count
    for replica in world.machines where world.isCrashed(replica) {
      attempt(.restart(replica))
    }
    for replica in world.machines where world.isFaulty(replica) {
      attempt(.silence(replica))
    }
    attempt(.heal(nil))
    for message in world.inFlight where message.isHeld { attempt(.release(.number(message.id))) }
  }

  /// The default number of simulation steps after which a run is abandoned.
  ///
  /// Exponential back-off can make a run very long: after twenty timeouts in a row, a client waits
  /// twelve days of virtual time. The other nodes must be simulated for all that time.
  package static let maxSteps = 100_000

  /// The step limit for runs that combine optional protocol features.
  ///
  /// These runs use larger clusters, so it takes more steps to detect a lack of progress.
  package static let maxStepsWithOptionalFeatures: Int = 3_000_000

  var stepLimit: Int {
    combinesOptionalFeatures ? Self.maxStepsWithOptionalFeatures : Self.maxSteps
  }

  /// Checks that each correct client's most recent request is answered, and that the correct
  /// replicas catch up.
  ///
  /// The clients send further requests during the check. The check ends early, without a failure,
  /// if the step limit is reached or `isOver` returns true.
  package mutating func checkLiveness(until isOver: () -> Bool = { false }) {
    guard livenessFailure == nil, world.violations.isEmpty else { return }
    if !world.supports(.certificates) { return checkVROrPaxosLiveness(until: isOver) }
    let requests = correctClients.map { RequestName($0.id, $0.lastTimestamp) }.filter {
      $0.timestamp.number > 0
    }
    let sequenceToReach: SequenceNumber =
      combinesOptionalFeatures ? correctReplicas.map(\.lastExecuted).max() ?? .zero : .zero
    let startTime = world.now
    let deadline = startTime + recoveryTimeLimit
    attempt(.load(every: .milliseconds(900)))
    while world.now < deadline, world.violations.isEmpty,
      incompleteRequestFailure(requests)
        ?? laggingReplicaFailure(behind: sequenceToReach, since: startTime) != nil
    {
      wasStoppedEarly = world.step >= stepLimit || isOver()
      if wasStoppedEarly { return }
      attempt(.run(.milliseconds(500)))
    }
    // A safety violation takes precedence over any liveness failure.
    guard world.violations.isEmpty else { return }
    livenessFailure =
      incompleteRequestFailure(requests, since: startTime)
      ?? laggingReplicaFailure(behind: sequenceToReach, since: startTime)
    guard livenessFailure == nil else { return }
    attempt(.load(every: nil))
    while world.now < deadline, world.violations.isEmpty, unansweredRequest != nil {
      wasStoppedEarly = world.step >= stepLimit || isOver()
      if wasStoppedEarly { return }
      attempt(.run(.milliseconds(500)))
    }
    if world.violations.isEmpty, let unansweredRequest {
      livenessFailure = unansweredRequestFailure(unansweredRequest, since: startTime)
    }
  }

  /// The virtual time that the cluster may take to recover after the faults have stopped.
  ///
  /// The limit is 400 seconds plus 2^(f + 3) times the longest current timeout. This allows for
  /// f + 3 timeouts, each twice as long as the last (§4.5.2):
  ///  - the timeout that is already running;
  ///  - f timeouts in views whose primary is silent;
  ///  - one in a view that too few replicas enter;
  ///  - one in the view that succeeds.
  var recoveryTimeLimit: Duration {
    let cluster = world.cluster
    var longestTimeout = correctReplicas.map(\.timeout.microseconds).max() ?? 0
    for timer in world.pendingTimers where timer.name != .idle {
      longestTimeout = max(longestTimeout, timer.due.microseconds - world.now.microseconds)
    }
    return Duration(
      microseconds: Duration.seconds(400).microseconds + longestTimeout
        << (cluster.faultsTolerated + 3))
  }

  /// The state of each correct PBFT replica.
  var correctReplicas: [Replica] { world.correctReplicas.compactMap(world.pbftReplica) }

  /// The clients whose requests must be answered: those that have never misbehaved.
  private var correctClients: [Client] { world.clients.filter { !world.isFaulty($0.id) } }

  /// A request that a correct client is still waiting for; nil if there is none.
  var unansweredRequest: RequestName? {
    for client in correctClients {
      if let request = client.outstandingRequest {
        return RequestName(client.id, request.timestamp)
      }
    }
    return nil
  }

  /// Returns a failure for the first of `requests` that is unanswered, or that a correct replica
  /// has not executed.
  private func incompleteRequestFailure(
    _ requests: [RequestName], since startTime: Instant = .start
  ) -> LivenessFailure? {
    for name in requests {
      guard world.holds(.accepted(name, result: nil)) else {
        return unansweredRequestFailure(name, since: startTime)
      }
      // With the read-only optimisation (§5.1), replicas answer a read without ordering it, so they
      // do not record it as executed.
      if world.usesReadOnlyOptimisation(name) { continue }
      for replica in correctReplicas {
        let reply = replica.state.replies[name.client]
        guard let reply, reply.hasExecuted(name.timestamp) else {
          let highestSequence = correctReplicas.map(\.lastExecuted).max() ?? .zero
          return LivenessFailure(
            condition: .executed(highestSequence, nil, .allCorrect),
            message:
              "\(replica.id) has still not executed \(name) \(elapsedTimeText(since: startTime))")
        }
      }
    }
    return nil
  }

  /// Returns a failure if a correct replica has not executed sequence number `n`.
  private func laggingReplicaFailure(behind n: SequenceNumber, since startTime: Instant)
    -> LivenessFailure?
  {
    correctReplicas.first { $0.lastExecuted < n }.map {
      LivenessFailure(
        condition: .executed(n, nil, .allCorrect),
        message: "\($0.id) has still not executed \(n.label) \(elapsedTimeText(since: startTime))")
    }
  }

  private func unansweredRequestFailure(_ name: RequestName, since startTime: Instant)
    -> LivenessFailure
  {
    LivenessFailure(
      condition: .accepted(name, result: nil),
      message: "\(name) is still unanswered \(elapsedTimeText(since: startTime))")
  }

  private func elapsedTimeText(since startTime: Instant) -> String {
    let seconds = (world.now.microseconds - startTime.microseconds) / 1_000_000
    return "\(seconds) s after the faults stopped (\(world))"
  }
}
