package import Evidence
package import Language
internal import PBFT
package import Simulation

/// Answers to `why` queries about the simulation.
extension EventFormatter {
  /// Answers a query with one reason per line, indenting each cause below its effect.
  package func answer(_ query: Query, in world: World) -> [String] {
    guard world.supports(.inspection) else { return [world.pbftOnlyMessage] }
    switch query {
    case .pendingRequests:
      let lines = world.waitingRequests().flatMap(lines)
      return lines.isEmpty ? ["no client is waiting for a result"] : lines
    case .client(let client):
      let lines = world.waitingRequests().filter { $0.request.client == client }.flatMap(lines)
      return lines.isEmpty ? ["\(client) has no outstanding request"] : lines
    case .replicaPhase(let replica, let phase, let n):
      guard replica.index < world.machines.count else { return ["there is no replica \(replica)"] }
      guard let reason = world.whyNot(phase, n, at: replica) else {
        return [
          world.pbftReplica(replica).map { explainReachedPhase(phase, n, $0) }
            ?? "\(replica) has \(phase.name) \(n.label)\(digestSuffix(n, at: replica, in: world))"
        ]
      }
      let remedies = world.remedies(for: reason, phase, n, at: replica)
      return ["\(replica) has not \(phase.name) \(n.label)\(Self.suggestion(remedies)):"]
        + lines(reason, remedies).map { "  " + $0 }
    }
  }

  /// Answers a query without indentation, and drops the first line if it is only a heading.
  package func reasons(_ query: Query, in world: World) -> [String] {
    let lines = answer(query, in: world)
    let reasons = lines.count > 1 && lines[0].hasSuffix(":") ? lines.dropFirst() : lines[...]
    return reasons.map(\.trimmed)
  }

  /// Returns a suffix in parentheses that suggests the most promising command; empty if there is no
  /// suggestion.
  private static func suggestion(_ remedies: Remedies) -> String {
    remedies.commands.first.map {
      " (\(remedies.firstCommandEndsStall ? "try " : "start with ")`\($0.text)`)"
    } ?? ""
  }

  /// Formats a reason and its underlying causes, one per line.
  ///
  /// If the first suggested fix is to re-enable a protocol rule, the output also says that the rule
  /// is disabled.
  package func lines(_ reason: Reason, _ remedies: Remedies) -> [String] {
    let lines = lines(reason)
    guard case .rule(let rule, isOn: true)? = remedies.commands.first else { return lines }
    let disabledRuleLine = self.lines(Reason(.ruleOff(rule), remedy: remedies.commands.first))[0]
    return lines.contains { $0.hasSuffix(disabledRuleLine) }
      ? lines : lines + ["  " + disabledRuleLine]
  }

  private func lines(_ waiting: WaitingRequest) -> [String] {
    ["\(waiting.request) is waiting:"] + lines(waiting.reason).map { "  " + $0 }
  }

  /// Names the digest that a replica holds at sequence number `n`, as a suffix such as ` (A)`.
  private func digestSuffix(_ n: SequenceNumber, at replica: ReplicaID, in world: World) -> String {
    world.digest(at: n, of: replica).map { " (\(name(of: $0)))" } ?? ""
  }

  /// Explains how sequence number `n` reached the given phase at a replica, from the messages that
  /// are still in its log.
  private func explainReachedPhase(
    _ milestone: Milestone, _ n: SequenceNumber, _ replica: Replica
  ) -> String {
    let statement = "\(replica.id) has \(milestone.name) \(n.label)"
    guard n > replica.lowWatermark else {
      return
        "\(replica.id) has discarded the messages for \(n.label), because its stable checkpoint "
        + "at \(replica.lowWatermark.label) covers them"
    }
    // A lagging replica can learn a committed batch from its peers (in DECIDED messages) and
    // execute it without collecting votes. Its log may then hold a different proposal.
    let hasExecutedWithoutVotes: Bool =
      replica.settings.forwardsDecisions && n <= replica.lastExecuted
      && replica.phase(of: n) < .committed
    guard let slot = replica.log[n], let acceptedPrePrepare = slot.prePrepare,
      !hasExecutedWithoutVotes
    else {
      return "\(statement); its last executed sequence number is \(replica.lastExecuted.number)"
    }
    let proposalText = "\(name(of: acceptedPrePrepare.digest)) in \(label(acceptedPrePrepare.view))"
    func sentenceWithVotes(
      _ kind: String, _ voters: [ReplicaID], _ requirement: VoteRequirement, _ rule: Rule
    )
      -> String
    {
      let votesText = "\(kind)s from \(Self.list(voters.sorted()))"
      if voters.count < requirement.effectiveCount {
        let isRuleDisabled = replica.settings.rulesOff.contains(rule)
        let note: String =
          isRuleDisabled ? " with only \(votesText), because the rule \(rule.name) is disabled" : ""
        return "\(statement) (\(proposalText))\(note)"
      }
      return "\(statement) (\(proposalText)): it has \(votesText) (\(requirement) needed)"
    }
    let settings = replica.settings
    switch milestone {
    case .logged, .accepted, .chosen: return statement
    case .prePrepared: return "\(statement): \(acceptedPrePrepare.replica) proposed \(proposalText)"
    case .prepared:
      let voters = slot.prepares.filter { $0.digest == acceptedPrePrepare.digest }.map(\.replica)
      return sentenceWithVotes(
        "PREPARE", voters, settings.voteRequirement(for: .prepares), .prepared)
    case .committed, .executed:
      let voters = slot.commits.filter { $0.digest == acceptedPrePrepare.digest }.map(\.replica)
      return sentenceWithVotes("COMMIT", voters, settings.voteRequirement(for: .quorum), .committed)
    }
  }
}

extension EventFormatter {
  /// Summarises the final state of a timeline branch, as in `view 1, executed seq 3, no
  /// violations`.
  package func summary(_ branch: BranchSummary) -> String {
    let violationsText =
      switch branch.violationCount {
      case 0: "no violations"
      case 1: "1 violation"
      default: "\(branch.violationCount) violations"
      }
    let viewText = branch.view.map { "view \($0.name), " } ?? ""
    let executedText: String =
      branch.lastExecuted > .zero ? "executed \(branch.lastExecuted.label)" : "nothing executed"
    return "\(viewText)\(executedText), \(violationsText)"
  }
}
