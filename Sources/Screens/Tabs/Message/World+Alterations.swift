internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// A menu item that offers one way to tamper with a message in flight, such as changing its digest.
struct AlterationMenuItem {
  let command: Command
  /// A short name for the alteration.
  let title: String
  /// An explanation of the alteration's effect.
  let explanation: String
  /// The reason why the alteration is unavailable; nil if it can be applied.
  let unavailableReason: CommandError?
}

/// Builds the menu of ways in which the user can tamper with a message in flight.
extension World {
  /// Returns the menu items for tampering with a message, including those that are currently
  /// unavailable.
  func alterations(of envelope: Envelope) -> [AlterationMenuItem] {
    candidateAlterations(envelope).map { alteration in
      let command = Command.alter(.number(envelope.id), alteration)
      let texts = alterationTexts(alteration, envelope)
      return AlterationMenuItem(
        command: command, title: texts.title, explanation: texts.sentence,
        unavailableReason: validationError(for: command))
    }
  }

  /// Returns the alterations to list in the menu.
  ///
  /// Changes to the message's fields come first, each with an example value. General alterations,
  /// such as withholding the message, follow.
  private func candidateAlterations(_ envelope: Envelope) -> [Alteration] {
    let message = envelope.message
    let fieldAlterations: [Alteration] = message.kind.alterableFields.flatMap {
      field -> [Alteration] in
      switch field {
      case .view: [.view(View((message.view?.number ?? 0) + 1))]
      case .sequence: [.sequence(SequenceNumber((message.sequence?.number ?? 0) + 1))]
      case .digest: digests(otherThan: message.digest).map { .digest($0) }
      case .sender:
        cluster.replicas.filter { .replica($0) != message.author }.prefix(1).map { .sender($0) }
      case .result: [.result("LIE")]
      }
    }
    return fieldAlterations + [.withheld, .repeated(after: .milliseconds(500)), .stale, .corrupt]
  }

  /// Returns replacements for `digest`: up to three recent request digests, the null request's
  /// digest, and a bogus digest.
  private func digests(otherThan digest: Digest?) -> [DigestName] {
    let otherRequestIndices = requestLabels.indices.suffix(4).filter { requestLabels[$0] != digest }
    return otherRequestIndices.suffix(3).map { .letter($0) } + [.null, .bogus]
  }

  private func alterationTexts(
    _ alteration: Alteration, _ envelope: Envelope
  ) -> (title: String, sentence: String) {
    let (from, to, kind) = (envelope.from, envelope.to, envelope.message.kind)
    let attachedRequestsSentence =
      kind == .prePrepare ? " The matching requests are attached if they are known." : ""
    let verb: String = envelope.message.authenticator.isEmpty ? "sign" : "authenticate"
    switch alteration {
    case .view(let view):
      let viewTerm: String = settings.protocol.terms.view
      return (
        "change the \(viewTerm)",
        "The message claims to belong to \(viewTerm) \(view.name). A replica in another \(viewTerm) "
          + (settings.protocol.hasCertificates ? "buffers or rejects it." : "may reject it.")
      )
    case .sequence(let n) where kind == .viewChange && settings.usesMACs:
      return (
        "change the low watermark",
        "The message claims a stable checkpoint at \(n.label). The rule claims-in-window rejects "
          + "it unless its P, Q and C fit that watermark."
      )
    case .sequence(let n) where kind == .viewChange:
      return (
        "change the checkpoint",
        "The message claims a stable checkpoint at \(n.label). The rule stable-proof rejects it "
          + "unless its checkpoint proof (C) matches."
      )
    case .entry(let set, _, _):
      return (
        "change an element of \(set.rawValue)",
        "One element of \(set.rawValue) is altered. \(from) can \(verb) it only with its own key."
      )
    case .sequence(let n):
      return (
        "change the sequence number",
        "The message refers to \(n.label), whose votes are counted separately."
      )
    case .digest(.bogus):
      return (
        "use a bogus digest",
        "The message carries a digest that matches no request or state."
      )
    case .digest(.null):
      return (
        "use the null request",
        "The message names the null request, which does nothing (section 4.4).\(attachedRequestsSentence)"
      )
    case .digest(let digestName):
      return (
        "change the digest",
        "The message to \(to) names \(digestName.text), unlike the copies for other recipients.\(attachedRequestsSentence)"
      )
    case .sender(let claimedSender):
      return (
        "change the sender",
        "The message claims to come from \(claimedSender), but \(from) has only its own key. "
          + "The rule authentic rejects it."
      )
    case .result(let result):
      let needsOnlyWeakQuorum: Bool =
        envelope.message.replyKind == .committed && !settings.needsReplyQuorum
      return (
        "change the result",
        "The reply claims that the result is \(result). A client accepts a result only from "
          + "\(settings.voteRequirement(for: needsOnlyWeakQuorum ? .replies : .quorum)) matching replies."
      )
    case .repeatedSigner:
      return ("repeat a signer", "A certificate holds one signed message several times.")
    case .withheld: return ("withhold it", "\(from) never sends the message to \(to).")
    case .repeated(let duration):
      return (
        "send it twice",
        "A second copy arrives \(duration.text) after the first. The message counts only once."
      )
    case .stale:
      return (
        "replay an old message", "\(from) sends its previous \(kind.rawValue) to \(to) instead."
      )
    case .corrupt:
      return (
        "corrupt it",
        "The network corrupts some bytes, so the message fails authentication. "
          + "This can happen to any message."
      )
    }
  }
}
