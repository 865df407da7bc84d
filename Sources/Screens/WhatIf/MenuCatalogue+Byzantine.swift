internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The items that make a replica or a client break the protocol.
extension MenuCatalogue {
  var byzantineItems: [MenuItem] {
    let others: [Principal] = world.machines.filter { $0 != id }.map(Principal.replica)
    let (view, n): (View, SequenceNumber) = (
      world.viewStatus(of: id)?.view ?? View(0), world.lastExecuted(of: id).next
    )
    let forged: Forgery.Content =
      world.settings.protocol.usesCrashTolerantSyntax(for: .commit)
      ? .told(.commit, Forgery.CrashTolerantFields(view, n)) : .commit(view, n, .bogus)
    let shares: [Equivocation.GroupProposal] = EquivocationPlan.sharesAgainstLastBackup(
      of: id, in: world)
    let faulty: ReplicaID = replicaToRepair { world.firstActiveFault(of: $0) != nil }
    return FaultKind.all(under: world.settings).map(item) + [
      item(
        "equivocate to one", "\(name(id)) deceives one \(terms.backup)",
        [.equivocate(id, Equivocation(shares: shares))]
          + (countsCommands ? [] : world.requestsForEquivocation),
        isActive: world.equivocation(of: id)?.shares.isEmpty == false,
        "One replica gets a different request for the same sequence number."),
      item(
        "twin", "\(name(id)) runs as two copies",
        [
          .twin(
            id, [Array(others.prefix(others.count / 2)), Array(others.dropFirst(others.count / 2))])
        ], isActive: world.hasTwin(id), words: "stolen steals leaked private key",
        "Two copies share one key, and each talks to half of the others. That is one Byzantine replica."
      ),
      item(
        "forge", "\(name(id)) makes up one message",
        [.forge(Forgery(from: id, to: others[0], content: forged))],
        words: "early premature commit vote",
        "It sends the message in its own name, to one recipient."),
      item(
        "honest", "\(name(faulty)) stops misbehaving", [.honest(faulty)],
        isRepair: world.firstActiveFault(of: faulty) != nil,
        "It still counts as faulty, because its earlier messages remain."),
    ]
  }

  private func item(for kind: FaultKind) -> MenuItem {
    let isInViewChange: Bool = Situation.needed(by: kind) == .viewChangeWithRequest
    let suitsBackup: Bool =
      isInViewChange
      || [.usurp, .wrongVotes, .repeatVotes, .falseVotes, .askForView].contains(kind)
    let replica: ReplicaID =
      suitsBackup
      ? selectedBackup(or: kind.role == .newPrimary ? nextPrimary : world.lastBackup) : id
    let isNext: Bool = kind.role == .newPrimary && replica == nextPrimary
    var entry: MenuItem = item(
      kind.keyword,
      "\(isNext ? "the new \(terms.primary) \(replica)" : name(replica)) \(kind.title(under: world.settings))",
      [command(for: kind, at: replica)],
      isActive: world.activeFaults(of: replica).contains {
        if case .misconduct(let fault) = $0.behaviour { fault.kind == kind } else { false }
      },
      words: "byzantine \(isInViewChange ? "lies view change " : "")"
        + Self.keywords(of: kind),
      "The replica \(kind.explanation(under: world.settings)).")
    entry.lateStartReason = isNext ? nil : kind.deferralReason(for: replica, in: world)
    entry.prominence =
      entry.lateStartReason != nil ? .specialised : kind == .lieToClients ? .featured : .ordinary
    return entry
  }

  /// Returns the usual command for a fault, with any client or time that was typed.
  private func command(for kind: FaultKind, at replica: ReplicaID) -> Command {
    // By default, these faults deceive the replicas above n / 2, and the last of four has no such peer.
    if [.twoFaced, .twoNewViews].contains(kind), world.machines.count == 4,
      replica == world.machines[3]
    {
      let target: FaultTarget = FaultTarget(to: [.replica(world.machines[1])])
      return .misbehave(replica, FaultSpecification(kind, target: target))
    }
    let parameter: FaultSpecification.Parameter? =
      switch kind.parameterForm {
      case .client: subject.client.map { .client($0) }
      case .time: typedTime.map { .time($0) }
      default: nil
      }
    return parameter.map { .misbehave(replica, FaultSpecification(kind, $0)) }
      ?? kind.suggestion(for: replica, in: world)
  }

  private static func keywords(of kind: FaultKind) -> String {
    switch kind {
    case .lieToClients: "wrong false reply result"
    case .censor: "ignores starves request"
    case .skipNumber: "gap hole null"
    case .beyondWindow: "huge sequence number exhausts"
    case .askForView: "spurious spam false accuses keeps demanding endless"
    case .forgeSender: "spoofs pretends signature forge identity name"
    case .wrongCheckpoints, .bogusState: "lies"
    case .wrongVotes: "lies digest prepare commit"
    case .usurp: "pretends primary"
    case .repeatVotes: "twice double floods"
    case .withhold: "selective some"
    case .slow: "just under timeout"
    case .secondProposal: "same"
    case .repeatRequest: "same two sequence numbers"
    case .omitInNewView: "drops leaves lie"
    case .inventRequest, .wrongDigest: "tampers alters forge"
    default: ""
    }
  }

  /// Faulty clients do not count towards the limit of f faulty replicas.
  var clientItems: [MenuItem] {
    let client: ClientID =
      subject.client
      ?? (world.clients.first { world.fault(of: $0.id) != nil } ?? world.clients.first {
        $0.outstandingRequest == nil && !$0.id.isAdministrator
      } ?? world.clients[0]).id
    let delay: Duration = typedTime ?? .seconds(3)
    let faults: [(fault: ClientFault, explanation: String)] = [
      (
        .onlyTo(world.lastBackup),
        "That \(terms.backup) must forward the request to the \(terms.primary)."
      ),
      (.mute, "The client keeps its requests to itself."),
      (.slow(delay), "The client sends every message \(delay.textInLargestUnit) late."),
      (.oldTimestamps, "The client replays the timestamp of its previous request."),
      (
        .twoOperations,
        "Half of the replicas get one operation and the rest another, with the same timestamp."
      ),
      (
        .hugeTimestamp,
        "All of its requests have the same timestamp, so only the first is executed."
      ),
      (
        .impatient, "The client sends each request to all replicas at once, and again every 100 ms."
      ),
      (.unsigned, "No replica can verify the client's requests."),
      (.badMACToBackups, "Only the current primary can verify the client's requests."),
      (.writeAsRead, "The client tries to have its writes executed without ordering."),
    ]
    let senders: [ClientID] = world.idleClients
    return faults.filter { $0.fault.validationError(under: world.settings) == nil }.map {
      fault, explanation in
      let isToBackup: Bool = fault == faults[0].fault
      return item(
        fault.keyword,
        "client \(client) "
          + (isToBackup
            ? "sends its request to a \(terms.backup)" : fault.title(under: world.settings)),
        [.misbehaveClient(client, fault)],
        isActive: world.fault(of: client)?.keyword == fault.keyword,
        words: isToBackup ? "\(terms.backup) wrong replica" : "byzantine faulty",
        explanation)
    } + [
      item(
        "honest", "client \(client) stops misbehaving", [.honestClient(client)],
        isRepair: world.fault(of: client) != nil,
        "The client follows the protocol again."),
      item(
        "request",
        "\(world.configuration.clientCount == 2 ? "two" : "all") clients send a request at once",
        world.newRequests(of: senders.isEmpty ? [client] : senders),
        words: "two concurrent simultaneous same time race",
        "The \(terms.primary) decides their order."),
    ]
  }
}
