internal import PBFT
package import Simulation

/// A simulation on which commands are attempted: valid ones are performed and recorded, and invalid
/// ones are skipped.
package struct SoakRun: Sendable {
  /// What a run requires besides the invariants.
  package enum LivenessCheck: Sendable {
    /// The cluster recovers after the faults stop.
    case recovery
    /// No correct replica times out on a correct primary; see ``TimelyWalk``.
    case timelyLinks
    /// Requests complete although the faulty replicas never return; see ``CrashPointWalk``.
    case lastingFaults
  }

  package private(set) var world: World
  /// The commands performed so far.
  ///
  /// Replaying them in a new simulation with the same configuration reproduces the run.
  package private(set) var commands: [Command] = []
  /// The number of commands performed before the faults stopped; nil while faults are still being
  /// injected.
  var commandCountWhenFaultsStopped: Int?
  private var eventCounts = RandomWalkStatistics()
  /// The trace events so far; empty unless `keepsTraceEvents` is true.
  package private(set) var traceEvents: [TraceEvent] = []
  private let keepsTraceEvents: Bool
  /// A failure to make progress in time; nil if none was found.
  var livenessFailure: LivenessFailure?
  /// The legitimate reasons, such as a lost message, why correct replicas ended this run in
  /// different states.
  var divergenceCauses: Set<DivergenceCause> = []
  /// The replicas affected by message loss, as one bit per replica; see `hasLostMessage(_:)`.
  var messageLossMask: UInt16 = 0
  private(set) var lateProposals: LateProposals = LateProposals()
  /// Whether the run was stopped before the liveness check reached a verdict.
  var wasStoppedEarly = false
  /// Whether the run enables several optional protocol features at once, as `pbftscope soak
  /// --mixed` does.
  let combinesOptionalFeatures: Bool
  let livenessCheck: LivenessCheck
  /// The number of initial commands that the check depends on, and that minimisation must keep.
  var setupCommandCount: Int = 0

  package init(
    _ configuration: Configuration, mixed: Bool = false, checking check: LivenessCheck = .recovery,
    keepingTraceEvents: Bool = false
  ) {
    combinesOptionalFeatures = mixed
    livenessCheck = check
    // A run has many crash points, and their check reads no trace events.
    world = World(
      configuration,
      observing: check == .lastingFaults ? .everything.subtracting(.traceEvents) : .everything)
    keepsTraceEvents = keepingTraceEvents
  }

  var hasFailed: Bool { livenessFailure != nil || !world.violations.isEmpty }

  /// The statistics of this run so far.
  package var statistics: RandomWalkStatistics {
    var statistics = eventCounts
    statistics.runCount = livenessCheck == .recovery ? 1 : 0
    statistics.timelyRunCount = livenessCheck == .timelyLinks ? 1 : 0
    statistics.stepCount = world.step
    statistics.violationCount = world.violations.count
    statistics.livenessFailureCount = livenessFailure == nil ? 0 : 1
    statistics.abandonedRunCount = wasStoppedEarly ? 1 : 0
    statistics.runsWithLagAfterMessageLoss = divergenceCauses.contains(.messageLoss) ? 1 : 0
    statistics.runsWithUnilateralViewChange = divergenceCauses.contains(.loneViewChange) ? 1 : 0
    return statistics
  }

  /// Performs and records a command, or skips it if it is invalid in the current state.
  package mutating func attempt(_ command: Command) {
    guard let traceEvents = try? world.perform(command) else { return }
    record(command)
    for traceEvent in traceEvents {
      eventCounts.record(traceEvent)
      if combinesOptionalFeatures { lateProposals.record(traceEvent, in: world) }
      if livenessCheck == .timelyLinks, livenessFailure == nil {
        livenessFailure = unjustifiedTimeout(traceEvent)
      }
      if case .drop(_, _, let from, let to, .lossy) = traceEvent.kind { recordLoss(from, to) }
      if case .drop(_, _, let from, let to, .dropped) = traceEvent.kind { recordLoss(from, to) }
    }
    if keepsTraceEvents { self.traceEvents += traceEvents }
  }

  private mutating func recordLoss(_ endpoints: Principal...) {
    for case .replica(let replica) in endpoints { messageLossMask |= 1 << UInt16(replica.index) }
  }

  /// Whether a lossy link or a `drop` command has discarded a message from or to `replica` since
  /// `messageLossMask` was last reset.
  ///
  /// Messages lost on a cut link do not count, because healing the link triggers a resend.
  func hasLostMessage(_ replica: ReplicaID) -> Bool {
    messageLossMask & (1 << UInt16(replica.index)) != 0
  }

  /// Appends a command to `commands`.
  ///
  /// Adjacent commands such as `run 1s` and `run 2s` are merged into `run 3s`, unless fault
  /// injection ended between them.
  private mutating func record(_ command: Command) {
    if case .run(let duration) = command, commands.count > commandCountWhenFaultsStopped ?? 0,
      case .run(let previousDuration)? = commands.last
    {
      commands[commands.count - 1] = .run(
        Duration(microseconds: previousDuration.microseconds + duration.microseconds))
    } else {
      commands.append(command)
    }
  }
}
