internal import Evidence
internal import Language
internal import PBFT
package import Simulation

/// Describes the messages that a faulty node really sends, which may differ from those that the
/// protocol prescribes.
extension Narrator {
  /// One message with all its recipients.
  private struct Multicast {
    let message: Message
    let sender: Principal
    var recipients: [Principal] = []
    var sendCount: Int = 0
    /// The arrival time, if the message takes longer than the maximum latency; otherwise nil.
    var delayedArrivalTime: Instant?
  }

  private func multicasts(in stepEvents: [TraceEvent]) -> [Multicast] {
    var multicasts: [Multicast] = []
    for traceEvent in stepEvents {
      guard case .send(_, let message, let from, let to, let arrivalTime) = traceEvent.kind,
        world.isFaultySender(from)
      else { continue }
      let index: Int = multicasts.firstIndex { $0.message == message } ?? multicasts.count
      if index == multicasts.count { multicasts.append(Multicast(message: message, sender: from)) }
      if !multicasts[index].recipients.contains(to) { multicasts[index].recipients.append(to) }
      multicasts[index].sendCount += 1
      if let arrivalTime, arrivalTime > traceEvent.time + world.configuration.mostLatency {
        multicasts[index].delayedArrivalTime = arrivalTime
      }
    }
    return multicasts
  }

  /// Returns a long and a short description of an equivocation in this step; nil if there is none.
  ///
  /// An example is `R0 equivocates: seq 1 is A for R1 and R2, B for R3`. Messages with a forged
  /// sender are ignored.
  package func equivocationDescriptions(in stepEvents: [TraceEvent]) -> [String]? {
    let unforgedMulticasts: [Multicast] = multicasts(in: stepEvents).filter {
      $0.message.author == $0.sender
    }
    for multicast in unforgedMulticasts {
      let message: Message = multicast.message
      let recipientsByRequest: [(name: String, recipients: [Principal])] =
        unforgedMulticasts.compactMap { other in
          guard other.message.kind == message.kind, other.message.view == message.view,
            other.message.sequence == message.sequence, let digest = other.message.requestDigest
          else { return nil }
          return (formatter.name(of: digest), other.recipients)
        }
      guard let n = message.sequence,
        recipientsByRequest.contains(where: { $0.name != recipientsByRequest[0].name })
      else {
        continue
      }
      let isProposal: Bool = message.kind.role(in: formatter.protocol) == .propose
      let openingText: String =
        "\(multicast.sender) equivocates: \(isProposal ? "" : "in its \(message.kind.rawValue), ")seq \(n.number) is "
      return [
        openingText
          + recipientsByRequest.map { "\($0.name) for \(recipientsText($0.recipients))" }.joined(
            separator: ", "),
        openingText + recipientsByRequest.map(\.name).joinedAsList(),
      ]
    }
    return nil
  }

  /// Describes what a faulty node sends or withholds in a step, in phrases such as `withholds
  /// COMMIT from R2`.
  func sentAndWithheldPhrases(in stepEvents: [TraceEvent]) -> [String] {
    var withheldMessages: [(kind: Message.Kind, recipients: [Principal])] = []
    for case .drop(_, let message, _, let to, .withheld) in stepEvents.map(\.kind) {
      let index: Int =
        withheldMessages.firstIndex { $0.kind == message.kind } ?? withheldMessages.count
      if index == withheldMessages.count { withheldMessages.append((message.kind, [])) }
      if !withheldMessages[index].recipients.contains(to) {
        withheldMessages[index].recipients.append(to)
      }
    }
    return multicasts(in: stepEvents).map { multicast in
      let repeatCount: Int = multicast.sendCount / multicast.recipients.count
      return "sends \(contentText(multicast.message))"
        + (multicast.message.isFromClaimedSender
          ? "" : " in the name of \(multicast.message.author)")
        + " to \(recipientsText(multicast.recipients))"
        + (repeatCount > 1 ? " \(repeatCount) times" : "")
        + invalidMACPhrase(in: multicast)
        + (multicast.delayedArrivalTime.map { ", delayed until \(formatter.secondsText($0))" } ?? "")
    }
      + withheldMessages.map {
        "withholds \($0.kind.rawValue) from \(recipientsText($0.recipients))"
      }
  }

  /// Returns a phrase such as ` with an invalid MAC for R1`; empty if no replica gets an invalid
  /// MAC, or if the sender is forged.
  private func invalidMACPhrase(in multicast: Multicast) -> String {
    guard !multicast.message.authenticator.isEmpty, multicast.message.isFromClaimedSender else {
      return ""
    }
    let rejectingRecipients: [Principal] = multicast.recipients.filter {
      if case .replica(let id) = $0 { !multicast.message.isAuthentic(for: id) } else { false }
    }
    if rejectingRecipients.isEmpty { return "" }
    return " with an invalid MAC"
      + (rejectingRecipients == multicast.recipients
        ? "" : " for \(recipientsText(rejectingRecipients))")
  }

  private func recipientsText(_ nodes: [Principal]) -> String {
    nodes.count > 4 ? "\(nodes.count) replicas" : nodes.joinedAsList()
  }

  /// Describes a message, showing the main fields that a faulty sender could have changed.
  private func contentText(_ message: Message) -> String {
    func entriesText(_ pairs: [(SequenceNumber, Digest)]) -> String {
      pairs.isEmpty
        ? "nothing"
        : pairs.map { "\(formatter.name(of: $1)) as seq \($0.number)" }.joinedAsList()
    }
    var fields: [String] = message.view.map { ["\(formatter.terms.view) \($0.name)"] } ?? []
    switch message {
    case .reply(let reply):
      return reply.isDigest ? "a digest REPLY" : "REPLY \(quoted(reply.result))"
    case .viewChange(let viewChange):
      let preparedEntries: [(SequenceNumber, Digest)] =
        viewChange.claims?.prepared.map { ($0.sequence, $0.digest) }
        ?? viewChange.prepared.map { ($0.sequence, $0.digest) }
      fields += [
        "checkpoint \(viewChange.lowWatermark.number)", "prepared " + entriesText(preparedEntries),
      ]
    case .newView(let newView):
      fields += [
        "backed by " + newView.viewChanges.map(\.replica.description).joined(separator: " "),
        "re-proposing " + entriesText(newView.prePrepares.map { ($0.sequence, $0.digest) }),
      ]
    default:
      guard let n = message.sequence, let digest = message.digest else {
        return formatter.shortLabel(message)
      }
      fields += ["seq \(n.number)", formatter.name(of: digest)] + invalidPayloadLabels(in: message)
    }
    return "\(message.kind.rawValue) (\(fields.joined(separator: ", ")))"
  }

  /// Returns labels, such as `forged request`, for defects in a PRE-PREPARE's requests or in a
  /// transferred state.
  ///
  /// The labels are needed because the message's digest does not reveal these defects.
  private func invalidPayloadLabels(in message: Message) -> [String] {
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
