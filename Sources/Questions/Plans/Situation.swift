internal import Evidence
internal import Language
package import PBFT
internal import Simulation

/// Something that must happen for a fault or a disabled rule to matter.
package enum Situation: Hashable, Sendable {
  case request, proposal, preparedRequest, answeredRequest, crashAfterProposal
  /// A fault of the network lasts for some timeouts, and then ends.
  case repair
  case viewChange
  /// Some replicas have asked for a new view, which has yet to start.
  case startedViewChange
  /// A view change that must carry a request over.
  case viewChangeWithRequest
  case checkpoint, fullLog, lostCheckpoints
  /// Two clients wait for a result.
  case twoRequests
  case allClients
  case requests(ClientID, count: Int)
  /// The client has sent a request before the fault.
  case pendingRequest(ClientID)
  /// The client has had a result before the fault, and sends another request after it.
  case secondRequest(ClientID)
  /// The replica is down while a request executes.
  case crash(ReplicaID)
  case crashAfterRequest(ReplicaID)
  /// The replica crashes just before the fault, which restarts it.
  case crashNow(ReplicaID)
  case laggingReplica(ReplicaID)
  /// The replica has been cut off while a request executed.
  case cutOff(ReplicaID)
  /// Another replica falls behind, and asks this one for the state.
  case fetch(from: ReplicaID)
  case alteredMessage(from: ReplicaID)
  case equivocation, impersonation
  /// A title, and a template of the commands that follow the fault.
  case lines(String, String)

  /// The moments at which a fault that needs no situation can happen; nil is now.
  static let timings: [Situation?] = [
    nil, .proposal, .preparedRequest, .startedViewChange, .answeredRequest,
  ]

  /// Whether the situation is a point in the protocol at which the fault itself happens.
  var isMoment: Bool { self == .crashAfterProposal || Self.timings.contains(self) }

  /// What remains of the situation if the fault has a moment, before which nothing else may happen.
  var atMoment: Situation? {
    switch self {
    case .crash(let id), .crashAfterRequest(let id): .crashNow(id)
    case .secondRequest(let id): .requests(id, count: 1)
    case .proposal, .preparedRequest, .answeredRequest, .startedViewChange, .cutOff: nil
    default: self
    }
  }

  /// Whether the set-up may let time pass after the fault has begun.
  var continuesAfterFault: Bool {
    switch self {
    case .repair, .laggingReplica, .fetch, .alteredMessage, .equivocation, .impersonation, .lines,
      .crashAfterProposal, .viewChangeWithRequest:
      true
    default: false
    }
  }

  func title(in world: World) -> String {
    let primary: String = world.settings.protocol.terms.primary
    let isPrimaryDown = world.currentPrimary.map(world.isCrashed) ?? false
    return switch self {
    case .request: "send a request"
    case .startedViewChange: "let the replacement of the \(primary) begin first"
    case .twoRequests: "let two clients send a request"
    case .allClients: "let every client send a request"
    case .requests(let id, let count):
      "let \(id) send \(count == 1 ? "a request" : "\(count) requests")"
    case .pendingRequest(let id): "let \(id) send a request first"
    case .secondRequest(let id): "let \(id) get a result first, and send another request"
    case .cutOff(let id): "cut \(id) off first, and execute a request"
    case .fetch(let id): "let a replica fall behind, and fetch the state from \(id)"
    case .alteredMessage(let id): "alter the digest in a message from \(id)"
    case .lostCheckpoints: "lose the CHECKPOINTs, and fill the log"
    case .lines(let title, _): title
    case .preparedRequest: "let the replicas vote for a request first"
    case .answeredRequest: "let a request finish first"
    case .proposal: "let the \(primary) propose a request first"
    case .crashAfterProposal: "crash the \(primary) once it has proposed a request"
    case .repair: "let a request wait, and then heal the links"
    case .crashAfterRequest(let id): "execute a request first, and crash \(id)"
    case .crashNow(let id): "crash \(id) first"
    case .viewChange where isPrimaryDown, .viewChangeWithRequest where isPrimaryDown:
      "send a request, so that the crashed \(primary) is replaced"
    case .viewChange: "crash the \(primary), so that it is replaced"
    case .viewChangeWithRequest: "replace the \(primary) while a request is under way"
    case .checkpoint: "send requests up to a checkpoint"
    case .fullLog: "send more requests than the log holds"
    case .crash(let id): "crash \(id) first, and execute a request"
    case .laggingReplica(let id): "cut \(id) off while requests execute"
    case .equivocation: "make the \(primary) equivocate"
    case .impersonation: "make the \(primary) equivocate and forge votes"
    }
  }

  /// Adds the commands of a fault, and those that bring the situation about unless it arises anyway.
  func setUp(_ fault: [Command], in script: inout CommandScript) {
    prepare(&script)
    script.add(fault)
    switch self {
    case .proposal, .preparedRequest, .answeredRequest, .startedViewChange, .crash, .crashNow,
      .cutOff,
      .pendingRequest:
      break
    case .lines(_, let template): script.add(template: template)
    case .allClients: script.add(script.world.newRequests(of: script.world.idleClients))
    case .requests(let id, let count):
      script.add(script.world.newRequests(of: Array(repeating: id, count: count)))
    case .secondRequest(let id): script.add(script.world.newRequests(of: [id]))
    case .lostCheckpoints:
      let links: LinkPattern = LinkPattern(from: nil, to: nil, only: MessageFilter(.checkpoint))
      Situation.fullLog.setUp([.cut(links)], in: &script)
    case .fetch(let id): fetchState(from: id, &script)
    case .alteredMessage(let id):
      let links: LinkPattern = LinkPattern(from: .replica(id), to: nil)
      script.ensureRequest()
      script.run { !$0.inFlightMessages(matching: links, for: .drop).isEmpty }
      script.add(
        script.world.inFlightMessages(matching: links, for: .drop).prefix(1).map {
          .alter(.number($0.id), .digest(.bogus))
        })
    case .request, .crashAfterRequest: script.ensureRequest()
    case .twoRequests: script.add(script.world.requestsForEquivocation)
    case .crashAfterProposal: Situation.proposal.setUp([.crash(script.primary)], in: &script)
    case .repair:
      script.ensureRequest()
      script.add([.run(script.world.outageTime)])
      script.heal([nil])
    case .viewChange, .viewChangeWithRequest: replacePrimary(&script)
    case .checkpoint: script.request(upTo: script.nextCheckpoint)
    case .fullLog:
      let watermarks: [SequenceNumber] = script.world.summaries.compactMap(\.watermarks?.upperBound)
      script.request(upTo: (watermarks.max() ?? .zero).number + 1)
    case .laggingReplica(let id):
      let links: LinkPattern = LinkPattern(from: .replica(id), to: nil, bothWays: true)
      script.add([.cut(links)])
      if script.world.settings.protocol.hasCheckpoints {
        script.request(upTo: script.nextCheckpoint)
      }
      script.ensureRequest()
      script.finishRequests()
      // Healing the links also removes a fault of single messages on them.
      script.heal([links])
      script.add(fault.filter { $0.linkPattern != nil })
      script.ensureRequest()
    case .equivocation, .impersonation: equivocate(&script)
    }
  }

  /// Adds the commands that come before the fault.
  private func prepare(_ script: inout CommandScript) {
    switch self {
    case .preparedRequest:
      script.ensureRequest()
      if !script.runUntilVotes() { reportMissing("no request gets enough votes", to: &script) }
    case .startedViewChange:
      let view: View = script.world.clusterView.view
      guard !script.world.clusterView.isChanging else { return }
      replacePrimary(&script)
      if !script.runUntilViewChange(from: view) {
        reportMissing("no replica times out", to: &script)
      }
    case .answeredRequest: executeRequest(&script)
    case .proposal:
      script.ensureRequest()
      if !script.runUntilProposal() { reportMissing("no request is proposed", to: &script) }
    case .crashAfterRequest(let id) where !script.world.isCrashed(id):
      executeRequest(&script)
      script.add([.crash(id)])
    case .crash(let id) where !script.world.isCrashed(id):
      script.add([.crash(id)])
      executeRequest(&script)
    case .crashNow(let id) where !script.world.isCrashed(id): script.add([.crash(id)])
    case .cutOff(let id):
      script.add([.cut(LinkPattern(from: .replica(id), to: nil, bothWays: true))])
      executeRequest(&script)
    case .pendingRequest(let id) where !script.world.hasWaitingRequest(of: id):
      script.add(script.world.newRequests(of: [id]))
    case .secondRequest(let id):
      Situation.pendingRequest(id).prepare(&script)
      awaitResults(&script)
    default: break
    }
  }

  private func executeRequest(_ script: inout CommandScript) {
    script.ensureRequest()
    awaitResults(&script)
  }

  private func awaitResults(_ script: inout CommandScript) {
    if !script.runUntilResults() { reportMissing("no request finishes", to: &script) }
  }

  private func reportMissing(_ stage: String, to script: inout CommandScript) {
    script.missingStages.append("\(stage) in a trial run of the set-up")
  }

  /// A replica asks one source at first, so the others must not answer before `source` has.
  private func fetchState(from source: ReplicaID, _ script: inout CommandScript) {
    let others: [ReplicaID] = script.world.correctReplicas.filter { $0 != source }
    guard let behind = others.last(where: { $0 != script.primary }) else { return }
    Situation.laggingReplica(behind).setUp([], in: &script)
    let (request, response): (Message.Kind, Message.Kind) = script.world.settings.protocol
      .stateTransferKinds
    let links: [LinkPattern] = others.filter { $0 != behind }.map {
      LinkPattern(from: .replica(behind), to: .replica($0), only: MessageFilter(request))
    }
    script.add(links.map(Command.cut))
    script.run {
      $0.inFlight.contains { $0.from == .replica(source) && $0.message.kind == response }
    }
    script.heal(links)
  }

  private func replacePrimary(_ script: inout CommandScript) {
    guard !script.world.clusterView.isChanging else { return }
    let view: View = script.world.clusterView.view
    func isReplaced() -> Bool {
      script.time { world, events in
        events.contains { if case .observed(_, .view) = $0.kind { true } else { false } }
          && world.clusterView.view > view
      } != nil
    }
    guard !isReplaced() else { return }
    if script.world.isCrashed(script.primary) {
      script.ensureRequest()
    } else if self == .viewChange {
      Situation.request.setUp([.crash(script.primary)], in: &script)
    } else if script.world.settings.protocol.hasCertificates {
      // A crash would be a second fault, where only one may be tolerated.
      let commits: LinkPattern = LinkPattern(
        from: nil, to: nil, only: MessageFilter(.commit, views: view...view))
      Situation.request.setUp([.cut(commits)], in: &script)
    } else {
      Situation.preparedRequest.setUp([.crash(script.primary)], in: &script)
    }
  }

  private func equivocate(_ script: inout CommandScript) {
    let (primary, start): (ReplicaID, World) = (script.primary, script.world)
    if start.clients.contains(where: { $0.outstandingRequest.flatMap(start.proposedDigest) != nil })
    {
      script.finishRequests()
    }
    let world: World = script.world
    let lastBackup = world.members.replicas.last { $0 != primary } ?? primary
    let shares: [Equivocation.GroupProposal] =
      self == .impersonation
      ? world.proposals(to: world.audiences(of: primary, against: lastBackup)) : []
    // Every replica that two quorums must share has to vote for both requests.
    let sharedCount: Int = 2 * world.settings.voteThresholds.quorum - world.cluster.replicaCount
    let colluders: [Command] = world.correctReplicas.filter { $0 != primary }.prefix(
      self == .equivocation ? max(sharedCount - 1, 0) : 0
    ).map { .equivocate($0, Equivocation(with: primary)) }
    var events: [TraceEvent] = script.add(
      [.equivocate(primary, Equivocation(shares: shares, votes: true))] + colluders
        + world.requestsForEquivocation)
    guard let deceived = shares.last else { return }
    events += script.run { $0.conflictingProposals(of: primary) != nil } ?? []
    let victim: Principal = .replica(deceived.replicas[0])
    for case .send(_, .prePrepare(let proposal, _), _, victim, _) in events.map(\.kind) {
      let (view, n, name): (View, SequenceNumber, DigestName) = (
        proposal.view, proposal.sequence, .requests([deceived.request])
      )
      for claim in shares[0].replicas.prefix(world.cluster.quorum - 2) {
        script.add(
          [.prepare(view, n, name), .commit(view, n, name)].map {
            .forge(Forgery(from: primary, to: victim, claim: claim, content: $0))
          })
      }
    }
  }
}
