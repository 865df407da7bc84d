import Evidence
import PBFT
import Simulation

/// Checks the claims of an outcome against the trace, without the code that has made them.
struct OutcomeClaimJudge {
  /// The history that has been run to the outcome.
  let history: History
  let subject: RequestName?
  /// The outcome covers the steps after this one.
  let startStep: Int
  let facts: TraceFacts

  init(_ outcome: Outcome, in history: History) {
    self.history = history
    subject = outcome.subject?.name
    startStep = outcome.report.startStep
    facts = TraceFacts(history)
  }

  var world: World { history.world }

  func holds(_ claim: OutcomeClaim) -> Bool {
    switch claim {
    case .result(let course, let manner):
      course.name == subject && course.answer != nil && holds(course) && holds(manner, of: course)
    case .leftWaiting(let course, let view, let isSafe):
      course.name == subject && course.answer == nil && holds(course)
        && view ?? facts.view == facts.view && isSafe == violations.isEmpty
    case .undecided(let course, let time):
      holds(course) && world.nextEvent?.due ?? .start >= course.sendTime + time
    case .noRequest(let view, let isNew):
      facts.waiting.isEmpty && view == facts.view && isNew == hasViewChanged
    case .violation(let violation), .earlierViolation(let violation): violations.contains(violation)

    case .laterView(let view, let isRegular):
      view == facts.view
        && (!isRegular || facts.viewRequests.contains { $0.view == view && $0.timer == .rotate })
        && facts.viewStarts.last?.event.step ?? 0 > subject.flatMap(facts.acceptance)?.step ?? .max
    case .unfinishedViewChange(let view):
      view > facts.view && facts.viewRequests.contains { $0.view == view }
    case .stateTransfer(let node, let n, let time):
      facts.events.contains {
        if case .observed(node, .transferred(n, _)) = $0.kind { $0.time == time } else { false }
      }
    case .catchUp(let nodes, let time):
      replicas(nodes).allSatisfy { lag(of: $0, at: time) == 0 || world.loadInterval != nil }
    case .leftBehind(let ids): ids.allSatisfy { lag(of: $0, at: world.now) > 0 }
    case .keepLagging(let ids, _): ids.allSatisfy(fallsBehindLater)
    case .finding(let finding): facts.events.contains(finding.first)
    case .otherRequest(let course, let view):
      course.name != subject && holds(course) && faresWorse(course.name)
        && view.map { holds(.inView($0), of: course) } ?? true
    case .otherIsServed(let course):
      holds(course) && course.answer != nil && subject.flatMap(facts.acceptance) == nil
    case .laterRequestIsSlower(let latency): laterLatencies.contains(latency)
    case .laterViewsFail(let count, let end): count == failedViewCount(until: end)
    case .limitedHorizon(let end): end >= world.now

    case .disabledRule(let rule):
      world.configuration.settings.rulesOff.contains(rule)
        || facts.commands.contains(.rule(rule, isOn: false))
    case .faults(let faults): faults.allSatisfy(holds)
    case .setUpHinders(let groups): groups.map(\.example).allSatisfy(facts.events.contains)
    case .setUpForcesViewChange: hasViewChanged
    case .idleFaults(let count, _):
      count <= facts.commands.count(where: \.isFault) && facts.crashed.isEmpty
        && !facts.events.contains { if case .drop = $0.kind { $0.step > startStep } else { false } }

    case .obstacle(let obstacle, let step, let view):
      facts.upTo(step).shows(obstacle, in: history.world(at: step))
        && agreesWithHeader(obstacle, at: step, view)
    case .behindEarlier(let n):
      subject.map(facts.proposals)?.contains { $0.sequence ?? n > n } == true
    case .noneCommits(let digests, let n, let step):
      !facts.upTo(step).events.contains {
        guard case .observed(let node, .phase(.committed, _, n, let digest, _)) = $0.kind else {
          return false
        }
        return digests.contains(digest) && !facts.byzantine.contains(node)
      }
    case .regularChange(let view):
      facts.viewRequests.contains { $0.view == view && $0.timer == .rotate }
    case .leftViewAlone(let ids, let view):
      view == facts.view && ids.count < world.cluster.weakQuorum
        && ids.allSatisfy { id in
          facts.viewRequests.contains {
            $0.replica == id && $0.view > view && $0.timer == .viewChange
          }
        }
    case .quorumNeed(let need): holds(need)
    case .defence(.otherVotes(let members, let holder, _)),
      .defence(.earlierVotes(let members, let holder)):
      isQuorumOfSubject(members, at: holder)
    // `CauseJudge` checks the other defences, and the chain of a rescue.
    case .defence: true
    case .rescue(let rescue): rescue.answer.name == subject && facts.events.contains(rescue.event)
    case .lateMessages(let copies): copies.allSatisfy(isLate)

    case .resend(let client, let wait):
      subject.flatMap(facts.sending).map { sending in
        facts.resends(of: client).contains { $0.time == sending.time + wait }
      } ?? false
    case .timeouts(let ids, let areAllBackups, let view, let expiry):
      holds(expiry, of: ids, leaving: view)
        && (!areAllBackups
          || ids == world.machines.filter { $0 != facts.settings.primary(of: view) })
    case .joins(let ids, let view):
      ids.allSatisfy { id in
        facts.viewRequests.contains { $0.replica == id && $0.view == view && $0.timer == nil }
      }
    case .failedViews(let views):
      views.allSatisfy { view in
        facts.viewRequests.contains { $0.view > view && $0.timer == .viewChange }
      } && views.allSatisfy { $0 < facts.view }
    case .timeoutGrows(let timeout): isLongestTimeout(timeout)
    case .takeover(let view, let count, let repair):
      voteCounts(starting: view).contains(count) && repair.map(facts.commands.contains) ?? true
    case .fate(let fate, let all): holds(fate, in: all.view)
    case .newProposal(let digest, let n):
      facts.sent.map(\.message).filter { $0.proposedBatch != nil }.contains { later in
        later.sequence == n && later.view ?? View(0) > View(0)
          && subject.map(facts.proposals)?.contains { $0.digest == digest && $0.view != later.view }
            == true
      }

    case .staleReads(let reads): reads.map(\.event).allSatisfy(facts.events.contains)
    case .acceptedReplies(let answer): facts.acceptance(of: answer.name) == answer.acceptance
    case .repeatedVotes(_, let voters): voters.allSatisfy { facts.byzantine.contains(.replica($0)) }
    case .quorumsTooSmall(let size):
      2 * size - world.cluster.replicaCount <= world.cluster.byzantineFaultsTolerated
    case .twoQuorums(let count): count == world.cluster.quorum && !violations.isEmpty
    case .tooManyByzantine(let ids):
      ids.count > world.cluster.byzantineFaultsTolerated
        && ids.allSatisfy { facts.byzantine.contains(.replica($0)) }
    case .disregarded(let nodes): nodes.allSatisfy(facts.byzantine.contains)
    case .repairsAfterFork: violations.contains { $0.invariant == .agreement }

    case .ruleIsNotMissed: violations.isEmpty && facts.waiting.isEmpty || world.loadInterval != nil
    case .comparison(let comparison): comparison.actual.messageCount == facts.sent.count
    case .order(let courses): courses.allSatisfy(holds)
    case .clusterSize(let cluster): cluster == world.cluster
    }
  }

  /// Returns whether a picture of two quorums is about the subject.
  func isAboutSubject(_ overlap: QuorumOverlap) -> Bool {
    guard violations.isEmpty else { return violations.contains { $0.sequence == overlap.sequence } }
    return (subject.map(facts.proposals) ?? []).contains {
      $0.sequence == overlap.sequence
        && [overlap.first.digest, overlap.second.digest].contains($0.digest)
    }
  }

  /// Returns the crashes during the subject's wait that a sentence omits, although they double the longest wait.
  func omittedCrashes(from claims: [OutcomeClaim]) -> [Command] {
    guard let subject, let latency = facts.latency(of: subject),
      let sending = facts.sending(of: subject),
      latency > .seconds(1), violations.isEmpty
    else { return [] }
    var named: [Command] = []
    for case .faults(let faults) in claims { named += faults.map(\.command) }
    return facts.events.compactMap { event -> Command? in
      guard case .crash(let id) = event.kind, event.time <= sending.time + latency,
        !named.contains(.crash(id))
      else { return nil }
      let other = replay { ![.crash(id), .restart(id), .restartEmpty(id)].contains($0) }
      let waits = other.requests.filter {
        other.sending(of: $0)?.time ?? .start <= sending.time + latency
      }
      .map { other.latency(of: $0) ?? latency }
      return waits.allSatisfy { $0.doubled(1) < latency } ? .crash(id) : nil
    }
  }

  var violations: [Violation] {
    facts.events.compactMap {
      if case .violation(let violation) = $0.kind { violation } else { nil }
    }
  }

  var hasViewChanged: Bool { facts.viewStarts.contains { $0.event.step > startStep } }

  func replicas(_ nodes: [Principal]) -> [ReplicaID] {
    world.machines.filter { nodes.contains(.replica($0)) }
  }
}
