internal import PBFT
package import Simulation

/// The conditions without operators, by what they are about.
extension Condition {
  /// The conditions that follow a replica's name, or else apply to all or any correct replicas.
  package static let replicaTable: CommandTable<Condition> = CommandTable(
    progressRecords + stateRecords + ruleRecords)

  /// The conditions that must follow a replica's name.
  package static let namedReplicaTable: CommandTable<Condition> = CommandTable([
    Record(
      "crashed", .subject, help: "the replica has crashed", example: "R0 crashed",
      as: Condition.crashed),
    Record(
      "faulty", .subject, help: "the replica counts against f", example: "R0 faulty",
      as: Condition.faulty),
    timerRecord,
  ])

  /// The conditions that follow a client's name.
  static let clientTable: CommandTable<Condition> = CommandTable([sentRecord, timerRecord])

  /// The conditions that follow a request's name; the value is the result that they ask for.
  package static let requestTable: CommandTable<String?> = CommandTable([
    CommandRecord(
      syntax: "accepted [RESULT]", help: "the client has accepted a result",
      example: "alice/1 accepted a"
    ) { try $0.acceptedResult() }
  ])

  package static let clusterTable: CommandTable<Condition> = CommandTable([
    Record(
      "violated", Operand("[INVARIANT]") { try $0.invariantIfAny() },
      help: "an invariant has been violated", example: "not violated agreement",
      as: Condition.violated),
    Record(
      "idle", help: "no message is in flight and no timer is running", example: "idle or time 3s"
    ) { .idle },
    Record("time", .time, help: "simulated time has reached this value", example: "time 3s") {
      .time(Instant(microseconds: $0.microseconds))
    },
  ])

  private typealias Record = CommandRecord<Condition>

  private static let progressRecords: [Record] = [
    record(.prePrepared, example: "R1 pre-prepared 1"),
    record(.prepared, example: "R2 prepared 1 A"),
    record(.committed, example: "committed 1 at any correct"),
    record(.logged, example: "in vr R1 logged 1"),
    record(.chosen, example: "in paxos R1 chosen 1"),
    Record(
      syntax: "executed SEQ [DIGEST]", help: "has executed at least up to this seq",
      example: "executed 1 at all correct"
    ) { try $0.condition(on: .executed) },
    Record(
      "tentative", .sequence, .digestIfAny, .scope, help: "has ever executed this seq tentatively",
      example: "R1 tentative 1 A", needs: .feature(.tentativeExecution), as: Condition.tentative),
    Record(
      "rolled-back", .sequence, .digestIfAny, .scope, help: "has ever rolled back this seq",
      example: "not R1 rolled-back 2", needs: .feature(.tentativeExecution),
      as: Condition.rolledBack),
    Record(
      syntax: "view VIEW", help: "is active in this view or a later one",
      details: "After a reconfiguration, write the epoch first: `1.0` is view 0 of epoch 1.",
      example: "R1 view = 1"
    ) { try $0.condition(on: .view) },
    Record(
      syntax: "changing VIEW", help: "is changing to this view or a later one",
      example: "not R1 changing 2"
    ) { try $0.condition(on: .changing) },
    Record(
      syntax: "stable SEQ", help: "has a low watermark (h) of at least this seq",
      example: "not R1 stable 5", needs: .capability(.checkpoints)
    ) { try $0.condition(on: .stable) },
  ]

  private static let stateRecords: [Record] = [
    Record(
      "holds", .key, .sample("VALUE", "a value", "a", maxBytes: KeyValueStore.maxValueLength),
      .scope, help: "the key has this value", example: "R1 holds x a", as: Condition.value),
    sentRecord,
    Record(
      syntax: "disk CONDITION", help: "has stored this phase, view or checkpoint on disk",
      example: "R1 disk prepared 1", needs: .capability(.certificates)
    ) { try $0.diskCondition() },
    record(.c, "its last VIEW-CHANGE has the named replica's CHECKPOINT", example: "not R1 C R2"),
    record(.p, "its last VIEW-CHANGE has a certificate for this seq", example: "R1 P 1"),
    record(.v, "its NEW-VIEW has the named replica's VIEW-CHANGE", example: "R1 V R2"),
    record(.o, "its NEW-VIEW has a PRE-PREPARE for this seq", example: "not R1 O empty"),
  ]

  private static let ruleRecords: [Record] = [
    Record(
      syntax: "accepted RULE;accepted SEQ [DIGEST]", help: "has passed this rule's check",
      details:
        "In Multi-Paxos, `accepted 1` means that the replica has accepted a value for seq 1.",
      example: "R3 accepted join"
    ) { try $0.acceptedCondition() },
    Record(
      "refused", .rule, .scope, help: "has rejected a message under this rule",
      example: "not R3 refused within-watermarks", as: Condition.refused),
    Record(
      "not yet", .rule, .scope, help: "has had to wait for this rule's condition",
      example: "R3 not yet join",
      as: Condition.notYet),
    Record(
      "nothing new", .rule, .scope, help: "has ignored a duplicate or late message under this rule",
      details: "The example checks that R3 has ignored no message under the rule `from-primary`.",
      example: "not R3 nothing new from-primary", as: Condition.nothingNew),
  ]

  private static let sentRecord: Record = Record(
    syntax: "sent TYPE [LINK] [=|<=|>= COUNT]", help: "has sent such messages",
    details:
      "Without a count, one is enough. A multicast counts once for each receiver, and lost messages count too.",
    example: "R1 sent VIEW-CHANGE v1 and sent PREPARE R1>* n1 <= 3"
  ) { try $0.sentCondition($0.subject) }

  private static let timerRecord: Record = Record(
    syntax: "timer NAME", help: "this timer is running", example: "not R1 timer view-change"
  ) {
    let owner: Principal = $0.subject ?? .replica(ReplicaID(0))
    return .timer(owner, try $0.timer(of: owner))
  }

  private static func record(_ phase: Phase, example: String) -> Record {
    Record(
      phase.name, .sequence, .digestIfAny, .scope, help: "has \(phase.name) this seq in any view",
      example: example, needs: .phase(phase)
    ) { .phase(phase, $0, $1, $2) }
  }

  private static func record(_ set: ViewChangeSet, _ help: String, example: String) -> Record {
    Record(
      syntax: "\(set.rawValue) \(set.isKeyedBySequence ? "SEQ [DIGEST]" : "REPLICA")|empty",
      help: help, example: example, needs: .capability(.certificates)
    ) { try $0.viewChangeSetCondition(of: set) }
  }
}

extension Operand<Scope> { fileprivate static let scope: Self = Self("") { try $0.scope() } }

extension Operand<Rule> {
  fileprivate static let rule: Self = Self("RULE") { try $0.ruleInCondition() }
}

extension Operand<DigestName?> {
  fileprivate static let digestIfAny: Self = Self("[DIGEST]") { try $0.digestIfAny() }
}

extension Operand<ReplicaID> {
  /// The replica that was named before the keyword.
  fileprivate static let subject: Self = Self("") { $0.subjectReplica ?? ReplicaID(0) }
}
