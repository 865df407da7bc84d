internal import Evidence
internal import Language
internal import PBFT
internal import PromptLanguage
internal import Scenarios
internal import Simulation

/// Works out what choosing an item does, by trying it on a copy of the simulation.
extension MenuItem {
  struct Plan: Sendable {
    var question: PlannedQuestion = PlannedQuestion()
    /// What the event loop must do; `.none` if the question is asked in this session.
    var effect: UpdateEffect = .none
    /// The line for the prompt that opens the other session.
    var opening: String?
    /// What the menu offers to do besides; nil if nothing is needed.
    var setUp: String?
    /// When the later faults of a schedule happen.
    var timing: String?
    var problem: String?

    var commands: [Command] { question.commands }
    var lines: [String] { [opening].compactMap(\.self) + commands.map(\.text) }
  }

  static let noEffectRemark: String = "no effect here: a trial run has the same messages without it"

  func plan(in state: some SharedState) -> Plan {
    if let refusal { return Plan(problem: refusal) }
    let current: Configuration = state.world.configuration
    switch effect {
    case .toggle, .action: return Plan()
    case .open(let path): return Plan(effect: .open(path), opening: FileCommand.open(path).text)
    case .setting(let setting, let value):
      return plan(["\(setting.keyword)=\(value)"], on: current, about: [setting], then: [])
    case .cluster(let cluster, let commands):
      return plan([], on: cluster, about: cluster.changedSettings(since: current), then: commands)
    case .commands, .messages, .schedule:
      // A set-up or a trial would solve part of an exercise.
      var plan: Plan = state.isInGradedExercise ? plan(with: nil, state) : planWithSetUp(state)
      // With logs that were set up by hand, the user's next steps decide what a fault does.
      let isPredictable: Bool = !state.isInGradedExercise && !state.history.hasLogsSetUpByHand
      let isIdle: Bool =
        isPredictable && plan.problem == nil && lateStartReason == nil
        && Self.changesNothing(plan.question, in: state.world)
      plan.question.remark =
        isIdle ? Self.noEffectRemark : lateStartReason.map { "starts later: \($0)" }
      return plan
    }
  }

  private func planWithSetUp(_ state: some SharedState) -> Plan {
    let world: World = state.world
    if hasTiming {
      var timed: Plan = plan(with: situation, state)
      timed.setUp = situation?.title(in: world) ?? "none; it happens now"
      return timed
    }
    let situation: Situation? = neededSituation(in: world)
    var bare: Plan = plan(with: nil, state)
    var full: Plan = bare
    if situation != nil, prominence == .featureOff, case .rule(let rule, _)? = commands.first,
      let feature = rule.requiredSettingsText
    {
      full = plan(
        [feature, "without=\(rule.name)"], on: world.configuration, about: [.without], then: [])
    } else if let situation {
      full = plan(with: situation, state)
      guard full.commands != bare.commands, full.problem == nil else { return bare }
      full.setUp = situation.title(in: world)
    } else if let demoPath {
      full = Plan(
        effect: .askInNewSession(.demo(path: demoPath, QuestionPart(title, titleKind))),
        opening: FileCommand.open(demoPath).text, setUp: "open the rule's demo")
    }
    bare.setUp = full.setUp
    return acceptsSetUp ? full : bare
  }

  private func plan(with situation: Situation?, _ state: some SharedState) -> Plan {
    var script: CommandScript = CommandScript(state.world)
    var problem: String?
    var timings: [String] = []
    do throws(CommandError) {
      timings = try add(to: &script, with: situation, countsCommands: state.isInGradedExercise)
    } catch { problem = error.description }
    if state.hasUnsolvedExercise,
      let assignment = state.lesson?.assignmentProgress?.attempt.assignment
    {
      problem = script.commands.lazy.compactMap(assignment.rejectionReason).first ?? problem
    }
    if script.commands.isEmpty { problem = "this needs its set-up" }
    return Plan(
      question: script.question(questionParts(in: state.world)),
      timing: timings.isEmpty ? nil : timings.joined(separator: " "),
      problem: script.error?.description ?? problem)
  }

  func neededSituation(in world: World) -> Situation? {
    if case .messages(let fault) = effect { fault.situation(in: world) } else { situation }
  }

  /// Adds the item's commands to a script, and returns the sentences on the timing of a schedule.
  @discardableResult
  func add(to script: inout CommandScript, with situation: Situation?, countsCommands: Bool)
    throws(CommandError) -> [String]
  {
    switch effect {
    case .schedule(let schedule): return try schedule.add(to: &script, withSetUps: !countsCommands)
    case .messages(let fault):
      guard fault.add(to: &script, with: situation, countsCommands: countsCommands) else {
        throw CommandError("no such message is about to be sent")
      }
    default: script.ask(commands, in: situation)
    }
    return []
  }

  /// Plans a new cluster, without the set-up if that does not fit the settings.
  private func plan(
    _ assignments: [String], on base: Configuration, about settings: [Setting],
    then commands: [Command]
  ) -> Plan {
    func plan(_ others: [String], _ situation: Situation?) -> Plan {
      let text: String = (assignments + others).joined(separator: " ")
      do throws(LanguageError) {
        let cluster: Configuration =
          text.isEmpty ? base : try Configuration(parsing: text, base: base)
        var script: CommandScript = CommandScript(Self.newWorld(cluster))
        script.ask(commands, in: situation)
        var question: PlannedQuestion = script.question(
          questionParts(for: cluster, settings, commands))
        question.settings = settings
        if Self.changesNothing(question, in: cluster) { question.remark = Self.noEffectRemark }
        return Plan(
          question: question, effect: .askInNewSession(.cluster(cluster, question)),
          opening: assignments.isEmpty ? PromptCommand.file(.world(cluster)).text : "set \(text)",
          problem: script.error?.description)
      } catch { return Plan(problem: error.message) }
    }
    guard let situation else { return plan([], nil) }
    let others: [String] = Situation.otherSettings(for: settings, in: base)
    let full: Plan = plan(others, situation)
    if full.problem != nil, case let bare = plan([], nil) {
      return bare.problem == nil ? bare : full
    }
    var chosen: Plan = acceptsSetUp ? full : plan([], nil)
    if !full.commands.isEmpty || !others.isEmpty {
      chosen.setUp = (others + [situation.title(in: Self.newWorld(base))]).joined(separator: ", ")
    }
    return chosen
  }

  private static func newWorld(_ configuration: Configuration) -> World {
    var ideal: Configuration = configuration
    ideal.scheme = .ideal
    var world: World = World(ideal)
    _ = try? world.perform(NewSession.firstRequest)
    return world
  }

  private static func changesNothing(_ question: PlannedQuestion, in world: World) -> Bool {
    guard !question.ownIndices.isEmpty else { return false }
    let client: ClientID? = question.ownCommands.compactMap(\.affectedClient).first
    // The outcome sends a request too, if none is waiting.
    let request: [Command] =
      world.hasWaitingRequest(of: client) && question.setUp.isEmpty
      ? [] : world.newRequests(of: [client ?? world.clients[0].id])
    return EffectTrial(question.commands + request, in: world).matches(
      EffectTrial(question.setUp + request, in: world), within: world.trialStepLimit)
  }

  private static func changesNothing(_ question: PlannedQuestion, in cluster: Configuration) -> Bool
  {
    guard let defaults = cluster.resetting(question.settings) else { return false }
    let world: World = newWorld(cluster)
    return EffectTrial(question.commands, in: world).matches(
      EffectTrial(question.commands, in: newWorld(defaults)), within: world.trialStepLimit)
  }
}

extension History {
  /// Whether the user has delivered messages by hand, and no event has run since.
  var hasLogsSetUpByHand: Bool {
    for step in (0..<step).reversed() {
      switch recordedAction(after: step) {
      case .command(let command) where command.deliversByHand: return true
      case .command, .wait, .skipped: continue
      case .steps, nil: return false
      }
    }
    return false
  }
}
