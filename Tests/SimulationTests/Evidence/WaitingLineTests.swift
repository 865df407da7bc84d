import Evidence
import Explanations
import PBFT
import Search
import SeedSupport
import Simulation
import Testing

@testable import CrashTolerant

/// Tests the on-screen "Waiting for" line, which predicts the next event that advances a pending
/// request.
///
/// The test runs the simulation forward, finds that event independently, and compares it with the
/// prediction.
@Suite struct `The event predicted by the "Waiting for" line` {
  private func makeWorld(_ clusterIndex: Int, seed: UInt64) -> World {
    guard clusterIndex == 3 else {
      return FaultyClusterKind.allCases[clusterIndex].world(seed: seed)
    }
    var randomWalk = RandomWalk(seed: seed)
    randomWalk.injectFaults(rounds: Int(seed % 60))
    return randomWalk.world
  }

  @Test(arguments: 0..<4)
  func `the "Waiting for" status line predicts which event will next advance a request`(
    clusterIndex: Int
  ) throws {
    var (predictionCount, noPredictionCount) = (0, 0)
    for seed in Seeds.shard(0, of: 1, seedCount: 80) {
      var world = makeWorld(clusterIndex, seed: seed)
      for round in 0..<8 {
        if round == 4 { _ = try? world.perform(.heal(nil)) }
        _ = try? world.perform(.run(.milliseconds(70 * round)))
        let narrator = Narrator(world)
        guard let waitingRequest = world.firstWaitingRequests(1).first,
          world.twinProgress(with: waitingRequest.request).isEmpty,
          let line = narrator.waitingLineTexts.first(where: { !$0.contains(". Also for ") })
        else { continue }
        let awaitedCondition = narrator.waitExplanation(for: waitingRequest).condition
        let expectedSuffix = try firstEvent(advancing: awaitedCondition, in: world).map {
          predictionSuffix(for: $0, in: world)
        }
        if line.contains(/(reaches \w+|times out|retries|is idle|keys|is sent) at [\d.]+ s$/) {
          predictionCount += 1
          if expectedSuffix.map(line.hasSuffix) != true {
            fail(
              "\(line), but the first is \(expectedSuffix ?? "none") (\(awaitedCondition))", seed)
          }
        } else {
          noPredictionCount += 1
          // If the request is blocked, the "Waiting for" line may state the cause instead of
          // predicting an event.
          if let expectedSuffix, !line.contains("blocked by"), !line.contains("too few") {
            fail("\(line), but \(expectedSuffix) (\(awaitedCondition))", seed)
          }
        }
      }
    }
    #expect(
      (predictionCount > 100 && noPredictionCount > 0) || Seeds.fromEnvironment != nil,
      "\(predictionCount), \(noPredictionCount)")
  }

  private func predictionSuffix(for event: PendingEvent, in world: World) -> String {
    let time = event.due.map { "\($0.roundedSecondsText) s" } ?? ""
    switch event {
    case .delivery(let envelope):
      return
        "\(envelope.message.kind.rawValue) from \(envelope.from) reaches \(envelope.to) at \(time)"
    case .alarm(let timer) where timer.name == .viewChange:
      return "\(timer.owner) times out at \(time)"
    default: return " at \(time)"
    }
  }

  private func firstEvent(advancing awaitedCondition: AwaitedCondition, in start: World) throws
    -> PendingEvent?
  {
    var world = start
    for _ in 0..<WaitForecast.eventLimit(in: start) {
      guard let next = world.nextEvent, next.due != nil else { return nil }
      let worldBefore = world
      let events = try world.perform(.step).map(\.kind)
      if events.contains(where: {
        makesProgress(towards: awaitedCondition, with: $0, from: worldBefore)
      }) {
        return next
      }
      if events.contains(where: { isMadeObsolete(awaitedCondition, by: $0) }) { return nil }
    }
    return nil
  }

  private func isMadeObsolete(_ awaitedCondition: AwaitedCondition, by event: TraceEvent.Kind)
    -> Bool
  {
    if case .votes(.accepted, _, _, let id) = awaitedCondition,
      case .observed(.replica(id), .held(let result)) = event
    {
      return result.rule == .stepDown && result.verdict == .accepted
    }
    guard case .observed(let node, .view(let enteredView, _, _)) = event,
      node == awaitedCondition.node
    else {
      return false
    }
    switch awaitedCondition {
    case .votes(let kind, _, _, _): return kind != .checkpoint
    case .proposal, .request: return true
    case .viewChanges(let view, _, _), .acknowledgements(let view, _, _), .newView(let view, _):
      return enteredView > view
    default: return false
    }
  }

  private func makesProgress(
    towards awaitedCondition: AwaitedCondition, with event: TraceEvent.Kind, from worldBefore: World
  ) -> Bool {
    switch event {
    case .receive(_, let message, _, let node, let result),
      .observed(let node, .judgedLater(let message, let result)):
      guard awaitedCondition.node == nil || awaitedCondition.node == node else { return false }
      return isCounted(message, result, towards: awaitedCondition, from: worldBefore)
    case .observed(let node, let observation)
    where awaitedCondition.node == nil || awaitedCondition.node == node:
      return isSatisfied(awaitedCondition, by: observation, at: node, cause: worldBefore.nextEvent)
    default: return false
    }
  }

  private func isCounted(
    _ message: Message, _ result: RuleResult, towards awaitedCondition: AwaitedCondition,
    from worldBefore: World
  ) -> Bool {
    let isValidAndNew = result.verdict != .refused && result.verdict != .nothingNew
    switch (awaitedCondition, message) {
    case (.votes(.checkpoint, let n, _, let id), .checkpoint(let vote)):
      return isValidAndNew && vote.sequence == n
        && worldBefore.pbftReplica(id)?.ownCheckpoints.contains { $0.digest == vote.digest } == true
    case (.votes(.prepareOk, let n, _, let id), .benign(let vote)):
      // A PREPARE-OK also acknowledges all lower sequence numbers.
      return message.kind == .prepareOk && isValidAndNew && message.sequence ?? .zero >= n
        && worldBefore.viewstampedReplica(id)?.highestAcknowledged[vote.replica.index] ?? n < n
    case (.votes(.accepted, let n, _, let id), .benign(let vote)):
      return message.kind == .accepted && isValidAndNew && message.sequence == n
        && worldBefore.paxosReplica(id)?.votes(for: n)?.contains(vote.replica) == false
    case (.votes(let kind, let n, _, _), _):
      return message.kind == kind && message.sequence == n && result.verdict == .accepted
    case (.decidedMessages(let n, _), .decided(let decision)):
      return isValidAndNew && decision.sequence == n
    case (.request(let requestName, _, _), .request(let request)):
      return RequestName(request) == requestName && result.verdict != .refused
    case (.replies(let requestName), .reply(let reply)):
      let client = worldBefore.clients[requestName.client.index]
      let maxMatchingReplyCount =
        client.replies.map { client.replyGroup(of: $0, among: client.replies).replies.count }.max()
        ?? 0
      return reply.timestamp == requestName.timestamp && isValidAndNew
        && result.values[.have] ?? 0 > maxMatchingReplyCount
    case (.timeoutUnderFaultyPrimary(_, let view), .prePrepare(let proposal, _)):
      return result.verdict == .accepted && proposal.view == view
    case (.viewChanges(let view, let id, _), .viewChange(let viewChange)):
      let isPrimary = id == worldBefore.settings(of: view).primary(of: view)
      let wasCounted = worldBefore.pbftReplica(id)?.viewChanges.contains {
        $0.replica == viewChange.replica && $0.view >= view
      }
      return isValidAndNew && wasCounted == false
        && (isPrimary ? viewChange.view == view : viewChange.view >= view)
    case (.viewChanges(let view, let id, _), .benign(let viewChangeMessage))
    where viewChangeMessage.view == view:
      let receivedFrom =
        worldBefore.viewstampedReplica(id)?.doViewChanges.map(\.replica)
        ?? worldBefore.paxosReplica(id)?.promises.map(\.replica)
      let senders = worldBefore.viewStatus(of: id)?.view == view ? receivedFrom ?? [] : []
      // In Viewstamped Replication, the new primary counts itself towards the view-change quorum
      // once it has enough START-VIEW-CHANGE messages.
      if message.kind == .startViewChange {
        return result.rule == .twoExchanges && result.verdict == .accepted && !senders.contains(id)
      }
      return [.doViewChange, .promise].contains(message.kind) && isValidAndNew
        && !senders.contains(viewChangeMessage.replica)
    case (.acknowledgements(let view, let author, _), .viewChangeAck(let ack)):
      return isValidAndNew && ack.view == view && (author == nil || author == ack.subject)
    case (.newView(let view, _), .newView(let newView)):
      return isValidAndNew && newView.view == view
    default: return false
    }
  }

  private func isSatisfied(
    _ awaitedCondition: AwaitedCondition, by observation: Observation, at node: Principal,
    cause: PendingEvent?
  ) -> Bool {
    switch (awaitedCondition, observation) {
    case (.votes(.checkpoint, let n, _, _), .stable(let proof, _, _)): proof.sequence >= n
    case (.votes(.checkpoint, _, _, _), _): false
    case (.votes(_, let n, _, _), .executedBatch(let reachedSequence, _)),
      (.votes(_, let n, _, _), .transferred(let reachedSequence, _)),
      (.decidedMessages(let n, _), .executedBatch(let reachedSequence, _)),
      (.decidedMessages(let n, _), .transferred(let reachedSequence, _)),
      (.stageReached(_, let n, _), .executedBatch(let reachedSequence, _)),
      (.stageReached(_, let n, _), .transferred(let reachedSequence, _)):
      reachedSequence >= n
    case (
      .stageReached(let awaitedPhase, let n, _), .phase(let phase, _, let reachedSequence, _, _)
    ):
      reachedSequence == n && phase.name == awaitedPhase.name
    case (.proposal(let n, _, _), .phase(_, _, let reachedSequence, _, _)): reachedSequence == n
    case (.replies(let requestName), .accepted(let timestamp, _, _)),
      (.result(let requestName), .accepted(let timestamp, _, _)):
      timestamp == requestName.timestamp
    case (.timeout, .view(_, false, _)), (.timeoutUnderFaultyPrimary, .view(_, false, _)):
      if case .alarm(let timer)? = cause { timer.name == .viewChange } else { false }
    case (.timeoutUnderFaultyPrimary(let primary, let view), .view(let enteredView, true, _)):
      enteredView == view && node != .replica(primary)
    case (.timeoutUnderFaultyPrimary(let primary, let view), .epoch(let members)):
      view == View(0, in: members.epoch)
        && members.replicas.contains { $0 != primary && .replica($0) == node }
    case (.replicasInView(let view, _), .epoch(let members)):
      view == View(0, in: members.epoch) && members.replicas.contains { .replica($0) == node }
    case (.viewChanges(let view, _, _), .view(let enteredView, _, _)): enteredView == view
    case (.acknowledgements(let view, _, _), .view(let enteredView, true, _)),
      (.newView(let view, _), .view(let enteredView, true, _)),
      (.replicasInView(let view, _), .view(let enteredView, true, _)):
      enteredView == view
    default: false
    }
  }
}
