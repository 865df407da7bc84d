internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Says how the disabled rules would have stopped an attack.
extension AttackSentences {
  /// Names a disabled rule and states it.
  func statement(of rule: Rule) -> String {
    "The attack needs the rule \(rule.name) (\(rule.source(in: formatter.protocol).inlineText)) to be disabled: "
      + "\"\(rule.sentence(under: world.settings))\""
  }

  /// Says what the rules would have done at the first step at which they matter.
  ///
  /// `followsItsStep` is true if the previous sentence describes what happens there without them.
  func description(
    of difference: ControlRun.Difference, in control: ControlRun, followsItsStep: Bool
  ) -> String {
    let (rules, node): (String, String) = (
      subject(of: control), difference.node?.description ?? "the cluster"
    )
    let matter: String = agreeing("matter", with: control.rules.count)
    let claim: String =
      control.startsLate ? "\(rules) \(matter) to the attack" : "\(rules) first \(matter)"
    let opening: String = followsItsStep ? "this is where \(claim):" : claim
    let moment: [String] = [
      namesSteps ? "at step \(difference.step)" : nil, trigger(of: difference),
    ].compactMap(\.self)
    return
      "\(opening) \(moment.isEmpty ? "now" : moment.joined(separator: ", ")). With \(rules), \(node) would "
      + alternative(at: difference, in: control)
  }

  /// Says what a node would do with the rules, and why, as in `reject it: R0 is the primary`.
  private func alternative(at difference: ControlRun.Difference, in control: ControlRun) -> String {
    let votes: String? = missingVotes(in: difference, of: control)
    let reason: String =
      (decisiveResult(in: difference, of: control.rules).map(formatter.reason) ?? votes).map {
        ": \($0)"
      } ?? ""
    switch (difference.preventedActions.first, difference.addedActions.first) {
    case (let prevented, .decline(let verdict)?):
      guard let prevented, let votes else { return phrase(.decline(verdict)) + reason }
      return
        "\(phrase(.decline(verdict)))\(reason). So it could not \(phrase(prevented)), as \(votes)"
    case (.forget(let loss)?, _):

      let others: [ReplicaID] = replay.events.compactMap { event in
        event.step > difference.step && event.restartedReplica != nil
          && replay.events(at: event.step).comparedActions.contains(.forget(loss))
          ? event.restartedReplica : nil
      }
      return "continue where it stopped. Without the rule, \(formatter.reason(loss))"
        + (others.isEmpty ? "" : "; the same happens later to \(others.allNames)")
    case (.send?, _) where difference.isRestartFromDisk: return "continue where it stopped"
    case (.decline?, let added), (nil, let added):
      return (added.map(phrase) ?? "accept it") + reason
    case (let prevented?, let added?) where prevented.rank == added.rank:
      return "\(phrase(added)) instead\(reason)"
    case (let prevented?, _): return "not \(phrase(prevented))\(reason)"
    }
  }

  func subject(of control: ControlRun) -> String {
    "the " + noun("rule", for: control.rules.count)
  }

  private func trigger(of difference: ControlRun.Difference) -> String? {
    for event in difference.attackEvents {
      switch event.kind.unwrappingTwin {
      case .receive(_, let message, let from, let to, _):
        return "when \(to) receives \(Narrator(world).name(message, sentBy: from)) from \(from)"
      case .timerFired(let node, _): return "when \(node) times out"
      case .restart(let replica), .fault(.restartEmpty(let replica)):
        return "when \(replica) restarts"
      default: break
      }
    }
    return nil
  }

  /// Returns the check that makes the node act differently when the rules are enabled.
  private func decisiveResult(in difference: ControlRun.Difference, of rules: [Rule]) -> RuleResult?
  {
    let unchanged: [RuleResult] = difference.attackEvents.compactMap(\.kind.ruleOutcome?.result)
    let results: [RuleResult] = difference.controlEvents.compactMap(\.kind.ruleOutcome?.result)
      .filter { !unchanged.contains($0) }
    if case .decline(let verdict)? = difference.addedActions.first {
      return results.first { $0.verdict == verdict }
    }
    return results.last { rules.contains($0.rule) && $0.verdict != .accepted }
      ?? results.first { $0.values[.have] ?? 0 < $0.values[.need] ?? 0 }
  }

  /// Says how many votes a replica has, if it waits for more when the rules are enabled.
  private func missingVotes(in difference: ControlRun.Difference, of control: ControlRun) -> String?
  {
    guard case .replica(let id)? = difference.node,
      difference.addedActions.allSatisfy({ if case .decline = $0 { true } else { false } }),
      let action = difference.preventedActions.first
    else { return nil }
    if case .reach(.prePrepared, _, _, _) = action { return nil }
    let state: World = control.replay.world(after: difference.step + control.rules.count)
    let votes: VoteCount? =
      if case .enterView = action { state.viewChangeVotes(at: id) } else {
        action.sequence.flatMap { state.progress(of: $0, at: id).votes }
      }
    guard let votes else { return nil }
    guard votes.receivedCount > 0 else { return "it has no \(votes.kind.rawValue) yet" }
    let lacksOwnVote: Bool =
      votes.kind == .prepareOk || votes.kind == .prepare && state.summary(of: id).isLeader
    return
      "it has only \(votes.receivedCount) of the \(votes.requiredCount) \(votes.kind.pluralName) that it needs"
      + (lacksOwnVote ? "" : ", counting its own")
  }
}
