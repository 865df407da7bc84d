internal import Explanations
internal import Search
internal import Language
internal import PBFT
internal import Simulation

/// Puts the sentences about an attack in order.
extension AttackSentences {
  /// Describes the cluster at the start of the attack.
  var setting: String {
    let start: World = replay.start
    let view: View = start.highestViews.requested
    let pending: [String] = start.clients.flatMap(\.unansweredRequests).map {
      "\($0.client)'s request \(label(of: $0))"
    }
    return
      "\(start.protocolName) runs on \(start.cluster.replicaCount) replicas (f = \(start.cluster.faultsTolerated)), "
      + "and \(start.settings.primary(of: view)) is the \(formatter.terms.primary) of \(formatter.label(view))"
      + ((1...3).contains(pending.count)
        ? "; \(pending.joinedAsList()) \(agreeing("are", with: pending.count)) pending." : ".")
  }

  /// Describes the moves and their effects in chronological order.
  func movesAndEffects(of attack: Attack) -> [EffectDescription] {
    let clauses: [EffectDescription] = Self.groupedStepRanges(of: attack.steps).flatMap {
      range -> [EffectDescription] in
      let moveSteps: [Step] = range.filter { attack.steps[$0].attackerMoveID != nil }.map {
        replay.steps[$0]
      }
      guard let last = moveSteps.last else {
        return effectDescriptions(of: replay.steps[range].flatMap(\.events)).sorted {
          $0.step < $1.step
        }
      }
      // A timeout or a delivery can have effects at once.
      let starts: [ViewStart] = viewStarts.filter { start in
        moveSteps.contains { $0.endStep == start.step }
      }
      return [(describeMove(moveSteps), last.endStep)]
        + starts.map { (description(of: $0), last.endStep) }
        + executionDescriptions(in: moveSteps.flatMap(\.events)).map { ($0.text, last.endStep) }
    }
    return clauses.enumerated().map { index, clause in
      let count: Int = clauses[..<index].count { $0.text == clause.text }
      return (
        clause.text
          + (count == 0 ? "" : count == 1 ? " again" : " again (\(count + 1) times in all)"),
        clause.step
      )
    }
  }

  /// Returns the last clauses, which say that the goal is reached.
  func ending(after clauses: [EffectDescription]) -> [String] {
    if let violation, violation.invariant == .agreement {
      if Set(violation.witnesses.map(\.replica)).count == 1 {
        let requests: String = violation.witnesses.compactMap(\.digest).map(name).joinedAsList()
        return [
          "agreement is violated: \(violation.witnesses[0].replica) has executed both \(requests) at \(violation.sequence.label)"
        ]
      }
      let executions: [String] = violation.witnesses.map {
        "\($0.digest.map(name) ?? "nothing") at \($0.replica)"
      }
      return [
        "agreement is violated: \(violation.sequence.label) is \(executions.joined(separator: ", but "))"
      ]
    }
    if let violation, violation.invariant == .clientAgrees, goal.concernsClients,
      let request = violation.request
    {
      // An earlier sentence has said what the client accepted.
      return [
        "the invariant \(violation.invariant.name) is violated for \(request): "
          + formatter.wrongResultEvidence(for: violation)
      ]
    }
    if let violation {
      return ["the invariant " + formatter.sentence(violation)]
    }
    var opening: String = "now"
    if case .runUntil = replay.steps.last?.command, clauses.last?.step != world.step,
      waitingClientDescriptions.isEmpty
    {
      opening = Narrator(world).clauses(replay.events(at: world.step))[0] + ". Now"
    }
    return waitingClientDescriptions + ["\(opening) `\(goal.text)` is true"]
  }

  /// Numbers the clauses, and ties each to the command during which it happens.
  func numberedNotes(_ clauses: [EffectDescription], ending: [String]) -> [BranchBuilder.StepNote] {
    (clauses + ending.map { ($0, world.step + 1) }).enumerated().map { index, clause in
      let command: Int =
        replay.steps.firstIndex { $0.endStep >= clause.step } ?? replay.steps.count - 1
      return BranchBuilder.StepNote(
        "\(index + 1). \(world.asSentence(clause.text))", commandIndex: command,
        offset: clause.step - replay.steps[command].before.step)
    }
  }

  /// Groups an attack's steps so that each group can be described as a unit.
  ///
  /// A group is one attacker action, or the wait between two actions. A repeated request forms a
  /// single group, including the waits between repetitions.
  private static func groupedStepRanges(of steps: [Attack.Step]) -> [Range<Int>] {
    var ranges: [Range<Int>] = []
    for (index, step) in steps.enumerated() {
      if let last = ranges.last, steps[last.lowerBound].attackerMoveID == step.attackerMoveID {
        ranges[ranges.count - 1] = last.lowerBound..<index + 1
      } else if ranges.count > 1, steps[index - 1].attackerMoveID == nil,
        steps[ranges[ranges.count - 2].lowerBound].command == step.command,
        case .request = step.command
      {
        ranges.removeLast()
        ranges[ranges.count - 1] = ranges[ranges.count - 1].lowerBound..<index + 1
      } else {
        ranges.append(index..<index + 1)
      }
    }
    return ranges
  }
}
