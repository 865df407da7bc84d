import Evidence
import Explanations
import PBFT
import Search
import SeedSupport
import Simulation
import Testing

@testable import CrashTolerant

/// Tests the on-screen "Waiting for" line, which predicts the next event that helps a waiting
/// request.
///
/// The prediction is compared with the events that really follow, independently of how the forecast
/// measures progress.
@Suite struct `The event predicted by the "Waiting for" line` {
  private func makeWorld(_ kind: Int, seed: UInt64) -> World {
    guard kind == 3 else { return FaultyCluster.allCases[kind].world(seed: seed) }
    var walk = RandomWalk(seed: seed)
    walk.injectFaults(rounds: Int(seed % 60))
    return walk.world
  }

  @Test(arguments: 0..<4)
  func `the "Waiting for" line names the next event that helps the waiting request`(kind: Int) throws {
    var (withPrediction, withoutPrediction) = (0, 0)
    for seed in Seeds.part(0, of: 1, outOf: 80) {
      var world = makeWorld(kind, seed: seed)
      for round in 0..<8 {
        if round == 4 { _ = try? world.perform(.heal(nil)) }
        _ = try? world.perform(.run(.milliseconds(70 * round)))
        let narrator = Narrator(world)
        guard let waiting = narrator.waitingRequests.first,
          world.twinProgress(with: waiting.request).isEmpty,
          let line = narrator.awaitedDescriptions.first(where: { !$0.contains(". Also for ") })
        else { continue }
        let subject = narrator.wait(of: waiting).subject
        let expectedEnding = try firstAdvance(of: subject, in: world).map {
          lineEnding(for: $0, in: world)
        }
        if line.contains(/(reaches \w+|times out|retries|is idle|keys|is sent) at [\d.]+ s$/) {
          withPrediction += 1
          if expectedEnding.map(line.hasSuffix) != true {
            fail("\(line), but the first is \(expectedEnding ?? "none") (\(subject))", seed)
          }
        } else {
          withoutPrediction += 1
          // If the request is blocked, the line may state the cause instead of predicting an event.
          if let expectedEnding, !line.contains("blocked by"), !line.contains("too few") {
            fail("\(line), but \(expectedEnding) (\(subject))", seed)
          }
        }
      }
    }
    #expect(
      (withPrediction > 100 && withoutPrediction > 0) || Seeds.fromEnvironment != nil,
      "\(withPrediction), \(withoutPrediction)")
  }

  private func lineEnding(for event: PendingEvent, in world: World) -> String {
    let time = event.due.map { "\($0.rounded) s" } ?? ""
    switch event {
    case .delivery(let copy):
      return "\(copy.message.kind.rawValue) from \(copy.from) reaches \(copy.to) at \(time)"
    case .alarm(let timer) where timer.name == .viewChange:
      return "\(timer.owner) times out at \(time)"
    default: return " at \(time)"
    }
  }

  private func firstAdvance(of subject: Awaited, in start: World) throws -> PendingEvent? {
    var world = start
    for _ in 0..<WaitForecast.eventLimit(in: start) {
      guard let next = world.next, next.due != nil else { return nil }
      let before = world
      let events = try world.perform(.step).map(\.kind)
      if events.contains(where: { advances(subject, $0, from: before) }) { return next }
      if events.contains(where: { abandons(subject, $0) }) { return nil }
    }
    return nil
  }

  private func abandons(_ subject: Awaited, _ event: TraceEvent.Kind) -> Bool {
    if case .votes(.accepted, _, _, let id) = subject,
      case .observed(.replica(id), .held(let result)) = event
    {
      return result.rule == .stepDown && result.verdict == .accepted
    }
    guard case .observed(let node, .view(let entered, _, _)) = event, node == subject.node else {
      return false
    }
    switch subject {
    case .votes(let kind, _, _, _): return kind != .checkpoint
    case .proposal, .request: return true
    case .viewChanges(let view, _, _), .acknowledgements(let view, _, _), .newView(let view, _):
      return entered > view
    default: return false
    }
  }

  private func advances(
    _ subject: Awaited, _ event: TraceEvent.Kind, from before: World
  ) -> Bool {
    switch event {
    case .receive(_, let message, _, let node, let result),
      .observed(let node, .judgedLater(let message, let result)):
      guard subject.node == nil || subject.node == node else { return false }
      return counts(message, result, towards: subject, from: before)
    case .observed(let node, let observation) where subject.node == nil || subject.node == node:
      return completes(subject, observation, at: node, before.next)
    default: return false
    }
  }

  private func counts(
    _ message: Message, _ result: RuleResult, towards subject: Awaited, from before: World
  ) -> Bool {
    let isAcceptedOrKept = result.verdict != .refused && result.verdict != .nothingNew
    switch (subject, message) {
    case (.votes(.checkpoint, let n, _, let id), .checkpoint(let vote)):
      return isAcceptedOrKept && vote.sequence == n
        && before.pbft(id)?.ownCheckpoints.contains { $0.digest == vote.digest } == true
    case (.votes(.prepareOk, let n, _, let id), .benign(let vote)):
      // A PREPARE-OK also acknowledges all lower sequence numbers.
      return message.kind == .prepareOk && isAcceptedOrKept && message.sequence ?? .zero >= n
        && before.viewstamped(id)?.acknowledged[vote.replica.index] ?? n < n
    case (.votes(.accepted, let n, _, let id), .benign(let vote)):
      return message.kind == .accepted && isAcceptedOrKept && message.sequence == n
        && before.paxos(id)?.votes(for: n)?.contains(vote.replica) == false
    case (.votes(let kind, let n, _, _), _):
      return message.kind == kind && message.sequence == n && result.verdict == .accepted
    case (.decisions(let n, _), .decided(let decided)):
      return isAcceptedOrKept && decided.sequence == n
    case (.request(let name, _, _), .request(let request)):
      return RequestName(request) == name && result.verdict != .refused
    case (.replies(let name), .reply(let reply)):
      let client = before.clients[name.client.index]
      let largestGroupSize =
        client.replies.map { client.group(of: $0, among: client.replies).replies.count }.max() ?? 0
      return reply.timestamp == name.timestamp && isAcceptedOrKept
        && result.values[.have] ?? 0 > largestGroupSize
    case (.primaryOrTimeout(_, let view), .prePrepare(let proposal, _)):
      return result.verdict == .accepted && proposal.view == view
    case (.viewChanges(let view, let id, _), .viewChange(let change)):
      let isPrimary = id == before.settings(of: view).primary(of: view)
      let wasCounted = before.pbft(id)?.viewChanges.contains {
        $0.replica == change.replica && $0.view >= view
      }
      return isAcceptedOrKept && wasCounted == false
        && (isPrimary ? change.view == view : change.view >= view)
    case (.viewChanges(let view, let id, _), .benign(let report)) where report.view == view:
      let receivedFrom =
        before.viewstamped(id)?.doViewChanges.map(\.replica)
        ?? before.paxos(id)?.promises.map(\.replica)
      let senders = before.viewStatus(of: id)?.view == view ? receivedFrom ?? [] : []
      // In VR, once the new primary has enough START-VIEW-CHANGE messages, its own log counts
      // towards the view-change quorum.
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

  private func completes(
    _ subject: Awaited, _ observation: Observation, at node: Principal, _ cause: PendingEvent?
  ) -> Bool {
    switch (subject, observation) {
    case (.votes(.checkpoint, let n, _, _), .stable(let proof, _, _)): proof.sequence >= n
    case (.votes(.checkpoint, _, _, _), _): false
    case (.votes(_, let n, _, _), .executedBatch(let reached, _)),
      (.votes(_, let n, _, _), .transferred(let reached, _)),
      (.decisions(let n, _), .executedBatch(let reached, _)),
      (.decisions(let n, _), .transferred(let reached, _)),
      (.milestone(_, let n, _), .executedBatch(let reached, _)),
      (.milestone(_, let n, _), .transferred(let reached, _)):
      reached >= n
    case (.milestone(let milestone, let n, _), .phase(let phase, _, let reached, _, _)):
      reached == n && phase.word == milestone.name
    case (.proposal(let n, _, _), .phase(_, _, let reached, _, _)): reached == n
    case (.replies(let name), .accepted(let timestamp, _, _)),
      (.result(let name), .accepted(let timestamp, _, _)):
      timestamp == name.timestamp
    case (.timeout, .view(_, false, _)), (.primaryOrTimeout, .view(_, false, _)):
      if case .alarm(let timer)? = cause { timer.name == .viewChange } else { false }
    case (.primaryOrTimeout(let primary, let view), .view(let entered, true, _)):
      entered == view && node != .replica(primary)
    case (.primaryOrTimeout(let primary, let view), .epoch(let members)):
      view == View(0, in: members.epoch)
        && members.replicas.contains { $0 != primary && .replica($0) == node }
    case (.replicasInView(let view, _), .epoch(let members)):
      view == View(0, in: members.epoch) && members.replicas.contains { .replica($0) == node }
    case (.viewChanges(let view, _, _), .view(let entered, _, _)): entered == view
    case (.acknowledgements(let view, _, _), .view(let entered, true, _)),
      (.newView(let view, _), .view(let entered, true, _)),
      (.replicasInView(let view, _), .view(let entered, true, _)):
      entered == view
    default: false
    }
  }
}
