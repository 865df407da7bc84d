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
      "\(countAndKindText) to \(EventFormatter.list(recipients)) are \(outcomes[0])",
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
        "\(client) will ask to \(operation.phrase) once \(awaited) request is answered",
        "\(client) queues a request",
      ]
    case .command(.load(let interval?)):
      return ["the clients now send a request every \(interval.textInLargestUnit)"]
    case .command(.load(nil)): return ["the clients stop sending new requests"]
    case .fault(.equivocate(let id, let plan)):
      return [
        "\(id) is now Byzantine and "
          + (plan.colludingPrimary.map { "colludes with \($0)" } ?? "will equivocate")
      ]
    case .fault(.silence(let id)): return ["\(id) is now Byzantine and sends nothing"]
    case .fault(.honest(let id)): return ["\(id) follows the protocol again"]
    case .fault(.heal(nil)): return ["all links work again"]
    case .fault(.heal(let links?)): return ["\(describeTraffic(links)) arrive normally again"]
    case .fault(.holdLink(let links)): return ["new \(describeTraffic(links)) will be held back"]
    case .fault(.cut(let links)): return ["new \(describeTraffic(links)) will be lost"]
    case .fault(.delay(let links, let delay)):
      return ["new \(describeTraffic(links)) will take \(delay.text) longer"]
    case .fault(.partition)
    where !NetworkSummary(world).partitionSides.isEmpty && cause.step == world.step:
      return [
        "the network splits: " + NetworkSummary(world).faultDescriptions[0], "the network splits",
      ]
    case .fault(let command): return [formatter.sentence(cause), "now in effect: \(command.text)"]
    default: return [formatter.sentence(cause)]
    }
  }

  private func describeTraffic(_ links: LinkPattern) -> String {
    let noun: String = links.filter.kind?.pluralName ?? "messages"
    guard links.filter == MessageFilter(links.filter.kind), !links.fromTwin, !links.toTwin else {
      return "messages \(links.text)"
    }
    let endpointNames: [String] = [links.from, links.to].map { $0?.description ?? "any node" }
    return links.bothWays
      ? "\(noun) between \(endpointNames[0]) and \(endpointNames[1])"
      : "\(noun) from \(endpointNames[0]) to \(endpointNames[1])"
  }
}
