internal import Explanations
internal import Search
internal import Language
internal import PBFT
internal import Simulation

/// Describes the faults, timeouts and requests of an attack.
extension AttackSentences {
  typealias Step = AttackReplay.Step

  /// Describes consecutive commands of one move.
  func describeMove(_ steps: [Step]) -> String {
    let commands: [Command] = steps.map(\.command)
    if let clause = requestClause(steps) ?? forgeryClause(commands) {
      return clause
    }
    let links: [LinkPattern] = commands.compactMap(\.faultyLinks)
    return switch commands[0] {
    case .fire(.replica, _):
      timeoutClause(steps)
        + (steps[0].before.hasImminentMessage ? " while messages are still in flight" : "")
    case .cut(let cutLinks) where cutLinks.bothWays:
      isolationClause(links) + inFlightException(to: links, in: steps[0].before)
    case .cut:
      "from now on, \(messagesPhrase(links)) are lost"
        + inFlightException(to: links, in: steps[0].before)
    case .holdLink:
      "from now on, \(messagesPhrase(links)) are held back"
        + inFlightException(to: links, in: steps[0].before)
    case .heal(let link?): "the held \(messagesPhrase([link])) are released"
    case .delay(_, let delay): "from now on, \(messagesPhrase(links)) take \(delay.text) longer"
    case .duplicateLink: "from now on, \(messagesPhrase(links)) arrive twice"
    case .duplicate:
      "copies of the held "
        + messagesPhrase(
          commands.compactMap {
            if case .duplicate(.described(let link)) = $0 { link } else { nil }
          }) + " get through"
    case .crash(let replica) where commands.last == .restart(replica):
      "\(replica) crashes and restarts from its disk"
    case .crash(let replica) where commands.last == .restartEmpty(replica):
      "\(replica) crashes and restarts with an empty disk"
    case .misbehave(let replica, let fault) where fault.target.views != nil:
      "Byzantine \(replica) \(withholdingPhrase(fault) ?? formatter.behaviourPhrase(fault))"
    case .misbehave(let replica, let fault):
      "from now on, Byzantine \(replica) \(formatter.behaviourPhrase(fault))"
    case .equivocate(let replica, _):
      "\(replica) becomes Byzantine"
    case .load: "the automatic requests stop"
    default: steps.map { Narrator(world).clauses($0.events)[0] }.joined(separator: "; ")
    }
  }

  /// A timer that is fired by hand need not start a view change, as in a replica that recovers.
  private func timeoutClause(_ steps: [Step]) -> String {
    let clauses: [String] = timeoutDescriptions(in: steps.flatMap(\.events)).map(\.text)
    return clauses.isEmpty
      ? formatter.clause(for: steps[0].command) : clauses.joined(separator: ", and ")
  }

  // MARK: Requests

  /// Describes a client's request, as in `bob sends request B to all replicas`.
  ///
  /// Returns nil if `steps` are not about sending a request.
  private func requestClause(_ steps: [Step]) -> String? {
    var (client, operations): (ClientID?, [Operation]) = (nil, [])
    var (isToAll, deliveryNote, lossNote): (Bool, String, String) = (false, "", "")
    for step in steps {
      switch step.command {
      case .request(let sender, let operation):
        (client, operations) = (sender, operations + [operation])
      case .fire(.client(let sender), _): (client, isToAll) = (sender, true)
      case .deliver(.described(let link)):
        deliveryNote = " (\(endpointName(link.to)) gets it at once)"
      case .cut(let link):
        lossNote = ", but this and all later requests to \(endpointName(link.to)) are lost"
      default: return nil
      }
    }
    guard let client else { return nil }
    guard operations.count < 2 else {
      return "\(client) sends \(operations.count) requests, one after the other"
    }
    let sentRequest: Request? = steps.flatMap(\.events).lazy.compactMap { event in
      if case .send(_, .request(let request), _, _, _) = event.kind { request } else { nil }
    }.first
    let operationText: String =
      (operations.first ?? sentRequest?.operation).map { " `\($0.text)`" } ?? ""
    let isQueued: Bool = !steps.flatMap(\.events).contains {
      if case .observed(_, .requested) = $0.kind { true } else { false }
    }
    let showsOperation: Bool = goal.concernsClients || client.isAdministrator
    let requestPhrase: String =
      sentRequest.map(label).map {
        "request \($0)" + (showsOperation ? " (\(operationText.dropFirst()))" : "")
      } ?? "the request\(operationText)"
    let mainClause: String =
      "\(client) \(operations.isEmpty ? "resends" : isQueued ? "queues" : "sends") \(requestPhrase)\(isToAll ? " to all replicas" : "")"
    return mainClause + deliveryNote + lossNote
  }

  /// Names a request, and its batch if it is only proposed together with others.
  func label(of request: Request) -> String {
    let digest: Digest = Batch([request]).digest

    guard !world.requestLabels.contains(digest),
      let batch = sharedBatches.first(where: { $0.requests.contains(request) })
    else { return name(of: digest) }
    return "\(name(of: digest)) (part of batch \(name(of: batch.digest)))"
  }

  // MARK: Forged messages

  /// Describes the forged messages among the commands, if there are any.
  ///
  /// An example is `Byzantine R0 sends an extra PRE-PREPARE for A to R1 and for B to R2 (view 0,
  /// seq 1)`.
  private func forgeryClause(_ commands: [Command]) -> String? {
    let forgeries: [Forgery] = commands.compactMap {
      if case .forge(let forgery) = $0 { forgery } else { nil }
    }
    guard let sender = forgeries.first?.from else { return nil }
    let parts: [String] = grouped(forgeries) { wording(of: $0.content).place }.map {
      place, forgeries in
      grouped(forgeries) { wording(of: $0.content).kind }.map { kind, forgeries in
        "\(kind) "
          + grouped(forgeries, by: \.content).map {
            "\(wording(of: $0).content) to \(receiversPhrase($1))"
          }.joinedAsList()
      }.joined(separator: ", then ") + place
    }
    var (withholding, delivery): (String, String) = (
      "", ""
    )
    for case .misbehave(_, let fault) in commands {
      withholding = withholdingPhrase(fault).map { "\($0) and " } ?? ""
    }
    for case .deliver in commands { delivery = "; it arrives at once" }
    return "Byzantine \(sender) \(withholding)sends \(parts.joined(separator: ", and "))\(delivery)"
  }

  private func withholdingPhrase(_ fault: FaultSpecification) -> String? {
    guard case .message(let kind) = fault.parameter else { return nil }
    return "withholds its regular \(kind.pluralName)"
      + viewAndSequenceSuffix(MessageFilter(views: fault.target.views))
  }

  private func receiversPhrase(_ forgeries: [Forgery]) -> String {
    grouped(forgeries, by: \.to).map { receiver, copies in
      copies.contains { $0.claim != nil }
        ? "\(receiver) (as \(copies.map { $0.claim ?? $0.from }.allNames))"
        : "\(receiver)" + (copies.count > 1 ? " \(copies.count) times" : "")
    }.joinedAsList()
  }

  private func wording(of content: Forgery.Content) -> (
    kind: String, content: String, place: String
  ) {
    func vote(_ kind: Message.Kind, _ view: View, _ n: SequenceNumber, _ digest: DigestName) -> (
      String, String, String
    ) {
      (
        "an extra \(kind.rawValue)", "for \(displayName(digest))",
        " (\(formatter.label(view)), \(n.label))"
      )
    }
    return switch content {
    case .prePrepare(let view, let n, let digest): vote(.prePrepare, view, n, digest)
    case .prepare(let view, let n, let digest): vote(.prepare, view, n, digest)
    case .commit(let view, let n, let digest): vote(.commit, view, n, digest)
    case .request(let request):
      ("a copy", "of the old request \(displayName(.requests([request])))", "")
    case .reply(_, _, let result): ("a made-up REPLY", "with the result \(quoted(result))", "")
    case .newView(let view, _, _): ("an extra NEW-VIEW", "for \(formatter.label(view))", "")
    case .viewChange(let view, _, let claims):
      (
        "a VIEW-CHANGE", "for \(formatter.label(view))",
        claims.map {
          ", with a made-up claim that \(displayName($0.digest)) has prepared at \($0.sequence.label)"
        }.joined()
      )
    default: ("a message", "of its own", "")
    }
  }

  private func displayName(_ digest: DigestName) -> String {
    world.digest(of: digest).map(name) ?? digest.text
  }

  // MARK: Link faults

  /// Returns a suffix about the messages that a new link fault spares because they are in flight.
  private func inFlightException(to links: [LinkPattern], in world: World) -> String {
    let messages: [Message] = links.flatMap { world.inFlightMessages(matching: $0, for: .hold) }
      .map(\.message).uniqued()
    if messages.count == 1, case .request(let request) = messages[0] {
      return ", but \(label(of: request)) is already in flight"
    }
    return messages.isEmpty ? "" : ", but messages already in flight still arrive"
  }

  private func isolationClause(_ links: [LinkPattern]) -> String {
    grouped(links, by: \.from).map { replica, links in
      let peers: [String] = links.compactMap(\.to?.description)
      return "\(endpointName(replica)) is cut off from "
        + (peers.isEmpty ? "all messages" : peers.joinedAsList())
        + viewAndSequenceSuffix(links[0].filter)
    }.joinedAsList()
  }

  /// Describes the messages that `links` match, as in `COMMITs of view 0 to R0 and R1`.
  private func messagesPhrase(_ links: [LinkPattern]) -> String {
    grouped(links, by: \.filter).map { filter, links in
      let senders: [String] = links.compactMap(\.from?.description).uniqued()
      let receivers: [String] = links.compactMap(\.to?.description).uniqued()
      return (filter.kind?.pluralName ?? "messages") + viewAndSequenceSuffix(filter)
        + (senders.isEmpty ? "" : " from \(senders.joinedAsList())")
        + (receivers.isEmpty ? "" : " to \(receivers.joinedAsList())")
    }.joined(separator: ", and ")
  }

  private func viewAndSequenceSuffix(_ filter: MessageFilter) -> String {
    (filter.views.map {
      " of "
        + [$0.lowerBound, $0.upperBound].uniqued().map(formatter.label).joined(separator: " to ")
    } ?? "")
      + (filter.sequences.map { " for \($0.lowerBound.label)" } ?? "")
  }

  private func endpointName(_ principal: Principal?) -> String {
    principal?.description ?? "every node"
  }
}
