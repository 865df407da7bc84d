internal import PBFT
internal import Simulation

/// Explains why a client is waiting under tentative execution, reply quorums, digest replies or
/// fast reads (section 5.1).
extension WaitAnalyser {
  /// The correct members that have executed a request tentatively.
  func tentativeExecutors(of request: Request) -> [Replica] {
    members.filter { !world.isFaulty($0.id) && hasExecutedTentatively(request, $0) }
  }

  private func hasExecutedTentatively(_ request: Request, _ own: Replica) -> Bool {
    own.tentative?.outcomes.contains { $0.request.digest == request.digest && $0.result != nil }
      == true
  }

  private func hasExecuted(_ request: Request, _ own: Replica) -> Bool {
    own.state.replies[request.client]?.hasExecuted(request.timestamp) == true
      || hasExecutedTentatively(request, own)
  }

  /// Explains why a client has no result for an ordered request; `finalExecutors` are the correct
  /// replicas whose execution is final.
  mutating func whyNoResult(_ request: Request, _ client: Client, done: [ReplicaID]) -> Reason {
    let best: Client.ReplyGroup? = bestGroup(of: client)
    if let best, best.isEnough { return whyNoFullResult(request, client) }
    let tentative: [Replica] = tentativeExecutors(of: request)
    let coming: Envelope? = replyInFlight(to: request) {
      $0.kind != .read && !world.isFaulty($0.replica)
    }
    let mixed: [Reason] = mixedViews(at: client)
    // Unless the request is ordered, the replies so far cannot become a quorum.
    let isOrdered: Bool = !done.isEmpty || tentative.contains { $0.view == workingView }
    guard isOrdered || coming != nil || !mixed.isEmpty else { return whyNotOrdered(request) }
    let group: Client.ReplyGroup? = best ?? coming.flatMap { expectedGroup(of: $0, at: client) }
    let rule: Rule =
      group?.rule
      ?? (done.isEmpty
        ? .tentativeQuorum : client.settings.needsReplyQuorum ? .writeQuorum : .replyQuorum)
    let needs: Thresholds = client.settings.needs
    let need: Int =
      rule == .replyQuorum || world.rulesOff.contains(rule) ? needs.replies : needs.quorum
    let fact: Reason.Fact = .replies(client.id, have: best?.replies.count ?? 0, need: need)
    if let reason = whyInEarlierEpoch(client, request) { return Reason(fact, [reason]) }
    var causes: [Reason] = quorumCause(rule, need: need, of: client) + mixed
    // The quorum may need the lagging replicas if another replica's reply cannot get through.
    let isShort: Bool =
      done.count + tentative.count < need || (need > needs.replies && coming == nil)
    // If tentative replies come from several views, only those from the latest view can still form
    // a quorum.
    let latest: View? = client.replies.filter { $0.kind == .tentative }.map(\.view).max()
    let counted: [ReplicaID] = client.replies.filter { reply in
      best?.replies.first?.hasSameResult(as: reply) == true
        && (reply.kind != .tentative || reply.view == latest || mixed.isEmpty)
    }.map(\.replica)
    for own in members where !counted.contains(own.id) {
      if let other = otherResult(of: own.id, than: best, at: client) {
        causes.append(other)
      } else if let reason = whyInEarlierEpoch(own) {
        causes.append(reason)
      } else if hasExecuted(request, own)
        || replyInFlight(to: request, where: { $0.replica == own.id && $0.kind != .read }) != nil
      {
        causes.append(missingReply(to: request, from: own.id, isRead: false))
      } else if isOrdered, isShort {
        causes.append(whyNotExecutedNext(at: own))
      }
    }
    if !isOrdered { causes.append(whyNotOrdered(request)) }
    // A replica sends no second reply when its tentative execution commits.
    if rule == .tentativeQuorum, !client.settings.needsReplyQuorum, done.count >= needs.replies,
      coming == nil
    {
      causes.append(retry(of: client, .committedReplies(need: needs.replies)))
    }
    return Reason(fact, causes)
  }

  /// Why a request is not ordered, starting with the rollback that undid it, if there was one.
  private mutating func whyNotOrdered(_ request: Request) -> Reason {
    let reason: Reason = whyNotExecuted(request)
    for own in running where !world.isFaulty(own.id) {
      guard let undone = own.rolledBack,
        undone.batch.requests.contains(where: { $0.digest == request.digest })
      else { continue }
      if case .rolledBack = reason.fact { break }
      return Reason(.rolledBack(own.id, undone.sequence, undone.view), [reason])
    }
    return reason
  }

  private mutating func whyNotExecutedNext(at own: Replica) -> Reason {
    let n: SequenceNumber = own.lastExecuted.next
    let reason: Reason? = whyNot(.executed, n, own.id)
    if let reason, [.tentative, .rolledBack, .down].contains(reason.fact.topic) { return reason }
    return Reason(.notYet(own.id, .executed, n), reason.map { [$0] } ?? [])
  }

  /// Why a client in an earlier epoch cannot count the replies of the current one; nil if it can.
  func whyInEarlierEpoch(_ client: Client, _ request: Request) -> Reason? {
    guard client.view.epoch < world.members.epoch, !world.rulesOff.contains(.repliesOfEpoch) else {
      return nil
    }
    // Only replies that were sent in the client's own epoch can still count.
    let reply: Envelope? = replyInFlight(to: request) { $0.view.epoch == client.view.epoch }
    return reply.map(travelling) ?? whyNoProof(at: .client(client.id), in: client.settings.members)
  }

  // MARK: Counting

  /// Returns the client's group of matching replies that is closest to its quorum.
  private func bestGroup(of client: Client) -> Client.ReplyGroup? {
    func rank(_ group: Client.ReplyGroup) -> (Int, Int) {
      (group.replies.count - group.requirement.now, group.replies.count)
    }
    return client.replies.map { client.group(of: $0, among: client.replies) }
      .max { rank($0) < rank($1) }
  }

  /// Returns the group of matching replies that an in-flight reply would form on its own.
  private func expectedGroup(of copy: Envelope, at client: Client) -> Client.ReplyGroup? {
    guard case .reply(let reply) = copy.message else { return nil }
    return client.group(of: reply, among: [reply])
  }

  private func quorumCause(_ rule: Rule, need: Int, of client: Client) -> [Reason] {
    guard need > client.settings.needs.replies else { return [] }
    let cause: Reason.ReplyQuorumCause =
      switch rule {
      case .readQuorum: .read
      case .tentativeQuorum: .tentative
      default: client.settings.hasFastReads ? .fastReads : .setting
      }
    return [Reason(.replyQuorum(cause))]
  }

  private func mixedViews(at client: Client) -> [Reason] {
    let tentative: [Reply] = client.replies.filter { $0.kind == .tentative }
    let views: [View] = Set(tentative.map(\.view)).sorted()
    guard views.count > 1, !world.rulesOff.contains(.tentativeSameView) else { return [] }
    return [Reason(.mixedViews(client.id, views))]
  }

  /// Returns a reason if a replica's reply disagrees with the client's best group and will not be
  /// replaced.
  private func otherResult(of id: ReplicaID, than best: Client.ReplyGroup?, at client: Client)
    -> Reason?
  {
    guard let model = best?.replies.first,
      let reply = client.replies.first(where: { $0.replica == id })
    else { return nil }
    let isSame: Bool = reply.hasSameResult(as: model)
    // A tentative reply of another view is replaced when the request is executed again.
    if reply.kind == .tentative, isSame || behaviour(of: id, affecting: .reply) == nil {
      return nil
    }
    return Reason(.otherResult(id, isOtherVersion: isSame), misbehaving(id, in: .reply))
  }

  private mutating func missingReply(to request: Request, from id: ReplicaID, isRead: Bool)
    -> Reason
  {
    missing(
      .reply, from: .replica(id), to: .client(request.client), isSent: true,
      where: {
        guard case .reply(let reply) = $0 else { return false }
        return reply.timestamp == request.timestamp && (reply.kind == .read) == isRead
      }, unsent: { $0.down(id) })
  }

  private func retry(of client: Client, _ purpose: Reason.RetryPurpose) -> Reason {
    let owner: Principal = .client(client.id)
    let timer: Reason =
      timer(owner, .retry)
      ?? Reason(.noTimer(owner, .retry, .unaware), remedy: .fire(owner, .retry))
    return Reason(.retries(client.id, purpose), [timer])
  }

  // MARK: Digest replies

  /// Explains why a client with enough matching digest replies still lacks the full result.
  private mutating func whyNoFullResult(_ request: Request, _ client: Client) -> Reason {
    let owner: Principal = .client(client.id)
    let replier: ReplicaID = client.settings.replier(for: request.timestamp, of: client.id)
    let isWrong: Bool = client.replies.contains { $0.replica == replier }
    let fact: Reason.Fact = .fullResult(client.id, from: replier, isWrong: isWrong)
    let blame: [Reason] = isWrong ? misbehaving(replier, in: .reply) : []
    let answer: Envelope? = replyInFlight(to: request) {
      !$0.isDigest && ($0.kind == .read) == client.isReading
    }
    if let answer { return Reason(fact, blame + [travelling(answer)]) }
    if let reason = whyInEarlierEpoch(client, request) { return Reason(fact, blame + [reason]) }
    guard !isWrong, client.retries == 0 else {
      let again: Envelope? = inFlight.first { $0.from == owner && $0.due != nil }
      let faults: [Reason] = running.compactMap {
        fault(.request, owner, .replica($0.id)) ?? fault(.reply, .replica($0.id), owner)
      }
      let purpose: Reason.RetryPurpose =
        client.isReading && client.retries > 0 ? .orderedRead : .fullResult
      return Reason(fact, blame + faults + [again.map(travelling) ?? retry(of: client, purpose)])
    }
    let own: Replica = replica(replier)
    let cause: Reason =
      client.isReading
      ? whyNoAnswer(to: request, from: own)
      : hasExecuted(request, own) || world.isCrashed(replier)
        ? missingReply(to: request, from: replier, isRead: false) : whyNotExecutedNext(at: own)
    return Reason(fact, [cause, retry(of: client, .fullResult)])
  }

  // MARK: Reads

  /// Explains why a client has too few matching replies to its READ.
  mutating func whyReadWaits(_ request: Request, _ client: Client) -> Reason {
    let best: Client.ReplyGroup? = bestGroup(of: client)
    if let best, best.isEnough { return whyNoFullResult(request, client) }
    let needs: Thresholds = client.settings.needs
    let need: Int = world.rulesOff.contains(.readQuorum) ? needs.replies : needs.quorum
    let fact: Reason.Fact = .replies(client.id, have: best?.replies.count ?? 0, need: need)
    var causes: [Reason] = quorumCause(.readQuorum, need: need, of: client)
    if let reason = whyInEarlierEpoch(client, request) {
      causes.append(reason)
    } else {
      for own in members where best?.replies.contains(where: { $0.replica == own.id }) != true {
        causes.append(
          otherResult(of: own.id, than: best, at: client) ?? whyNoAnswer(to: request, from: own))
      }
    }
    return Reason(fact, causes + [retry(of: client, .orderedRead)])
  }

  /// Explains why the client has no answer to its READ from one replica.
  private mutating func whyNoAnswer(to request: Request, from own: Replica) -> Reason {
    let (client, to): (Principal, Principal) = (.client(request.client), .replica(own.id))
    if let answer = replyInFlight(to: request, where: { $0.replica == own.id }) {
      return travelling(answer)
    }
    if world.isCrashed(own.id) { return down(own.id) }
    if own.pendingReads.contains(where: { $0.request.digest == request.digest }),
      let result = own.readObstacle
    {
      let obstacle: Reason.ReadObstacle = Reason.ReadObstacle(result, in: own.view)
      return Reason(.readWaits(own.id, obstacle), causes(of: obstacle, at: own))
    }
    let question: Envelope? = inFlight.first {
      guard case .read(let read) = $0.message else { return false }
      return $0.to == to && read.request.digest == request.digest
    }
    // A replica keeps no record of the READs that it has answered.
    return question.map(travelling) ?? invalidMACs(of: request, at: [own.id]).first
      ?? misbehaving(own.id, in: .reply, to: client).first ?? fault(.read, client, to) ?? fault(
        .reply, to, client)
      ?? whyInEarlierEpoch(own) ?? Reason(.readLost(own.id))
  }

  private mutating func causes(of obstacle: Reason.ReadObstacle, at own: Replica) -> [Reason] {
    switch obstacle {
    case .uncommitted(let n): return whyNot(.committed, n, own.id).map { [$0] } ?? []
    case .rolledBack:
      return whyNotByVotes(.executed, own.lastExecuted.next, own.id).map { [$0] } ?? []
    case .changingView: return [whyElsewhere(own, from: workingView)]
    case .missingState: return [transferring(own)]
    case .endOfEpoch(let n): return [whyEpochHasNotEnded(at: n, seenFrom: own.id)]
    }
  }
}
