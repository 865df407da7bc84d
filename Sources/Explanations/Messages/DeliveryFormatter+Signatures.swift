internal import Evidence
internal import PBFT
internal import Simulation

/// Describes a message's claimed author and actual signer.
extension DeliveryFormatter {
  /// A description of one or more signatures, and whether they are valid.
  package struct SignatureText: Sendable {
    package let isValid: Bool
    /// The highlighted first part of the description, such as "The message is unsigned".
    package let headline: String
    package let detail: String
  }

  /// A description of who the message claims to be from, who actually signed it, and whether it is
  /// therefore rejected.
  package var signatureText: SignatureText {
    let message = messageCopy.message
    let author = message.author
    if isUnsigned {
      return SignatureText(
        isValid: message.isFromClaimedSender,
        headline: message.isFromClaimedSender
          ? "The message is unsigned. "
          : "The message is unsigned, and its real sender is \(sentMessage.from). ",
        detail: "The recipient trusts that it comes from \(author).")
    }
    guard !message.isFromClaimedSender else {
      return SignatureText(
        isValid: true,
        headline: "The message is from \(author) and is signed with \(author)'s key. ",
        detail: "")
    }
    let consequence =
      world.rulesOff.contains(.authentic)
      ? ", but rule authentic is disabled" : ", so rule authentic rejects the message"
    let signerClause =
      message.signedBy.map { "it is signed with \($0)'s key" }
      ?? message.signature.keyOfWrongEpoch.map {
        "\($0.owner) erased its key for that epoch and used a later one"
      }
      ?? "it was corrupted and no key verifies it"
    return SignatureText(
      isValid: false, headline: "The message claims to come from \(author), but \(signerClause). ",
      detail: "The signature is not valid for \(author)\(consequence). ")
  }

  /// Whether messages are unsigned.
  ///
  /// VR and Multi-Paxos sign messages only if the user enables the `authentic` rule.
  private var isUnsigned: Bool {
    !world.settings.protocol.signsMessages && world.rulesOff.contains(.authentic)
  }

  /// A sentence saying that the sender relays another node's message; nil if the message is the
  /// sender's own or is not authentic.
  package var relayNote: String? {
    let author = messageCopy.message.author
    guard author != sentMessage.from, messageCopy.message.isFromClaimedSender else { return nil }
    if isUnsigned { return "\(sentMessage.from) relays the message." }
    guard !hasMACs else {
      return messageCopy.message.kind == .request
        ? "\(sentMessage.from) relays the request with \(author)'s original authenticator."
        : "\(sentMessage.from) relays the message, but under rule own-words a MAC counts only when "
          + "\(author) itself delivers it."
    }
    return "\(sentMessage.from) relays the message with \(author)'s original signature."
  }

  /// A note on the message's signature or MAC scheme; empty if the message is unsigned.
  package var authenticationSchemeNote: String {
    if isUnsigned { return "" }
    if hasMACs {
      return world.configuration.scheme == .ed25519
        ? "(HMAC-SHA-512-256, with a key for each sender and receiver)"
        : "(Simulated MACs, which only the owners of a key can produce.)"
    }
    return switch signatureCheck == nil ? Scheme.ideal : .ed25519 {
    case .ed25519: "(Ed25519, over the canonical encoding of all fields)"
    case .ideal: "(Simulated signature, which only the key's owner can produce.)"
    }
  }

  /// Labelled rows for the verification result, the public key and the signature's bytes; empty
  /// unless the message has an Ed25519 signature.
  package var verificationRows: [(label: String, value: String)] {
    guard let signatureCheck else { return [] }
    let keyLabel: String =
      messageCopy.message.keyEpoch.map {
        world.settings.isReconfigurable ? "key for epoch \($0)" : "key"
      }
      ?? "long-term key"
    return [
      (
        "result",
        "\(signatureCheck.isValid ? "valid" : "invalid") under \(messageCopy.message.author)'s \(keyLabel)"
      ),
      ("public key", Self.hexadecimal(signatureCheck.publicKey)),
      ("signature", Self.hexadecimal(signatureCheck.signature)),
    ]
  }

  private var signatureCheck: SignatureCheck? {
    guard !isUnsigned, world.configuration.scheme == .ed25519 else { return nil }
    return messageCopy.message.signatureCheck(in: KeyDirectory(seed: world.configuration.seed))
  }

  /// Formats bytes as hexadecimal in groups of eight bytes, so that a line can break between
  /// groups.
  static func hexadecimal(_ bytes: [UInt8]) -> String {
    EventFormatter.groupedDigits(bytes.reduce(into: "") { $0 += hexadecimalBytes[Int($1)] })
  }

  private static let hexadecimalBytes: [String] = (0..<256).map {
    ($0 < 16 ? "0" : "") + String($0, radix: 16)
  }

  /// A description of the signatures on the messages inside a PRE-PREPARE, DECIDED, VIEW-CHANGE or
  /// NEW-VIEW; nil if there is nothing to describe.
  package var embeddedSignaturesText: SignatureText? {
    if world.settings.usesMACs, messageCopy.message.kind == .newView {
      return embeddedViewChangesText
    }
    let innerMessages = Self.embeddedMessages(in: messageCopy.message)
    guard !innerMessages.isEmpty else { return nil }
    let invalidMessageNames = innerMessages.filter { !$0.isAuthentic }.map(\.name)
    guard invalidMessageNames.isEmpty else {
      let list = invalidMessageNames.joined(separator: ", ")
      return SignatureText(
        isValid: false,
        headline: "These embedded messages have invalid signatures: \(list).", detail: "")
    }
    let count = innerMessages.count
    let headline =
      count == 1
      ? "The embedded \(innerMessages[0].name) has a valid signature."
      : "All \(count) embedded messages have valid signatures."
    return SignatureText(
      isValid: true, headline: headline, detail: "")
  }

  private typealias EmbeddedMessage = (name: String, isAuthentic: Bool)

  private static func embeddedMessages(in message: Message) -> [EmbeddedMessage] {
    switch message {
    case .prePrepare(_, let batch?): embeddedMessages(batch)
    case .decided(let decided): embeddedMessages(decided.batch)
    case .viewChange(let change) where change.claims == nil: embeddedMessages(change)
    case .newView(let newView):
      newView.viewChanges.map { ("VIEW-CHANGE from \($0.replica)", $0.isFromClaimedSender) }
        + newView.viewChanges.flatMap { embeddedMessages($0) }
        + newView.prePrepares.map {
          ("PRE-PREPARE for \($0.sequence.label)", $0.isFromClaimedSender)
        }
    default: []
    }
  }

  /// Returns the batch's signed requests.
  ///
  /// Requests with MACs are left out, because a MAC can be valid for one receiver and invalid for
  /// another.
  private static func embeddedMessages(_ batch: Batch) -> [EmbeddedMessage] {
    batch.requests.filter(\.signature.authenticator.isEmpty).map {
      ("REQUEST \($0)", $0.isFromClaimedSender)
    }
  }

  private static func embeddedMessages(_ change: ViewChange) -> [EmbeddedMessage] {
    change.stableProof.checkpoints.map { ("CHECKPOINT from \($0.replica)", $0.isFromClaimedSender) }
      + change.prepared.flatMap { proof in
        [("PRE-PREPARE for \(proof.sequence.label)", proof.prePrepare.isFromClaimedSender)]
          + proof.prepares.map {
            ("PREPARE from \($0.replica) for \($0.sequence.label)", $0.isFromClaimedSender)
          }
      }
  }
}
