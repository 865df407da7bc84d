internal import PBFT

/// What replicas and clients tell of themselves is noted, and judged.
extension World {
  mutating func note(
    _ observation: PBFT.Observation, of owner: Principal, _ happenings: inout [Happening]
  ) {
    remember(observation, of: owner)
    happened(.observed(owner, observation), &happenings)
    // A second copy is no replica of its own, and the judge never hears it.
    guard records.contains(.invariants), !actsAsTwin else { return }
    switch owner {
    case .replica(let replica):
      judgeExecution(observation, of: replica, &happenings)
      if !hasGuests {
        judge(observation, of: replica, &happenings)
      } else if settings.protocol.isBenign {
        judgeBenign(observation, of: replica, &happenings)
      }
    case .client(let client): judge(observation, of: client, &happenings)
    }
  }

  /// What conditions will ask about.
  @inline(__always)
  private mutating func remember(_ observation: PBFT.Observation, of owner: Principal) {
    switch observation {
    case .judgedLater(_, let finding):
      guard case .replica(let replica) = owner, finding.verdict == .refused, !actsAsTwin else {
        return
      }
      past.refusedRules[replica.index].insert(finding.rule)
    case .held(let finding) where finding.rule.section == "membership":
      guard case .replica(let replica) = owner, finding.verdict == .refused, !actsAsTwin else {
        return
      }
      past.refusedRules[replica.index].insert(finding.rule)
    case .requested(let request):
      if records.contains(.memory) { past.requests[request.client.index].append(request) }
    case .accepted(let timestamp, let result, _):
      guard case .client(let client) = owner, records.contains(.memory) else { return }
      // Of several that are outstanding a later one may be answered first.
      while past.acceptedResults[client.index].count < timestamp.number {
        past.acceptedResults[client.index].append(nil)
      }
      past.acceptedResults[client.index][timestamp.number - 1] = result
    default: break
    }
  }

  private mutating func judge(
    _ observation: PBFT.Observation, of client: ClientID, _ happenings: inout [Happening]
  ) {
    switch observation {
    case .requested(let request): judge.service.requested(request)
    case .accepted(let timestamp, let result, _):
      tell(judge.service.accepted(timestamp, result, client), at: .client(client), &happenings)
    default: break
    }
  }

  /// What every protocol owes.
  @inline(__always)
  private mutating func judgeExecution(
    _ observation: PBFT.Observation, of replica: ReplicaID, _ happenings: inout [Happening]
  ) {
    switch observation {
    case .executed(let n, let index, let request, let result, let skipped):
      if !skipped {
        judge.executed(request, at: n, by: replica)
        tell(
          judge.service.executed(n, index, request, result, replica), at: .replica(replica),
          &happenings)
      }
    case .executedBatch(let n, let digest):
      tell(judge.service.executed(n, digest, replica), at: .replica(replica), &happenings)
    default: break
    }
  }

  /// What PBFT owes besides.
  private mutating func judge(
    _ observation: PBFT.Observation, of replica: ReplicaID, _ happenings: inout [Happening]
  ) {
    switch observation {
    case .judgedLater(let message, let finding):
      judgeWindow(message, finding, replica, &happenings)
    case .phase(let phase, let view, let n, let digest, _):
      tell(judge.reached(phase, view, n, digest, replica), at: .replica(replica), &happenings)
    case .executedBatch(let n, _):
      tell(
        judge.uses(n, replicas[replica.index].view, replica, discards: false),
        at: .replica(replica), &happenings)
    case .stable(let proof, _, _):
      tell(judge.stable(proof, at: replica), at: .replica(replica), &happenings)
      forget()
    case .view(_, _, let entrance?):
      tell(judge.entered(entrance.newView, replica), at: .replica(replica), &happenings)
    default: break
    }
  }

  /// A message of the three phases that has been taken in lies within the watermarks: those of before, since h
  /// may have moved by it.
  @inline(__always)
  mutating func judgeWindow(
    _ message: Message, _ finding: Finding, _ replica: ReplicaID, _ happenings: inout [Happening]
  ) {
    let n: SequenceNumber
    let view: View
    switch message {
    case .prepare(let prepare): (n, view) = (prepare.sequence, prepare.view)
    case .commit(let commit): (n, view) = (commit.sequence, commit.view)
    case .prePrepare(let prePrepare, _): (n, view) = (prePrepare.sequence, prePrepare.view)
    default: return
    }
    // What is kept for a view to come is judged there.
    guard finding.verdict == .accepted || finding.verdict == .kept,
      finding.rule != .higherViewKept
    else { return }
    // Without garbage collection nothing is discarded, and what is below h can still be taken in.
    tell(
      judge.uses(n, view, replica, discards: !rulesOff.contains(.garbageCollection)),
      at: .replica(replica), &happenings)
  }

  /// Reports the violations that an action of this replica or client has revealed.
  @inline(__always)
  mutating func tell(
    _ violations: [Violation], at owner: Principal, _ happenings: inout [Happening]
  ) {
    if violations.isEmpty { return }
    let view: View =
      switch owner {
      case .replica(let replica): stand(of: replica)?.view ?? View(0)
      case .client(let client): clients[client.index].view
      }
    for violation in violations {
      let complete: Violation = judge.service.detected(violation, in: view)
      happened(.violation(complete), &happenings)
    }
  }

  /// The judge may forget a number once every correct replica's h has passed it.
  private mutating func forget() {
    guard !records.contains(.memory) else { return }
    var low = Int.max
    for replica in replicas where !isFaulty(replica.id) { low = min(low, replica.low.number) }
    if low < .max { judge.forget(upTo: low) }
  }
}
