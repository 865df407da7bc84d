/// One field of a message, as text.
package struct MessageField: Hashable, Sendable {
  package let kind: Kind
  package let value: String
  /// A short form of the value for narrow layouts, such as a digest's label without the hexadecimal
  /// digits.
  package let briefValue: String
  /// Whether the field belongs to a VIEW-CHANGE inside a NEW-VIEW.
  package let isNested: Bool

  init(_ kind: Kind, _ value: String, briefValue: String? = nil, isNested: Bool = false) {
    (self.kind, self.value, self.briefValue, self.isNested) = (
      kind, value, briefValue ?? value, isNested
    )
  }

  package var name: String { (isNested ? "  " : "") + kind.name }

  package enum Kind: Hashable, Sendable {
    case type, view, ballot, sequence, digest, requestDigest, requests, operation, timestamp,
      client, result, stateDigest, checkpoint, checkpoints, lowWatermark, sender, execution,
      resultDigest, version, author, counter, prepared, prePrepared, signer, authenticator
    /// Any other field, which is shown without an explanation.
    ///
    /// The associated values are the letter that the paper uses for the field, if any, and the
    /// field's name.
    case other(String?, String)

    /// The field's name, preceded by its letter in the paper if it has one, as in `d digest`.
    package var name: String { (nameParts.letter.map { $0 + " " } ?? "") + nameParts.noun }
    /// The field's name without the paper's letter for it; "sequence" is shortened to "seq".
    package var shortName: String { self == .sequence ? "seq" : nameParts.noun }

    private var nameParts: (letter: String?, noun: String) {
      switch self {
      case .type: (nil, "type")
      case .view: ("v", "view")
      case .ballot: ("b", "ballot")
      case .sequence: ("n", "sequence")
      case .digest: ("d", "digest")
      case .requestDigest: (nil, "D(m) digest")
      case .requests: ("m", "requests")
      case .operation: ("o", "operation")
      case .timestamp: ("t", "timestamp")
      case .client: ("c", "client")
      case .result: ("r", "result")
      case .stateDigest: ("d", "state digest")
      case .checkpoint: ("n", "checkpoint")
      case .checkpoints: ("C", "checkpoints")
      case .lowWatermark: ("h", "low watermark")
      case .sender: (nil, "sender")
      case .execution: (nil, "execution")
      case .resultDigest: (nil, "D(r) digest")
      case .version: (nil, "version")
      case .author: ("j", "author")
      case .counter: ("t", "counter")
      case .prepared: ("P", "prepared")
      case .prePrepared: ("Q", "pre-prepared")
      case .signer: (nil, "signed by")
      case .authenticator: (nil, "authenticated by")
      case .other(let letter, let noun): (letter, noun)
      }
    }
  }
}
