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
    guard clusterIndex == 3 else { return FaultyCluster.allCases[clusterIndex].world(seed: seed) }
    var walk = RandomWalk(seed: seed)
    walk.injectFaults(rounds: Int(seed % 60))
    return walk.world
  }

  @Test(arguments: 0..<4)
  func `the "Waiting for" line names the next event that advances a pending request`(
    clusterIndex: Int
  ) throws {
    var (predictionCount, noPredictionCount) = (0, 0)
    for seed in Seeds.part(0, of: 1, outOf: 80) {
      var world = makeWorld(clusterIndex, seed: seed)
      for round in 0..<8 {
        if round == 4 { _ = try? world.perform(.heal(nil)) }
        _ = try? world.perform(.run(.milliseconds(70 * round)))
        let narrator = Narrator(world)
        guard let waitingRequest = narrator.waitingRequests.first,
          world.twinProgress(with: waitingRequest.request).isEmpty,
          let line = narrator.awaitedDescriptions.first(where: { !$0.contains(". Also for ") })
        else { continue }
        let awaitedCondition = narrator.wait(of: waitingRequest).condition
        let expectedEnding = try firstEvent(advancing: awaitedCondition, in: world).map {
          lineEnding(for: $0, in: world)
        }
        if line.contains(/(reaches \w+|times out|retries|is idle|keys|is sent) at [\d.]+ s$/) {
          predictionCount += 1
          if expectedEnding.map(line.hasSuffix) != true {
            fail(
              "\(line), but the first is \(expectedEnding ?? "none") (\(awaitedCondition))", seed)
          }
        } else {
          noPredictionCount += 1
          // If the request is blocked, the line may state the cause instead of predicting an event.
          if let expectedEnding, !line.contains("blocked by"), !line.contains("too few") {
            fail("\(line), but \(expectedEnding) (\(awaitedCondition))", seed)
          }
        }
      }
    }
    #expect(
      (predictionCount > 100 && noPredictionCount > 0) || Seeds.fromEnvironment != nil,
      "\(predictionCount), \(noPredictionCount)")
  }

  private func lineEnding(for event: PendingEvent, in world: World) -> String {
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
      if events.contains(where: { isWaitAdvanced(awaitedCondition, $0, from: worldBefore) }) {
        return next
      }
      if events.contains(where: { isWaitAbandoned(awaitedCondition, $0) }) { return nil }
    }
    return nil
  }

  private func isWaitAbandoned(_ awaitedCondition: AwaitedCondition, _ event: TraceEvent.Kind)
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

  private func isWaitAdvanced(
    _ awaitedCondition: AwaitedCondition, _ event: TraceEvent.Kind, from worldBefore: World
  ) -> Bool {
    switch event {
    case .receive(_, let message, _, let node, let result),
      .observed(let node, .judgedLater(let message, let result)):
      guard awaitedCondition.node == nil || awaitedCondition.node == node else { return false }
      return isCounted(message, result, towards: awaitedCondition, from: worldBefore)
    case .observed(let node, let observation)
    where awaitedCondition.node == nil || awaitedCondition.node == node:
      return isWaitCompleted(awaitedCondition, observation, at: node, worldBefore.nextEvent)
    default: return false
    }
  }

  private func isCounted(
    _ message: Message, _ result: RuleResult, towards awaitedCondition: AwaitedCondition,
    from worldBefore: World
  ) -> Bool {
    let isAcceptedOrKept = result.verdict != .refused && result.verdict != .nothingNew
    switch (awaitedCondition, message) {
    case (.votes(.checkpoint, let n, _, let id), .checkpoint(let vote)):
      return isAcceptedOrKept && vote.sequence == n
        && worldBefore.pbft(id)?.ownCheckpoints.contains { $0.digest == vote.digest } == true
    case (.votes(.prepareOk, let n, _, let id), .benign(let vote)):
      // A PREPARE-OK also acknowledges all lower sequence numbers.
      return message.kind == .prepareOk && isAcceptedOrKept && message.sequence ?? .zero >= n
        && worldBefore.viewstamped(id)?.highestAcknowledged[vote.replica.index] ?? n < n
    case (.votes(.accepted, let n, _, let id), .benign(let vote)):
      return message.kind == .accepted && isAcceptedOrKept && message.sequence == n
        && worldBefore.paxos(id)?.votes(for: n)?.contains(vote.replica) == false
    case (.votes(let kind, let n, _, _), _):
      return message.kind == kind && message.sequence == n && result.verdict == .accepted
    case (.decisions(let n, _), .decided(let decided)):
      return isAcceptedOrKept && decided.sequence == n
    case (.request(let name, _, _), .request(let request)):
      return RequestName(request) == name && result.verdict != .refused
    case (.replies(let name), .reply(let reply)):
      let client = worldBefore.clients[name.client.index]
      let largestGroupSize =
        client.replies.map { client.replyGroup(of: $0, among: client.replies).replies.count }.max()
        ?? 0
      return reply.timestamp == name.timestamp && isAcceptedOrKept
        && result.values[.have] ?? 0 > largestGroupSize
    case (.primaryOrTimeout(_, let view), .prePrepare(let proposal, _)):
      return result.verdict == .accepted && proposal.view == view
    case (.viewChanges(let view, let id, _), .viewChange(let viewChange)):
      let isPrimary = id == worldBefore.settings(of: view).primary(of: view)
      let wasCounted = worldBefore.pbft(id)?.viewChanges.contains {
        $0.replica == viewChange.replica && $0.view >= view
      }
      return isAcceptedOrKept && wasCounted == false
        && (isPrimary ? viewChange.view == view : viewChange.view >= view)
    case (.viewChanges(let view, let id, _), .benign(let report)) where report.view == view:
      let receivedFrom =
        worldBefore.viewstamped(id)?.doViewChanges.map(\.replica)
        ?? worldBefore.paxos(id)?.promises.map(\.replica)
      let senders = worldBefore.viewStatus(of: id)?.view == view ? receivedFrom ?? [] : []
      // In Viewstamped Replication, the new primary counts itself towards the view-change quorum
      // once it has enough START-VIEW-CHANGE messages.
      if message.kind == .startViewChange {
        return result.rule == .twoExchanges && result.verdict == .accepted && !senders.contains(id)
      }
      return [.doViewChange, .promise].contains(message.kind) && isAcceptedOrKept
        && !senders.contains(report.replica)
    case (.acknowledgements(let view, let author, _), .viewChangeAck(let ack)):
      return isAcceptedOrKept && ack.view == view && (author == nil || author == ack.subject)
    case (.newView(let view, _), .newView(let newView)):
      return isAcceptedOrKept && newView.view == view
    default: return false
    }
  }

  private func isWaitCompleted(
    _ awaitedCondition: AwaitedCondition, _ observation: Observation, at node: Principal,
    _ cause: PendingEvent?
  ) -> Bool {
    switch (awaitedCondition, observation) {
    case (.votes(.checkpoint, let n, _, _), .stable(let proof, _, _)): proof.sequence >= n
    case (.votes(.checkpoint, _, _, _), _): false
    case (.votes(_, let n, _, _), .executedBatch(let reachedSequence, _)),
      (.votes(_, let n, _, _), .transferred(let reachedSequence, _)),
      (.decisions(let n, _), .executedBatch(let reachedSequence, _)),
      (.decisions(let n, _), .transferred(let reachedSequence, _)),
      (.milestone(_, let n, _), .executedBatch(let reachedSequence, _)),
      (.milestone(_, let n, _), .transferred(let reachedSequence, _)):
      reachedSequence >= n
    case (.milestone(let milestone, let n, _), .phase(let phase, _, let reachedSequence, _, _)):
      reachedSequence == n && phase.name == milestone.name
    case (.proposal(let n, _, _), .phase(_, _, let reachedSequence, _, _)): reachedSequence == n
    case (.replies(let name), .accepted(let timestamp, _, _)),
      (.result(let name), .accepted(let timestamp, _, _)):
      timestamp == name.timestamp
    case (.timeout, .view(_, false, _)), (.primaryOrTimeout, .view(_, false, _)):
      if case .alarm(let timer)? = cause { timer.name == .viewChange } else { false }
    case (.primaryOrTimeout(let primary, let view), .view(let enteredView, true, _)):
      enteredView == view && node != .replica(primary)
    case (.primaryOrTimeout(let primary, let view), .epoch(let members)):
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
