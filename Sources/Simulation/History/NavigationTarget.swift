public import PBFT

/// A kind of event that the `next` and `back` commands can jump to.
public enum NavigationTarget: Hashable, Sendable {
  /// A request makes progress.
  ///
  /// Either a replica is the first to reach a phase or to execute the request, or the client
  /// accepts the result.
  case phase
  /// Any notable event: a view change, refused message, invariant violation, stable checkpoint,
  /// completed state transfer, fault or view-change timeout.
  case event
  /// The first replica enters a view.
  case view
  /// A message is refused because it fails a protocol check.
  case refusal
  /// An invariant is violated.
  case violation
  /// A checkpoint becomes stable, or a state transfer completes.
  case checkpoint
  /// The user injects or repairs a fault, for example by crashing a replica or healing a link.
  case fault
  /// A view-change timer expires.
  case timeout
  /// Any event occurs at this replica.
  case at(ReplicaID)
  /// The step has been annotated with the `note` command.
  case note
  /// The value of a watch expression changes.
  case change(WatchExpression)
  /// A round ends: the events of one kind that move a request or a view change on.
  case round

  /// The targets that take no argument and can be counted, in menu order.
  public static let withoutArguments: [NavigationTarget] = [
    .phase, .event, .view, .refusal, .violation, .checkpoint, .fault, .timeout, .note,
  ]

  /// The name of this kind of event in commands, such as `view` in `next view`.
  public var keyword: String {
    switch self {
    case .phase: "phase"
    case .event: "event"
    case .view: "view"
    case .refusal: "refusal"
    case .violation: "violation"
    case .checkpoint: "checkpoint"
    case .fault: "fault"
    case .timeout: "timeout"
    case .at(let replica): "at \(replica)"
    case .note: "note"
    case .change: "change"
    case .round: "round"
    }
  }

  /// The name of one such event, as in "no timeout occurs".
  var noun: String {
    switch self {
    case .phase: "new phase"
    case .event: "major event"
    case .view: "new view"
    case .refusal: "rejection"
    case .checkpoint: "stable checkpoint"
    case .at(let replica): "event at \(replica)"
    case .violation, .fault, .timeout, .note, .change, .round: keyword
    }
  }
}

/// Flags for the kinds of event that occurred at one step, used to search the history and to draw
/// the timeline.
public struct StepMarks: OptionSet, Hashable, Sendable {
  public let rawValue: UInt32

  @inlinable public init(rawValue: UInt32) { self.rawValue = rawValue }

  public static let phase = StepMarks(rawValue: 1)
  /// The first replica enters a view.
  public static let view = StepMarks(rawValue: 2)
  /// A replica enters a view, or begins to change to one.
  public static let viewChange = StepMarks(rawValue: 4)
  public static let refusal = StepMarks(rawValue: 8)
  public static let violation = StepMarks(rawValue: 16)
  /// A checkpoint becomes stable.
  public static let checkpoint = StepMarks(rawValue: 32)
  public static let fault = StepMarks(rawValue: 64)
  public static let timeout = StepMarks(rawValue: 128)
  /// A timer other than the view-change timer fires, such as a client's retry timer.
  public static let otherTimer: StepMarks = StepMarks(rawValue: 256)
  /// A state transfer completes.
  public static let transfer = StepMarks(rawValue: 512)

  private static let notableEvents: StepMarks = [
    .viewChange, .refusal, .violation, .checkpoint, .fault, .timeout, .transfer,
  ]
  /// The first of the per-replica bits: bit 16 + i marks an event at replica i.
  private static let firstReplicaBit: UInt32 = 16

  /// Whether a step with these flags has the kind of event that `target` asks for.
  ///
  /// The targets `.note`, `.change` and `.round` have no flags, and never match.
  func matches(_ target: NavigationTarget) -> Bool { !isDisjoint(with: Self.flags(for: target)) }

  /// Returns the flags for the kind of event that `target` asks for; empty if it has none.
  static func flags(for target: NavigationTarget) -> StepMarks {
    switch target {
    case .phase: .phase
    case .event: notableEvents
    case .view: .view
    case .refusal: .refusal
    case .violation: .violation
    case .checkpoint: [.checkpoint, .transfer]
    case .fault: .fault
    case .timeout: .timeout
    case .at(let replica): StepMarks(rawValue: 1 << (firstReplicaBit + UInt32(replica.index)))
    case .note, .change, .round: []
    }
  }

  /// Computes the flags from the trace events of the step that `world` has just taken.
  init(_ traceEvents: [TraceEvent], in world: World) {
    var stepFlags: StepMarks = []
    for traceEvent in traceEvents {
      let kind = traceEvent.kind.unwrappingTwin
      stepFlags.formUnion(Self.flags(forEvent: kind, in: world))
      if case .replica(let replica)? = kind.participant {
        stepFlags.formUnion(
          StepMarks(rawValue: 1 << (Self.firstReplicaBit + UInt32(replica.index))))
      }
    }
    self = stepFlags
  }

  private static func flags(forEvent kind: TraceEvent.Kind, in world: World) -> StepMarks {
    switch kind {
    case .observed(.replica(let replica), .phase(let phase, let view, let n, let digest, _)):
      world.isFirstToReach(replica, phase, view, n, digest) ? .phase : []
    case .observed(.replica(let replica), .executedBatch(let n, let digest)):
      world.isFirst(replica, toExecute: digest, at: n) ? .phase : []
    case .observed(_, .accepted): .phase
    case .observed(.replica(let replica), .view(let view, let isActive, _)):
      isActive && world.isFirst(replica, in: view) ? [.view, .viewChange] : .viewChange
    case .observed(.replica(let replica), .epoch(let members)):
      world.isFirst(replica, in: View(0, in: members.epoch)) ? .view : []
    case .receive(_, _, _, _, let result), .observed(_, .judgedLater(_, let result)):
      result.verdict == .refused ? .refusal : []
    case .violation: .violation
    case .observed(_, .stable): .checkpoint
    case .observed(_, .transferred): .transfer
    case .crash, .restart, .fault: .fault
    case .timerFired(_, let name): name == .viewChange ? .timeout : .otherTimer
    default: []
    }
  }
}

extension World {
  /// The highest view in which any replica is active; view 0 if no replica is active.
  var latestView: View {
    machines.compactMap(viewStatus).filter(\.isActive).map(\.view).max() ?? View(0)
  }

  /// Whether `replica` is the only replica so far to have reached this phase for the given view,
  /// sequence number and digest.
  fileprivate func isFirstToReach(
    _ replica: ReplicaID, _ phase: Phase, _ view: View, _ n: SequenceNumber, _ digest: Digest
  ) -> Bool {
    let otherReplicasMask = ~(UInt16(1) << UInt16(replica.index))
    let proposalRecords = invariantChecker.phaseRecords.record(of: n.number)?.proposals ?? []
    return !proposalRecords.contains {
      $0.view == view && $0.digest == digest && $0.mask(phase) & otherReplicasMask != 0
    }
  }

  fileprivate func isFirst(
    _ replica: ReplicaID, toExecute digest: Digest, at n: SequenceNumber
  ) -> Bool {
    let otherReplicasMask = ~(UInt16(1) << UInt16(replica.index))
    let executions =
      invariantChecker.serviceChecker.executionRecords.record(of: n.number)?.executions ?? []
    return !executions.contains { $0.digest == digest && $0.replicaMask & otherReplicasMask != 0 }
  }

  /// Whether no other replica has entered `view` or a later one.
  fileprivate func isFirst(_ replica: ReplicaID, in view: View) -> Bool {
    !machines.contains { other in
      let enteredView: View? =
        pbftReplica(other)?.enteredView
        ?? viewStatus(of: other).flatMap { $0.isActive ? $0.view : nil }
      return other != replica && enteredView.map { $0 >= view } == true
    }
  }
}
