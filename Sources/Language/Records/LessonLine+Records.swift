internal import PBFT
internal import Simulation

/// The lines of a scenario that check or teach, and never affect the cluster.
extension Scenario.Statement {
  package static let table: CommandTable<Self> = CommandTable(topics: [
    .questions: checkRecords, .display: displayRecords,
    .lessonLines: presentationRecords + stopRecords + detailRecords,
    .exerciseLines: [taskRecord] + taskDetailRecords,
  ])

  /// The keywords of the lines at which a lesson waits, up to a hyphen.
  static let stopKeywords: Set<String> = Set(
    (stopRecords + [taskRecord]).map(\.guide.name) + ["outcome", "play"])
  /// The keywords of the lines that belong to the previous stop.
  static let detailKeywords: Set<String> = Set(
    (detailRecords + taskDetailRecords).map(\.guide.name))

  private typealias Record = CommandRecord<Self>

  private static let checkRecords: [Record] = [
    Record(
      "expect", .condition, help: "check whether a condition is true",
      example: "expect $replica executed 1", as: Self.expect),
    Record(
      "control", .condition, help: "check a condition in a run with all rules enabled",
      details:
        "It takes the place of `expect` when `pbftscope run --with-rules` plays a rule's demo.",
      example: "control not violated", as: Self.expectWithAllRules),
  ]

  private static let displayRecords: [Record] = [
    Record(
      "show", Operand("TAB") { try $0.tabSelection() }, help: "switch to a tab",
      example: "show ladder;show quorums 1"
    ) { .lesson(.show($0)) },
    Record("focus", .replica, help: "select a replica", example: "focus $replica") {
      .lesson(.focus($0))
    },
    Record("big", .onOrOff, help: "use the large display, for projectors", example: "big on") {
      .lesson(.bigMode($0))
    },
    Record(
      "values", .onOrOff, help: "show the values that each replica stores",
      details: "The values include the effects of a tentative execution.", example: "values on"
    ) { .lesson(.storedValues($0)) },
  ]

  private static let presentationRecords: [Record] = [
    Record(
      "say", .text, help: "add text to the next stop",
      example: "say \"R1 has accepted the PRE-PREPARE.\"", as: Self.say),
    Record(
      syntax: "terminal \"TEXT\" [plain \"TEXT\"]",
      help: "add text about keys or tabs to the end of the next stop",
      details:
        "Exported web pages leave it out. Plain mode shows the text after `plain`, if there is one.",
      example: "terminal \"Press c to crash the selected replica.\""
    ) {
      .lesson(
        .terminalText(
          try $0.read(.text), inPlainMode: $0.consume("plain") ? try $0.read(.text) : nil))
    },
    Record(
      "omit", Operand("PARTS") { try $0.omittedParts() },
      help: "leave out these parts of the screen until the next `omit`", example: "omit nothing"
    ) { .lesson(.omit($0)) },
    Record(
      "point", .orOff(Operand("TARGET") { try $0.highlightTarget() }, "remove all highlights"),
      help: "highlight something at the next stop", example: "point R1 prepared 1"
    ) { .lesson(.highlight($0)) },
    Record(
      syntax: "slide \"HEADING\" [\"TEXT\"...]",
      help: "show a heading and a few lines at the next stop",
      example: "slide \"Summary\" \"PRE-PREPARE proposes an order\" \"COMMIT makes it last\""
    ) { .lesson(.picture(try $0.slide())) },
    Record(
      syntax: "overlap [of COUNT] \"TEXT\" REPLICAS | \"TEXT\" REPLICAS [byzantine REPLICAS]",
      help: "show two sets of replicas, and those in both, at the next stop",
      details: "With `of`, the picture has that many replicas, whatever the size of the cluster.",
      example: "overlap of 3 \"one quorum\" R0 R1 | \"another\" R0 R2 byzantine R0"
    ) { .lesson(.picture(.overlap(try $0.replicaSets()))) },
    Record(
      syntax: "screen TAB REPLICA [DETAIL...]",
      help: "show a tab with its selection, as in free play, at the next stop only",
      details: "The export of a note writes this line.", example: "screen quorums R2 seq=1"
    ) { .lesson(.screen(try $0.screenOfStop())) },
  ]

  private static let stopRecords: [Record] = [
    Record("stop", .optional(.text), help: "show the text so far, and wait", as: Self.lessonStop),
    Record(
      "ask", .text, help: "ask a question",
      details:
        "Commands between `ask` and `reveal` run after the user has answered, so the user predicts their result.",
      example: "ask \"How many more PREPAREs does R1 need?\""
    ) { .lesson(.ask($0)) },
    Record("reveal", .optional(.text), help: "show the answer, and then the text") {
      .lesson(.reveal($0))
    },
    Record(
      "free", .text, help: "let the user experiment on a separate branch",
      example: "free \"Crash one backup, and run until alice has her result.\""
    ) { .lesson(.freePlay($0)) },
  ]

  private static let detailRecords: [Record] = [
    Record(
      "speaker", .text, help: "add a note that only `pbftscope notes` and `outline` show",
      example: "speaker \"Remind the class that the primary sends no PREPARE.\""
    ) { .lesson(.presenterNote($0)) },
    Record(
      syntax: "choice \"TEXT\" [right|if CONDITION] [because \"TEXT\"]", help: "offer a choice",
      details: "With `if`, the choice is right if the condition holds at `reveal`. The text after "
        + "`because` is shown to users who pick the choice.",
      example: "choice \"2\" because \"R1 counts its own PREPARE.\""
    ) { .lesson(.choice(try $0.choice())) },
    Record(
      syntax: "answer EXPRESSION", help: "compute the right answer from the simulation",
      details: "If the question has no `choice` lines, the user types the answer.",
      example: "answer R1 lacks PREPARE 1"
    ) { .lesson(.answer(try $0.expression())) },
    Record(
      syntax: "because \"TEXT\";because why ...",
      help: "explain the answer, in your words or with the output of `why`",
      example: "because \"A replica needs 2f = 2 PREPAREs from different backups.\""
    ) {
      .lesson(
        .answerExplanation(
          try $0.parseIfNext(Query.table).map { .query($0) } ?? .text($0.parseQuotedText())))
    },
    Record(
      "until", Operand("[\"TEXT\"]") { try $0.quotedTextIfNext() }, .condition,
      help: "set the goal of an experiment",
      details: "The screen shows the text, or else the condition.",
      example: "until \"alice has her result\" alice/1 accepted"
    ) { .lesson(.targetCondition($1, text: $0)) },
    Record(
      "when", .condition, Operand("say \"TEXT\"") { try $0.remark() },
      help: "comment on something that happens during an experiment, task or answer",
      example: "when R3 crashed say \"Three replicas are still a quorum.\""
    ) { .lesson(.conditionalText($0, $1)) },
    Record("hint", .text, help: "offer a hint", example: "hint \"Press 3, then c.\"") {
      .lesson(.hint($0))
    },
    Record(
      syntax: "solution COMMAND;solution omitted", help: "give one command of a solution",
      details: "A handout has `solution omitted`, so that `check` does not ask for a solution.",
      example: "solution crash R3"
    ) { .lesson($0.consume("omitted") ? .omittedSolution : .solution(try $0.command())) },
  ]

  private static let taskRecord: Record = Record(
    "task", .text, help: "state the task",
    example: "task \"alice is waiting. Get her a result with one command.\""
  ) { .lesson(.task($0)) }

  private static let taskDetailRecords: [Record] = [
    Record(
      syntax: "goal [POINTS] [\"TEXT\"] CONDITION",
      help:
        "give points if the condition becomes true within a simulated minute of the last command",
      example: "goal 3 \"alice has her result\" alice/1 accepted"
    ) { .lesson(.goal(try $0.goal(mustHoldThroughout: false))) },
    Record(
      syntax: "keep [POINTS] [\"TEXT\"] CONDITION",
      help: "give points if the condition stays true from the task until every goal is reached",
      details:
        "If the task has a `goal`, these points count only once at least one goal is reached.",
      example: "keep 1 \"No invariant is violated\" not violated"
    ) { .lesson(.goal(try $0.goal(mustHoldThroughout: true))) },
    Record(
      syntax: "allow KEYWORDS", help: "list the allowed commands",
      details: "The default is all but `rule`. `step` and `run` are always allowed and are not "
        + "counted. A command inside `in PROTOCOL` counts as that command.",
      example: "allow heal cut crash"
    ) { .lesson(.allowedCommands(try $0.allowedCommands())) },
    Record(
      syntax: "limit COUNT commands;limit COUNT faults;limit TIME",
      help: "limit the commands, the faults or the time to reach a goal", example: "limit 1 command"
    ) { .lesson(.limit(try $0.limit())) },
  ]
}
