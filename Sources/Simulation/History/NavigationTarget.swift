public import PBFT

/// A kind of moment that `next` and `back` can jump to.
public enum NavigationTarget: Hashable, Sendable {
  /// A number reaches a phase that it had reached nowhere, is executed for the first time, or a client
  /// accepts.
  case phase
  /// Any of the following but a note and what happens at one replica.
  case event
  /// A replica is the first to enter a view.
  case view
  /// A rule refuses a message.
  case refusal
  /// An invariant is violated.
  case violation
  /// A checkpoint becomes stable, or a state is taken over.
  case checkpoint
  /// Something is broken or mended by hand: replicas, links, rules.
  case fault
  /// A view-change timer runs out.
  case timeout
  /// Something happens at this replica.
  case at(ReplicaID)
  /// A note is attached.
  case note
  /// A value changes.
  case change(WatchExpression)

  /// Those that name nothing, in the order in which they are offered.
  public static let general: [NavigationTarget] = [
    .phase, .event, .view, .refusal, .violation, .checkpoint, .fault, .timeout, .note,
  ]

  /// The word for it: `next view`.
  public var word: String {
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
    }
  }
}

/// What happened at one step, in a few bits: enough to find it again and to paint it on a line of time.
public struct StepMarks: OptionSet, Hashable, Sendable {
  public let rawValue: UInt32

  public init(rawValue: UInt32) { self.rawValue = rawValue }

  public static let phase = StepMarks(rawValue: 1)
  /// A replica is the first to enter a view.
  public static let view = StepMarks(rawValue: 2)
  /// A replica enters a view, or begins to change to one.
  public static let viewChange = StepMarks(rawValue: 4)
  public static let refusal = StepMarks(rawValue: 8)
  public static let violation = StepMarks(rawValue: 16)
  /// A checkpoint becomes stable.
  public static let checkpoint = StepMarks(rawValue: 32)
  public static let fault = StepMarks(rawValue: 64)
  public static let timeout = StepMarks(rawValue: 128)
  /// A timer other than the view-change timer fires.
  public static let otherTimer: StepMarks = StepMarks(rawValue: 256)
  /// A state is taken over.
  public static let transfer = StepMarks(rawValue: 512)

  private static let event: StepMarks = [
    .viewChange, .refusal, .violation, .checkpoint, .fault, .timeout, .transfer,
  ]
  /// Bit 16 + i: something happened at replica i.
  private static let firstReplica: UInt32 = 16

  /// Whether this is such a moment; notes and values are not kept here.
  func isLandmark(_ landmark: NavigationTarget) -> Bool { !isDisjoint(with: Self.of(landmark)) }

  /// The marks that it looks for: one is enough; none for notes and changes of a value.
  static func of(_ landmark: NavigationTarget) -> StepMarks {
    switch landmark {
    case .phase: .phase
    case .event: event
    case .view: .view
    case .refusal: .refusal
    case .violation: .violation
    case .checkpoint: [.checkpoint, .transfer]
    case .fault: .fault
    case .timeout: .timeout
    case .at(let replica): StepMarks(rawValue: 1 << (firstReplica + UInt32(replica.index)))
    case .note, .change: []
    }
  }

  /// The marks of what has just happened in this world.
  init(_ traceEvents: [TraceEvent], in world: World) {
    var marks: StepMarks = []
    for traceEvent in traceEvents {
      let kind = traceEvent.kind.ofEither
      marks.formUnion(Self.marks(kind, in: world))
      if case .replica(let replica)? = kind.place {
        marks.formUnion(StepMarks(rawValue: 1 << (Self.firstReplica + UInt32(replica.index))))
      }
    }
    self = marks
  }

  private static func marks(_ kind: TraceEvent.Kind, in world: World) -> StepMarks {
    switch kind {
    case .observed(.replica(let replica), .phase(let phase, let view, let n, let digest, _)):
      world.isFirst(replica, phase, view, n, digest) ? .phase : []
    case .observed(.replica(let replica), .executedBatch(let n, let digest)):
      world.isFirst(replica, toExecute: digest, at: n) ? .phase : []
    case .observed(_, .accepted): .phase
    case .observed(.replica(let replica), .view(let view, let isActive, _)):
      isActive && world.isFirst(replica, in: view) ? [.view, .viewChange] : .viewChange
    case .observed(.replica(let replica), .epoch(let members)):
      world.isFirst(replica, in: View(0, in: members.epoch)) ? .view : []
    case .receive(_, _, _, _, let finding), .observed(_, .judgedLater(_, let finding)):
      finding.verdict == .refused ? .refusal : []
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
  /// The highest view that a replica is in.
  var latestView: View {
    machines.compactMap(viewStatus).filter(\.isActive).map(\.view).max() ?? View(0)
  }

  /// Whether no other replica has been in this phase for this digest in this view.
  fileprivate func isFirst(
    _ replica: ReplicaID, _ phase: Phase, _ view: View, _ n: SequenceNumber, _ digest: Digest
  ) -> Bool {
    let others = ~(UInt16(1) << UInt16(replica.index))
    let agreements = invariantChecker.phaseRecords.record(of: n.number)?.agreements ?? []
    return !agreements.contains {
      $0.view == view && $0.digest == digest && $0.mask(phase) & others != 0
    }
  }

  fileprivate func isFirst(
    _ replica: ReplicaID, toExecute digest: Digest, at n: SequenceNumber
  ) -> Bool {
    let others = ~(UInt16(1) << UInt16(replica.index))
    let executions =
      invariantChecker.service.executionRecords.record(of: n.number)?.executions ?? []
    return !executions.contains { $0.digest == digest && $0.replicas & others != 0 }
  }

  /// Whether no other replica is in this view or a later one.
  fileprivate func isFirst(_ replica: ReplicaID, in view: View) -> Bool {
    !replicas.contains {
      $0.id != replica && ($0.view > view || ($0.view == view && $0.isActive))
    }
  }
}
