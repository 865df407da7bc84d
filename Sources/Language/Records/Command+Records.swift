internal import PBFT
package import Simulation

/// The commands that act on the simulation.
extension Command {
  package static let table: CommandTable<Command> = CommandTable(topics: [
    .running: runningRecords, .replicas: replicaRecords, .byzantine: byzantineRecords,
    .network: networkRecords, .messages: messageRecords,
  ])

  private typealias Record = CommandRecord<Command>

  private static let runningRecords: [Record] = [
    Record("step", help: "run the next event") { .step },
    Record(
      syntax: "run TIME;run until CONDITION [within TIME]",
      help: "run for a time, or until a condition holds",
      details:
        "Without `within`, `run until` gives up after 600 simulated seconds or 100,000 events.",
      example: "run 1s;run until executed 1"
    ) { try $0.runCommand() },
    Record(
      "request", Operand("CLIENT") { try $0.client() },
      Operand("OPERATION") { try $0.operation() }, help: "send a request from a client",
      example: "request $client put x 1;request $client get x", as: Command.request),
    Record(
      "load", .orOff(Operand("TIME") { try $0.requestInterval() }, "stop the automatic requests"),
      help: "send requests at regular intervals", example: "load 300ms", as: Command.load),
    Record(
      syntax: "in PROTOCOLS COMMAND", help: "limit a command to some protocols",
      example: "in pbft crash $replica;in vr,paxos crash R0"
    ) { try $0.commandInProtocols() },
  ]

  private static let replicaRecords: [Record] = [
    Record(
      "crash", .replica, help: "crash a replica", example: "crash $replica", as: Command.crash),
    Record(
      "restart", .replica, .flag("amnesia", "restart with an empty disk; the replica stays faulty"),
      help: "restart a replica from its disk, or with an empty disk",
      example: "restart $down;restart $down amnesia", after: "crash $down"
    ) { $1 ? .restartEmpty($0) : .restart($0) },
    Record(
      "corrupt", .replica, help: "corrupt a value in a replica's memory",
      example: "corrupt $replica", after: "run 1s", needs: .capability(.checkpoints),
      as: Command.corruptState),
    Record(
      syntax: "fire REPLICA view-change|resend|idle|key-refresh|rotate;fire CLIENT retry",
      help: "make a timer expire now", example: "fire $replica view-change"
    ) {
      let owner: Principal = try $0.principal()
      return .fire(owner, try $0.timer(of: owner, toFire: true))
    },
    Record(
      "end-view", help: "change the view now, with the logs as they stand",
      details: "Every running replica times out, and the view's messages in flight are lost.",
      needs: .capability(.certificates)
    ) { .endView },
    Record(
      "timeout", .replica, .time, help: "set the view-change timeout of one replica",
      details: "The new timeout applies until you give `heal`.", example: "timeout $replica 500ms",
      as: Command.timeout),
    Record(
      syntax: "timers tie;timers spread [TIME]",
      help: "make the view-change timers expire together or in turn",
      details:
        "With `tie`, the running timers expire at the same time. With `spread`, they expire one after another.",
      example: "timers spread 300ms", after: "crash R0;crash R3;run 1.5s"
    ) { .spreadTimers(by: try $0.gapBetweenTimers()) },
    Record(
      syntax: "rule NAME off|on",
      help: "disable or enable a protocol rule",
      example: "rule exactly-once off"
    ) { try $0.ruleCommand() },
  ]

  private static let byzantineRecords: [Record] = [
    Record(
      syntax: "equivocate REPLICA [REQUEST>REPLICAS ...] [votes];equivocate REPLICA with REPLICA;"
        + "equivocate REPLICA against REPLICA",
      help: "make a replica send conflicting messages to two groups",
      details:
        "A primary proposes different requests, and with `votes` it also votes for each of those requests. "
        + "A backup sends false votes: to the replica named after `against`, or else to the replicas "
        + "numbered above n / 2. `equivocate R1 with R0` makes the backup R1 collude with R0, a primary "
        + "that equivocates. "
        + "`with` and `against` need PBFT.",
      example: "equivocate $replica;equivocate R0 alice/2>R1,R2 bob/1>R3 votes"
    ) {
      let replica: ReplicaID = try $0.replica()
      return .equivocate(replica, try $0.equivocation(of: replica))
    },
    Record(
      "silence", .replica, help: "stop a replica from sending; it still receives",
      example: "silence $replica", as: Command.silence),
    Record(
      syntax:
        "misbehave REPLICA BEHAVIOUR [to REPLICAS] [n RANGE] [v RANGE];misbehave CLIENT BEHAVIOUR",
      help: "give a replica or client a Byzantine behaviour",
      example: "misbehave $replica lie-to-clients;misbehave $replica withhold COMMIT"
    ) { try $0.misbehaveCommand() },
    Record(
      syntax: "honest REPLICA;honest CLIENT",
      help: "end a replica's or client's Byzantine behaviour", example: "honest $faulty",
      after: "silence $faulty"
    ) { $0.startsWithClient() ? .honestClient(try $0.client()) : .honest(try $0.replica()) },
    Record(
      syntax: "twin REPLICA [GROUP | GROUP]",
      help: "run two honest copies of a replica that share one key",
      details: "Each copy is connected to one group; repeat the command to change the groups. "
        + "`R3'` names the second copy in links.",
      example: "twin $replica;twin R3 R1 alice | R0 R2"
    ) {
      let replica: ReplicaID = try $0.replica()
      return .twin(replica, $0.isAtEnd ? [] : try $0.groups(around: replica))
    },
    Record(
      syntax: "forge REPLICA>NODE [as REPLICA] TYPE FIELDS",
      help: "make a faulty replica forge one message",
      details: "The faulty replica signs the message with its own key.",
      example:
        "forge $replica>$client REPLY v0 $client/1 bogus;forge $replica>$other COMMIT v0 n1 bogus"
    ) { .forge(try $0.forgery()) },
    Record(
      syntax: "alter MESSAGE CHANGE", help: "change a faulty sender's message in flight",
      details: "The sender signs it again.",
      example: "alter $next corrupt;alter COMMIT $replica>* n 5 if any"
    ) { try $0.alterCommand() },
  ]

  private static let networkRecords: [Record] = [
    Record(
      "delay", .link, .time, help: "slow down a link, in one direction or both",
      example: "delay $replica>$other 500ms;delay $replica>* 500ms", as: Command.delay),
    Record(
      "jitter", .link, .time, help: "add a random delay to each message on a link",
      example: "jitter $replica>$other 50ms", as: Command.jitter),
    Record(
      "cut", .link, help: "drop all messages sent on a link",
      example: "cut $replica<>$other;cut $replica<>*", as: Command.cut),
    Record(
      syntax: "lose LINK [PERCENTAGE]", help: "drop a percentage of the messages sent on a link",
      details: "Without a percentage, it drops them all.",
      example: "lose $replica>* 10%;lose PREPARE *>* v0 n1"
    ) { try $0.parseLoseCommand() },
    Record(
      "partition", Operand("GROUP | GROUP") { try $0.groups() },
      help: "cut all links between groups",
      details: "Unnamed replicas join the first group, and unnamed clients reach all groups.",
      example: "partition $halves", as: Command.partition),
    Record(
      "heal", .optional(.link), help: "restore one link, or all links",
      example: "heal;heal $replica<>$other", after: "cut $replica<>$other", as: Command.heal),
  ]

  private static let messageRecords: [Record] = [
    Record(
      syntax: "deliver MESSAGE;deliver each TYPE [LINK]", help: "deliver a message now",
      example: "deliver $message"
    ) { try $0.parseMessageCommand(.deliver) },
    Record(
      syntax: "drop MESSAGE;drop each TYPE [LINK]", help: "drop a message",
      example: "drop $message;drop each NEW-VIEW if any"
    ) { try $0.parseMessageCommand(.drop) },
    Record(
      syntax: "duplicate MESSAGE;duplicate LINK PERCENTAGE",
      help: "copy a message, or a share of those on a link", example: "duplicate $replica>* 20%"
    ) { try $0.parseDuplicateCommand() },
    Record(
      syntax: "hold MESSAGE;hold each TYPE [LINK];hold [every] LINK",
      help: "hold back a message, or all messages on a link",
      details: "A link stays held until `heal`.", example: "hold $message;hold $replica>$other"
    ) { try $0.holdCommand() },
    Record(
      syntax: "release MESSAGE;release each TYPE [LINK]", help: "release a held message",
      example: "release $message", after: "hold $message"
    ) { try $0.parseMessageCommand(.release) },
    Record(
      "advance",
      Operand<ReplicaID?>("REPLICA|all") {
        $0.offerStart { try $0.replica() }
        return $0.consume("all", "every replica that can") ? nil : try $0.replica()
      },
      // Other protocols get as far as the command's own refusal.
      Operand("PHASE") {
        let phases: [Milestone] =
          Milestone.all(in: .pbft) + Milestone.all(in: $0.vocabulary.protocol)
        return try $0.expectName(of: phases.uniqued(), \.name, as: "a phase")
      }, .sequence,
      help: "deliver what a replica needs to reach a phase",
      example: "advance R2 prepared 1;advance all executed 1", needs: .capability(.certificates),
      as: Command.advance),
  ]
}
