internal import Language
package import PBFT
internal import Simulation

/// Descriptions of the network's faults, in several lengths to fit the available width.
extension NetworkSummary {
  /// Alternative summaries of the link faults and timeout overrides, for the screen's top row;
  /// empty if there are none.
  ///
  /// The summaries run from longest to shortest, so that the caller can pick one that fits.
  package var faultLabels: [String] { Self.joinLabelParts([linkLabels, timeoutLabels], "  ") }

  private var linkLabels: [String] {
    guard !faults.isEmpty else { return [] }
    let groups: [LinkFaultGroup] = nonPartitionFaultGroups
    let isPartitioned = !partitionSides.isEmpty
    let long = groups.map { $0.text(among: endpoints, names: Self.joinedNamesWithRanges) }
    let short = groups.map(\.shortText)
    let lists = isPartitioned ? [[partitionLabel] + long, ["partition"] + short] : [long, short]
    let count = lists[0].count
    let labels = count == 0 ? [] : lists.map { $0.joined(separator: ", ") }
    return labels + (count > 1 ? ["\(count) link faults", "\(count) faults"] : ["link fault"]) + [
      "links"
    ]
  }

  /// The sides of the partition, as in "R0 R1 split from R2 R3".
  package var partitionLabel: String {
    guard partitionSides.count == 2 else { return "split into \(partitionSides.count) parts" }
    let names = partitionSides.map { side in
      Self.joinedNamesWithRanges(
        side.contains(where: \.isReplica) ? side.filter(\.isReplica) : side)
    }
    return names.joined(separator: " split from ")
  }

  /// The faults that are not part of the partition.
  private var nonPartitionFaultGroups: [LinkFaultGroup] {
    let nonPartitionFaults: Set<ActiveLinkFault> = Set(otherFaults)
    return LinkFaultGroup.groups(
      of: faultsByCommand.map { condition in
        var remainingFault: LinkCondition = condition
        remainingFault.links.removeAll {
          !nonPartitionFaults.contains(
            ActiveLinkFault(from: $0.ends.from, to: $0.ends.to, effect: condition.effect))
        }
        return remainingFault
      })
  }

  private var timeoutLabels: [String] {
    guard !timeoutOverrides.isEmpty else { return [] }
    let replicasWithCustomTimeout = timeoutOverrides.map {
      LinkEndpoint(principal: .replica($0.replica))
    }
    return [
      "timeout of \(Self.joinedNamesWithRanges(replicasWithCustomTimeout)) changed",
      "timeout changed", "T",
    ]
  }

  /// Descriptions of the network's faults: the partition first, then the other link faults, then
  /// each replica whose timeout is overridden.
  package var faultDescriptions: [String] {
    let partition = partitionSides.map(Self.joinedNames).joined(separator: " | ")
    return (partitionSides.isEmpty ? [] : ["partition \(partition)"])
      + describeLinkFaults(otherFaults).map { "link \($0)" }
      + timeoutOverrides.map { "\($0.replica) has its own view-change timeout (\($0.text))" }
  }

  /// Whether a replica or client has a faulty link.
  package func hasFaultyLink(at principal: Principal) -> Bool {
    faults.contains { $0.from.principal == principal || $0.to.principal == principal }
  }

  /// Returns alternative descriptions of a replica's link faults and timeout override, the longest
  /// first; empty if it has neither.
  package func faultLabels(of id: ReplicaID) -> [String] {
    let principal = Principal.replica(id)
    let timeoutTexts = timeoutOverrides.first { $0.replica == id }.map { [$0.text, "T"] } ?? []
    let faultyLinkCount = Set(
      faults.filter { $0.from.principal == principal || $0.to.principal == principal }.map {
        [$0.from, $0.to]
      }
    ).count
    guard faultyLinkCount > 0 else { return timeoutTexts }
    let replicas = endpoints.filter(\.isReplica)
    let linkFaultTexts = [
      faultsText(of: principal, endpoints, Self.joinedNames),
      faultsText(of: principal, replicas, Self.joinedNames),
      faultsText(of: principal, replicas, Self.joinedNamesWithRanges),
      pluralised(faultyLinkCount, "link"),
      "links",
    ].filter { !$0.isEmpty }
    return Self.joinLabelParts([linkFaultTexts, timeoutTexts], ", ")
  }

  /// Describes the link faults between a replica and `others`.
  ///
  /// If the replica runs as two copies (twins) whose faults differ, each copy is described
  /// separately.
  private func faultsText(
    of principal: Principal, _ others: [LinkEndpoint], _ names: ([LinkEndpoint]) -> String
  ) -> String {
    let others = others.filter { $0.principal != principal }
    let replicaEndpoints = endpoints.filter { $0.principal == principal }
    let descriptions = replicaEndpoints.map { faultsText(of: $0, others, names) }
    guard Set(descriptions).count > 1 else { return descriptions.first ?? "" }
    return zip(replicaEndpoints, descriptions).filter { !$1.isEmpty }.map { "\($0): \($1)" }.joined(
      separator: ", ")
  }

  private func faultsText(
    of endpoint: LinkEndpoint, _ others: [LinkEndpoint], _ names: ([LinkEndpoint]) -> String
  ) -> String {
    let endpointFaults = faults.filter { $0.from == endpoint || $0.to == endpoint }
    return endpointFaults.map(\.effect).uniqued().flatMap { effect -> [String] in
      let outgoing = others.filter {
        endpointFaults.contains(ActiveLinkFault(from: endpoint, to: $0, effect: effect))
      }
      let incoming = others.filter {
        endpointFaults.contains(ActiveLinkFault(from: $0, to: endpoint, effect: effect))
      }
      let bidirectional = outgoing.filter(incoming.contains)
      func describeEffect(_ preposition: String, _ peers: [LinkEndpoint]) -> String? {
        if peers.isEmpty { return nil }
        guard peers.count == others.count else {
          return effect.description + preposition + names(peers)
        }
        return preposition == " "
          ? effect == .cut ? "cut off" : "\(effect) all links"
          : effect.description + preposition + "all"
      }
      return [
        describeEffect(" ", bidirectional),
        describeEffect(" to ", outgoing.filter { !bidirectional.contains($0) }),
        describeEffect(" from ", incoming.filter { !bidirectional.contains($0) }),
      ].compactMap { $0 }
    }.joined(separator: ", ")
  }

  /// Describes link faults, using one link pattern for several links where possible.
  ///
  /// For example, `R0>* +500ms` means that all links from R0 are delayed, and `R1<>R2 cut` means
  /// that both directions are cut.
  private func describeLinkFaults(_ faults: [ActiveLinkFault]) -> [String] {
    func outgoingLinks(_ endpoint: LinkEndpoint) -> [(LinkEndpoint, LinkEndpoint)] {
      endpoints.filter { $0.principal != endpoint.principal }.map { (endpoint, $0) }
    }
    func incomingLinks(_ endpoint: LinkEndpoint) -> [(LinkEndpoint, LinkEndpoint)] {
      outgoingLinks(endpoint).map { ($1, $0) }
    }
    let allLinks: [(LinkEndpoint, LinkEndpoint)] = endpoints.flatMap(outgoingLinks)
    var undescribedFaults = Set(faults)
    return faults.compactMap { fault in
      guard undescribedFaults.contains(fault) else { return nil }
      let (from, to) = (fault.from, fault.to)
      /// Describes a group of links in one phrase, such as `R0>* cut`, and removes their faults
      /// from `undescribedFaults`.
      ///
      /// Returns nil unless each link has an undescribed fault with the same effect as `fault`.
      func describeLinkGroup(_ pattern: String, _ links: [(LinkEndpoint, LinkEndpoint)]) -> String?
      {
        let linkFaults = links.lazy.map { ActiveLinkFault(from: $0, to: $1, effect: fault.effect) }
        guard linkFaults.allSatisfy({ undescribedFaults.contains($0) }) else { return nil }
        undescribedFaults.subtract(linkFaults)
        return "\(pattern) \(fault.effect)"
      }
      return describeLinkGroup("*>*", allLinks)
        ?? describeLinkGroup("\(from)<>*", outgoingLinks(from) + incomingLinks(from))
        ?? describeLinkGroup("\(to)<>*", outgoingLinks(to) + incomingLinks(to))
        ?? describeLinkGroup(
          "\(from)>*", outgoingLinks(from))
        ?? describeLinkGroup("*>\(to)", incomingLinks(to)) ?? describeLinkGroup(
          "\(from)<>\(to)", [(from, to), (to, from)])
        ?? describeLinkGroup("\(from)>\(to)", [(from, to)])
    }
  }

  // MARK: Names

  /// Returns several versions of a label, from longest to shortest.
  ///
  /// Each element of `parts` lists the versions of one part of the label. Parts with more versions
  /// are shortened first. For example, `[["link cut", "cut"], ["slow"]]` gives "link cut, slow" and
  /// "cut, slow".
  private static func joinLabelParts(_ parts: [[String]], _ separator: String) -> [String] {
    let parts = parts.filter { !$0.isEmpty }
    let variantCount = parts.map(\.count).max() ?? 0
    return (0..<variantCount).map { level in
      parts.map { $0[max(level - (variantCount - $0.count), 0)] }.joined(separator: separator)
    }
  }

  private static func joinedNames(_ endpoints: [LinkEndpoint]) -> String {
    endpoints.map(\.description).joined(separator: " ")
  }

  /// Lists endpoints, abbreviating three or more consecutive replicas as a range such as `R0-R6`.
  private static func joinedNamesWithRanges(_ endpoints: [LinkEndpoint]) -> String {
    var consecutiveGroups: [[LinkEndpoint]] = []
    for endpoint in endpoints {
      if !endpoint.isTwin, let previous = consecutiveGroups.last?.last, !previous.isTwin,
        case (.replica(let last), .replica(let next)) = (previous.principal, endpoint.principal),
        next.index == last.index + 1
      {
        consecutiveGroups[consecutiveGroups.count - 1].append(endpoint)
      } else {
        consecutiveGroups.append([endpoint])
      }
    }
    return consecutiveGroups.map { $0.count < 3 ? joinedNames($0) : "\($0[0])-\($0[$0.count - 1])" }
      .joined(separator: " ")
  }
}
