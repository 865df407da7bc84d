internal import Language
internal import PBFT
internal import Simulation

/// Describes the faults, timeouts and requests of an attack in English.
struct AttackSentences {
  /// The simulation at the end of the attack.
  ///
  /// It supplies the letters (A, B, …) that name the proposed requests.
  let world: World
  /// The sequence number at which the attack violated an invariant.
  ///
  /// If there was no violation, this is the sequence number that the attack aimed at, if any.
  let attackedSequence: SequenceNumber?
  /// The events of the whole attack.
  let allEvents: [TraceEvent]

  typealias Step = AttackExplanation.ReplayedStep

  var formatter: EventFormatter { world.formatter }

  /// Describes one action of the attacker, such as injecting a fault, forcing a view change or
  /// sending a request.
  func describeAttackerAction(_ steps: [Step]) -> String {
    let commands: [Command] = steps.map(\.command)
    if let clause = requestClause(steps) ?? forgeryClause(commands) { return clause }
    let links: [LinkPattern] = commands.compactMap(\.affectedLinks)
    return switch commands[0] {
    case .fire(.replica, _):
      timeoutDescriptions(in: steps.flatMap(\.events)).map(\.text).joined(separator: ", and ")
        + (steps[0].hadMessageInFlight ? " while messages are still in flight" : "")
    case .cut(let cutLinks) where cutLinks.bothWays:
      "\(endpointName(cutLinks.from)) is cut off from all messages\(viewAndSequenceSuffix(cutLinks.filter))"
    case .cut: "every \(messagesPhrase(links)) is lost"
    case .holdLink: "every \(messagesPhrase(links)) is held back"
    case .heal(let link?): "every held \(messagesPhrase([link])) is released"
    case .delay(_, let delay): "every \(messagesPhrase(links)) takes \(delay.text) longer"
    case .duplicateLink: "every \(messagesPhrase(links)) arrives twice"
    case .crash(let replica) where commands.count > 1:
      "\(replica) crashes and restarts "
        + (commands[1] == .restart(replica) ? "from its disk" : "with an empty disk")
    case .restart(let replica): "\(replica) restarts from its disk"
    case .misbehave(let replica, let fault):
      "from now on, Byzantine \(replica) \(formatter.behaviourPhrase(fault))"
    case .equivocate(let replica, _):
      "Byzantine \(replica) will propose different requests for one sequence number"
    case .load: "the automatic requests stop"
    default: Narrator(world).clauses(steps[0].events)[0]
    }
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
    let requestPhrase: String =
      sentRequest.flatMap(requestLabel).map { "request \($0)" } ?? "the request\(operationText)"
    let mainClause: String =
      "\(client) \(operations.isEmpty ? "resends" : "sends") \(requestPhrase)\(isToAll ? " to all replicas" : "")"
    return mainClause + deliveryNote + lossNote
  }

  /// Returns the letter (A, B, …) that stands for a request on screen.
  ///
  /// Letters are given to proposed batches, so the result is nil unless the request was proposed in
  /// a batch of one.
  private func requestLabel(of request: Request) -> String? {
    let digest: Digest = Batch([request]).digest
    return world.requestLabels.contains(digest) ? formatter.name(of: digest) : nil
  }

  // MARK: Faults

  /// Describes forged proposals and votes; nil if the commands forge nothing, or forge another kind
  /// of message.
  ///
  /// An example is `Byzantine R0 sends a PRE-PREPARE for A to R1 and for B to R2 and R3 (view 0,
  /// seq 1)`.
  private func forgeryClause(_ commands: [Command]) -> String? {
    var forgedMessages: [(kind: Message.Kind, request: String, to: Principal)] = []
    var (sender, viewAndSequence): (ReplicaID?, String) = (nil, "")
    for case .forge(let forgery) in commands {
      guard let (kind, view, sequence, digest) = forgery.content.proposalOrVoteFields else {
        return nil
      }
      forgedMessages.append((kind, displayName(digest), forgery.to))
      (sender, viewAndSequence) = (forgery.from, "\(formatter.label(view)), \(sequence.label)")
    }
    guard let sender else { return nil }
    let parts: [String] = grouped(forgedMessages, by: \.kind).map { kind, copies in
      let recipientPhrases: [String] = grouped(copies, by: \.request).map { request, copies in
        "for \(request) to \(copies.map(\.to.description).joinedAsList())"
      }
      return "a \(kind.rawValue) \(recipientPhrases.joinedAsList())"
    }
    let verbPhrase: String =
      forgedMessages.count < commands.count ? "withholds its own proposals and sends" : "sends"
    return
      "Byzantine \(sender) \(verbPhrase) \(parts.joined(separator: ", then ")) (\(viewAndSequence))"
  }

  private func displayName(_ digest: DigestName) -> String {
    world.digest(of: digest).flatMap {
      world.requestLabels.contains($0) ? formatter.name(of: $0) : nil
    }
      ?? (digest == .null ? "the null request" : digest.text)
  }

  /// Describes the messages that `links` match, as in `COMMIT of view 0 to R0 and R1`.
  ///
  /// The elements of `links` must be equal except for their receiver.
  private func messagesPhrase(_ links: [LinkPattern]) -> String {
    let receivers: [String] = links.compactMap(\.to?.description)
    return (links[0].filter.kind?.rawValue ?? "message") + viewAndSequenceSuffix(links[0].filter)
      + (links[0].from.map { " from \($0)" } ?? "")
      + (receivers.isEmpty ? "" : " to \(receivers.joinedAsList())")
  }

  private func viewAndSequenceSuffix(_ filter: MessageFilter) -> String {
    (filter.views.map { " of \(formatter.label($0.lowerBound))" } ?? "")
      + (filter.sequences.map { " for \($0.lowerBound.label)" } ?? "")
  }

  private func endpointName(_ principal: Principal?) -> String {
    principal?.description ?? "every node"
  }

  /// Groups the elements by key, in order of first appearance.
  func grouped<Element, Key: Equatable>(
    _ elements: [Element], by key: (Element) -> Key
  ) -> [(key: Key, elements: [Element])] {
    var groups: [(key: Key, elements: [Element])] = []
    for element in elements {
      if let index = groups.firstIndex(where: { $0.key == key(element) }) {
        groups[index].elements.append(element)
      } else {
        groups.append((key(element), [element]))
      }
    }
    return groups
  }
}

extension Command {
  /// The links that this command affects, if it is one of the network faults used in attack plans.
  fileprivate var affectedLinks: LinkPattern? {
    switch self {
    case .cut(let links), .holdLink(let links), .delay(let links, _), .duplicateLink(let links, _):
      links
    default: nil
    }
  }
}

extension Forgery.Content {
  /// The fields of a PRE-PREPARE, PREPARE or COMMIT.
  fileprivate var proposalOrVoteFields: (Message.Kind, View, SequenceNumber, DigestName)? {
    switch self {
    case .prePrepare(let view, let sequence, let digest): (.prePrepare, view, sequence, digest)
    case .prepare(let view, let sequence, let digest): (.prepare, view, sequence, digest)
    case .commit(let view, let sequence, let digest): (.commit, view, sequence, digest)
    default: nil
    }
  }
}
