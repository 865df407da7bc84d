internal import PBFT

/// A fault of the network that is in force, and the command that made it.
public struct NetworkFault: Hashable, Sendable {
  /// The command that created the fault: a link's `delay`, `jitter`, `hold`, `cut`, `lose` or
  /// `duplicate`, a `partition` or a `timeout`.
  public let command: Command
  /// The links that the fault still affects; empty for a `timeout`.
  ///
  /// Links that have been healed, or overridden by a later command, are left out.
  public let links: [Link]
}

extension World {
  /// The active network faults, oldest first, followed by the overridden timeouts.
  public var networkFaults: [NetworkFault] {
    links.faults.map { fault in
      NetworkFault(
        command: fault.command,
        links: fault.places.indices.compactMap { place in
          guard fault.places[place], let link = links.link(at: place) else { return nil }
          return isThere(link) ? link : nil
        })
    }
      + machines.compactMap { replica in
        let own = settings(of: replica).viewChangeTimeout
        return own == settings.viewChangeTimeout
          ? nil : NetworkFault(command: .timeout(replica, own), links: [])
      }
  }

  /// Whether both ends of the link exist; a twin exists only while it is running.
  private func isThere(_ link: Link) -> Bool {
    func runs(_ end: Principal, _ isTwin: Bool) -> Bool {
      guard isTwin, case .replica(let replica) = end else { return true }
      return twins[replica.index] != nil
    }
    return runs(link.from, link.fromTwin) && runs(link.to, link.toTwin)
  }
}
