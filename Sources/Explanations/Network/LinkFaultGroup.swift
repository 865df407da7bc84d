internal import PBFT
internal import Simulation

/// A group of faulty links that affect the same kind of message in the same way, for example by
/// losing COMMITs.
///
/// The faults may come from different commands.
struct LinkFaultGroup {
  /// The group's first fault, which represents all of them.
  private let firstFault: LinkCondition
  private var links: Set<DirectedLink> = []

  /// The sender and the receiver of a link.
  private struct DirectedLink: Hashable {
    let from: LinkEndpoint
    let to: LinkEndpoint
  }

  /// Groups the faults by outcome and message kind, in order of first appearance.
  static func groups(of conditions: [LinkCondition]) -> [LinkFaultGroup] {
    var groups: [LinkFaultGroup] = []
    for condition in conditions {
      let links: Set<DirectedLink> = Set(
        condition.links.map { DirectedLink(from: $0.ends.from, to: $0.ends.to) })
      if let index = groups.firstIndex(where: { $0.firstFault.hasSameOutcome(as: condition) }) {
        groups[index].links.formUnion(links)
      } else if !links.isEmpty {
        groups.append(LinkFaultGroup(firstFault: condition, links: links))
      }
    }
    return groups
  }

  /// A description that omits the endpoints, such as `COMMITs lost`.
  var shortText: String { "\(affectedMessagesNoun) \(firstFault.outcome.rawValue)" }

  /// Describes the group, as in `COMMITs to R3 lost`.
  ///
  /// `ends` lists every endpoint of the network, and `names` formats a list of endpoints.
  func text(among ends: [LinkEndpoint], names: ([LinkEndpoint]) -> String) -> String {
    // There is no link between two clients, or between two running copies of one replica.
    let allLinks: [DirectedLink] = ends.flatMap { from in
      ends.filter { $0.principal != from.principal && ($0.isReplica || from.isReplica) }
        .map { DirectedLink(from: from, to: $0) }
    }
    let faultyLinks: [DirectedLink] = allLinks.filter(links.contains)
    guard faultyLinks != allLinks else {
      return firstFault.messageFilter == .everything ? "all " + shortText : shortText
    }
    let senders: [LinkEndpoint] = ends.filter { end in faultyLinks.contains { $0.from == end } }
    let receivers: [LinkEndpoint] = ends.filter { end in faultyLinks.contains { $0.to == end } }
    let isolatedEndpoints: [LinkEndpoint] = ends.filter { end in
      allLinks.allSatisfy { ($0.from != end && $0.to != end) || links.contains($0) }
    }
    let isOfAllMessages = firstFault.messageFilter == .everything
    let isSlow = isOfAllMessages && firstFault.outcome == .slow
    let directionPhrase: String
    if faultyLinks == allLinks.filter({ receivers.contains($0.to) }) {
      directionPhrase = "to \(names(receivers))"
    } else if faultyLinks == allLinks.filter({ senders.contains($0.from) }) {
      if isSlow { return "\(names(senders)) slow" }
      directionPhrase = "from \(names(senders))"
    } else if faultyLinks
      == allLinks.filter({
        isolatedEndpoints.contains($0.from) || isolatedEndpoints.contains($0.to)
      })
    {
      if isSlow { return "\(names(isolatedEndpoints)) slow" }
      if isOfAllMessages, firstFault.outcome == .cut {
        return "\(names(isolatedEndpoints)) cut off"
      }
      directionPhrase = "of \(names(isolatedEndpoints))"
    } else if faultyLinks
      == allLinks.filter({ senders.contains($0.from) && receivers.contains($0.to) })
    {
      if isOfAllMessages, links.count == 1 {
        return "\(senders[0]) to \(receivers[0]) \(firstFault.outcome.rawValue)"
      }
      if isOfAllMessages, senders == receivers, senders.count == 2 {
        return "link \(senders[0])-\(senders[1]) \(firstFault.outcome.rawValue)"
      }
      directionPhrase =
        senders == receivers
        ? "between \(names(senders))" : "from \(names(senders)) to \(names(receivers))"
    } else {
      return firstFault.messageFilter == .everything ? "some " + shortText : shortText
    }
    return "\(affectedMessagesNoun) \(directionPhrase) \(firstFault.outcome.rawValue)"
  }

  private var affectedMessagesNoun: String {
    links.count == 1 && firstFault.messageFilter == .everything
      ? "link" : firstFault.affectedMessagesNoun
  }
}
