package import Evidence
package import Language
internal import PBFT
package import Simulation

/// Answers to `why` queries about the simulation.
extension EventFormatter {
  /// Answers a query with one reason per line, indenting each cause below its effect.
  ///
  /// Without a `diagnosis` of the query's goals, the answer has present facts only.
  package func answer(_ query: Query, in world: World, from diagnosis: Diagnosis? = nil) -> [String]
  {
    guard world.supports(.inspection) else { return [world.pbftOnlyMessage] }
    let diagnosis: Diagnosis = diagnosis ?? Diagnosis(query.subject(in: world), of: world)
    let formatter: DiagnosisFormatter = DiagnosisFormatter(diagnosis, in: world, self)
    guard diagnosis.waits.isEmpty else {
      return diagnosis.waits.flatMap {
        ["\(formatter.subject(of: $0)):"] + formatter.lines(for: $0).map { "  " + $0 }
      }
    }
    switch query {
    case .pendingRequests: return ["no client is waiting for a result"]
    case .client(let client): return ["\(client) has no outstanding request"]
    case .replicaPhase(let replica, let phase, let n):
      guard replica.index < world.machines.count else { return ["there is no replica \(replica)"] }
      return [
        world.pbftReplica(replica).map { explainReachedPhase(phase, n, $0) }
          ?? "\(replica) has \(phase.name) \(n.label)\(digestSuffix(n, at: replica, in: world))"
      ]
    }
  }

  /// Answers a query without indentation, and drops the heading of a wait.
  package func reasons(_ query: Query, in world: World) -> [String] {
    let lines: [String] = answer(query, in: world)
    return lines.dropFirst(lines.count > 1 ? 1 : 0).map(\.trimmed)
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
      let votesText = "\(kind)s from \(voters.sorted().joinedAsList())"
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
    let viewText = branch.view.map { "\(terms.view) \($0.name), " } ?? ""
    let executedText: String =
      branch.lastExecuted > .zero ? "executed \(branch.lastExecuted.label)" : "nothing executed"
    return "\(viewText)\(executedText), \(violationsText)"
  }
}

extension Query {
  /// Returns the waits that the query asks about.
  package func subject(in world: World) -> Diagnosis.Subject {
    if case .replicaPhase(let id, let phase, let n) = self {
      return .goals(id.index < world.machines.count ? [.phase(phase, n, at: id)] : [])
    }
    let clients: [Client] = world.clients.filter {
      self == .pendingRequests || self == .client($0.id)
    }
    return .goals(clients.flatMap(\.unansweredRequests).map { .result(RequestName($0)) })
  }
}
