internal import PBFT

/// An active network fault, with the command that created it.
public struct NetworkFault: Hashable, Sendable {
  /// The command that created the fault.
  ///
  /// It is `partition`, `timeout`, or one of the link commands `delay`, `jitter`, `hold`, `cut`,
  /// `lose` and `duplicate`.
  public let command: Command
  /// The links that the fault still affects; empty for a `timeout`.
  ///
  /// Links that have been healed, or overridden by a later command, are left out.
  public let links: [Link]
}

extension World {
  /// The active network faults.
  ///
  /// Link faults come first, from oldest to newest. A view-change timeout that was changed for a
  /// single replica also counts as a fault.
  public var networkFaults: [NetworkFault] {
    links.faults.map { fault in
      NetworkFault(
        command: fault.command,
        links: fault.affectedLinks.indices.compactMap { linkIndex in
          guard fault.affectedLinks[linkIndex], let link = links.link(at: linkIndex) else {
            return nil
          }
          return endpointsExist(link) ? link : nil
        })
    }
      + machines.compactMap { replica in
        let timeout = settings(of: replica).viewChangeTimeout
        return timeout == settings.viewChangeTimeout
          ? nil : NetworkFault(command: .timeout(replica, timeout), links: [])
      }
  }

  /// Returns whether both ends of the link exist.
  ///
  /// A link may lead to a twin, which is a second instance of a faulty replica. That end exists
  /// only while the twin runs.
  private func endpointsExist(_ link: Link) -> Bool {
    func exists(_ endpoint: Principal, _ isTwin: Bool) -> Bool {
      guard isTwin, case .replica(let replica) = endpoint else { return true }
      return twins[replica.index] != nil
    }
    return exists(link.from, link.fromTwin) && exists(link.to, link.toTwin)
  }
}
