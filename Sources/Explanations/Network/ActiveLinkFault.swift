internal import Language
package import PBFT
package import Simulation

/// One end of a link: a client, a replica, or a twin (a second instance of a replica with the same
/// identity).
package struct LinkEndpoint: Hashable, Sendable, CustomStringConvertible {
  package let principal: Principal
  /// Whether the endpoint is a twin: a second running copy of a replica, with the same identity.
  package var isTwin = false

  package init(principal: Principal, isTwin: Bool = false) {
    (self.principal, self.isTwin) = (principal, isTwin)
  }

  package var isReplica: Bool { if case .replica = principal { true } else { false } }

  /// The name shown on screen, such as `R3`, or `R3'` for a second running copy of R3.
  package var description: String { "\(principal)\(isTwin ? "'" : "")" }
}

extension Link {
  package var ends: (from: LinkEndpoint, to: LinkEndpoint) {
    (LinkEndpoint(principal: from, isTwin: fromTwin), LinkEndpoint(principal: to, isTwin: toTwin))
  }
}

/// A network fault that is in force on one link, in one direction.
package struct ActiveLinkFault: Hashable, Sendable {
  package let from: LinkEndpoint
  package let to: LinkEndpoint
  /// The fault's effect on the link's messages, such as a cut, a delay of 500 ms or the loss of 33%
  /// of the COMMITs.
  package let effect: LinkEffect

  /// Whether the fault blocks every message on the link.
  package var isCut: Bool { effect == .cut }
}

/// A view-change timeout that was set for one replica.
package struct TimeoutOverride: Hashable, Sendable {
  package let replica: ReplicaID
  /// The timeout as shown on screen, such as `T=500ms`.
  package let text: String
}

extension World {
  /// The active network faults, with one entry for each fault and each link that it affects.
  package var activeLinkFaults: [ActiveLinkFault] {
    networkFaults.flatMap { fault in
      let effect: LinkEffect = fault.command.effectOnLinks
      return fault.links.map { ActiveLinkFault(from: $0.ends.from, to: $0.ends.to, effect: effect) }
    }
  }

  /// The replicas with a view-change timeout of their own.
  package var timeoutOverrides: [TimeoutOverride] {
    networkFaults.compactMap { fault in
      guard case .timeout(let replica, let duration) = fault.command else { return nil }
      return TimeoutOverride(replica: replica, text: "T=\(duration.text)")
    }
  }
}

extension Command {
  /// The effect of this fault command on a link, including its message filter if it has one.
  var effectOnLinks: LinkEffect {
    func labelledEffect(_ effect: String, _ links: LinkPattern, hasNoEffect: Bool = false)
      -> LinkEffect
    {
      let filterWords = LinkPattern(from: nil, to: nil, only: links.filter).text.split(
        separator: " ")
      // A fault with no effect, such as 0% loss, exempts some messages from a broader fault. Label
      // those messages "normal".
      return .other(
        ([hasNoEffect ? "normal" : effect] + filterWords.filter { $0 != "*>*" }.map(String.init))
          .joined(separator: " "))
    }
    return switch self {
    case .cut(let links) where links.filter == .everything: .cut
    case .cut(let links): labelledEffect("cut", links)
    case .holdLink(let links): labelledEffect("held", links)
    case .delay(let links, let duration):
      labelledEffect("+\(duration.text)", links, hasNoEffect: duration == .seconds(0))
    case .jitter(let links, let duration):
      labelledEffect("+0s..\(duration.text)", links, hasNoEffect: duration == .seconds(0))
    case .lose(let links, let percent):
      labelledEffect("loses \(percent)%", links, hasNoEffect: percent == 0)
    case .duplicateLink(let links, let percent):
      labelledEffect("duplicates \(percent)%", links, hasNoEffect: percent == 0)
    // The only other kind of link fault is a partition, which cuts every link that it affects.
    default: .cut
    }
  }
}

/// What a fault does to a link.
package enum LinkEffect: Hashable, Sendable, CustomStringConvertible {
  /// No message passes.
  case cut
  /// Any other effect, as display text such as `+300ms` or `cut COMMIT`.
  case other(String)

  package var description: String { if case .other(let text) = self { text } else { "cut" } }
}
