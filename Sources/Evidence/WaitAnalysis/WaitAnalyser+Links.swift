internal import PBFT
internal import Simulation

extension WaitAnalyser {
  /// Explains how the network blocks a message: the nodes are not connected, or their link is cut
  /// or lossy.
  ///
  /// Returns nil if none of these applies. If `message` is nil, the link's faults are matched by
  /// `kind`, `n` and the sender's view.
  func blockedByLinkFault(
    _ kind: Message.Kind, _ from: Principal, _ to: Principal, _ message: Message? = nil,
    for n: SequenceNumber? = nil
  ) -> Reason? {
    let fault: Reason? = linkFault(kind, from, to, message, for: n)
    return fault?.isLossOnLink == true ? fault : whyDisconnected(from, to) ?? fault
  }

  private func linkFault(
    _ kind: Message.Kind, _ from: Principal, _ to: Principal, _ message: Message? = nil,
    for n: SequenceNumber? = nil
  ) -> Reason? {
    var view: View?
    if case .replica(let id) = from, kind != .checkpoint,
      [.propose, .vote, .elect, .tell].contains(kind.role(in: world.settings.protocol))
    {
      view = world.viewStatus(of: id)?.view
    }
    let faultEffects =
      message.map { world.links.faultEffects(for: $0, on: Link(from, to)) }
      ?? world.links.faultEffects(for: kind, view, n, on: Link(from, to))
    let linkState = world.links.state(of: Link(from, to))
    guard faultEffects.isCut || faultEffects.lossPercent > 0 else { return nil }
    let failure: DeliveryFailure? = world.lastFailure(of: expected(kind, from, to, message, for: n))
    let problem: Reason.DeliveryProblem =
      if faultEffects.isCut, failure == .lost(.cut) || failure == .unknown {
        .cut(ofSome: !linkState.isCut)
      } else if faultEffects.lossPercent > 0, failure == .lost(.lossy) || failure == .unknown {
        .lossy(
          percent: faultEffects.lossPercent,
          ofSome: linkState.lossPercent != faultEffects.lossPercent)
      } else {
        .faultyLink(isCut: faultEffects.isCut)
      }
    return Reason(
      .message(kind, from: from, to: to, problem), remedy: .heal(LinkPattern(from: from, to: to)))
  }

  /// Explains why two nodes are not connected; nil if they are.
  ///
  /// A Byzantine replica can run as two copies, each with its own peers. Only connections to the
  /// examined copy count here.
  func whyDisconnected(_ first: Principal, _ second: Principal) -> Reason? {
    for (endpoint, peer) in [(first, second), (second, first)] {
      guard case .replica(let replica) = endpoint,
        !world.isConnected(peer, to: replica, isTwin: secondCopies.contains(replica))
      else {
        continue
      }
      return Reason(
        .apart(replica, peer), remedy: .twin(replica, []), lossesAtSecondCopy(of: replica))
    }
    return nil
  }

  /// Returns the lost proposals and votes that keep the second copy from serving its own peers.
  private func lossesAtSecondCopy(of id: ReplicaID) -> [Reason] {
    guard let proposal = messageKind(for: .propose), let vote = messageKind(for: .vote) else {
      return []
    }
    return world.machines.map(Principal.replica).filter {
      !world.isConnected($0, to: id, isTwin: false)
    }
    .flatMap { [linkFault(proposal, .replica(id), $0), linkFault(vote, $0, .replica(id))] }
    .compactMap(\.self).filter(\.isLossOnLink)
  }
}
