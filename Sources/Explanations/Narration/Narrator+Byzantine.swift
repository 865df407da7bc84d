internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Describes the messages that a faulty node really sends, which may differ from those that the
/// protocol prescribes.
extension Narrator {
  /// One message with all its recipients.
  private struct Multicast {
    let message: Message
    let sender: Principal
    var recipients: [Principal] = []
    var copies: Int = 0
    /// The arrival time, if the message takes longer than the maximum latency; otherwise nil.
    var lateArrival: Instant?
  }

  private func multicasts(in event: [TraceEvent]) -> [Multicast] {
    var found: [Multicast] = []
    for traceEvent in event {
      guard case .send(_, let message, let from, let to, let due) = traceEvent.kind,
        world.isFaultySender(from)
      else { continue }
      let index: Int = found.firstIndex { $0.message == message } ?? found.count
      if index == found.count { found.append(Multicast(message: message, sender: from)) }
      if !found[index].recipients.contains(to) { found[index].recipients.append(to) }
      found[index].copies += 1
      if let due, due > traceEvent.time + world.configuration.mostLatency {
        found[index].lateArrival = due
      }
    }
    return found
  }

  /// Returns a long and a short description of an equivocation; nil if all recipients are sent the
  /// same request.
  ///
  /// An example is `R0 equivocates: seq 1 is A for R1 and R2, B for R3`.
  func equivocation(in event: [TraceEvent]) -> [String]? {
    let ownMulticasts: [Multicast] = multicasts(in: event).filter { $0.message.author == $0.sender }
    for first in ownMulticasts {
      let message: Message = first.message
      let sides: [(name: String, recipients: [Principal])] = ownMulticasts.compactMap { other in
        guard other.message.kind == message.kind, other.message.view == message.view,
          other.message.sequence == message.sequence, let digest = other.message.requestDigest
        else { return nil }
        return (formatter.name(of: digest), other.recipients)
      }
      guard let n = message.sequence, sides.contains(where: { $0.name != sides[0].name }) else {
        continue
      }
      let isProposal: Bool = message.kind.role(in: formatter.protocol) == .propose
      let start: String =
        "\(first.sender) equivocates: \(isProposal ? "" : "in its \(message.kind.rawValue), ")seq \(n.number) is "
      return [
        start + sides.map { "\($0.name) for \(names($0.recipients))" }.joined(separator: ", "),
        start + EventFormatter.list(sides.map(\.name)),
      ]
    }
    return nil
  }

  /// Returns a clause for each message that a faulty node sends, and for each kind of message that
  /// it withholds.
  func faultySendClauses(in event: [TraceEvent]) -> [String] {
    var withheld: [(kind: Message.Kind, recipients: [Principal])] = []
    for case .drop(_, let message, _, let to, .withheld) in event.map(\.kind) {
      let index: Int = withheld.firstIndex { $0.kind == message.kind } ?? withheld.count
      if index == withheld.count { withheld.append((message.kind, [])) }
      if !withheld[index].recipients.contains(to) { withheld[index].recipients.append(to) }
    }
    return multicasts(in: event).map { multicast in
      let times: Int = multicast.copies / multicast.recipients.count
      return "sends \(content(multicast.message))"
        + (multicast.message.isFromClaimedSender
          ? "" : " in the name of \(multicast.message.author)")
        + " to \(names(multicast.recipients))" + (times > 1 ? " \(times) times" : "")
        + invalidMACs(in: multicast)
        + (multicast.lateArrival.map { ", delayed until \(formatter.seconds($0))" } ?? "")
    } + withheld.map { "withholds \($0.kind.rawValue) from \(names($0.recipients))" }
  }

  /// Returns a phrase such as ` with an invalid MAC for R1`; empty if every recipient's MAC is
  /// valid.
  private func invalidMACs(in multicast: Multicast) -> String {
    guard !multicast.message.authenticator.isEmpty, multicast.message.isFromClaimedSender else {
      return ""
    }
    let rejecting: [Principal] = multicast.recipients.filter {
      if case .replica(let id) = $0 { !multicast.message.isAuthentic(for: id) } else { false }
    }
    if rejecting.isEmpty { return "" }
    return " with an invalid MAC"
      + (rejecting == multicast.recipients ? "" : " for \(names(rejecting))")
  }

  private func names(_ nodes: [Principal]) -> String {
    nodes.count > 4 ? "\(nodes.count) replicas" : EventFormatter.list(nodes.map(\.description))
  }

  /// Describes a message, including every field that a faulty sender may have changed.
  private func content(_ message: Message) -> String {
    func entries(_ pairs: [(SequenceNumber, Digest)]) -> String {
      pairs.isEmpty
        ? "nothing"
        : EventFormatter.list(pairs.map { "\(formatter.name(of: $1)) as seq \($0.number)" })
    }
    var fields: [String] = message.view.map { ["\(formatter.terms.view) \($0.name)"] } ?? []
    switch message {
    case .reply(let reply):
      return reply.isDigest ? "a digest REPLY" : "REPLY \(quoted(reply.result))"
    case .viewChange(let change):
      let prepared: [(SequenceNumber, Digest)] =
        change.claims?.prepared.map { ($0.sequence, $0.digest) }
        ?? change.prepared.map { ($0.sequence, $0.digest) }
      fields += ["checkpoint \(change.low.number)", "prepared " + entries(prepared)]
    case .newView(let newView):
      fields += [
        "backed by " + newView.viewChanges.map(\.replica.description).joined(separator: " "),
        "re-proposing " + entries(newView.prePrepares.map { ($0.sequence, $0.digest) }),
      ]
    default:
      guard let n = message.sequence, let digest = message.digest else {
        return formatter.short(message)
      }
      fields += ["seq \(n.number)", formatter.name(of: digest)] + flaw(in: message)
    }
    return "\(message.kind.rawValue) (\(fields.joined(separator: ", ")))"
  }

  /// Names a defect in a message's attached requests or state, which the displayed digest would not
  /// reveal.
  private func flaw(in message: Message) -> [String] {
    switch message {
    case .prePrepare(let proposal, let batch?):
      if batch.digest != proposal.digest { return ["wrong digest"] }
      return batch.requests.allSatisfy(\.isFromClaimedSender) ? [] : ["forged request"]
    case .data(let data):
      guard case .state(let state) = data.content, state.digest != data.item.digest else {
        return []
      }
      return ["wrong state"]
    default: return []
    }
  }
}
