internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

extension NetworkSnapshot {
  /// The picture in words: the replicas, the messages in flight, and the caption.
  var plainModeLines: [String] { replicaLines + messageLines + captionLines.map(\.text) }

  /// Replicas that look the same share a line.
  private var replicaLines: [String] {
    nodes.filter { !$0.facts.isEmpty }.grouped(by: \.facts).map { group in
      group.map(\.principal.description).joinedAsList() + ": "
        + group[0].facts.joined(separator: ", ")
    }
  }

  private var messageLines: [String] {
    let copies: [(message: String, recipient: Principal)] = messages.map {
      ("\(Self.name(of: $0.envelope)) from \($0.envelope.from)", $0.envelope.to)
    }
    return copies.grouped(by: \.message).map { group in
      let recipients: [String] = group.map(\.recipient).uniqued().sorted().map(\.description)
      return "in flight: \(group[0].message) to \(recipients.joinedAsList())"
    }
  }

  private static func name(of envelope: Envelope) -> String {
    let kind: String = (envelope.isHeld ? "held " : "") + envelope.message.kind.rawValue
    guard case .reply(let reply) = envelope.message, !reply.isDigest else { return kind }
    return "\(kind) \(quoted(reply.result))"
  }
}
