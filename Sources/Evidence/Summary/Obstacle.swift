package import PBFT
internal import Simulation

/// A state of the cluster in which a request cannot advance.
package enum Obstacle: Hashable, Sendable {
  case tooFewRunning([ReplicaID], quorum: Int)
  /// Only these replicas cast votes that count.
  case tooFewVoters([ReplicaID], quorum: Int)
  /// Enough replicas are running, but some have left the view.
  case tooFewInView([ReplicaID], View, quorum: Int)
  /// The primary has asked for a later view, and so proposes nothing more.
  case primaryHasLeft(ReplicaID, View)
  /// No side of a partition has this many running replicas.
  case noSideHasQuorum(Int)
  /// Only these replicas are on the client's side of a partition.
  case clientSideLacksQuorum(ClientID, [ReplicaID], quorum: Int)
  /// No sequence number is left below the high watermark (§4.3).
  case fullLog(at: [ReplicaID], high: SequenceNumber)
  /// The request has been executed, but the client lacks matching replies.
  case tooFewReplies
  /// A faulty client's request has been executed under a timestamp that the client does not expect.
  case otherTimestamp(SequenceNumber)
  /// The request is under way when a view-change timer expires.
  case shortTimeout(Duration)
  /// The timeout never grows, and is shorter than the latency of any message.
  case viewsTooShort
  /// What a diagnosis finds to be missing; the request is given if replicas hold different ones.
  case missing(Reason.Fact, for: Digest? = nil)
  /// In VR and Multi-Paxos, the votes go only to the leader, which has crashed.
  case nobodyCountsVotes
  /// Only these replicas, the primary among them, have accepted a proposal.
  case tooFewHaveProposal([ReplicaID], quorum: Int)
  /// A later sequence number has been proposed, but not this one.
  case gap(SequenceNumber)
  case lateMessage(LateMessage)
  /// The client has sent its request to a replica that is no longer the primary.
  case outdatedClient(ClientID, formerPrimary: ReplicaID)

  /// Finds what the final state shows about the requests that are left waiting.
  init?(atEndOf progress: RunProgress, in world: World) {
    let waiting: [RequestName] = progress.requests.waiting
    if waiting.count == 1, let fault = world.fault(of: waiting[0].client), fault.changesTimestamps,
      let n = progress.executed.filter({ name, _ in
        name.client == waiting[0].client && name != waiting[0]
          && !progress.requests.answered.contains { $0.name == name }
      }).values.max()
    {
      self = .otherTimestamp(n)
    } else if waiting.allSatisfy(progress.executed.keys.contains) {
      self = .tooFewReplies
    } else if let obstacle = Obstacle(tooFewRunningIn: world) {
      self = obstacle
    } else if world.timeoutShorterThanAnyMessage != nil, progress.viewStartsAfterFailure.count > 1 {
      self = .viewsTooShort
    } else {
      self.init(fullLogIn: world)
    }
  }

  /// Finds what keeps the whole cluster from ordering requests.
  init?(toWholeClusterIn world: World) {
    var obstacle = Obstacle(tooFewRunningIn: world)
    for case .partition(let sides) in world.networkFaults.map(\.command) {
      obstacle = obstacle ?? Obstacle(partition: sides, in: world)
    }
    guard let found = obstacle ?? Obstacle(fullLogIn: world) else { return nil }
    self = found
  }

  init?(tooFewRunningIn world: World) {
    let quorum: Int = world.settings.voteThresholds.quorum
    guard world.runningMembers.count < quorum else { return nil }
    self = .tooFewRunning(world.runningMembers, quorum: quorum)
  }

  /// Takes what a wait lacks, unless that only names a fault again.
  init?(_ wait: Wait, in world: World) {
    if case .votes(let kind, let n, let id, _, _) = wait.missing.fact, kind != .checkpoint {
      let view: View = world.summary(of: id).view
      let primary: ReplicaID = world.settings(of: view).primary(of: view)
      let holders: [ReplicaID] = world.members.replicas.filter {
        $0 == primary || world.digest(at: n, of: $0) != nil || world.lastExecuted(of: $0) >= n
      }
      let quorum: Int = world.settings.voteThresholds.quorum
      if holders.count < quorum {
        self = .tooFewHaveProposal(holders, quorum: quorum)
        return
      }
      if Set(holders.compactMap { world.digest(at: n, of: $0) }).count > 1 {
        self = .missing(wait.missing.fact, for: world.digest(at: n, of: id))
        return
      }
    }
    switch wait.missing.fact {
    case .requestMissing, .notProposed, .windowFull, .awaitsNewView, .newViewWaits,
      .invalidRequestMACs, .requestsUnknown, .epochEnds, .outdated, .fullResult:
      break
    case let fact: if fact.missingCount == nil { return nil }
    }
    self = .missing(wait.missing.fact)
  }

  init?(gapAt id: ReplicaID, in world: World) {
    let n: SequenceNumber = world.lastExecuted(of: id).next
    let isUnproposed: Bool = world.correctReplicas.allSatisfy {
      world.lastExecuted(of: $0) < n && world.digest(at: n, of: $0) == nil
    }
    guard isUnproposed, world.summary(of: id).isActive, world.digest(at: n.next, of: id) != nil
    else { return nil }
    self = .gap(n)
  }

  init?(outdatedClientOf answer: RequestTimes.Answer, in history: History) {
    var recipients: [ReplicaID] = []
    for case .send(_, .request, _, .replica(let id), _) in history.traceEvents(
      of: answer.requestStep
    ).map(\.kind) { recipients.append(id) }
    let world: World = history.world(at: answer.requestStep)
    let view: View = world.clusterView.view
    guard recipients.count == 1, recipients[0] != world.settings(of: view).primary(of: view),
      !world.isFaulty(answer.name.client)
    else { return nil }
    self = .outdatedClient(answer.name.client, formerPrimary: recipients[0])
  }

  init?(partition sides: [[Principal]], in world: World) {
    let quorum: Int = world.settings.voteThresholds.quorum
    guard world.runningMembers(on: sides).allSatisfy({ $0.count < quorum }) else { return nil }
    self = .noSideHasQuorum(quorum)
  }

  init?(sideOf client: ClientID, among sides: [[Principal]], in world: World) {
    let places: [Int] = sides.indices.filter { sides[$0].contains(.client(client)) }
    guard places.count == 1 else { return nil }
    let replicas: [ReplicaID] = world.runningMembers(on: sides)[places[0]]
    let quorum: Int = world.settings.voteThresholds.quorum
    guard replicas.count < quorum else { return nil }
    self = .clientSideLacksQuorum(client, replicas, quorum: quorum)
  }

  /// Finds a full log at the primary, or at so many replicas that the others are no quorum.
  init?(fullLogIn world: World) {
    let running: [ReplicaSummary] = world.runningMembers.map(
      world.summary)
    let full: [ReplicaSummary] = running.filter { $0.lastExecuted == $0.watermarks?.upperBound }
    guard let high = full.map(\.lastExecuted).max(), !world.settings.ignoresHighWatermark,
      full.contains(where: \.isLeader) || running.count - full.count < world.cluster.quorum
    else { return nil }
    self = .fullLog(at: full.filter { $0.lastExecuted == high }.map(\.id), high: high)
  }

  /// Finds that the primary, or too many others, have left the view.
  init?(leftViewIn world: World) {
    let view: View = world.clusterView.view
    let quorum: Int = world.settings.voteThresholds.quorum
    let running: [ReplicaID] = world.runningMembers
    let remaining: [ReplicaID] = running.filter {
      world.isFaulty($0) || world.summary(of: $0).view <= view
    }
    if running.count >= quorum, remaining.count < quorum {
      self = .tooFewInView(remaining, view, quorum: quorum)
    } else if case let id = world.settings(of: view).primary(of: view), running.contains(id),
      !remaining.contains(id), !world.isFaulty(id)
    {
      self = .primaryHasLeft(id, view)
    } else {
      return nil
    }
  }

  /// Returns whether two obstacles differ at most in the replicas that they concern.
  func isKind(of other: Obstacle) -> Bool {
    switch (self, other) {
    case (.tooFewRunning, .tooFewRunning), (.fullLog, .fullLog): true
    default: self == other
    }
  }
}

extension World {
  fileprivate var runningMembers: [ReplicaID] { members.replicas.filter { !isCrashed($0) } }

  /// An unlisted replica is on the first side of a partition.
  fileprivate func runningMembers(on sides: [[Principal]]) -> [[ReplicaID]] {
    let unlisted: [ReplicaID] = runningMembers.filter { !sides.joined().contains(.replica($0)) }
    return sides.indices.map { index in
      runningMembers.filter { sides[index].contains(.replica($0)) } + (index == 0 ? unlisted : [])
    }
  }
}
