internal import Evidence
internal import Language
internal import PBFT
internal import Scenarios
package import Simulation

/// Works out what choosing an item does, by trying it on a copy of the simulation.
extension MenuItem {
  /// Where a question is asked.
  package enum Destination: Hashable, Sendable {
    case thisSession
    case file(path: String)
    case newSession(NewSession)
  }

  package struct Plan: Sendable {
    package var question: PlannedQuestion = PlannedQuestion()
    package var destination: Destination = .thisSession
    /// The line for the prompt that opens the other session.
    package var opening: String?
    /// What the menu offers to do besides; nil if nothing is needed.
    package var setUp: String?
    /// When the later faults of a schedule happen.
    package var timing: String?
    package var problem: String?

    package var commands: [Command] { question.commands }
    package var lines: [String] { [opening].compactMap(\.self) + commands.map(\.text) }

    /// The lines in short.
    package var summary: String {
      [opening ?? "", commands.summary].filter { !$0.isEmpty }.joined(separator: "; ")
    }
  }

  static let noEffectRemark: String = "no effect here: a trial run has the same messages without it"

  package func plan(in context: QuestionContext) -> Plan {
    if let refusal { return Plan(problem: refusal) }
    if let newCluster, !isSetting { return plan(inNewCluster: newCluster) }
    let current: Configuration = context.world.configuration
    switch effect {
    case .toggle, .action: return Plan()
    case .open(let path):
      return Plan(destination: .file(path: path), opening: FileCommand.open(path).text)
    case .setting(let setting, let value):
      let others = newCluster.map { [$0.assignments] } ?? []
      return plan(
        others + ["\(setting.keyword)=\(value)"], on: current,
        about: (newCluster?.settings ?? []) + [setting])
    case .commands, .messages, .schedule:
      // A set-up or a trial would solve part of an exercise.
      var plan: Plan = context.countsCommands ? plan(with: nil, context) : planWithSetUp(context)
      // With logs that were set up by hand, the user's next steps decide what a fault does.
      let isPredictable: Bool = !context.countsCommands && !context.hasLogsSetUpByHand
      let isIdle: Bool =
        isPredictable && plan.problem == nil && lateStartReason == nil
        && Self.changesNothing(plan.question, in: context.world)
      if isIdle { plan.question.remark = Self.noEffectRemark }
      if let lateStartReason { plan.question.remark = "starts later: \(lateStartReason)" }
      return plan
    }
  }

  /// Returns whether the item is something to do in the open exercise, and within its limits.
  package func suitsTask(in context: QuestionContext) -> Bool {
    switch effect {
    case .setting: false
    case .action(.toggleLoad): context.objection(to: [.load(every: .milliseconds(300))]) == nil
    case .action, .open, .toggle: true
    case .commands, .messages, .schedule: newCluster == nil && plan(in: context).problem == nil
    }
  }

  private func plan(inNewCluster other: OtherCluster) -> Plan {
    var item = self
    item.newCluster = nil
    // A rule's demo, or a cluster with the rule's feature, would not have this size.
    item.demoPath = nil
    item.prominence = .ordinary
    var plan = item.plan(in: QuestionContext(newCluster: other.configuration))
    plan.question.parts.insert(other.questionPart, at: 0)
    plan.question.settings = other.settings
    plan.destination = .newSession(.cluster(other.configuration, plan.question))
    plan.opening = "set \(other.assignments)"
    return plan
  }

  private func planWithSetUp(_ context: QuestionContext) -> Plan {
    let world: World = context.world
    if hasTiming {
      var timed: Plan = plan(with: situation, context)
      timed.setUp = situation?.title(in: world) ?? "none"
      return timed
    }
    let situation: Situation? = neededSituation(in: world)
    var bare: Plan = plan(with: nil, context)
    var full: Plan = bare
    if situation != nil, !isTimed, prominence == .featureOff,
      case .rule(let rule, _)? = commands.first,
      let feature = rule.requiredSettingsText
    {
      full = plan(
        [feature, "without=\(rule.name)"], on: world.configuration, about: [.without])
    } else if let situation {
      full = plan(with: situation, context)
      let isUseful = full.commands != bare.commands && full.problem == nil
      let lacksMoment = namesMoment(situation) && full.problem != nil
      guard isUseful || lacksMoment else { return bare }
      full.setUp = situation.title(in: world)
    } else if let demoPath, !isTimed {
      let question = PlannedQuestion(parts: [QuestionPart(title, titleKind)])
      full = Plan(
        destination: .newSession(.demo(path: demoPath, question)),
        opening: FileCommand.open(demoPath).text, setUp: "open the rule's demo")
    }
    bare.setUp = full.setUp
    return acceptsSetUp ? full : bare
  }

  private func plan(with situation: Situation?, _ context: QuestionContext) -> Plan {
    var script: CommandScript = CommandScript(context.world)
    var problem: String?
    var timings: [String] = []
    do throws(CommandError) {
      timings = try add(to: &script, with: situation, in: context)
    } catch { problem = error.description }
    problem = context.objection(to: script.commands) ?? problem
    if script.commands.isEmpty, problem == nil { problem = "this needs its set-up" }
    return Plan(
      question: script.question(questionParts(in: onset(in: context))),
      timing: timings.isEmpty ? nil : timings.joined(separator: " "),
      problem: script.error?.description ?? problem)
  }

  /// Returns the state in which the fault begins, on which its words may depend.
  private func onset(in context: QuestionContext) -> World {
    let finder = MomentFinder(context.world, in: context)
    return moment.flatMap { try? finder.find($0.moment).world } ?? context.world
  }

  func neededSituation(in world: World) -> Situation? {
    guard !isActive else { return nil }
    let usual =
      if case .messages(let fault) = effect { fault.situation(in: world) } else { situation }
    return moment == nil ? usual : usual?.atMoment
  }

  /// Adds the item's commands to a script, and returns the sentences on the timing of a schedule.
  private func add(
    to script: inout CommandScript, with situation: Situation?, in context: QuestionContext
  )
    throws(CommandError) -> [String]
  {
    if case .schedule(var schedule) = effect {
      return try schedule.add(to: &script, withSetUps: !context.countsCommands, in: context)
    }
    guard isTimed else {
      try addFault(to: &script, with: situation, in: context)
      return []
    }
    var schedule = FaultSchedule(parts: [FaultSchedule.Part(item: self)])
    return try schedule.add(to: &script, withSetUps: situation != nil, in: context)
  }

  /// Adds the commands that begin the fault now, or that change or repair the one in force.
  func addFault(
    to script: inout CommandScript, with situation: Situation?, in context: QuestionContext
  )
    throws(CommandError)
  {
    guard let old = active?.fault else {
      return try addNewFault(to: &script, with: situation, in: context)
    }
    guard !repairsActiveFault(in: script.world) else { return script.repair([old], isAsked: true) }
    // A new delay on the same links replaces the old one, but a crash of another replica does not.
    var replaced = script
    try addNewFault(to: &replaced, with: nil, in: context)
    if replaced.error == nil, !replaced.world.faultsInForce.contains(where: { $0.command == old }) {
      script = replaced
      return
    }
    script.repair([old])
    try addNewFault(to: &script, with: nil, in: context)
  }

  private func addNewFault(
    to script: inout CommandScript, with situation: Situation?, in context: QuestionContext
  )
    throws(CommandError)
  {
    guard case .messages(let fault) = effect else {
      return try addCommands(to: &script, with: situation)
    }
    guard fault.add(to: &script, with: situation, in: context) else {
      throw CommandError("no such message is about to be sent")
    }
  }

  /// - Throws: `CommandError` if the line names a moment that its set-up does not reach.
  private func addCommands(to script: inout CommandScript, with situation: Situation?)
    throws(CommandError)
  {
    let earlierCount = script.missingStages.count
    script.ask(commands, in: situation)
    guard let situation, namesMoment(situation),
      let reason = script.missingStages.dropFirst(earlierCount).first
    else { return }
    throw CommandError(reason, help: "choose another moment, or first repair a fault")
  }

  /// Returns whether the words or the field "Set-up" promise that the fault begins in this situation.
  private func namesMoment(_ situation: Situation) -> Bool {
    situation.isMoment && (hasTiming || hasOwnMoment)
  }

  /// Plans a new cluster, without the set-up if that does not fit the settings.
  private func plan(_ assignments: [String], on base: Configuration, about settings: [Setting])
    -> Plan
  {
    func plan(_ others: [String], _ situation: Situation?) -> Plan {
      let text: String = (assignments + others).joined(separator: " ")
      do throws(LanguageError) {
        let cluster: Configuration = try Configuration(parsing: text, base: base)
        var script: CommandScript = CommandScript(World(forQuestionIn: cluster))
        script.ask([], in: situation)
        let earlier = newCluster.map { [$0.questionPart] } ?? []
        var question: PlannedQuestion = script.question(earlier + [QuestionPart(title, titleKind)])
        question.settings = settings
        if Self.changesNothing(question, in: cluster) { question.remark = Self.noEffectRemark }
        return Plan(
          question: question, destination: .newSession(.cluster(cluster, question)),
          opening: "set \(text)",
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
      chosen.setUp = (others + [situation.title(in: World(forQuestionIn: base))]).joined(
        separator: ", ")
    }
    return chosen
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
    let world: World = World(forQuestionIn: cluster)
    return EffectTrial(question.commands, in: world).matches(
      EffectTrial(question.commands, in: World(forQuestionIn: defaults)),
      within: world.trialStepLimit)
  }
}
