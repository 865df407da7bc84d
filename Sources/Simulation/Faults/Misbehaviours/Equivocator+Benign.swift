internal import PBFT

/// The same among replicas that trust one another: who leads proposes two different requests at one number.
///
/// It withholds its proposals until it has two. Afterwards it is silent, or goes on and tells all that the number is
/// decided.
extension Equivocator {
  mutating func outgoing(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [Outgoing] {
    let proposal = nodeContext.proposal(in: message)
    guard let told else { return proposal == nil ? [Outgoing(message)] : [] }
    guard plan.votes else { return [] }
    // It does not propose a request of its stories a second time.
    let isRepeated = proposal?.batch.requests.contains(where: told.requests.contains) ?? false
    return isRepeated ? [] : [Outgoing(message)]
  }

  mutating func ownMessages(of nodeContext: FaultyNodeContext, at now: Instant)
    -> [AddressedMessage]
  {
    guard told == nil, nodeContext.leads, let shares = shares(for: nodeContext),
      let n = nodeContext.open.first?.sequence
    else { return [] }
    var digests: [Digest?] = Array(repeating: nil, count: nodeContext.settings.machineCount)
    var letters: [AddressedMessage] = []
    for share in shares {
      let batch = Batch([share.request])
      for replica in share.replicas where replica != nodeContext.id {
        digests[replica.index] = batch.digest
        letters.append((nodeContext.propose(batch, at: n), .replica(replica)))
      }
    }
    told = SentProposals(
      view: nodeContext.view, sequence: n, digests: digests, requests: shares.map(\.request))
    return letters
  }

  /// Which request goes to whom, once it has them all.
  private func shares(
    for nodeContext: FaultyNodeContext
  ) -> [(request: Request, replicas: [ReplicaID])]? {
    let known = nodeContext.open.flatMap(\.batch.requests)
    if plan.shares.isEmpty {
      guard known.count >= 2 else { return nil }
      let half = (nodeContext.others.count + 1) / 2
      return [
        (known[0], Array(nodeContext.others.prefix(half))),
        (known[1], Array(nodeContext.others.dropFirst(half))),
      ]
    }
    var shares: [(request: Request, replicas: [ReplicaID])] = []
    for share in plan.shares {
      guard let request = known.first(where: { RequestName($0) == share.request }) else {
        return nil
      }
      shares.append((request, share.replicas))
    }
    return shares
  }
}
