internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Says what faults have done, with one clause for those that are alike.
struct FaultFormatter {
  private enum Clause: Hashable {
    case node(Principal, title: String, singular: String, plural: String?)
    case traffic(
      subject: String, from: [Principal], to: [Principal], predicate: String, isOne: Bool = false)
    case rule(Rule)
    case text(String)
  }

  let formatter: EventFormatter
  /// Whether the faults explain a violation, to which an equivocator's withheld proposals add nothing.
  var isAboutSafety: Bool = false
  /// Whether the run has several requests, so that a clause must say which it means.
  var namesRequests: Bool = false

  /// Joins at most this many clauses into a sentence, without its capital and full stop.
  func sentence(_ faults: [RunFault], maxCount: Int) -> String {
    let all: [String] = clauses(faults)
    let shown: [String] =
      all.count > maxCount ? all.prefix(max(maxCount - 1, 1)) + ["other faults act too"] : all
    guard let last = shown.last, shown.count > 1 else { return shown.joined() }
    return shown.dropLast().joined(separator: ", ") + ", and " + last
  }

  private func clauses(_ faults: [RunFault]) -> [String] {
    var groups: [[Clause]] = []
    for clause in faults.map({ clause($0, among: faults) }).uniqued() {
      if let index = groups.firstIndex(where: { $0.allSatisfy { areAlike($0, clause) } }) {
        groups[index].append(clause)
      } else {
        groups.append([clause])
      }
    }
    var texts: [(node: Principal?, text: String)] = []
    for group in groups {
      guard group.count == 1, case .node(let node, _, let predicate, _) = group[0] else {
        texts.append((nil, text(group)))
        continue
      }
      if let index = texts.firstIndex(where: { $0.node == node }) {
        texts[index].text += " and " + predicate
      } else {
        texts.append((node, text(group)))
      }
    }
    return texts.map(\.text)
  }

  /// Describes a fault of the network or of a client from its command alone.
  func clause(_ command: Command) -> String {
    if case .misbehaveClient(let id, let fault) = command {
      return "\(id) \(fault.title(under: formatter.settings))"
    }
    return text([traffic(command, nil, period: "")])
  }

  private func areAlike(_ first: Clause, _ second: Clause) -> Bool {
    switch (first, second) {
    case (.node(_, _, let one, _), .node(_, _, let other, _)): one == other
    case (
      .traffic(let subject, let from, let to, let predicate, _),
      .traffic(let subject2, let from2, let to2, let predicate2, _)
    ):
      (subject, predicate, from.isEmpty, to.isEmpty) == (
        subject2, predicate2, from2.isEmpty, to2.isEmpty
      ) && (from == from2 || to == to2)
    case (.rule, .rule): true
    default: false
    }
  }

  private func text(_ group: [Clause]) -> String {
    var nodes: [Principal] = []
    var recipients: [Principal] = []
    var rules: [String] = []
    for case .node(let node, _, _, _) in group { nodes.append(node) }
    for case .traffic(_, let from, let to, _, _) in group {
      nodes = nodes + from
      recipients = recipients + to
    }
    for case .rule(let rule) in group { rules.append("`\(rule.name)`") }
    switch group[0] {
    case .text(let text): return text
    case .rule:
      return rules.count == 1
        ? "the rule \(rules[0]) is disabled" : "the rules \(rules.joinedAsList()) are disabled"
    case .node(let node, let title, let singular, let plural):
      if Set(nodes).count == 1 { return "\(title)\(node) \(singular)" }
      return plural.map { "\(nodes.names) \($0)" } ?? "each of \(nodes.names) \(singular)"
    case .traffic(let subject, _, _, let predicate, let isOne):
      func end(_ word: String, _ nodes: [Principal]) -> String {
        nodes.isEmpty
          ? "" : " \(word) \(isOne && Set(nodes).count > 1 ? "each of " : "")\(nodes.names)"
      }
      return subject + end("from", nodes) + end("to", recipients) + " " + predicate
    }
  }

  private func clause(_ fault: RunFault, among faults: [RunFault]) -> Clause {
    let period: String = fault.repair.map { " until \(formatter.secondsText($0.time))" } ?? ""
    if let node = fault.node {
      let (singular, plural): (String, String?) = predicate(
        of: fault, among: faults, period: period)
      return .node(
        node,
        title: fault.isAtPrimary || fault.isAtNextPrimary
          ? "the \(fault.isAtPrimary ? "" : "next ")\(formatter.terms.primary) " : "",
        singular: singular, plural: plural)
    }
    if let node = fault.cutOffNode {
      return .node(
        node, title: fault.isAtPrimary ? "the \(formatter.terms.primary) " : "",
        singular: "is cut off" + period, plural: "are cut off" + period)
    }
    switch fault.command {
    case .cut where !fault.separatedNodes.isEmpty:
      return .text(separation(fault, among: faults) + period)
    case .endView:
      let count: Int = faults.count { $0.command == .endView }
      let losesReplies: Bool =
        !isAboutSafety && faults.contains { $0.command == .endView && $0[.lost]?.count ?? 0 > 1 }
      return .text(
        (count == 1 ? "the view is" : "\(count) views are") + " ended by hand"
          + (losesReplies ? ", which loses the replies in flight" : ""))
    case .rule(let rule, _):
      return period.isEmpty ? .rule(rule) : .text(text([.rule(rule)]) + period)
    case .spreadTimers: return .text("the timers are moved by hand")
    case .deliver, .each(.deliver, _): return .text("messages are delivered by hand")
    default:
      return traffic(fault.command, fault.acts.first, period: period)
    }
  }

  /// Describes a link that is cut both ways, together with the others that are cut at the same node.
  private func separation(_ fault: RunFault, among faults: [RunFault]) -> String {
    let pairs: [[Principal]] = faults.filter { $0.repair == fault.repair }.map(\.separatedNodes)
    for node in fault.separatedNodes where pairs.count(where: { $0.contains(node) }) > 1 {
      return
        "\(node) is cut off from \(pairs.filter { $0.contains(node) }.joined().filter { $0 != node }.names)"
    }
    return "\(fault.separatedNodes.names) cannot hear each other"
  }

  private func traffic(_ command: Command, _ messages: MessageGroup<RunFault.Act>?, period: String)
    -> Clause
  {
    if case .partition(let groups) = command { return .text(partition(groups) + period) }
    let pattern: LinkPattern? = command.linkPattern
    let kinds: [Message.Kind] = messages?.kinds ?? [pattern?.filter.kind].compactMap(\.self)
    let isOne: Bool = messages?.count == 1 && (pattern == nil || !period.isEmpty)
    var subject: String = isOne ? "one \(kinds[0].rawValue)" : kinds.pluralNames
    switch command {
    case .lose(_, let percent) where percent < 100 && messages != nil && !isOne:
      subject = "\(percent)% of " + [pattern?.filter.kind].compactMap(\.self).pluralNames
    case .lose(_, ..<100), .duplicateLink(_, ..<100): if !isOne { subject = "some " + subject }
    default: if pattern == nil, !isOne { subject = "\(messages?.count ?? 0) " + subject }
    }
    if let views = pattern?.filter.views, views.lowerBound == views.upperBound {
      subject += " of \(formatter.label(views.lowerBound))"
    }
    if let n = pattern?.filter.sequences, n.lowerBound == n.upperBound {
      subject += " for \(n.lowerBound.label)"
    }
    let predicate: String =
      (isOne ? "is " : "are ") + fate(under: command, messages?.label)
      + (messages == nil ? "" : length(ofDelay: command))
      + (isOne && messages?.label != .held ? "" : period)
    func end(_ seen: [Principal]?, _ given: Principal?) -> [Principal] {
      seen.flatMap { $0.count == 1 ? $0 : nil }
        ?? (pattern?.bothWays == true ? [] : [given].compactMap(\.self))
    }
    if let pattern, pattern.bothWays,
      case let ends = [pattern.from, pattern.to].compactMap(\.self), !ends.isEmpty,
      messages?.senders.count != 1, messages?.recipients.count != 1
    {
      guard ends.count == 2 else {
        return .text("\(subject) to and from \(ends.names) \(predicate)")
      }
      return .traffic(
        subject: subject, from: [ends[0]], to: [ends[1]], predicate: "and back " + predicate)
    }
    return .traffic(
      subject: subject, from: end(messages?.senders, pattern?.from),
      to: end(messages?.recipients, pattern?.to), predicate: predicate, isOne: isOne)
  }

  private func length(ofDelay command: Command) -> String {
    switch command {
    case .delay(_, let delay): " by \(delay.exactText)"
    case .jitter(_, let delay): " by up to \(delay.exactText)"
    default: ""
    }
  }

  private func fate(under command: Command, _ act: RunFault.Act?) -> String {
    switch (command, act) {
    case (.delay, _), (.jitter, _): "delayed"
    case (.holdLink, _), (_, .held): "held back"
    case (.duplicateLink, _), (_, .repeated): "duplicated"
    case (.alter(_, .corrupt), _): "damaged"
    case (_, .altered): "altered"
    default: "lost"
    }
  }

  /// An unlisted replica belongs to the first group.
  private func partition(_ groups: [[Principal]]) -> String {
    let unlisted: [Principal] = (0..<formatter.settings.machineCount).map {
      .replica(ReplicaID($0))
    }.filter { !groups.joined().contains($0) }
    guard groups.count == 2 else {
      return "a partition splits the network into \(groups.count) parts"
    }
    let sides: [[Principal]] = [groups[0] + unlisted, groups[1]]
    let first: [Principal] = sides[0].filter { !sides[1].contains($0) }
    let second: [Principal] = sides[1].filter { !sides[0].contains($0) }
    // A long list of replicas is only counted, so the other side identifies it.
    let firstNames: String =
      first.count { if case .replica = $0 { true } else { false } } > 3
      ? "the other " + first.names : first.names
    return "a partition separates \(second.names) from \(firstNames)"
  }
}

extension Duration {
  /// The length in seconds from one second on, such as "2.5 s", and otherwise as in "500 ms".
  var exactText: String {
    guard self > .seconds(1), !microseconds.isMultiple(of: 1_000_000) else {
      return textInLargestUnit
    }
    return EventFormatter.decimalSeconds(microseconds, atLeast: 1) + " s"
  }
}
