import Evidence
import PBFT
import Simulation

/// Checks the claims about a running cluster against its trace, without the code that has made them.
struct RunClaimJudge {
  let facts: TraceFacts
  let world: World

  func holds(_ claim: RunClaim) -> Bool {
    switch claim {
    case .inView(let view): return view == facts.view && longestWait <= usualLatency
    case .noneOverdue(let interval):
      return facts.commands.contains(.load(every: interval)) && longestWait <= usualLatency
    case .slowResults(let hasResend): return holdsSlowResults(hasResend: hasResend)
    case .linkFaults(let commands): return commands.allSatisfy(facts.commands.contains)
    case .lag(let id, let count, _):
      return world.machines.contains {
        facts.lastExecuted(by: $0).number == facts.lastExecuted(by: id).number + count
      }
        || facts.commands.contains(.restartEmpty(id))

    case .command(let events): return events.allSatisfy(facts.events.contains)
    case .rejection(let id, let kind, let sender, let rule):
      return facts.events.contains {
        guard case .receive(_, let message, sender, .replica(id), let result) = $0.kind else {
          return false
        }
        return message.kind == kind && result.rule == rule && result.verdict != .accepted
      }
    case .checkpoint(let checkpoint): return holds(checkpoint)
    case .viewStart(let id, let view):
      return id == facts.settings.primary(of: view) && hasEntered(id, view)
    case .lateEntry(let id, let view, let wasPrimary):
      return id != facts.settings.primary(of: view) && hasEntered(id, view) && view == facts.view
        && wasPrimary == (id == facts.settings.primary(of: View(view.number - 1)))
    case .stateTransfer(let id, let n):
      return facts.events.contains {
        if case .observed(.replica(id), .transferred(n, _)) = $0.kind { true } else { false }
      }

    case .overdue:
      return longestWait > usualLatency
        || facts.commands.contains(where: \.isFault) && !facts.waiting.isEmpty
    case .cause(let wait):
      return !facts.waiting.isEmpty
        && wait.causes.allSatisfy {
          if case .down(let id) = $0.fact { facts.crashed.contains(id) } else { true }
        }
    case .conflict(let conflict): return holds(conflict)
    case .obstacle(let obstacle): return facts.shows(obstacle, in: world)
    case .waits(let client, nil): return resendCount(of: client) != nil
    case .waits(let client, let time):
      return resendCount(of: client) == 0
        && facts.lastStart(of: .retry, at: .client(client))?.due == time
    case .resent(let client, _): return resendCount(of: client) ?? 0 > 0
    case .timersRun(let ids):
      return ids.allSatisfy {
        facts.lastStart(of: .viewChange, at: .replica($0))?.due ?? .start >= world.now
      }
    case .fetchingState(let id, let n):
      return facts.lastExecuted(by: id) < n || facts.byzantine.contains(.replica(id))

    case .viewChange(let change): return holds(change)
    case .unresolvedConflict(let conflict):
      return holds(conflict)
        && world.correctReplicas.allSatisfy { facts.lastExecuted(by: $0) < conflict.sequence }
    case .votes(let id, let view, let count, let needed):
      let senders = facts.held(by: id).filter { $0.kind == .viewChange && $0.view == view }.map(
        \.author)
      // A replica keeps only the latest VIEW-CHANGE of each sender, and none of the others' after a restart.
      let hasDiscarded =
        facts.viewRequests.contains { $0.view > view } || facts.commands.contains(.restart(id))
      return needed == world.cluster.quorum && (count == Set(senders).count || hasDiscarded)
    case .resolvedConflict(let conflict, let view, let kept):
      let chosen = reproposals(in: view).first { $0.sequence == conflict.sequence }?.digest
      return holds(conflict) && kept == conflict.digests.first { $0 == chosen }
    case .reproposals(let view, let count): return reproposals(in: view).count == count
    }
  }

  /// Five messages lead from a request to its result.
  private var usualLatency: Int {
    5 * world.configuration.mostLatency.microseconds
      + world.configuration.maxPrepareDelay.microseconds
  }

  private var longestWait: Int {
    facts.waiting.first.flatMap(facts.sending).map { world.now.microseconds - $0.time.microseconds }
      ?? 0
  }

  /// Returns how often a client has resent the request that it waits for; nil if it waits for none.
  private func resendCount(of client: ClientID) -> Int? {
    facts.waiting.first { $0.client == client }.flatMap(facts.sending).map { sending in
      facts.resends(of: client).count { $0.step > sending.step }
    }
  }

  private func holdsSlowResults(hasResend: Bool) -> Bool {
    let last = facts.requests.max {
      facts.acceptance(of: $0)?.step ?? 0 < facts.acceptance(of: $1)?.step ?? 0
    }
    guard let last, let start = facts.sending(of: last), let latency = facts.latency(of: last)
    else { return false }
    let resends = world.clients.flatMap { facts.resends(of: $0.id) }
    return latency.microseconds > usualLatency
      && hasResend == resends.contains { $0.step > start.step }
      && !facts.viewRequests.contains { $0.event.step > start.step }
  }

  private func hasEntered(_ id: ReplicaID, _ view: View) -> Bool {
    facts.events.contains {
      if case .observed(.replica(id), .view(view, true, _)) = $0.kind { true } else { false }
    }
  }

  private func holds(_ checkpoint: RunClaim.Checkpoint) -> Bool {
    let holders = world.machines.filter { id in
      facts.events.contains {
        guard case .observed(.replica(id), .stable(let proof, _, _)) = $0.kind else { return false }
        return proof.sequence == checkpoint.sequence
      }
    }
    return holders.count >= world.cluster.quorum
      && (checkpoint.discarded == nil
        || (checkpoint.discarders ?? world.correctReplicas).allSatisfy(holders.contains))
  }

  private func holds(_ conflict: RunClaim.Conflict) -> Bool {
    let proposed = facts.sent.filter { $0.sender == .replica(conflict.primary) }.map(\.message)
      .filter {
        $0.kind == .prePrepare && $0.view == conflict.view && $0.sequence == conflict.sequence
      }
    return conflict.digests.count > 1 && Set(proposed.compactMap(\.digest)) == Set(conflict.digests)
  }

  private func holds(_ change: RunClaim.ViewChange) -> Bool {
    let requests = facts.viewRequests.filter { $0.view == change.view }
    func timer(of id: ReplicaID) -> TimerName?? { requests.first { $0.replica == id }.map(\.timer) }
    let isCause: (TimerName??) -> Bool =
      switch change.cause {
      case .timeout: { $0 == .viewChange }
      case .regularChange: { $0 == .rotate }
      case .rejection: { $0 == .some(nil) }
      case .joinedOtherReplicas: { $0 != nil }
      }
    return change.askers.map(timer).allSatisfy(isCause)
      && change.joiners.allSatisfy { timer(of: $0) == .some(nil) }
      && (!change.areAllBackups || change.askers.count == world.machines.count - 1)
  }

  private func reproposals(in view: View) -> [PrePrepare] {
    for case .observed(_, .view(view, true, let entry?)) in facts.events.map(\.kind) {
      return entry.newView.prePrepares
    }
    return []
  }
}
