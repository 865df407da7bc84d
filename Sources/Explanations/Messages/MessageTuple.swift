internal import Language
package import PBFT

/// A message in the notation of the PBFT paper, as in `⟨PREPARE, v=0, n=1, d=D(A), i=R1⟩`.
///
/// With MACs, the fields are those of the paper's journal version (TOCS 2002, §4.3 to §4.5).
package struct MessageTuple: Sendable {
  package struct Piece: Sendable {
    package let text: String
    /// The batch that the text names, which a screen may show in that batch's colour.
    package var digest: Digest?
  }

  /// How much of its sets and texts a tuple shows.
  package struct Limits: Sendable {
    let elements: Int
    let characters: Int

    package static let none: Limits = Limits(elements: .max, characters: .max)
    /// From the longest tuple to the shortest.
    package static let all: [Limits] =
      [.none] + [4, 3, 2, 1, 0].map { Limits(elements: $0, characters: 8 * ($0 + 1)) }
  }

  /// The characters that are not ASCII in the paper's notation.
  package struct Symbols: Sendable {
    package let open: String
    package let close: String
    let ellipsis: String

    package static let unicode: Symbols = Symbols(open: "⟨", close: "⟩", ellipsis: "…")
    package static let ascii: Symbols = Symbols(open: "<", close: ">", ellipsis: "...")
  }

  private typealias Text = [Piece]

  private struct Field {
    let letter: String
    let value: Text
    /// A set with what its elements are, for a line of its own; nil for a plain value.
    var spelledOut: Text?

    var text: Text { [Piece(text: letter + "=")] + value }
  }

  private let formatter: EventFormatter
  private let symbols: Symbols
  private let limits: Limits

  package init(_ formatter: EventFormatter, symbols: Symbols, limits: Limits = .none) {
    self.formatter = formatter
    self.symbols = symbols
    self.limits = limits
  }

  /// Returns nil for a message that section 4 of the PBFT paper does not define.
  package func pieces(of message: Message) -> [Piece]? {
    guard let fields = fields(of: message) else { return nil }
    let tuple = bracketed([text(message.kind.rawValue)] + fields.map(\.text))
    switch message {
    case .prePrepare(_, let batch?) where !usesMACs:
      return bracketed([tuple, [Piece(text: "m="), name(of: batch)]])
    // The 2002 paper's COMMIT has no digest. Ours has one, and it decides whether the vote counts.
    case .commit(let commit) where usesMACs:
      return tuple + [Piece(text: " for "), name(commit.digest)]
    default: return tuple
    }
  }

  /// Returns the tuple with only the letters of its sets, and then a line for each set.
  package func lines(of message: Message) -> [[Piece]] {
    guard let fields = fields(of: message) else { return [] }
    let tuple = bracketed(
      [text(message.kind.rawValue)]
        + fields.map { $0.spelledOut == nil ? $0.text : text($0.letter) }
    )
    return [tuple]
      + fields.compactMap { field in field.spelledOut.map { text("  \(field.letter) = ") + $0 } }
  }

  private var usesMACs: Bool { formatter.settings.usesMACs }

  private func fields(of message: Message) -> [Field]? {
    guard formatter.protocol == .pbft else { return nil }
    let sender = field("i", message.author)
    switch message {
    case .request(let request):
      let operation = field("o", shortened(request.operation.text))
      return [operation, field("t", request.timestamp.number), field("c", request.client)]
    case .prePrepare(let proposal, _):
      return position(proposal.view, proposal.sequence) + [digestField(proposal.digest)]
    case .prepare(let vote):
      return position(vote.view, vote.sequence) + [digestField(vote.digest), sender]
    case .commit(let vote):
      let digest = usesMACs ? [] : [digestField(vote.digest, named: "D(m)")]
      return position(vote.view, vote.sequence) + digest + [sender]
    case .reply(let reply):
      return [
        field("v", reply.view.name), field("t", reply.timestamp.number), field("c", reply.client),
        sender, field("r", shortened(formatter.resultText(of: reply))),
      ]
    case .checkpoint(let checkpoint):
      let digest = field("d", formatter.name(of: checkpoint.digest))
      return [field("n", checkpoint.sequence.number), digest, sender]
    case .viewChange(let change):
      return [field("v+1", change.view.name)] + evidenceFields(of: change) + [sender]
    case .viewChangeAck(let ack):
      let digest = field("d", formatter.name(of: ack.digest))
      return [field("v+1", ack.view.name), sender, field("j", ack.subject), digest]
    case .newView(let newView):
      return [field("v+1", newView.view.name)]
        + (usesMACs ? decisionFields(of: newView) : proofFields(of: newView))
    default: return nil
    }
  }

  private func evidenceFields(of change: ViewChange) -> [Field] {
    switch change.evidence {
    case .proofs(let stable, let prepared):
      var proof = senders("C", stable.checkpoints.map(\.replica), of: "CHECKPOINT")
      if stable.sequence == .zero, stable.checkpoints.isEmpty {
        proof.spelledOut = text("{}, because the initial state needs no proof")
      }
      let certificates = proposals(
        "P", prepared.map { ($0.sequence, $0.digest, $0.view) },
        after: text("\(noun("certificate", for: prepared.count)) for "))
      return [field("n", stable.sequence.number), proof, certificates]
    case .claims(let claims):
      let checkpoints = claims.checkpoints.map { checkpoint($0.sequence, $0.digest) }
      return [
        field("h", claims.low.number), tuples("C", checkpoints, "checkpoints", ["n", "d"]),
        tuples("P", claims.prepared.map(claim), "prepared", ["n", "d", "v"]),
        tuples("Q", claims.prePrepared.map(claim), "pre-prepared", ["n", "d", "v"]),
      ]
    }
  }

  private func proofFields(of newView: NewView) -> [Field] {
    let form = bracketed(["PRE-PREPARE", newView.view.name, "n", "d"].map(text))
    return [
      senders("V", newView.viewChanges.map(\.replica), of: "VIEW-CHANGE"),
      proposals(
        "O", newView.prePrepares.map { ($0.sequence, $0.digest, nil) }, after: form + text(" for ")),
    ]
  }

  /// V names each VIEW-CHANGE by its sender and digest, and X is a checkpoint with the requests.
  private func decisionFields(of newView: NewView) -> [Field] {
    let pairs = newView.viewChanges.map {
      element([text("\($0.replica)"), text(formatter.name(of: $0.digest))])
    }
    let start = formatter.startingCheckpoint(of: newView).map {
      text("checkpoint ") + checkpoint($0.sequence, $0.digest)
    }
    let requests = newView.prePrepares.map {
      element([text("\($0.sequence.number)"), digest($0.digest)])
    }
    return [
      tuples("V", pairs, "VIEW-CHANGEs", ["i", "d"]),
      tuples("X", [start].compactMap(\.self) + requests, "chosen", ["n", "d"]),
    ]
  }

  private func text(_ string: String) -> Text { [Piece(text: string)] }

  private func field(_ letter: String, _ value: some CustomStringConvertible) -> Field {
    Field(letter: letter, value: text("\(value)"))
  }

  private func position(_ view: View, _ n: SequenceNumber) -> [Field] {
    [field("v", view.name), field("n", n.number)]
  }

  private func digestField(_ digest: Digest, named letter: String? = nil) -> Field {
    Field(letter: letter ?? (usesMACs ? "D(m)" : "d"), value: self.digest(digest))
  }

  private func digest(_ digest: Digest) -> Text {
    // A made-up digest is not the digest of any request.
    if formatter.isUnproposedBogusDigest(digest) { return text(formatter.name(of: digest)) }
    return [Piece(text: "D("), name(digest), Piece(text: ")")]
  }

  private func name(_ digest: Digest) -> Piece {
    Piece(text: formatter.name(of: digest), digest: digest)
  }

  /// A batch has no letter if no PRE-PREPARE has named its digest.
  private func name(of batch: Batch) -> Piece {
    let hasLetter = formatter.labelledDigests.firstIndex(of: batch.digest) != nil
    if hasLetter || batch.isNull { return name(batch.digest) }
    return Piece(text: shortened(batch.requests.map(\.description).joined(separator: "+")))
  }

  private func checkpoint(_ n: SequenceNumber, _ digest: Digest) -> Text {
    element([text("\(n.number)"), text(formatter.name(of: digest))])
  }

  private func claim(_ entry: Claims.Entry) -> Text {
    element([text("\(entry.sequence.number)"), digest(entry.digest), text(entry.view.name)])
  }

  /// Returns a set of messages of one kind, each named by its sender.
  private func senders(_ letter: String, _ replicas: [ReplicaID], of kind: String) -> Field {
    // A name is so short that three take the room of one other element.
    let limit = limits.elements == .max ? .max : 3 * limits.elements
    let names = replicas.sorted().map { text("\($0)") }
    let introduction = text("the \(noun(kind, for: names.count)) of ")
    return Field(
      letter: letter, value: set(names, separator: " ", limit: limit),
      spelledOut: names.isEmpty ? set([]) : introduction + list(names, limit: limit))
  }

  /// Returns the set P or O of the 1999 paper, whose elements put a request at a sequence number.
  private func proposals(
    _ letter: String, _ entries: [(n: SequenceNumber, digest: Digest, view: View?)],
    after introduction: Text
  ) -> Field {
    let short = entries.map { n, digest, view in
      text("\(n.label) " + (view.map { "\($0) " } ?? "")) + [name(digest)]
    }
    let long = entries.map { n, digest, view in
      [name(digest)] + text(" at \(n.label)" + (view.map { " in view \($0.name)" } ?? ""))
    }
    return Field(
      letter: letter, value: set(short),
      spelledOut: entries.isEmpty ? set([]) : introduction + list(long))
  }

  /// Returns a set of the 2002 paper, whose elements are tuples with these parts.
  private func tuples(_ letter: String, _ elements: [Text], _ meaning: String, _ parts: [String])
    -> Field
  {
    let remark = text("   \(meaning), as ") + bracketed(parts.map(text))
    return Field(letter: letter, value: set(elements), spelledOut: set(elements) + remark)
  }

  private func set(_ elements: [Text], separator: String = ", ", limit: Int? = nil) -> Text {
    text("{") + list(elements, separator: separator, limit: limit) + text("}")
  }

  private func list(_ elements: [Text], separator: String = ", ", limit: Int? = nil) -> Text {
    var shown = Array(elements.prefix(limit ?? limits.elements))
    if shown.count < elements.count { shown.append(text(symbols.ellipsis)) }
    return Array(shown.joined(separator: text(separator)))
  }

  private func shortened(_ text: String) -> String {
    text.count > limits.characters ? text.prefix(limits.characters) + symbols.ellipsis : text
  }

  /// Returns a tuple within a set, whose blanks are the first thing to go when room is short.
  private func element(_ parts: [Text]) -> Text {
    bracketed(parts, separator: limits.elements == .max ? ", " : ",")
  }

  private func bracketed(_ parts: [Text], separator: String = ", ") -> Text {
    text(symbols.open) + parts.joined(separator: text(separator)) + text(symbols.close)
  }
}
