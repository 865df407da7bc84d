internal import Language
package import PBFT
internal import Simulation

/// Descriptions of the network's faults, in several lengths to fit the available width.
extension NetworkSummary {
  /// Alternative summaries of the active faults for the screen's top row, the longest first; empty
  /// if there are no faults.
  package var labels: [String] { Self.together([toldOfLinks, toldOfTimeouts], "  ") }

  private var toldOfLinks: [String] {
    guard !faults.isEmpty else { return [] }
    let described: [LinkFaultGroup] = restGroups
    let exact: String = phrases(rest).joined(separator: ", ")
    guard !groups.isEmpty else {
      guard let gravest = described.first?.shortText else { return ["link " + exact, "links"] }
      let least: String = gravest + (described.count > 1 ? " +\(described.count - 1) more" : "")
      return [
        "link " + exact,
        described.map { $0.text(among: ends, names: Self.short) }.joined(separator: ", "),
        described.count > 2 ? least : described.map(\.shortText).joined(separator: ", "), least,
        "links",
      ]
    }
    let others: [String] =
      rest.isEmpty ? ["", ""] : [", " + exact, " +\(max(described.count, 1)) more"]
    let replicas = groups.map { $0.filter(\.isReplica) }
    func parted(_ groups: [[LinkEndpoint]], _ names: ([LinkEndpoint]) -> String) -> String {
      "partition " + groups.map(names).joined(separator: " | ")
    }
    return [
      parted(groups, Self.all) + others[0], parted(replicas, Self.all) + others[1],
      parted(replicas, Self.short) + others[1], "partition" + others[1],
      "partition", "links",
    ]
  }

  /// The faults that are not part of the partition.
  private var restGroups: [LinkFaultGroup] {
    let remaining: Set<ActiveLinkFault> = Set(rest)
    return LinkFaultGroup.groups(
      of: conditions.map { condition in
        var part: LinkCondition = condition
        part.links.removeAll {
          !remaining.contains(
            ActiveLinkFault(from: $0.ends.from, to: $0.ends.to, effect: condition.effect))
        }
        return part
      })
  }

  private var toldOfTimeouts: [String] {
    guard !timeouts.isEmpty else { return [] }
    let names = timeouts.map { LinkEndpoint(name: .replica($0.replica)) }
    return [
      timeouts.map { "\($0.replica) \($0.text)" }.joined(separator: ", "),
      "timeout \(Self.short(names))", "T",
    ]
  }

  /// One phrase for the partition, for each other link fault and for each timeout override,
  /// suitable for reading aloud.
  package var sentences: [String] {
    let partition = groups.map(Self.all).joined(separator: " | ")
    return (groups.isEmpty ? [] : ["partition \(partition)"]) + phrases(rest).map { "link \($0)" }
      + timeouts.map { "\($0.replica) has its own view-change timeout (\($0.text))" }
  }

  /// Whether a replica or client has a faulty link.
  package func concerns(_ principal: Principal) -> Bool {
    faults.contains { $0.from.name == principal || $0.to.name == principal }
  }

  /// Returns alternative descriptions of a replica's link faults and timeout override, the longest
  /// first; empty if it has neither.
  package func labels(of id: ReplicaID) -> [String] {
    let own = Principal.replica(id)
    let timeout = timeouts.first { $0.replica == id }.map { [$0.text, "T"] } ?? []
    let count = Set(
      faults.filter { $0.from.name == own || $0.to.name == own }.map { [$0.from, $0.to] }
    ).count
    guard count > 0 else { return timeout }
    let replicas = ends.filter(\.isReplica)
    let links = [
      phrases(of: own, ends, Self.all), phrases(of: own, replicas, Self.all),
      phrases(of: own, replicas, Self.short), pluralised(count, "link"), "links",
    ].filter { !$0.isEmpty }
    return Self.together([links, timeout], ", ")
  }

  /// Describes the faults between a replica and `others`, separately for each instance of the
  /// replica if their faults differ.
  private func phrases(
    of own: Principal, _ others: [LinkEndpoint], _ names: ([LinkEndpoint]) -> String
  ) -> String {
    let others = others.filter { $0.name != own }
    let copies = ends.filter { $0.name == own }
    let told = copies.map { phrases(of: $0, others, names) }
    guard Set(told).count > 1 else { return told.first ?? "" }
    return zip(copies, told).filter { !$1.isEmpty }.map { "\($0): \($1)" }.joined(separator: ", ")
  }

  private func phrases(
    of own: LinkEndpoint, _ others: [LinkEndpoint], _ names: ([LinkEndpoint]) -> String
  ) -> String {
    let mine = faults.filter { $0.from == own || $0.to == own }
    return mine.map(\.effect).uniqued().flatMap { effect -> [String] in
      let sent = others.filter { mine.contains(ActiveLinkFault(from: own, to: $0, effect: effect)) }
      let received = others.filter {
        mine.contains(ActiveLinkFault(from: $0, to: own, effect: effect))
      }
      let both = sent.filter(received.contains)
      func endsLabel(_ word: String, _ those: [LinkEndpoint]) -> String? {
        if those.isEmpty { return nil }
        guard those.count == others.count else { return effect.description + word + names(those) }
        return word == " "
          ? effect == .cut ? "cut off" : "\(effect) all links" : effect.description + word + "all"
      }
      return [
        endsLabel(" ", both), endsLabel(" to ", sent.filter { !both.contains($0) }),
        endsLabel(" from ", received.filter { !both.contains($0) }),
      ].compactMap { $0 }
    }.joined(separator: ", ")
  }

  /// Describes link faults, merging the links of one endpoint into a pattern, as in `R0>* +500ms`
  /// or `R1<>R2 cut`.
  private func phrases(_ faults: [ActiveLinkFault]) -> [String] {
    func sent(_ own: LinkEndpoint) -> [(LinkEndpoint, LinkEndpoint)] {
      ends.filter { $0.name != own.name }.map { (own, $0) }
    }
    func received(_ own: LinkEndpoint) -> [(LinkEndpoint, LinkEndpoint)] {
      sent(own).map { ($1, $0) }
    }
    let all: [(LinkEndpoint, LinkEndpoint)] = ends.flatMap(sent)
    var left = Set(faults)
    return faults.compactMap { fault in
      guard left.contains(fault) else { return nil }
      let (from, to) = (fault.from, fault.to)
      /// Describes the links as `name` and marks them as listed; nil unless all of them have the
      /// fault and are still unlisted.
      func take(_ name: String, _ links: [(LinkEndpoint, LinkEndpoint)]) -> String? {
        let those = links.lazy.map { ActiveLinkFault(from: $0, to: $1, effect: fault.effect) }
        guard those.allSatisfy({ left.contains($0) }) else { return nil }
        left.subtract(those)
        return "\(name) \(fault.effect)"
      }
      return take("*>*", all)
        ?? take("\(from)<>*", sent(from) + received(from))
        ?? take("\(to)<>*", sent(to) + received(to)) ?? take("\(from)>*", sent(from))
        ?? take("*>\(to)", received(to)) ?? take("\(from)<>\(to)", [(from, to), (to, from)])
        ?? take("\(from)>\(to)", [(from, to)])
    }
  }

  // MARK: Names

  /// Joins several items, each given in variants from long to short, into line variants from long
  /// to short.
  ///
  /// An item with fewer variants is shortened last.
  private static func together(_ things: [[String]], _ separator: String) -> [String] {
    let things = things.filter { !$0.isEmpty }
    let most = things.map(\.count).max() ?? 0
    return (0..<most).map { length in
      things.map { $0[max(length - (most - $0.count), 0)] }.joined(separator: separator)
    }
  }

  private static func all(_ names: [LinkEndpoint]) -> String {
    names.map(\.description).joined(separator: " ")
  }

  /// Lists endpoints, abbreviating three or more consecutive replicas as a range such as `R0-R6`.
  private static func short(_ names: [LinkEndpoint]) -> String {
    var runs: [[LinkEndpoint]] = []
    for name in names {
      if !name.isTwin, let before = runs.last?.last, !before.isTwin,
        case (.replica(let last), .replica(let next)) = (before.name, name.name),
        next.index == last.index + 1
      {
        runs[runs.count - 1].append(name)
      } else {
        runs.append([name])
      }
    }
    return runs.map { $0.count < 3 ? all($0) : "\($0[0])-\($0[$0.count - 1])" }
      .joined(separator: " ")
  }
}
