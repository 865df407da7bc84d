internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Says what a crashed or faulty node has done.
extension FaultFormatter {
  /// Returns the singular form, and the plural one if there is any.
  func predicate(of fault: RunFault, among faults: [RunFault], period: String) -> (
    String, String?
  ) {
    func forms(_ singular: String, _ plural: String, _ rest: String) -> (String, String?) {
      (singular + rest, plural + rest)
    }
    let start: Instant = fault.commandEvents.first?.time ?? .start
    let outage: String = (start > .start ? " from \(formatter.secondsText(start))" : "") + period
    switch fault.command {
    case _ where fault.onlyCountsAsFaulty: return forms("counts", "count", " as faulty")
    case .crash where fault.repair == nil:
      switch isAboutSafety ? nil : fault.crashPoint {
      case .beforeProposing(let digest):
        return forms(
          "crashes", "crash", " before proposing \(digest.map(formatter.name) ?? "the request")")
      case .afterSending(let sending):
        let messages: String = sending.isMulticast ? sending.kind.pluralName : sending.kind.rawValue
        let request: String = sending.digest.map { " for " + formatter.name(of: $0) } ?? ""
        return forms(
          "crashes after sending its ", "crash after sending their ",
          messages + (namesRequests ? request : ""))
      case nil where start > .start:
        return forms("crashes", "crash", " at \(formatter.secondsText(start))")
      case nil: return forms("is", "are", " down")
      }
    case .crash where fault.repair?.time == fault.commandEvents[0].time:
      return fault.losesDisk
        ? ("loses its disk", "lose their disks")
        : ("restarts from its disk", "restart from their disks")
    case .crash where fault.losesDisk:
      return ("is down\(outage) and loses its disk", "are down\(outage) and lose their disks")
    case .crash: return forms("is", "are", " down" + outage)
    case .corruptState: return ("has a corrupted state", "have corrupted states")
    case .fire(_, .viewChange): return forms("is", "are", " made to time out")
    case .fire(_, let name): return ("has its \(name.keyword) timer fired by hand", nil)
    case .timeout(_, let duration):
      return forms("has", "have", " a timeout of \(duration.textInLargestUnit)\(period)")
    case .twin: return forms("runs", "run", " as two copies")
    case .forge(let forgery):
      let isOnlyOne: Bool = faults.count { $0.node == fault.node } == 1
      let claim: String =
        isOnlyOne ? forgery.claim.map { " in the name of \($0)" } ?? "" : ""
      let kinds: [Message.Kind] = faults.filter {
        if case .forge = $0.command { $0.node == fault.node } else { false }
      }.flatMap(\.acts).flatMap(\.kinds)
      return forms(
        "makes", "make",
        " up " + (kinds.count == 1 ? "one \(kinds[0].rawValue)" : kinds.uniqued().pluralNames)
          + claim)
    case _ where fault.acts.isEmpty: return forms("counts", "count", " as faulty")
    case .silence where faults.contains { $0.node == fault.node && $0[.added] != nil }:
      return ("withholds its real messages" + period, "withhold their real messages" + period)
    case .silence: return forms("is", "are", " silent" + period)
    default: return (misbehaviour(of: fault) + period, nil)
    }
  }

  /// Describes the messages that a faulty node has really changed.
  private func misbehaviour(of fault: RunFault) -> String {
    guard let act = fault[.added] ?? fault.acts.first(where: { $0.label != .withheld }) else {
      let withheld: MessageGroup<RunFault.Act> = fault.acts[0]
      let text: String = "withholds \(withheld.kinds.pluralNames)"
      return switch fault.command {
      case .equivocate(_, let plan) where plan.colludingPrimary == nil:
        text + " (it waits for two requests to equivocate with)"
      case .misbehave(_, let fault) where fault.target.recipients != nil:
        "\(text) from \(withheld.recipients.names)"
      default: text
      }
    }
    switch fault.command {
    case .equivocate(_, let plan):
      if let primary = plan.colludingPrimary { return "colludes with \(primary)" }
      guard act.label == .added else {
        return (fault[.withheld].map { "withholds \($0.kinds.pluralNames) and " } ?? "")
          + "sends wrong votes to \(act.recipients.names)"
      }
      let proposal: Message.Kind = formatter.protocol.proposalKind
      let withheldKinds: [Message.Kind] = fault[.withheld]?.kinds ?? []
      let withholds: Bool = !isAboutSafety && withheldKinds.contains(proposal)
      let isSilent: Bool = !plan.votes && !act.kinds.contains(.commit)
      let shares: [String] = fault.shares.map {
        "\(formatter.name(of: $0.digest)) to \($0.recipients.names)"
      }
      return "proposes "
        + (shares.count == 2 ? shares.joined(separator: " but ") : "conflicting requests")
        + (isSilent
          ? ", and falls silent"
          : withholds ? ", and withholds other \(proposal.pluralName)" : "")
    case .misbehaveClient(_, .badMACToBackups): return "sends MACs that only the primary can verify"
    case .misbehaveClient(_, .badMAC(let ids)): return "sends MACs that \(ids.names) cannot verify"
    case .misbehaveClient(_, let kind):
      guard kind == .oldTimestamps,
        case .request(let request)? = TracedMessage(act.example)?.message
      else { return kind.title(under: formatter.settings) }
      return
        "sends its request with timestamp \(request.timestamp.number) instead of \(request.timestamp.number + 1)"
    case .misbehave(_, let fault) where fault.kind != .bogusState || act.kinds.contains(.data):
      let phrase: String = formatter.misbehaviourPhrase(.misconduct(fault))
      guard let targets = fault.target.recipients, ![.twoFaced, .twoNewViews].contains(fault.kind)
      else { return phrase }
      return phrase + " (only for \(targets.names))"
    default: return "sends wrong \(act.kinds.pluralNames)"
    }
  }
}
