internal import PBFT
internal import Simulation

/// Explains why a receiver rejects the MACs of a message or request (section 5.2).
extension WaitAnalyser {
  /// Explains why `receiver` would reject the message's MAC; nil if it would not.
  func unusable(_ message: Message, from sender: Principal, to receiver: Principal) -> Reason? {
    guard world.settings.usesMACs, !world.rulesOff.contains(.authentic),
      case .replica(let author) = message.author, case .replica(let id) = receiver,
      !message.authenticator.isEmpty
    else { return nil }
    func reason(_ problem: Reason.MACProblem, _ causes: [Reason]) -> Reason {
      Reason(.unusableMAC(message.kind, from: author, to: id, problem), causes)
    }
    let again: Reason = repair(receiver, .replica(author))
    if !message.isAuthentic(for: id) {
      return reason(.invalid, misbehaving(author, in: message.kind, to: receiver) + [again])
    }
    if sender != message.author, !world.rulesOff.contains(.ownWords) {
      return reason(.forwarded(by: sender), [world.isCrashed(author) ? down(author) : again])
    }
    guard let used = message.authenticator.keyNumber(for: id),
      used != replica(id).signer.currentKeyNumber, !world.rulesOff.contains(.keyCurrent)
    else { return nil }
    let newKey: Envelope? = inFlight.first {
      $0.from == receiver && $0.to == sender && $0.message.kind == .newKey
    }
    return reason(.oldKey, [newKey.map(travelling) ?? fault(.newKey, receiver, sender) ?? again])
  }

  /// Whether two requests are the same, although a client may have given them different MACs.
  func isSame(_ one: Request, _ other: Request) -> Bool {
    world.settings.requestsUseMACs ? one.digest == other.digest : one == other
  }

  /// Returns a reason if the request's client sends invalid MACs to any of `replicas`; otherwise an
  /// empty array.
  func invalidMACs(of request: Request, at replicas: [ReplicaID]) -> [Reason] {
    let rejecting: [ReplicaID] = replicas.filter { sendsInvalidMAC(request.client, to: $0) }
    return rejecting.isEmpty ? [] : [invalid(request, at: rejecting)]
  }

  private func sendsInvalidMAC(_ client: ClientID, to id: ReplicaID) -> Bool {
    guard world.settings.requestsUseMACs else { return false }
    switch world.misconduct(of: client) {
    case .badMAC(let victims): return victims.contains(id)
    case .badMACToBackups: return !replica(id).isPrimary
    default: return false
    }
  }

  private func invalid(_ request: Request, at replicas: [ReplicaID]) -> Reason {
    let isFaulty: Bool = world.misconduct(of: request.client) != nil
    return Reason(
      .invalidRequestMACs(RequestName(request), replicas),
      remedy: isFaulty ? .honestClient(request.client) : nil)
  }

  /// Explains why a backup is buffering a PRE-PREPARE whose request it cannot verify; nil if it has
  /// no such PRE-PREPARE.
  mutating func whyUnverified(_ n: SequenceNumber, _ own: Replica) -> Reason? {
    guard let held = own.unverifiedProposals.first(where: { $0.prePrepare.sequence == n }),
      let request = held.batch.requests.first(where: { !$0.isAuthentic(for: own.id) })
    else { return nil }
    let backups: [ReplicaID] = own.settings.members.replicas.filter { $0 != own.primary }
    let vouching: [ReplicaID] = (own.log[n]?.prepares ?? [])
      .filter { $0.digest == held.batch.digest && $0.replica != own.primary }.map(\.replica)
    var causes: [Reason] = [invalid(request, at: backups.filter { !request.isAuthentic(for: $0) })]
    for id in backups where request.isAuthentic(for: id) && !vouching.contains(id) {
      causes.append(whyNoVote(.prepare, n, held.prePrepare, of: replica(id), at: own))
    }
    if !causes.contains(where: isComing) {
      causes +=
        misbehaving(own.primary, in: .prePrepare) + [earliestSuspicion ?? suspicion(of: own.id)]
    }
    return Reason(
      .unverifiedRequest(own.id, n, have: 1 + vouching.count, need: own.settings.needs.weak), causes
    )
  }
}
