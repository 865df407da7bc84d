internal import PBFT
package import Simulation

/// The commands that navigate or annotate the recorded timeline.
extension TimeCommand {
  package static let table: CommandTable<TimeCommand> = CommandTable(topics: [
    .running: [
      Record(
        "step", Operand("COUNT") { try $0.stepCount() }, help: "run several events",
        example: "step 12", as: TimeCommand.forward)
    ],
    .timeTravel: records,
  ])

  private typealias Record = CommandRecord<TimeCommand>

  private static let records: [Record] = [
    Record(
      syntax: "back [COUNT];back TIME;back EVENT;back until CONDITION",
      help: "go back by steps or time, or to an event or condition",
      details: "`back until` goes to the step at which the condition last became true.",
      example: "back;back 500ms"
    ) { try $0.backCommand() },
    Record(
      "next", Operand("EVENT") { try $0.parse(NavigationTarget.table, as: "a kind of event") },
      help: "jump to the next event of a given kind", example: "next phase;next change R1 view",
      after: "goto 0", as: TimeCommand.next),
    Record(
      syntax: "goto STEP [of BRANCH];goto TIME;goto BRANCH;goto end",
      help: "go to a step, a time or the end of a branch", example: "goto 0;goto end"
    ) { try $0.gotoCommand() },
    Record(
      syntax: "break CONDITION;break off [CONDITION]",
      help: "pause whenever a condition becomes true",
      details: "The run pauses whether it goes forwards or backwards.",
      example: "break $replica executed 1;break off"
    ) {
      $0.consume("off", "remove all breakpoints, or the one with this condition")
        ? .breakOff(try $0.read(.optional(.condition))) : .breakAt(try $0.condition())
    },
    Record(
      syntax: "watch REPLICA VALUE;watch off",
      help: "show a replica's value and when it last changed",
      details: "The values are `view`, `status`, `executed`, `h`, `H`, `phase 3` and `holds x`.",
      example: "watch $replica view"
    ) {
      $0.consume("off", "stop watching all values, or one value")
        ? .watchOff(try $0.read(.optional(.watched))) : .watch(try $0.read(.watched))
    },
    Record(
      "name", Operand("NAME") { try $0.branchName(isNew: true) }, help: "name the current branch",
      example: "name first-try", as: TimeCommand.name),
    Record(
      "note", .text, help: "attach a note to the current step",
      details:
        "At the prompt, it belongs to the screen, and replaces only a note on the same screen.",
      example: "note \"Look here.\"", as: TimeCommand.note),
    Record(
      "forget", Operand("BRANCH") { try $0.branchName() },
      help: "delete a branch and all branches made from it", example: "forget first-try",
      after: "goto 1;crash R2;name first-try;goto main", as: TimeCommand.forget),
  ]
}

extension NavigationTarget {
  package static let table: CommandTable<NavigationTarget> = CommandTable([
    CommandRecord("phase", help: "a sequence number first reaches a phase") { .phase },
    CommandRecord("round", help: "a round of similar events ends, such as the timeouts") { .round },
    CommandRecord("event", help: "any of these occurs, except a phase, a round or a note") {
      .event
    },
    CommandRecord("view", help: "the first replica enters a view") { .view },
    CommandRecord("refusal", help: "a rule rejects a message") { .refusal },
    CommandRecord("violation", help: "an invariant is violated") { .violation },
    CommandRecord("checkpoint", help: "a checkpoint becomes stable, or a state is transferred") {
      .checkpoint
    },
    CommandRecord("fault", help: "a command injects or repairs a fault") { .fault },
    CommandRecord("timeout", help: "a view-change timer expires") { .timeout },
    CommandRecord("note", help: "a note is attached") { .note },
    CommandRecord("at", .replica, help: "an event occurs at a replica") { .at($0) },
    CommandRecord("change", .watched, help: "a replica's value changes") { .change($0) },
  ])
}

extension WatchExpression.Quantity {
  static let table: CommandTable<Self> = CommandTable([
    CommandRecord("view", help: "its current view, or the view it is changing to") { .view },
    CommandRecord("status", help: "primary, backup, view change, catches up or crashed") {
      .status
    },
    CommandRecord("executed", help: "its last executed sequence number") { .executed },
    CommandRecord("h", help: "its low watermark", needs: .capability(.checkpoints)) { .low },
    CommandRecord("H", help: "its high watermark", needs: .capability(.checkpoints)) { .high },
    CommandRecord("phase", .sequence, help: "the phase of a sequence number at this replica") {
      .phase($0)
    },
    CommandRecord("holds", .key, help: "the value of a key in its state") { .value(key: $0) },
  ])
}

extension Operand<WatchExpression> {
  fileprivate static let watched: Self = Self("REPLICA VALUE") {
    try $0.watchExpression(of: try $0.replica())
  }
}
