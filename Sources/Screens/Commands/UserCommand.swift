internal import Questions
internal import Simulation

/// What a key, a menu, the prompt or a pipe asks of the simulation, for `Model.give`.
indirect enum UserCommand: Sendable {
  /// The commands of a key or a window, and what the notice says about their effect.
  case chosen([Command], explanation: String? = nil)
  /// The commands of one line; a single one may run for long, and can be interrupted.
  case typed([Command])
  /// An entry of the What if menu.
  case question(PlannedQuestion)
  case setUp(LogSetUp)
  /// The question for which this session has just been opened; it may have no commands.
  case opening(PlannedQuestion, announcement: String)

  var commands: [Command] {
    switch self {
    case .chosen(let commands, _), .typed(let commands): commands
    case .question(let plan), .opening(let plan, _): plan.commands
    case .setUp(let setUp): setUp.commands
    }
  }

  var isTyped: Bool { if case .typed = self { true } else { false } }

  /// The one `advance` or `end-view` that it consists of, whose deliveries are yet to be worked out.
  var commandToPlan: Command? {
    switch self {
    case .setUp, .opening: nil
    case .chosen, .typed, .question:
      commands.count == 1 && commands[0].isPlanned ? commands[0] : nil
    }
  }
}

/// A user's command that has begun, with what must be known of the state before it.
struct StartedCommand: Sendable {
  let input: UserCommand
  let start: WorkStart
  /// What the commands do, in words; nil if they only let time pass.
  let summary: String?
  let warning: String?
  /// An explanation or a hint, which a warning replaces.
  let remark: String?
}
