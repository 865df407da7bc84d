internal import Language
internal import Scenarios
internal import Simulation

/// One line of the What if menu.
struct MenuItem: Hashable, Sendable {
  enum Effect: Hashable, Sendable {
    case commands([Command])
    case messages(MessageFault)
    /// A new cluster with some settings changed, and the commands to give in it.
    case cluster(String, then: [String])
    case open(path: String)
  }

  /// What choosing an item does in one state of the simulation.
  struct Plan: Sendable {
    var commands: [Command] = []
    var effect: UpdateEffect = .none
    /// The same as lines for the prompt.
    var lines: [String] = []
    /// What the menu offers to do besides; nil if nothing is needed.
    var setUp: String?
    var problem: String?
  }

  /// The heading above the item; nil if only a search finds it.
  var group: String?
  let title: String
  /// The command's name or the kind of item, shown at the right.
  let tag: String
  /// More words under which a search finds the item.
  var keywords: String = ""
  var explanation: String
  var effect: Effect
  var situation: Situation?
  /// The scenario that shows why a rule is needed, if no situation does.
  var demoPath: String?
  var acceptsSetUp: Bool = true
  /// Whether the user chooses the situation, among `Situation.timings`.
  var hasTiming: Bool = false
  /// Whether a search ranks the item below others that match as well.
  var isSpecialised: Bool = false
  var isActive: Bool = false
  var lateStartReason: String?

  func text(in world: World) -> String {
    guard case .messages(let fault) = effect else { return title }
    return MessageFault.Field.allCases.map { $0.label + fault.text(of: $0, in: world) }.joined()
  }

  mutating func changeSetUp(by distance: Int) {
    guard hasTiming else { return acceptsSetUp.toggle() }
    let all: [Situation?] = Situation.timings
    situation = all[((all.firstIndex(of: situation) ?? 0) + distance + all.count) % all.count]
  }

  func plan(in state: some SharedState) -> Plan {
    let world: World = state.world
    switch effect {
    case .open(let path): return Plan(effect: .open(path), lines: [FileCommand.open(path).text])
    case .cluster(let settings, let allLines):
      let lines: [String] = acceptsSetUp ? allLines : []
      do throws(LanguageError) {
        let configuration: Configuration = try Configuration(
          parsing: settings, base: world.configuration)
        let commands: [Command] = try lines.map { line throws(LanguageError) in
          try Command(parsing: line, in: Vocabulary(configuration))
        }
        return Plan(
          effect: .askInNewSession(.cluster(configuration, then: commands)),
          lines: ["set \(settings)"] + lines,
          setUp: situation?.title(in: world))
      } catch { return Plan(problem: error.message) }
    case .commands, .messages: break
    }
    var bare: Plan = plan(with: nil, state)
    // Setting a situation up would solve part of an exercise.
    guard !state.isInGradedExercise else { return bare }
    if hasTiming {
      var timed: Plan = situation == nil ? bare : plan(with: situation, state)
      timed.setUp = situation?.title(in: world) ?? "none; it happens now"
      return timed
    }
    var situation: Situation? = situation
    if case .messages(let fault) = effect { situation = fault.situation(in: world) }
    var full: Plan = bare
    if let situation {
      full = plan(with: situation, state)
      if full.commands != bare.commands, full.problem == nil {
        full.setUp = situation.title(in: world)
      } else {
        full = bare
      }
    } else if let demoPath {
      full = Plan(
        effect: .askInNewSession(.endOfDemo(demoPath)), lines: [FileCommand.open(demoPath).text],
        setUp: "open the rule's demo, at its end")
    }
    bare.setUp = full.setUp
    return acceptsSetUp ? full : bare
  }

  private func plan(with situation: Situation?, _ state: some SharedState) -> Plan {
    var script: CommandScript = CommandScript(state.world)
    var problem: String?
    if case .commands(let commands) = effect {
      if let situation { situation.setUp(commands, in: &script) } else { script.add(commands) }
    } else if case .messages(let fault) = effect,
      !fault.add(to: &script, with: situation, countsCommands: state.isInGradedExercise)
    {
      problem = "no such message is about to be sent"
    }
    if state.hasUnsolvedExercise,
      let assignment = state.lesson?.assignmentProgress?.attempt.assignment
    {
      problem = script.commands.lazy.compactMap(assignment.rejectionReason).first ?? problem
    }
    if script.commands.isEmpty { problem = "this needs its set-up" }
    return Plan(
      commands: script.commands, lines: script.commands.map(\.text),
      problem: script.error?.description ?? problem)
  }
}
