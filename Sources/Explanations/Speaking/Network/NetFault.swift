internal import Language
package import PBFT
package import Simulation

/// One end of a link: a client or a replica, and of one that runs as two copies one of these.
package struct NetEnd: Hashable, Sendable, CustomStringConvertible {
  package let name: Principal
  /// It is the second of two copies.
  package var isTwin = false

  package init(name: Principal, isTwin: Bool = false) {
    (self.name, self.isTwin) = (name, isTwin)
  }

  package var isReplica: Bool { if case .replica = name { true } else { false } }

  /// `R3`; its second copy is `R3'`, as everywhere on the screen.
  package var description: String { "\(name)\(isTwin ? "'" : "")" }
}

extension Link {
  package var ends: (from: NetEnd, to: NetEnd) {
    (NetEnd(name: from, isTwin: fromTwin), NetEnd(name: to, isTwin: toTwin))
  }
}

/// A fault of the network that is in force on one link, in one direction.
package struct NetFault: Hashable, Sendable {
  package let from: NetEnd
  package let to: NetEnd
  /// What it does to what is sent there: `cut`, `+500ms`, `loses 33% COMMIT n1..3`.
  package let effect: String

  /// Nothing at all comes through.
  package var isCut: Bool { effect == "cut" }
}

/// A replica that waits otherwise than the others before it asks for another view.
package struct OwnTimeout: Hashable, Sendable {
  package let replica: ReplicaID
  /// `T=500ms`.
  package let text: String
}

extension World {
  /// Every fault that is in force on a link: whatever tells of them takes them from here.
  package var netFaults: [NetFault] {
    networkFaults.flatMap { fault in
      fault.links.map { link in
        NetFault(
          from: link.ends.from, to: link.ends.to, effect: fault.command.effectOnLinks)
      }
    }
  }

  /// The replicas with a view-change timeout of their own.
  package var ownTimeouts: [OwnTimeout] {
    networkFaults.compactMap { fault in
      guard case .timeout(let replica, let duration) = fault.command else { return nil }
      return OwnTimeout(replica: replica, text: "T=\(duration.text)")
    }
  }
}

extension Command {
  /// What a fault does to messages on links, and to which of them where it is not to all.
  var effectOnLinks: String {
    func effectLabel(_ effect: String, _ links: LinkPattern, isNone: Bool = false) -> String {
      let words = LinkPattern(from: nil, to: nil, only: links.only).text.split(separator: " ")
      // What does nothing is an exception to a fault of more.
      return ([isNone ? "normal" : effect] + words.filter { $0 != "*>*" }.map(String.init))
        .joined(separator: " ")
    }
    return switch self {
    case .cut(let links): effectLabel("cut", links)
    case .holdLink(let links): effectLabel("held", links)
    case .delay(let links, let duration):
      effectLabel("+\(duration.text)", links, isNone: duration == .seconds(0))
    case .jitter(let links, let duration):
      effectLabel("+0s..\(duration.text)", links, isNone: duration == .seconds(0))
    case .lose(let links, let percent):
      effectLabel("loses \(percent)%", links, isNone: percent == 0)
    case .duplicateLink(let links, let percent):
      effectLabel("duplicates \(percent)%", links, isNone: percent == 0)
    // A partition, which cuts.
    default: "cut"
    }
  }
}
