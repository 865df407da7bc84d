internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The items that make a replica break the protocol.
extension MenuCatalogue {
  var byzantineItems: [MenuItem] {
    let others: [Principal] = world.machines.filter { $0 != id }.map(Principal.replica)
    let (view, n): (View, SequenceNumber) = (
      world.viewStatus(of: id)?.view ?? View(0), world.lastExecuted(of: id).next
    )
    let forged: Forgery.Content =
      world.settings.protocol.usesCrashTolerantSyntax(for: .commit)
      ? .told(.commit, Forgery.CrashTolerantFields(view, n)) : .commit(view, n, .bogus)
    let recipient = subject.peer ?? world.machines.first { $0 != id } ?? id
    let faulty: ReplicaID = replicaToRepair { world.firstActiveFault(of: $0) != nil }
    let items =
      FaultKind.all(under: world.settings).map(item) + [
        item(
          "twin", "\(field(id)) runs as two copies",
          [
            .twin(
              id,
              [Array(others.prefix(others.count / 2)), Array(others.dropFirst(others.count / 2))])
          ], words: .twin,
          "Two copies share one key, and each talks to half of the others. That is one Byzantine replica."
        ),
        item(
          "forge", "\(field(id)) makes up one message for \(field(recipient, as: FieldValue.peer))",
          [.forge(Forgery(from: id, to: .replica(recipient), content: forged))],
          title: "\(name(id)) makes up one message",
          words: .forgedMessage,
          "It sends the message in its own name, to one recipient."),
        item(
          "honest", "\(field(faulty)) stops misbehaving", [.honest(faulty)],
          isRepair: world.firstActiveFault(of: faulty) != nil,
          "It still counts as faulty, because its earlier messages remain."),
      ]
    return items.map { $0.listed(under: .byzantine) } + [deceivingOneItem]
  }

  private func item(for kind: FaultKind) -> MenuItem {
    let isInViewChange: Bool = Situation.needed(by: kind) == .viewChangeWithRequest
    let suitsBackup: Bool =
      isInViewChange
      || [.wrongVotes, .repeatVotes, .falseVotes, .askForView].contains(kind)
    let replica: ReplicaID =
      if kind.role == .newPrimary {
        selectedBackup(or: nextPrimary)
      } else if kind == .usurp {
        selectedBackup(or: world.lastBackup)
      } else {
        suitsBackup ? preferredBackup : id
      }
    let isNext: Bool = kind.role == .newPrimary && replica == nextPrimary
    let name = isNext ? "the new \(terms.primary) \(replica)" : name(replica)
    let fault = specification(of: kind, at: replica)
    var entry: MenuItem = item(
      kind.keyword, "\(QuestionSentence(name, for: .replica(replica))) \(predicate(for: fault))",
      [.misbehave(replica, fault)], title: "\(name) \(kind.title(under: world.settings))",
      words: SearchWords.byFault[kind] ?? .none,
      "The replica \(kind.explanation(under: world.settings)).")
    entry.keywords = isInViewChange ? "byzantine, lies, view change" : "byzantine"
    entry.lateStartReason = isNext ? nil : kind.deferralReason(for: replica, in: world)
    entry.prominence =
      entry.lateStartReason != nil ? .specialised : kind == .lieToClients ? .featured : .ordinary
    return entry
  }

  /// Returns the usual form of a fault, with any values that the user has chosen in its fields.
  private func specification(of kind: FaultKind, at replica: ReplicaID) -> FaultSpecification {
    guard case .misbehave(_, let usual) = command(for: kind, at: replica) else {
      return FaultSpecification(kind)
    }
    return FaultSpecification(
      kind, subject.parameters[kind] ?? usual.parameter,
      target: subject.target ?? usual.target)
  }

  /// Returns the usual command for a fault, with the selected client.
  private func command(for kind: FaultKind, at replica: ReplicaID) -> Command {
    // By default, these faults deceive the replicas above n / 2, and the last of four has no such peer.
    if [.twoFaced, .twoNewViews].contains(kind), world.machines.count == 4,
      replica == world.machines[3]
    {
      let target: FaultTarget = FaultTarget(to: [.replica(world.machines[1])])
      return .misbehave(replica, FaultSpecification(kind, target: target))
    }
    guard case .client = kind.parameterForm, let client = subject.client else {
      return kind.suggestion(for: replica, in: world)
    }
    return .misbehave(replica, FaultSpecification(kind, .client(client)))
  }
}
