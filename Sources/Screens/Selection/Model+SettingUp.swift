internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

extension SharedState {
  /// The sequence number of the selected replica's cell in the log grid, if a cell is selected.
  var selectedCell: SequenceNumber? {
    cursor.tab == .cluster && cursor.focus == .replicas && cursor.client == nil
      ? cursor.sequence : nil
  }
}

/// Sets up a situation on the log grid, and changes the view in it.
extension Model {
  var limitedAssignment: Assignment? {
    guard let attempt = lesson?.assignmentProgress?.attempt, !attempt.isSolved else { return nil }
    return attempt.assignment.hasLimits ? attempt.assignment : nil
  }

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
  mutating func actOnCell(_ action: Action) -> Bool {
    guard let n = selectedCell, [.deliver, .deliverAllCopies, .drop].contains(action) else {
      return false
    }
    if !world.supports(.certificates) {
      showError("cells can be set up only in PBFT; press ↓ to select a message")
    } else if limitedAssignment != nil {
      showError("cells cannot be set up in this task; press ↓ to select a message")
    } else if action == .drop {
      toggleHolding(n)
    } else {
      advance(n, at: action == .deliver ? replica : nil)
    }
    return true
  }

  /// In a whole column (nil), the replicas that are furthest behind move first, unless they cannot.
  private mutating func advance(_ n: SequenceNumber, at id: ReplicaID?) {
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
      return performPlanned(.advance(id, possible ?? phases.last ?? .executed, n))
    }
    do throws(CommandError) {
      let commands: [Command] = try world.commandsToStabilise(n, at: unstable)
      setUp(commands, ["Checkpoint \(n.number) is stable at \(EventFormatter.list(unstable))."])
    } catch { showError(error.description) }
  }

  private mutating func toggleHolding(_ n: SequenceNumber) {
    let commands: [Command] = world.commandsToToggleHolding(n, from: replica)
    let messages: String =
      "The messages for \(n.label) in view \(world.summary(of: replica).view.name)"
    let sentence: String =
      world.isHoldingBack(n, from: replica)
      ? "\(messages) can reach \(replica) again." : "\(messages) are held back from \(replica)."
    setUp(commands, [sentence])
  }

  /// Performs `advance` or `end-view`, or shows why that is impossible.
  mutating func performPlanned(_ command: Command) {
    if let reason = limitedAssignment?.rejectionReason(for: command) { return showError(reason) }
    do throws(CommandError) {
      switch command {
      case .advance(let id, let phase, let n):
        let plan: AdvancePlan = try world.planAdvance(of: id, to: phase, n)
        guard !plan.commands.isEmpty else {
          return showNotice(
            "\(id?.description ?? "every replica") has already \(phase.name) \(n.label)")
        }
        setUp(plan.commands, as: command, plan.sentences(phase, n), following: n)
      case .endView:
        let plan: EndViewPlan = try EndViewPlan(world)
        guard setUp(plan.commands, as: command, plan.sentences, asking: world.endViewQuestion)
        else {
          return
        }
        (cursor.tab, display.isZoomed) = (.viewChange, false)
        cursor.select(plan.replicas[0])
        tabs[ViewChangeTab.self].showLatestViewChange()
      default: begin(typed: PendingWork(command, in: history))
      }
    } catch {
      if !offerMoreClients(for: command) { showError(error.description) }
    }
  }

  /// Goes back to where the new primary still had the choice, and starts its view in another way.
  mutating func play(_ plan: ChoicePlan, asking words: String) {
    history.seek(plan.step)
    guard setUp(plan.commands, [words + "."], asking: words) else { return }
    noteUserAction(named: words)
    // The deliveries are of no interest, and their notice would take a row from the fates.
    notice = nil
  }

  /// Gives commands as a question of their own, so that taking it back leaves earlier ones in place.
  @discardableResult
  private mutating func setUp(
    _ commands: [Command], as name: Command? = nil, _ sentences: [String],
    following n: SequenceNumber? = nil, asking words: String? = nil
  ) -> Bool {
    let work: PendingWork = PendingWork(commands[0], in: history)
    let plan: PlannedQuestion = PlannedQuestion(
      parts: words.map { [QuestionPart($0, .clause)] } ?? [], commands: commands,
      ownIndices: Set(commands.indices))
    guard var question = perform(plan) else { return false }
    question.isTakenBackWhole = true
    history.store(question)
    playback.undoLog.record(from: question.start, in: history)
    leaveTour(unlessItExpects: commands[0])
    returnToTab()
    isRunning = false
    noteUserAction()
    let more: String = commands.count > 1 ? "; and \(commands.count - 1) more" : ""
    showCommandNotice(
      name?.text ?? commands[0].text + more, display.isPlainMode ? sentences[0] : nil, work)
    presentation.show(
      ShownRound(step: history.step, sentences: sentences, sequence: n), in: history)
    return true
  }
}
