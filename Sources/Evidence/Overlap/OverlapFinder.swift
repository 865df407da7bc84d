package import PBFT
package import Simulation

extension VoteLog {
  /// Returns the overlaps that explain a sequence number so far, the most important first.
  package func overlaps(at n: SequenceNumber, in world: World) -> [QuorumOverlap] {
    let finder: OverlapFinder = OverlapFinder(self, n, world)
    if let disagreement = finder.disagreement { return [disagreement] }
    let found: [QuorumOverlap] = [finder.conflictingProposals, finder.viewChange].compactMap(\.self)
    return found.filter(\.isFailure) + found.filter { !$0.isFailure }
  }
}

/// Picks the pairs of quorums that matter for one sequence number.
private final class OverlapFinder {
  private typealias Quorum = QuorumOverlap.Quorum

  private let n: SequenceNumber
  private let world: World
  private let votes: [VoteLog.Vote]
  /// The certificates and executions of replicas that are not Byzantine, the earliest view first.
  private var certificates: [(id: ReplicaID, quorum: Quorum)] = []
  private var executions: [(id: ReplicaID, quorum: Quorum)] = []
  private let viewStarts: [VoteLog.ViewStart]
  private let disabledRules: [Rule]

  init(_ log: VoteLog, _ n: SequenceNumber, _ world: World) {
    let (step, byzantine): (Int, [ReplicaID]) = (world.step, world.machines.filter(world.isFaulty))
    let hasCertificates: Bool = world.settings.protocol.hasCertificates
    (self.n, self.world) = (n, world)
    votes = (log.votes[n] ?? []).filter { $0.step <= step }
    // A Byzantine primary of PBFT need not send the NEW-VIEW that it uses itself.
    viewStarts = log.viewStarts.filter {
      $0.quorum.step <= step && $0.base < n && !(hasCertificates && byzantine.contains($0.replica))
    }
    disabledRules =
      (world.configuration.settings.rulesDisabledByUser
      + log.disabledRules.filter { $0.step <= step }.map(\.rule)).uniqued()
    for quorum in (log.quorums[n] ?? []).sorted(by: { $0.view < $1.view }) where quorum.step <= step
    {
      switch quorum.kind {
      case .certificate(_, let id) where !byzantine.contains(id): certificates.append((id, quorum))
      case .execution(_, let id) where !byzantine.contains(id) && world.lastExecuted(of: id) >= n:
        executions.append((id, withoutCommitPhase(quorum) ?? quorum))
      default: break
      }
    }
  }

  /// Without the rule `committed`, no COMMIT lets a replica execute, so what counts is who had prepared.
  private func withoutCommitPhase(_ execution: Quorum) -> Quorum? {
    guard disabledRules.contains(.committed), execution.members.count < world.cluster.quorum else {
      return nil
    }
    let prepared: [VoteLog.Vote] = votes.filter {
      $0.kind == .prepared && $0.view == execution.view && $0.digest == execution.digest
        && $0.step <= execution.step
    }
    return Quorum(
      kind: execution.kind, view: execution.view, step: execution.step,
      members: prepared.map(\.replica), mismatchedDigest: execution.mismatchedDigest,
      lacksCommits: true)
  }

  /// A conflict within one view comes first, because it is the root of any later one.
  var disagreement: QuorumOverlap? {
    // The replicas that the violation names come first, so that the picture is about the same ones.
    let named: [ReplicaID] = world.gravestViolation?.witnesses.map(\.replica) ?? []
    for decisions in [executions.filter { named.contains($0.id) }, executions, certificates] {
      for (id, first) in decisions {
        for (other, second) in decisions
        where other != id && second.view == first.view
          && (second.digest, second.mismatchedDigest) != (first.digest, first.mismatchedDigest)
        {
          var pair: QuorumOverlap = overlap(.disagreement(id, other), first, second)
          pair.laterExecutions = [(id, first), (other, second)].compactMap { id, earlier in
            executions.first {
              $0.id == id && $0.quorum.view > earlier.view && $0.quorum.digest != earlier.digest
            }?.quorum
          }
          return pair
        }
      }
    }
    guard let (id, first) = executions.first,
      let (other, second) = executions.first(where: {
        $0.id != id && $0.quorum.digest != first.digest
      })
    else { return nil }
    // A later view may vote differently. The quorum that should have prevented this started it.
    return overlap(.disagreement(id, other), first, viewStart(dropping: first)?.quorum ?? second)
  }

  var conflictingProposals: QuorumOverlap? {
    let proposals: [VoteLog.Vote] = votes.filter {
      $0.kind == .proposed && world.settings(of: $0.view).primary(of: $0.view) == $0.replica
    }
    for first in proposals {
      for second in proposals where second.view == first.view && second.digest != first.digest {
        return overlap(.conflictingProposals, quorum(like: first), quorum(like: second))
      }
    }
    return nil
  }

  var viewChange: QuorumOverlap? {
    if let executed = executions.first?.quorum, let digest = executed.digest,
      let start = viewStart(dropping: executed)
        ?? viewStarts.last(where: { $0.quorum.view > executed.view })
    {
      return overlap(
        .viewChange(keeps: start.proposals[n] == digest, digest), executed, start.quorum)
    }
    let reportedKind: VoteLog.Vote.Kind =
      world.settings.protocol.hasCertificates ? .prepared : .accepted
    for start in viewStarts.reversed() {
      let earlier: [VoteLog.Vote] = votes.filter {
        $0.kind == reportedKind && $0.view < start.quorum.view && !world.isFaulty($0.replica)
      }
      guard let vote = earlier.last(where: { $0.digest == start.proposals[n] }) ?? earlier.last
      else { continue }
      var pair: QuorumOverlap = overlap(
        .viewChange(keeps: vote.digest == start.proposals[n], vote.digest), quorum(like: vote),
        start.quorum)
      // The new view may also order the request anew, without having heard of the old proposal.
      if vote.digest == start.proposals[n] { return pair.shared.isEmpty ? nil : pair }

      pair.isOrderedAnew = votes.contains {
        $0.view >= start.quorum.view && $0.digest == vote.digest
      }
      return pair
    }
    return nil
  }

  private func viewStart(dropping executed: Quorum) -> VoteLog.ViewStart? {
    viewStarts.first { $0.quorum.view > executed.view && $0.proposals[n] != executed.digest }
  }

  /// The proposal counts as the primary's vote (§4.2).
  private func quorum(like vote: VoteLog.Vote) -> Quorum {
    let isPrepared: Bool = vote.kind == .prepared
    let matching: [VoteLog.Vote] = votes.filter {
      $0.view == vote.view && $0.digest == vote.digest && ($0.kind == .prepared) == isPrepared
    }
    return Quorum(
      kind: isPrepared ? .prepared(vote.digest) : .votes(vote.digest), view: vote.view,
      step: matching.last?.step ?? vote.step, members: matching.map(\.replica).uniqued())
  }

  private func overlap(_ subject: QuorumOverlap.Subject, _ first: Quorum, _ second: Quorum)
    -> QuorumOverlap
  {
    let members: Membership = world.settings(of: first.view).members
    let replicas: [ReplicaID] = (members.replicas + first.members + second.members).uniqued()
      .sorted()
    let byzantine: [ReplicaID] = world.machines.filter {
      replicas.contains($0) && world.isFaulty($0)
    }
    let isTolerated: Bool = byzantine.count <= members.cluster.byzantineFaultsTolerated
    var overlap: QuorumOverlap = QuorumOverlap(
      subject: subject, sequence: n, first: first, second: second, replicas: replicas,
      byzantine: byzantine, cluster: members.cluster,
      isGuaranteed: isTolerated && disabledRules.isEmpty)
    guard overlap.isFailure else { return overlap }
    let evident: [Rule] = disabledRules.filter { rule in
      [first, second].contains { rules(violatedBy: $0, in: overlap).contains(rule) }
    }
    let safetyRules: [Rule] = disabledRules.filter { $0.protectedProperty == .safety }
    overlap.disabledRules = evident.isEmpty && isTolerated ? safetyRules : evident
    return overlap
  }

  /// Returns the rules that would not have accepted these votes as a quorum.
  private func rules(violatedBy quorum: Quorum, in overlap: QuorumOverlap) -> [Rule] {
    let sizeRules: [Rule] =
      switch quorum.kind {
      case .execution: [.committed]
      case .viewStart: [.newViewQuorum, .doViewChangeQuorum, .majorityPromises]
      case .votes, .prepared, .certificate: [.prepared]
      }
    return (quorum.members.count < overlap.cluster.quorum ? sizeRules + [.quorum, .majority] : [])
      + (quorum.repeated.isEmpty ? [] : [.oneVote, .notFromPrimary])
      + (quorum.impersonated.isEmpty ? [] : [.authentic])
      + (quorum.mismatchedDigest == nil ? [] : [.digestMatches])
  }
}
