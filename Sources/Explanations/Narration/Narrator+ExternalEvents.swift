internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Describes the steps in which the network or the user acts, instead of a node.
extension Narrator {
  /// Describes a step that drops, holds or releases several messages at once; nil for any other
  /// step.
  func describeBulkMessageAction(_ events: [TraceEvent]) -> [String]? {
    let outcomes: [String] = events.compactMap { event in
      switch event.kind {
      case .drop(_, _, _, _, .dropped): "lost"
      case .hold: "held back"
      case .release: "released"
      default: nil
      }
    }
    guard events.count > 1, outcomes.count == events.count,
      let kind = events[0].kind.messageWithID?.message.kind
    else { return nil }
    let recipients: [String] = events.compactMap(\.kind.recipient).uniqued().sorted().map(
      \.description)
    let countAndKindText: String = "\(events.count) \(kind.pluralName)"
    return [
      "\(countAndKindText) to \(recipients.joinedAsList()) are \(outcomes[0])",
      "\(countAndKindText) are \(outcomes[0])",
    ]
  }

  /// Describes an event such as a message loss, an injected fault or another user command.
  func describeExternalEvent(_ cause: TraceEvent) -> [String] {
    switch cause.kind {
    case .drop(_, let message, let from, let to, let lossReason):
      let lossClause: String = "\(name(message, sentBy: from)) from \(from) to \(to) is lost"
      return ["\(lossClause): \(formatter.lossExplanation(lossReason, from, to))", lossClause]
    case .hold(_, let message, let from, let to):
      return ["\(name(message, sentBy: from)) from \(from) to \(to) is held back"]
    case .release(_, let message, let from, let to, _):
      return ["\(name(message, sentBy: from)) from \(from) to \(to) is released"]
    case .command(.request(let client, let operation)):
      // The client has reached its limit of outstanding requests (one in §4.1), so this request is
      // queued.
      let awaited: String = world.settings.maxOutstanding > 1 ? "an earlier" : "its previous"
      return [
        "\(client) queues a request to \(operation.phrase) behind \(awaited) one",
        "\(client) queues a request",
      ]
    case .command(.load(let interval?)):
      return ["the clients now send a request every \(interval.textInLargestUnit)"]
    case .command(.load(nil)): return ["the clients stop sending new requests"]
    case .fault(.equivocate(let id, let plan)):
      return [
        "\(id) is now Byzantine and "
          + (plan.colludingPrimary.map { "colludes with \($0)" } ?? "set to equivocate")
      ]
    case .fault(.silence(let id)): return ["\(id) is now Byzantine and sends nothing"]
    case .fault(.honest(let id)): return ["\(id) follows the protocol again"]
    case .fault(.heal(nil)): return ["all links work again"]
    case .fault(.heal(let links?)): return ["\(describeTraffic(links)) arrive normally again"]
    case .fault(.holdLink(let links)): return ["new \(describeTraffic(links)) are held back"]
    case .fault(.cut(let links)): return ["new \(describeTraffic(links)) are lost"]
    case .fault(.delay(let links, let delay)):
      return ["new \(describeTraffic(links)) take \(delay.exactText) longer"]
    case .fault(.partition(let sides)):
      return [FaultFormatter(formatter: formatter).clause(.partition(sides)), "the network splits"]
    case .fault(.misbehave(let id, let fault)):
      return [formatter.sentence(cause), "\(id) \(fault.kind.title(under: world.settings))"]
    case .fault(.lose(let links, let percent)):
      return ["\(percent)% of new \(describeTraffic(links)) are lost"]
    case .fault(let command):
      let phrase = world.phrase(for: [QuestionPart(command)])
      return switch command {
      case .jitter, .duplicateLink, .rule, .timeout, .honestClient: [phrase]
      default: [formatter.sentence(cause), phrase]
      }
    default: return [formatter.sentence(cause)]
    }
  }

  private func describeTraffic(_ links: LinkPattern) -> String {
    func span(_ first: String, _ last: String) -> String {
      first == last ? first : "\(first) to \(last)"
    }
    var noun: String = links.filter.kind?.pluralName ?? "messages"
    if let views = links.filter.views {
      noun += " of " + span(formatter.label(views.lowerBound), formatter.label(views.upperBound))
    }
    if let numbers = links.filter.sequences {
      noun += " for " + span(numbers.lowerBound.label, numbers.upperBound.label)
    }
    if links.from == nil, links.to == nil { return noun }
    let from =
      links.from.map { "\(LinkEndpoint(principal: $0, isTwin: links.fromTwin))" } ?? "any node"
    let to = links.to.map { "\(LinkEndpoint(principal: $0, isTwin: links.toTwin))" } ?? "any node"
    return links.bothWays ? "\(noun) between \(from) and \(to)" : "\(noun) from \(from) to \(to)"
  }
}
