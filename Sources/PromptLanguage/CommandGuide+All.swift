internal import Language
internal import PBFT
internal import Simulation

/// The help entries for all commands that can be typed at the prompt.
extension CommandGuide {
  package static let all: [CommandGuide] = chapters.flatMap(\.guides)

  /// The help entries grouped by topic, in the order in which `help commands` lists them.
  package static let chapters: [(title: String, guides: [CommandGuide])] = [
    ("Running", runControlGuides), ("Replicas", replicaGuides),
    ("Byzantine faults", byzantineGuides),
    ("Network", networkGuides), ("Time travel", timeTravelGuides), ("Display", displayGuides),
    ("Teaching", teachingGuides), ("Program", fileAndSessionGuides),
  ]

  /// Maps extra words that may follow `help`, such as `link` or `undo`, to the command whose help
  /// is shown.
  static let helpAliases: [String: String] = [
    "condition": "expect", "conditions": "expect", "link": "delay", "links": "delay",
    "settings": "world", "set": "world", "put": "request", "get": "request", "append": "request",
    "read": "request", "delete": "request", "client": "request", "clients": "request",
    "tabs": "show", "timer": "fire",
    "branch": "goto", "viewchange": "fire", "breakpoints": "break", "undo": "back",
    "rewind": "back", "reverse": "back",
    "forward": "step", "skip": "step", "start": "play", "resume": "play", "clear": "reset",
    "end": "goto", "inspect": "state", "status": "where", "info": "where", "view": "show",
    "switch": "show", "isolate": "cut", "checkpoint": "next",
  ]

  static let placeholderDescriptions: KeyValuePairs<String, String> = [
    "LINK": "R0>R1, R0<>R1 (both ways) or R0>* (to all), optionally after a message type",
    "MESSAGE": "a number such as #31, or a description such as PREPARE R2>R3",
    "TIME": "a number with a unit, such as 500ms or 2s",
    "CONDITION": "a test such as R2 prepared 1, view 1 or alice/1 accepted",
    "OPERATION": "put KEY VALUE, append KEY VALUE, add KEY NUMBER, get KEY or delete KEY",
    "EVENT": "phase, event, view, refusal, violation, checkpoint, fault, timeout or note",
    "BEHAVIOUR": "one of "
      + FaultKind.allCases.filter { $0.applies(to: .pbft) }.map(\.keyword).joined(separator: ", "),
    "TAB": "one of " + TabSelection.tabNames.joined(separator: ", "),
  ]

  private static let runControlGuides: [CommandGuide] = [
    .init("request CLIENT OPERATION", "request $client put x 1;request $client get x"),
    .init("step [COUNT]", "step;step 12"),
    .init("run TIME;run until CONDITION [within TIME]", "run 1s;run until executed 1"),
    .init("play", "play", "run until you pause"),
    .init("pause", "pause", "stop running"),
    .init("load TIME;load off;load \"FILE\" [to line NUMBER]", "load 300ms;load \"lecture.pbft\""),
    .init("expect CONDITION", "expect $replica prepared 1", "check whether a condition is true"),
    .init(
      "why [CLIENT];why REPLICA PHASE NUMBER", "why;why $replica prepared 1",
      "explain why a request is waiting, or why a phase is or is not reached"),
    .init(
      "search [CONDITION] [--byzantine N] [--moves N] [--seconds S] [--plans N] [--seed N]",
      "search view 3;search violated agreement --byzantine 2"),
    .init("outcome", "outcome"),
    .init("needed [CONDITION]", "needed view 1"),
    .init("in PROTOCOLS COMMAND", "in pbft crash $replica"),
  ]

  private static let replicaGuides: [CommandGuide] = [
    .init("crash REPLICA", "crash $replica"),
    .init("restart REPLICA [amnesia]", "restart $down;restart $down amnesia"),
    .init("corrupt REPLICA", "corrupt $replica"),
    .init("fire REPLICA view-change|resend|idle;fire CLIENT retry", "fire $replica view-change"),
    .init("timeout REPLICA TIME", "timeout $replica 500ms"),
    .init("timers tie;timers spread [TIME]", "timers spread 300ms"),
    .init("rule NAME off|on", "rule exactly-once off"),
  ]

  private static let byzantineGuides: [CommandGuide] = [
    .init(
      "equivocate REPLICA [REQUEST>REPLICAS ...] [votes];equivocate REPLICA with REPLICA",
      "equivocate $replica"),
    .init("silence REPLICA", "silence $replica"),
    .init(
      "misbehave REPLICA BEHAVIOUR [to REPLICAS] [n RANGE] [v RANGE];misbehave CLIENT BEHAVIOUR",
      "misbehave $replica lie-to-clients;misbehave $replica withhold COMMIT"),
    .init("honest REPLICA;honest CLIENT", "honest $faulty"),
    .init("twin REPLICA [GROUP | GROUP]", "twin $replica"),
    .init(
      "forge REPLICA>REPLICA [as REPLICA] TYPE FIELDS", "forge $replica>$other COMMIT v0 n1 bogus"),
    .init("alter MESSAGE CHANGE", "alter $next corrupt;alter COMMIT $replica>* n 5 if any"),
  ]

  private static let networkGuides: [CommandGuide] = [
    .init("delay LINK TIME", "delay $replica>* 500ms;delay $replica>$other 500ms"),
    .init("jitter LINK TIME", "jitter $replica>$other 50ms"),
    .init("cut LINK", "cut $replica<>$other;cut $replica<>*"),
    .init("lose LINK [PERCENTAGE]", "lose $replica>* 10%"),
    .init("partition GROUP | GROUP", "partition $halves"),
    .init("heal [LINK]", "heal;heal $replica<>$other"),
    .init("drop MESSAGE;drop each TYPE [LINK]", "drop $message;drop each NEW-VIEW if any"),
    .init("deliver MESSAGE;deliver each TYPE [LINK]", "deliver $message"),
    .init("duplicate MESSAGE;duplicate LINK PERCENTAGE", "duplicate $replica>* 20%"),
    .init(
      "hold MESSAGE;hold each TYPE [LINK];hold [every] LINK", "hold $message;hold $replica>$other"),
    .init("release MESSAGE;release each TYPE [LINK]", "release $message"),
  ]

  private static let timeTravelGuides: [CommandGuide] = [
    .init("back [COUNT];back TIME;back EVENT;back until CONDITION", "back;back 500ms"),
    .init("next EVENT", "next phase"),
    .init("goto STEP [of BRANCH];goto TIME;goto BRANCH;goto end", "goto 0;goto end"),
    .init("break CONDITION;break off [CONDITION]", "break $replica committed 1;break off"),
    .init("watch REPLICA VALUE;watch off", "watch $replica view"),
    .init("retract [STEP]", "retract;retract 2"),
    .init("name NAME", "name first-try"),
    .init("note \"TEXT\"", "note \"Look here.\""),
    .init("forget BRANCH", "forget first-try"),
    .init("replay", "replay", "run again from step 0"),
  ]

  private static let displayGuides: [CommandGuide] = [
    .init("show TAB", "show ladder;state $replica", "switch to a tab"),
    .init("focus REPLICA", "focus $replica", "select a replica"),
    .init("state REPLICA", "state $replica", "show a replica's store, disk and last replies"),
    .init("log REPLICA", "log $replica", "show a replica's log"),
    .init("where", "where", "show the step, view, primary, faults and next event"),
    .init("faults", "faults", "show the faults"),
    .init("invariants", "invariants", "show whether each invariant holds"),
    .init(
      "theme " + ScreenCommand.themes.joined(separator: "|"), "theme light", "change the colours"),
    .init(
      "pace " + ScreenCommand.speedLabels.joined(separator: "|"), "pace x2", "set the running speed"
    ),
    .init("faster", "faster", "run faster"),
    .init("slower", "slower", "run slower"),
    .init("values on|off", "values on", "show the values that each replica stores"),
    .init("big on|off", "big on", "use the large display, for projectors"),
    .init("zoom", "zoom", "zoom in on the selected pane, or back out"),
    .init("ascii on|off", "ascii on", "draw with ASCII characters only"),
    .init("mouse on|off", "mouse off", "use the mouse, or let the terminal select text"),
    .init("motion on|off", "motion off", "animate messages and timers"),
    .init("details on|off", "details on", "show the messages in flight and the next event"),
    .init("legend", "legend", "explain the symbols"),
    .init("redraw", "redraw", "redraw the screen"),
  ]

  private static let teachingGuides: [CommandGuide] = [
    .init("demos", "demos", "list the lessons"),
    .init("exercises", "exercises", "list the exercises"),
    .init("tour", "tour", "start the five-step tour"),
    .init("ask", "ask"), .init("answer VALUE", "answer 1"), .init("hands COUNTS", "hands 12 3"),
    .init("hint", "hint"), .init("solution", "solution"), .init("continue", "continue"),
    .init("reset", "reset", "start again; an exercise is also marked as unsolved"),
  ]

  private static let fileAndSessionGuides: [CommandGuide] = [
    .init("world SETTING=VALUE ...", "world n=7 seed=3"),
    .init("open DEMO;open \"FILE\";open again", "open 2-primary-crash;open again"),
    .init("save \"FILE\"", "save \"lecture.pbft\""),
    .init(
      "export \"FILE\" [--seq N] [--view V] [--from STEP] [--to STEP]",
      "export \"run.html\";export \"figure.svg\" --seq 1;export \"run.mmd\""),
    .init("picture", "picture", "save a screenshot as SVG and as text"),
    .init("help [COMMAND];help commands", "help crash", "explain a command, or list them all"),
    .init("quit", "quit", "quit"),
    .init("wq", "wq", "quit if the session is autosaved"),
  ]
}
