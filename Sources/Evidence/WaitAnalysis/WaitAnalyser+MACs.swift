internal import PBFT
internal import Simulation

/// Explains why a receiver rejects the MACs of a message or request (section 5.2).
extension WaitAnalyser {
  /// Explains why one replica would reject the MAC on another replica's message.
  ///
  /// Returns nil if the MAC would be accepted or is not checked, or if the author or the receiver
  /// is a client.
  func whyMACRejected(_ message: Message, from sender: Principal, to receiver: Principal) -> Reason?
  {
    guard world.settings.usesMACs, !world.rulesOff.contains(.authentic),
      case .replica(let author) = message.author, case .replica(let id) = receiver,
      !message.authenticator.isEmpty
    else { return nil }
    func reason(_ problem: Reason.MACProblem, _ causes: [Reason]) -> Reason {
      Reason(.unusableMAC(message.kind, from: author, to: id, problem), causes)
    }
    let resendReason: Reason = whyNotResent(receiver, .replica(author))
    if !message.isAuthentic(for: id) {
      return reason(
        .invalid, byzantineFaultReasons(author, in: message.kind, to: receiver) + [resendReason])
    }
    if sender != message.author, !world.rulesOff.contains(.ownWords) {
      return reason(
        .forwarded(by: sender), [world.isCrashed(author) ? blockedByCrash(author) : resendReason])
    }
    guard let keyNumber = message.authenticator.keyNumber(for: id),
      keyNumber != pbftReplica(id).signer.currentKeyNumber, !world.rulesOff.contains(.keyCurrent)
    else { return nil }
    let newKeyMessage: Envelope? = inFlight.first {
      $0.from == receiver && $0.to == sender && $0.message.kind == .newKey
    }
    return reason(
      .oldKey,
      [
        newKeyMessage.map(waitingForDelivery) ?? blockedByLinkFault(.newKey, receiver, sender)
          ?? resendReason
      ])
  }

  /// Whether two requests are the same, ignoring their MACs.
  func isSameRequest(_ lhs: Request, _ rhs: Request) -> Bool {
    world.settings.requestsUseMACs ? lhs.digest == rhs.digest : lhs == rhs
  }

  /// Returns a reason if the request's client sends invalid MACs to any of `replicas`; otherwise an
  /// empty array.
  func invalidMACCauses(of request: Request, at replicas: [ReplicaID]) -> [Reason] {
    let rejectingReplicas: [ReplicaID] = replicas.filter { sendsInvalidMAC(request.client, to: $0) }
    return rejectingReplicas.isEmpty ? [] : [invalidMACReason(request, at: rejectingReplicas)]
  }

  private func sendsInvalidMAC(_ client: ClientID, to id: ReplicaID) -> Bool {
    guard world.settings.requestsUseMACs else { return false }
    switch world.fault(of: client) {
    case .badMAC(let victims): return victims.contains(id)
    case .badMACToBackups: return !pbftReplica(id).isPrimary
    default: return false
    }
  }

  private func invalidMACReason(_ request: Request, at replicas: [ReplicaID]) -> Reason {
    let isFaulty: Bool = world.fault(of: request.client) != nil
    return Reason(
      .invalidRequestMACs(RequestName(request), replicas),
      remedy: isFaulty ? .honestClient(request.client) : nil)
  }

  /// Explains why a backup is buffering a PRE-PREPARE whose request it cannot verify; nil if it has
  /// no such PRE-PREPARE.
  mutating func whyUnverified(_ n: SequenceNumber, _ replica: Replica) -> Reason? {
    guard let proposal = replica.unverifiedProposals.first(where: { $0.prePrepare.sequence == n }),
      let request = proposal.batch.requests.first(where: { !$0.isAuthentic(for: replica.id) })
    else { return nil }
    let backups: [ReplicaID] = replica.settings.members.replicas.filter { $0 != replica.primary }
    let vouchingBackups: [ReplicaID] = (replica.log[n]?.prepares ?? [])
      .filter { $0.digest == proposal.batch.digest && $0.replica != replica.primary }.map(\.replica)
    var causes: [Reason] = [
      invalidMACReason(request, at: backups.filter { !request.isAuthentic(for: $0) })
    ]
    for id in backups where request.isAuthentic(for: id) && !vouchingBackups.contains(id) {
      causes.append(
        whyNoVote(.prepare, n, proposal.prePrepare.digest, of: pbftReplica(id), at: replica))
    }
    if !causes.contains(where: hasMessageInFlight) {
      causes +=
        byzantineFaultReasons(replica.primary, in: .prePrepare, to: .replica(replica.id)) + [
          earliestViewChangeTimerReason ?? whyNoViewChangeTimeout(of: replica.id)
        ]
    }
    return Reason(
      .unverifiedRequest(
        replica.id, n, have: 1 + vouchingBackups.count,
        need: replica.settings.voteThresholds.weakQuorum),
      causes
    )
  }
}
