internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The text in the picture of the network, on the screen and on web pages.
extension NetworkDrawing {
  /// Returns a message's type and its request's letter or, without details, what it says.
  func messageName(_ envelope: Envelope, _ style: Style) -> [Span] {
    let name: Span = Span((envelope.isHeld ? "held " : "") + envelope.message.kind.rawValue, style)
    guard scene.omitsDetails else {
      return [name]
        + (envelope.message.requestDigest.map {
          [Span(" ", style), scene.colouredLetter($0, padded: false)]
        } ?? [])
    }
    return switch envelope.message {
    case .request(let request):
      [Span("\(request.client)", style), Span(": \(request.operation.phrase)", style)]
    case .reply(let reply) where !reply.isDigest:
      [name, Span(": \(quotedIfNeeded(reply.result))", style)]
    default: [name]
    }
  }

  /// Returns the lines in a replica's box, the most important first.
  func boxLines(_ id: ReplicaID, _ n: SequenceNumber, width: Int) -> [[Span]] {
    let values: [[Span]] = scene.showsValues ? [[scene.valuesLabel(id, width: width)]] : []
    if scene.omitsDetails { return values }
    let sequenceLabel: Span = Span("seq \(n.number) ")
    let phase: [Span] = scene.phaseLine(
      n, at: id, width: width - (width >= 20 ? sequenceLabel.columns : 0))
    return values + [
      firstFitting(
        width,
        [[sequenceLabel] + phase, phase, [scene.colouredLetter(world.progress(of: n, at: id))]]),
      [scene.replicaStatusLabel(n, at: id, width: width)],
    ]
  }

  /// The replies of each client that the lesson points at, or the result that it has accepted.
  var pointedClientLines: [[Span]] {
    world.clients.filter { scene.pointedItems.includes(node: .client($0.id)) }.compactMap {
      client in
      guard client.outstandingRequest != nil else {
        return client.lastAcceptedReply.map { "\(client.id) accepts \(quoted($0.result))" }
      }
      let texts: [String] = client.waitingForEachRequest.map {
        repliesText(of: $0, namesRequest: !client.pipelinedRequests.isEmpty)
      }
      return "\(client.id) is waiting, and has " + texts.joined(separator: "; ")
    }.map { [Span($0, Style(.client))] }
  }

  private func repliesText(of client: Client, namesRequest: Bool) -> String {
    guard let request = client.outstandingRequest else { return "" }
    let replies: [String] = client.replies.filter { $0.timestamp == request.timestamp }.map {
      "\($0.isDigest ? "a digest" : quoted($0.result)) from \($0.replica)"
    }
    return (replies.isEmpty ? "no reply" : replies.joinedAsList())
      + (namesRequest ? " for \(request)" : "")
  }
}
