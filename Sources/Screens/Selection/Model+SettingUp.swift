internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

extension SharedState {
  var limitedAssignment: Assignment? {
    guard let attempt = lesson?.assignmentProgress?.attempt, !attempt.isSolved else { return nil }
    return attempt.assignment.hasLimits ? attempt.assignment : nil
  }

  /// The sequence number of the selected replica's cell in the log grid, if a cell is selected.
  var selectedCell: SequenceNumber? {
    cursor.tab == .cluster && cursor.focus == .replicas && cursor.client == nil
      ? cursor.sequence : nil
  }
}

/// Sets up a situation on the log grid, and changes the view in it.
extension Model {
  /// The actions on the selected cell, whose commands are worked out only when they are performed.
  var cellActions: [OfferedAction] {
    guard let n = selectedCell, world.supports(.certificates), limitedAssignment == nil else {
      return []
    }
    let isHeld: Bool = world.isHoldingBack(n, from: replica)
    return [
      OfferedAction(
        action: .deliver,
        title: world.hasUnstableCheckpoint(n, at: replica)
          ? "Make checkpoint \(n.number) stable"
          : "Advance \(n.label) to \(world.nextPhase(of: n, at: replica).name)",
        hint: "advance"),
      OfferedAction(
        action: .deliverAllCopies, title: "Advance \(n.label) at all replicas", hint: "all"),
      OfferedAction(
        action: .drop, title: "\(isHeld ? "Release" : "Hold back") its messages for \(n.label)",
        hint: isHeld ? "release" : "hold"),
      .endViewAction,
    ]
  }

  /// Returns false if no cell is selected, or the action is not one on a cell.
  mutating func actOnCell(_ action: Action) throws(InputRefusal) -> Bool {
    guard let n = selectedCell, [.deliver, .deliverAllCopies, .drop].contains(action) else {
      return false
    }
    if !world.supports(.certificates) {
      throw InputRefusal("cells can be set up only in PBFT; press ↓ to select a message")
    } else if limitedAssignment != nil {
      throw InputRefusal("cells cannot be set up in this task; press ↓ to select a message")
    } else if action == .drop {
      try toggleHolding(n)
    } else {
      try advance(n, at: action == .deliver ? replica : nil)
    }
    return true
  }

  /// In a whole column (nil), the replicas that are furthest behind move first, unless they cannot.
  private mutating func advance(_ n: SequenceNumber, at id: ReplicaID?) throws(InputRefusal) {
    let ids: [ReplicaID] =
      id.map { [$0] }
      ?? world.members.replicas.filter { !world.isCrashed($0) && !world.isHoldingBack(n, from: $0) }
    let phases: [Milestone] = ids.filter { world.lastExecuted(of: $0) < n }
      .map { world.nextPhase(of: n, at: $0) }.uniqued().sorted()
    let possible: Milestone? = phases.first {
      world.validationError(for: .advance(id, $0, n)) == nil
    }
    let unstable: [ReplicaID] = ids.filter { world.hasUnstableCheckpoint(n, at: $0) }
    guard possible == nil, !unstable.isEmpty else {
      return try give(.chosen([.advance(id, possible ?? phases.last ?? .executed, n)]))
    }
    let commands: [Command]
    do throws(CommandError) { commands = try world.commandsToStabilise(n, at: unstable) } catch {
      throw InputRefusal(error)
    }
    let sentence = "Checkpoint \(n.number) is stable at \(unstable.joinedAsList())."
    try give(.setUp(LogSetUp(commands: commands, sentences: [sentence])))
  }

  /// Delivers those messages of a round that are not held back, and sums it up in the bold line.
  mutating func deliverRound(_ links: LinkPattern) throws(InputRefusal) {
    // A pattern would be matched against all messages again for each delivery.
    let commands: [Command] = world.inFlightMessages(matching: links, for: .hold).map {
      .deliver(.number($0.id))
    }
    let sentence: String =
      "The \(links.filter.kind?.pluralName ?? "messages") in flight are delivered."
    let setUp = LogSetUp(
      commands: commands, sentences: [sentence], name: .each(.deliver, links), isFollowUp: true)
    let stepBefore: Int = history.step
    try give(.setUp(setUp))
    if let round = ShownRound(lastSince: stepBefore, in: history) {
      presentation.show(round, in: history)
    }
  }

  private mutating func toggleHolding(_ n: SequenceNumber) throws(InputRefusal) {
    let commands: [Command] = world.commandsToToggleHolding(n, from: replica)
    let messages: String =
      "The messages for \(n.label) in view \(world.summary(of: replica).view.name)"
    let sentence: String =
      world.isHoldingBack(n, from: replica)
      ? "\(messages) can reach \(replica) again." : "\(messages) are held back from \(replica)."
    try give(.setUp(LogSetUp(commands: commands, sentences: [sentence])))
  }

  /// Works out the deliveries of `advance` or `end-view`, and gives them.
  ///
  /// Returns false for any other command, which the simulation performs as it is.
  mutating func setUpLogs(for command: Command) throws(InputRefusal) -> Bool {
    guard command.isPlanned else { return false }
    if let reason = limitedAssignment?.rejectionReason(for: command) { throw InputRefusal(reason) }
    switch command {
    case .advance(let id, let phase, let n): try advance(n, to: phase, at: id)
    case .endView: try endView()
    default: return false
    }
    return true
  }

  private mutating func advance(_ n: SequenceNumber, to phase: Milestone, at id: ReplicaID?)
    throws(InputRefusal)
  {
    let command = Command.advance(id, phase, n)
    let plan: AdvancePlan
    do throws(CommandError) { plan = try world.planAdvance(of: id, to: phase, n) } catch {
      if offerMoreClients(for: command) { return }
      throw InputRefusal(error)
    }
    guard !plan.commands.isEmpty else {
      return showEcho(
        "\(id?.description ?? "every replica") has already \(phase.name) \(n.label)")
    }
    let setUp = LogSetUp(
      commands: plan.commands, sentences: plan.sentences(phase, n), name: command, sequence: n)
    try give(.setUp(setUp))
  }

  private mutating func endView() throws(InputRefusal) {
    let plan: EndViewPlan
    do throws(CommandError) { plan = try EndViewPlan(world) } catch {
      if offerMoreClients(for: .endView) { return }
      throw InputRefusal(error)
    }
    let setUp = LogSetUp(
      commands: plan.commands, sentences: plan.sentences, name: .endView,
      words: world.endViewQuestion)
    try give(.setUp(setUp))
    display.isZoomed = false
    cursor.tab = .viewChange
    cursor.select(plan.replicas[0])
    tabs[ViewChangeTab.self].showLatestViewChange()
  }
}
