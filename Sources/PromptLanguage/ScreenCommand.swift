package import Language
package import PBFT
internal import Simulation

/// A command that controls the program or its display, rather than the cluster.
///
/// It is not allowed in a scenario file.
package enum ScreenCommand: Hashable, Sendable {
  /// A user-interface setting that can be turned on or off.
  package enum DisplayOption: String, Sendable, CaseIterable {
    case ascii, mouse, motion, details
  }

  /// A command that takes no arguments.
  package enum SimpleCommand: String, Sendable, CaseIterable {
    case play, pause, replay, undo, redo, faster, slower, zoom, redraw, picture
    case faults, invariants, legend, tour, demos, exercises, questions, quit
    case whereAmI = "where"
    case newSession = "new-session"
    /// `wq`: quits if the session is autosaved, and shows an error otherwise.
    case saveAndQuit = "wq"
  }

  /// `help` or `help crash`: shows general help or the help for a topic.
  case help(String)
  /// `state R1` or `state bob`: shows the state of a replica or a client.
  case state(Principal)
  /// `log R1`: shows a replica's log.
  case log(ReplicaID)
  /// `theme light`: selects the colour theme.
  case theme(String)
  /// `pace x2`: sets the playback speed.
  case setSpeed(String)
  /// `ascii on`: turns a display option on or off.
  case setOption(DisplayOption, isOn: Bool)
  /// `play-answer 2`: plays the answer to a question of the session, by default the current one.
  case playAnswer(Int?)
  case parts(PartsCommand)
  case withoutArguments(SimpleCommand)

  package static let themes: [String] = ["dark", "light", "high-contrast", "mono"]
  package static let speedLabels: [String] = ["x1/5", "x1/2", "x1", "x2", "x6", "x75"]

  package static let table: CommandTable<Self> = CommandTable(
    isInteractive: true,
    topics: [
      .running: [
        record(
          .play, "run until you pause", details: "In plain mode, `play` does the same as `run 1s`."),
        record(.pause, "stop running"),
      ],
      .timeTravel: [
        record(
          .undo, "undo your last command, such as a fault or a request",
          details: "`undo-last` is the same command. To go back in time instead, use `back`.",
          after: "crash $replica"),
        record(.redo, "reverse the undo that has just been made", after: "crash $replica;undo"),
        record(.replay, "run again from step 0"),
        record(.questions, "list this session's what-if questions"), playAnswerRecord,
      ],
      .display: inspectionRecords + appearanceRecords,
      .teaching: [
        partsRecord, record(.demos, "list the lessons"), record(.exercises, "list the exercises"),
        record(.tour, "start the five-step tour", needs: .capability(.generatedLessons)),
      ],
      .program: programRecords,
    ])

  private typealias Record = CommandRecord<Self>

  private static let playAnswerRecord: Record = Record(
    "play-answer",
    .optional(
      Operand("N") {
        try $0.expectNumber(as: "a question", "a number from the list of `questions`")
      }),
    help: "play a what-if question's answer round by round", example: "play-answer",
    as: Self.playAnswer)

  private static let partsRecord: Record = Record(
    syntax:
      "parts;parts play N;parts rename N \"TEXT\";parts move N N;parts delete N [to N];parts undo",
    help: "list, play or edit the parts of the lecture",
    details: "Each lesson that you open and each answered what-if question becomes a part."
  ) { .parts(try PartsCommand(from: &$0)) }

  private static let inspectionRecords: [Record] = [
    Record(
      "state", Operand("REPLICA|CLIENT") { try $0.principal() },
      help: "show a replica's store, disk and last replies, or a client's view",
      example: "state $replica;state $client", as: Self.state),
    Record(
      "log", .replica, help: "show the latest events at a replica", example: "log $replica",
      as: Self.log),
    record(.whereAmI, "show the step, view, primary, faults and next event"),
    record(.faults, "show the faults"), record(.invariants, "show whether each invariant holds"),
  ]

  private static let appearanceRecords: [Record] = [
    Record(
      "theme", .name("theme", among: themes), help: "change the colours", example: "theme light",
      as: Self.theme),
    Record(
      "pace", .name("pace", among: speedLabels), help: "set the running speed", example: "pace x2",
      as: Self.setSpeed),
    record(.faster, "run faster"), record(.slower, "run slower"),
    record(.zoom, "zoom in on the tab, or back out; on the Cluster tab, open the state window"),
    record(.ascii, "draw with ASCII characters only", example: "on"),
    record(.mouse, "use the mouse, or let the terminal select text", example: "off"),
    record(.motion, "animate messages and timers", example: "off"),
    record(.details, "show the messages in flight and the next event", example: "on"),
    record(.legend, "explain the symbols"), record(.redraw, "redraw the screen"),
  ]

  private static let programRecords: [Record] = [
    record(.newSession, "start over with the cluster that the program starts with"),
    record(.picture, "save a screenshot as SVG and as text"),
    Record(
      syntax: "help [COMMAND];help commands", help: "explain a command, or list them all",
      example: "help crash"
    ) {
      $0.offer { _ in
        [Completion("commands", "list all commands")]
          + CommandGuide.all.map { Completion($0.name, $0.summary) }
      }
      return .help($0.restOfLine())
    },
    record(.quit, "quit"), record(.saveAndQuit, "quit if the session is autosaved"),
  ]

  private static func record(
    _ command: SimpleCommand, _ help: String, details: String? = nil, after setUp: String = "",
    needs requirement: Requirement? = nil
  ) -> Record {
    Record(command.rawValue, help: help, details: details, after: setUp, needs: requirement) {
      .withoutArguments(command)
    }
  }

  private static func record(_ option: DisplayOption, _ help: String, example: String) -> Record {
    Record(option.rawValue, .onOrOff, help: help, example: "\(option.rawValue) \(example)") {
      .setOption(option, isOn: $0)
    }
  }

  /// The command in its canonical spelling.
  package var text: String {
    switch self {
    case .help(let topic): topic.isEmpty ? "help" : "help \(topic)"
    case .state(let node): "state \(node)"
    case .log(let replica): "log \(replica)"
    case .playAnswer(let number): "play-answer" + (number.map { " \($0)" } ?? "")
    case .parts(let command): command.text
    case .theme(let name): "theme \(name)"
    case .setSpeed(let name): "pace \(name)"
    case .setOption(let option, let isOn): "\(option.rawValue) \(isOn ? "on" : "off")"
    case .withoutArguments(let simpleCommand): simpleCommand.rawValue
    }
  }
}
