internal import Evidence
internal import Language
package import PBFT
internal import Simulation

/// Describes a message's authenticator, which holds one MAC per receiver (§5.2).
extension DeliveryFormatter {
  /// One entry of an authenticator.
  package struct MACEntry: Hashable, Sendable {
    package enum Status: String, Sendable {
      case valid, invalid
      /// The MAC was computed with a session key that the receiver has since replaced.
      case oldKey = "old key"
    }

    package let receiver: Principal
    package let keyNumber: Int
    package let status: Status
    /// The MAC's 32 bytes in hexadecimal; empty if cryptography is only simulated.
    package let hexadecimalMAC: String
  }

  /// The entries of an authenticator for display, with an introductory sentence.
  package struct AuthenticatorText: Sendable {
    package let heading: SignatureText
    package let entries: [MACEntry]
  }

  /// Whether the message has MACs instead of a signature.
  package var hasMACs: Bool { !messageCopy.message.authenticator.isEmpty }

  /// The status of the recipient's MAC, and the number of the session key used for it; nil if the
  /// message has no MAC for the recipient.
  package var recipientMAC: (keyNumber: Int, status: MACEntry.Status)? {
    entries(of: messageCopy.message, computesTags: false).first {
      $0.receiver == messageCopy.to
    }
    .map { ($0.keyNumber, $0.status) }
  }

  /// A description of the message's authenticator, including whether this recipient can verify its
  /// MAC.
  package var authenticatorText: AuthenticatorText {
    let message: Message = messageCopy.message
    let entries: [MACEntry] = entries(of: message, computesTags: true)
    let status: MACEntry.Status? = entries.first { $0.receiver == messageCopy.to }?.status
    let rule: Rule = status == .oldKey ? .keyCurrent : .authentic
    let rejectionSentence: String =
      world.rulesOff.contains(rule)
      ? "Rule \(rule.name) would reject the message, but is disabled. "
      : "Rule \(rule.name) rejects the message. "
    let headline: String =
      switch status {
      case .valid:
        "The MAC for \(messageCopy.to) shows that the message is from \(message.author). "
      case .oldKey:
        "The MAC for \(messageCopy.to) uses a key that \(messageCopy.to) has replaced. "
      case nil: "The authenticator has no MAC for \(messageCopy.to). "
      case .invalid:
        message.signedBy.flatMap { $0 == message.author ? nil : $0 }.map {
          "The message claims to come from \(message.author), but its MACs use \($0)'s keys. "
        } ?? "The MAC for \(messageCopy.to) is invalid. "
      }
    let detail: String =
      status == .valid ? "It proves nothing to anybody else (section 5.2). " : rejectionSentence
    return AuthenticatorText(
      heading: SignatureText(isValid: status == .valid, headline: headline, detail: detail),
      entries: entries)
  }

  /// Descriptions of the authenticators that clients attached to the requests in a PRE-PREPARE.
  package var embeddedAuthenticators: [AuthenticatorText] {
    guard case .prePrepare(_, let batch?) = messageCopy.message else { return [] }
    return batch.requests.filter { !$0.signature.authenticator.isEmpty }.map { request in
      let entries: [MACEntry] = entries(of: .request(request), computesTags: true)
      let isValid: Bool = entries.contains {
        $0.receiver == messageCopy.to && $0.status == .valid
      }
      let headline: String =
        "The embedded REQUEST \(request) has \(isValid ? "a valid" : "no valid") MAC for \(messageCopy.to). "
      return AuthenticatorText(
        heading: SignatureText(
          isValid: isValid, headline: headline, detail: "The authenticator of \(request.client):"),
        entries: entries)
    }
  }

  /// A description of whether the recipient can verify the MACs of the VIEW-CHANGEs inside a
  /// NEW-VIEW; nil for other messages.
  var embeddedViewChangesText: SignatureText? {
    guard case .newView(let newView) = messageCopy.message,
      case .replica(let id) = messageCopy.to
    else {
      return nil
    }
    // Skip the recipient's own VIEW-CHANGE. Also skip the primary's VIEW-CHANGE, because the MAC on
    // the NEW-VIEW already authenticates it.
    let otherViewChanges: [ViewChange] = newView.viewChanges.filter {
      $0.replica != id && $0.replica != newView.replica
    }
    let sendersWithoutValidMAC: [ReplicaID] = otherViewChanges.filter { !$0.isAuthentic(for: id) }
      .map(
        \.replica)
    let headline: String =
      sendersWithoutValidMAC.isEmpty
      ? "Each embedded VIEW-CHANGE of another backup has a valid MAC for \(id)."
      : "The embedded VIEW-CHANGE of \(sendersWithoutValidMAC.joinedAsList()) has no valid MAC for \(id), "
        + "which must hold that message itself or get VIEW-CHANGE-ACKs for it."
    return SignatureText(isValid: sendersWithoutValidMAC.isEmpty, headline: headline, detail: "")
  }

  private func entries(of message: Message, computesTags: Bool) -> [MACEntry] {
    if computesTags, world.configuration.scheme == .ed25519 {
      return message.macChecks(in: KeyDirectory(seed: world.configuration.seed)).map {
        entry(message, $0.receiver, $0.keyNumber, isValid: $0.isValid, tag: $0.tag)
      }
    }
    if case .reply(let reply) = message {
      return [entry(message, .client(reply.client), 0, isValid: reply.isFromClaimedSender)]
    }
    return message.authenticator.receivers.map { id in
      let keyNumber: Int = message.authenticator.keyNumber(for: id) ?? 0
      return entry(message, .replica(id), keyNumber, isValid: message.isAuthentic(for: id))
    }
  }

  private func entry(
    _ message: Message, _ receiver: Principal, _ key: Int, isValid: Bool, tag: [UInt8] = []
  ) -> MACEntry {
    MACEntry(
      receiver: receiver, keyNumber: key,
      status: !isValid ? .invalid : isOldKey(key, of: message, at: receiver) ? .oldKey : .valid,
      hexadecimalMAC: Self.hexadecimal(tag))
  }

  /// Returns whether the message uses a session key that the receiver has replaced.
  private func isOldKey(_ key: Int, of message: Message, at receiver: Principal) -> Bool {
    // The keys of clients never change.
    guard case .replica = message.author, case .replica(let id) = receiver else { return false }
    let messageToReceiver: SentCopy? =
      receiver == messageCopy.to ? messageCopy : sentMessage.copies.first { $0.to == receiver }
    // For a delivered message, report what the receiver decided on arrival, because its key may
    // have changed since.
    if case .judged(let result)? = messageToReceiver?.status {
      return result.rule == .keyCurrent && result.verdict == .refused
    }
    return world.pbftReplica(id).map { $0.currentKeyNumber != key && $0.checksKey(of: message) }
      ?? false
  }
}
