internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Names the causes of a wait, with similar ones in one clause.
extension DiagnosisFormatter {
  private enum CauseGroup: Hashable {
    case crashes, recoveries, partition
    case messages(fate: String, isCut: Bool = false, isPast: Bool = false)
    case otherProposal(SequenceNumber)
    case secondCopy(of: ReplicaID)
    case unusableMACs(Message.Kind, at: ReplicaID)
    case laterView(View, isActive: Bool)
    case single(Reason.Fact)
  }

  /// Returns all causes in full, all in brief, and then ever fewer; empty if there is no cause.
  func causeTexts(of wait: Wait) -> [String] {
    let facts: [Reason.Fact] = wait.causes.map(\.fact)
    let further: [String] = wait.furtherFaults.map(FaultFormatter(formatter: formatter).clause)
    guard !facts.isEmpty || !further.isEmpty else { return [] }
    let sides: [[Principal]] =
      facts.contains { $0.topic == .cut }
      ? NetworkSummary(world).partitionSides.map { $0.map(\.principal) } : []
    let groups: [CauseGroup] = facts.map { group(of: $0, sides) }
    let clauses: [(full: String, brief: String)] =
      further.map { ($0, $0) }
      + groups.uniqued().map { group in
        describe(group, zip(facts, groups).filter { $1 == group }.map(\.0), sides)
      }
    let briefs: [String] = clauses.map(\.brief).uniqued()
    return [clauses.map(\.full).uniqued().joined(separator: "; ")]
      + (1...briefs.count).reversed().map { briefs.prefix($0).joined(separator: "; ") }
  }

  private func group(of fact: Reason.Fact, _ sides: [[Principal]]) -> CauseGroup {
    switch fact {
    case .down, .primary(_, _, .crashed): .crashes
    case .recovering: .recoveries
    case .message(_, let from, let to, .cut)
    where sides.count(where: { $0.contains(from) || $0.contains(to) }) > 1: .partition
    case .message(_, _, _, .cut): .messages(fate: "lost", isCut: true)
    case .message(_, _, _, .heldOnLink), .message(_, _, _, .copy(.held, _)):
      .messages(fate: "held back")
    case .message(_, _, _, .copy(.onItsWay, _)): .messages(fate: "delayed")
    case .message(_, _, _, .copy(.judged(let result), _)):
      .messages(fate: result.verdict == .kept ? "too early" : "rejected", isPast: true)
    case .message(_, _, _, .copy(.lost(.withheld), _)): .messages(fate: "withheld", isPast: true)
    case .message(_, _, _, .copy(.unknown, _)): .messages(fate: "missing")
    case .message: .messages(fate: "lost", isPast: true)
    case .votedOtherwise(_, let n): .otherProposal(n)
    case .apart(let id, .replica): .secondCopy(of: id)
    case .unusableMAC(let kind, _, let to, _): .unusableMACs(kind, at: to)
    case .elsewhere(_, let view, let isActive), .primary(_, _, .elsewhere(let view, let isActive)):
      .laterView(view, isActive: isActive)
    case .primary(let id, _, .misbehaves(let behaviour)): .single(.misbehaves(id, behaviour))
    default: .single(fact)
    }
  }

  private func describe(_ group: CauseGroup, _ facts: [Reason.Fact], _ sides: [[Principal]]) -> (
    full: String, brief: String
  ) {
    let replicas: [ReplicaID] = facts.compactMap { fact in
      switch fact {
      case .down(let id), .recovering(let id), .primary(let id, _, _), .votedOtherwise(let id, _),
        .elsewhere(let id, _, _), .unusableMAC(_, let id, _, _), .apart(_, .replica(let id)):
        id
      default: nil
      }
    }.uniqued().sorted()
    let title: String =
      if replicas.count == 1, case .primary(let id, let view, _) = facts[0] {
        "the \(hasYetToLead(id, view) ? "next " : "")\(formatter.terms.primary) "
      } else {
        ""
      }
    let verb: String = agreeing("have", with: replicas.count)
    let subject: String = "\(replicas.names) \(verb)"
    switch group {
    case .crashes: return ("\(title)\(subject) crashed", "\(subject) crashed")
    case .recoveries:
      return ("\(subject) not recovered from a lost disk", "\(subject) not recovered")
    case .partition:
      let ends: [Principal] = facts.flatMap { fact -> [Principal] in
        if case .message(_, let from, let to, _) = fact { [from, to] } else { [] }
      }
      let groups: [String] = sides.map { side in
        let clients: [ClientID] = world.clients.map(\.id).filter {
          side.contains(.client($0)) && ends.contains(.client($0))
        }
        let members: [ReplicaID] = world.machines.filter { side.contains(.replica($0)) }
        return
          (clients.map(\.description)
          + (members.count > 4 ? [members.names] : members.map(\.description))).joinedAsList()
      }
      return (
        groups.count == 2
          ? "a partition separates \(groups[1]) from \(groups[0])" : "the network is partitioned",
        "the network is partitioned"
      )
    case .messages(let fate, let isCut, let isPast):
      return describeMessages(facts, fate, isCut: isCut, isPast: isPast)
    case .otherProposal(let n):
      let action: String =
        replicas.allSatisfy { world.lastExecuted(of: $0) >= n } ? " executed" : ""
      return ("\(subject)\(action) another request at \(n.label)", "\(subject) another request")
    case .laterView(let view, let isActive):
      let isAlone: Bool =
        world.summaries.filter { $0.view >= view }.map(\.id) == replicas
        && replicas.count <= world.cluster.faultsTolerated
      let predicate: String = "\(isActive ? "moved on to" : "asked for") \(formatter.label(view))"
      return (
        "\(title)\(isAlone ? "\(replicas.names) alone \(verb)" : subject) \(predicate)",
        "\(subject) \(predicate)"
      )
    case .unusableMACs(let kind, let to) where replicas.count > 1:
      return (
        "\(to) cannot verify the \(kind.pluralName) from \(replicas.names)",
        "\(to) cannot verify \(kind.pluralName)"
      )
    case .unusableMACs(let kind, let to):
      return (
        formatter.briefDescription(facts[0]),
        "\(to) cannot verify \(replicas[0])'s \(kind.rawValue)"
      )
    case .secondCopy(let id):
      let text: String =
        "\(replicas.names) \(agreeing("talk", with: replicas.count)) only to the second copy of \(id)"
      return (text, text)
    case .single(let fact):
      let text: String = formatter.briefDescription(fact)
      return (fact == facts[0] ? text : title + text, text)
    }
  }

  /// A Paxos acceptor enters a ballot while its owner is still a candidate.
  private func hasYetToLead(_ id: ReplicaID, _ view: View) -> Bool {
    view > diagnosis.clusterView.enteredView ?? View(-1)
      || world.viewStatus(of: id) == ViewStatus(view, isActive: false)
        && formatter.protocol.hasBallots
  }

  private func describeMessages(_ facts: [Reason.Fact], _ fate: String, isCut: Bool, isPast: Bool)
    -> (
      full: String, brief: String
    )
  {
    var (kinds, senders, recipients): ([Message.Kind], [Principal], [Principal]) = ([], [], [])
    for case .message(let kind, let from, let to, _) in facts {
      (kinds, senders, recipients) = (
        (kinds + [kind]).uniqued(), (senders + [from]).uniqued(), (recipients + [to]).uniqued()
      )
    }
    let (singular, plural): (String, String) = isPast ? ("was", "were") : ("is", "are")
    let isOneLink: Bool = senders.count == 1 && recipients.count == 1
    let place: String = !isCut ? "" : isOneLink ? " on a cut link" : " on cut links"
    if isOneLink, kinds.count == 1 {
      let name: String = "\(senders[0])'s \(kinds[0].rawValue)"
      return (
        "\(name) to \(recipients[0]) \(singular) \(fate)\(place)", "\(name) \(singular) \(fate)"
      )
    }
    let noun: String =
      kinds.count > 2
      ? "messages" : kinds.map(\.pluralName).joinedAsList()
    let route: String =
      (senders.count == 1 ? " from \(senders[0])" : "")
      + (recipients.count == 1 ? " to \(recipients[0])" : "")
    return (
      "\(noun)\(route) \(plural) \(fate)\(place)",
      "\(kinds.count > 1 ? "messages" : noun) \(plural) \(fate)"
    )
  }
}
