import CrashTolerant
import Evidence
import Explanations
import PBFT
import SeedSupport
import Simulation
import Testing

/// Tests the explanations of why a request or replica is waiting.
///
/// An explanation consists of claims, such as "R0 has crashed". `isTrue` checks many of them
/// against the simulation's state, independently of the code that builds the explanations.
@Suite struct `Explaining why requests wait, with reconfiguration, VR and Multi-Paxos` {
  @Test(arguments: FaultyClusterKind.allCases)
  func `the explanation of why a request is waiting agrees with the state of the cluster`(
    cluster: FaultyClusterKind
  ) {
    var topics: Set<Reason.Topic> = []
    // Seed 302 is added to cover a run in which a faulty replica executes a request before any
    // correct replica does.
    for seed in Seeds.sweep(1...120, atLeast: 36, keeping: [302]) {
      var world = cluster.world(seed: seed)
      for _ in 0..<4 {
        let requestWaitReasons = world.waitingRequests().map { ($0.reason, Optional($0.request)) }
        let replicaWaitReasons = world.summaries.compactMap {
          world.whyNot(.executed, $0.lastExecuted.next, at: $0.id)
        }
        for (reason, request) in requestWaitReasons + replicaWaitReasons.map({ ($0, nil) }) {
          for fact in facts(reason) {
            topics.insert(fact.topic)
            if !isTrue(fact, of: request, in: world) {
              fail("\(fact) is false in \(world): \(world.formatter.sentence(reason))", seed)
            }
          }
        }
        _ = try? world.perform(.run(.milliseconds(130)))
      }
    }
    let expectedTopics: Set<Reason.Topic> =
      cluster == .reconfigurablePBFT
      ? [.epochUnknown, .epochEnds, .votes, .replyQuorum, .readWaits, .tentative, .decisions]
      : [.election, .votes, .replies]
    #expect(expectedTopics.subtracting(topics) == [] || Seeds.fromEnvironment != nil)
  }

  private func facts(_ reason: Reason) -> [Reason.Fact] {
    [reason.fact] + reason.causes.flatMap(facts)
  }

  private func isTrue(_ fact: Reason.Fact, of request: Request?, in world: World) -> Bool {
    func view(_ id: ReplicaID) -> View { world.summary(of: id).view }
    switch fact {
    case .down(let id), .primary(let id, _, .crashed): return world.isCrashed(id)
    case .recovering(let id), .primary(let id, _, .recovering):
      return world.viewstampedReplica(id)?.status == .recovering
    case .primary(let id, _, .steppedDown): return world.paxosReplica(id)?.role == .follower
    case .primary(let id, let primaryView, .elsewhere(let currentView, _)):
      return view(id) == currentView
        && (world.protocol != .pbft || currentView.epoch == primaryView.epoch)
    case .elsewhere(let id, let currentView, let isActive):
      return world.viewStatus(of: id) == ViewStatus(currentView, isActive: isActive)
    case .epochUnknown(.replica(let id), let epoch):
      return view(id).epoch < epoch && epoch <= world.members.epoch
    case .epochUnknown(.client(let id), let epoch):
      return world.clients[id.index].memberships.count < epoch
    case .epochEnds(let id, let epoch, let n):
      return view(id).epoch == epoch && world.replicas[id.index].lowWatermark < n
        && world.replicas.contains {
          $0.state.memberships.contains { $0.epoch == epoch + 1 && $0.since == n }
        }
    case .hasLeft(let id, let epoch):
      return view(id).epoch == epoch && !world.replicas[id.index].isMember
    case .awaitsNewView(let id, let targetView, _):
      return targetView.numberInEpoch > 0 && view(id).epoch == targetView.epoch
    case .viewChanges(_, let targetView, _, _, _), .notAsked(_, let targetView):
      return targetView.numberInEpoch > 0 || targetView.epoch == 0
    case .fewActive(let targetView, let actualCount, _):
      return actualCount
        == world.members.replicas.count {
          !world.isCrashed($0) && world.viewStatus(of: $0) == ViewStatus(targetView, isActive: true)
        }
    case .election(_, let targetView, let id, let actualCount, let requiredCount):
      return view(id) == targetView && !world.summary(of: id).isActive
        && actualCount < requiredCount
        && requiredCount == world.machines.count / 2 + 1
    case .votes(_, _, _, let actualCount, let requiredCount): return actualCount < requiredCount
    case .replies(let id, let actualCount, let requiredCount):
      let needsQuorum = world.settings.needsReplyQuorum
      return actualCount < requiredCount
        && (!needsQuorum || requiredCount == world.clients[id.index].settings.voteThresholds.quorum)
    case .timer(let owner, let name, let due):
      if case .client(let client) = owner, let request, world.protocol != .pbft,
        client != request.client
      {
        return false
      }
      return world.pendingTimers.contains { $0.owner == owner && $0.name == name && $0.due == due }
    case .noTimer(let owner, let name, _): return !world.holds(.timer(owner, name))
    case .message(let kind, _, let to, .copy(.onItsWay, let id)):
      guard let envelope = world.inFlight.first(where: { $0.id == id }) else { return false }
      if case .reply(let reply) = envelope.message, reply.timestamp != request?.timestamp {
        return false
      }
      if case .replica(let receiver) = to, world.protocol != .pbft, world.isCrashed(receiver) {
        return false
      }
      return envelope.to == to && envelope.message.kind == kind
    case .message(.reply, .replica(let from), .client(let to), .copy(.gone, _)):
      return world.protocol != .pbft || view(from).epoch == world.clients[to.index].view.epoch
    case .message(let kind, _, _, _):
      return Message.Kind.all(under: world.settings).contains(kind)
    case .nothingRequested: return request == nil
    case .replyQuorum: return world.settings.needsReplyQuorum || world.settings.executesTentatively
    case .mixedViews(let id, let views):
      return Set(world.clients[id.index].replies.filter { $0.kind == .tentative }.map(\.view))
        == Set(views)
    case .fullResult(let id, let replier, let isResultWrong):
      return world.settings.usesDigestReplies
        && world.clients[id.index].replies.contains { $0.replica == replier } == isResultWrong
    case .readWaits(let id, _): return !world.replicas[id.index].pendingReads.isEmpty
    case .tentative(let id, let n):
      return world.replicas[id.index].tentativeExecution?.sequence == n
    case .rolledBack(let id, let n, _): return world.replicas[id.index].lastExecuted < n
    case .decisions(_, _, let actualCount, let requiredCount),
      .unverifiedRequest(_, _, let actualCount, let requiredCount),
      .acknowledgements(_, _, let actualCount, let requiredCount),
      .unconfirmed(_, _, _, let actualCount, let requiredCount):
      return actualCount < requiredCount
    case .newViewWaits(let id, let targetView, _):
      return world.viewStatus(of: id) == ViewStatus(targetView, isActive: false)
    default: return true
    }
  }
}
