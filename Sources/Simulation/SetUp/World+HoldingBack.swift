package import PBFT

/// Keeps the messages for one sequence number of its view from a replica.
extension World {
  private func traffic(_ kind: Message.Kind?, for n: SequenceNumber, to id: ReplicaID)
    -> LinkPattern
  {
    let view: View = viewStatus(of: id)?.view ?? View(0)
    return LinkPattern(
      from: nil, to: .replica(id), only: MessageFilter(kind, views: view...view, numbers: n...n))
  }

  package func isHoldingBack(_ n: SequenceNumber, from id: ReplicaID) -> Bool {
    links.faults.contains {
      $0.filter.sequences == n...n && $0.command == .holdLink(traffic(nil, for: n, to: id))
    }
  }

  /// Returns the commands that begin or end this, also for the messages that are in flight.
  package func commandsToToggleHolding(_ n: SequenceNumber, from id: ReplicaID) -> [Command] {
    let all: LinkPattern = traffic(nil, for: n, to: id)
    let action: CopyAction = isHoldingBack(n, from: id) ? .release : .hold
    let kinds: [Message.Kind] = inFlightMessages(matching: all, for: action)
      .filter { !$0.isHeldByLinkFault }.map(\.message.kind).uniqued()
    return [action == .hold ? .holdLink(all) : .heal(all)]
      + kinds.map { .each(action, traffic($0, for: n, to: id)) }
  }
}
