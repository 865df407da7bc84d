internal import Cells
internal import Explanations
internal import Language
internal import PBFT

/// The sections of the legend that depend on the protocol.
extension LegendDrawing {
  /// The legend entries for the running protocol's message types: each type's abbreviation and
  /// purpose.
  var messageKindEntries: [(mark: Span, meaning: String)] {
    Message.Kind.all(under: settings).map { (kind: Message.Kind) in
      let text: String = scene.cluster.replacingFormulas(in: purpose(of: kind))
      return (Span(kind.abbreviation, Style(Role(kind), .bold)), "\(kind.rawValue): \(text)")
    }
  }

  /// Returns the purpose of a kind of message; for PBFT's COMMIT and REPLY, the text includes the
  /// quorum size.
  private func purpose(of kind: Message.Kind) -> String {
    let purpose: String = formatter.purpose(of: kind)
    guard settings.protocol.hasCertificates else { return purpose }
    if kind == .commit { return purpose + "; 2f + 1 COMMITs fix their order in all later views" }
    if kind == .viewChange, settings.usesMACs {
      return "a replica requests a new view and lists what it prepared and pre-prepared"
    }
    guard kind == .reply else { return purpose }
    if settings.needsReplyQuorum { return purpose + "; the client needs 2f + 1 matching replies" }
    return purpose + "; the client needs f + 1 matching replies"
      + (settings.executesTentatively ? ", or 2f + 1 if some are tentative" : "")
  }

  var notationEntries: [(mark: Span, meaning: String)] {
    let replicationProtocol: ReplicationProtocol = settings.protocol
    let viewEntry: (mark: Span, meaning: String) =
      replicationProtocol.hasBallots
      ? (Span.symbol(word: "b1.2"), "ballot 1.2: round 1, owned by R2")
      : (
        Span.symbol(word: "v0"),
        "view 0, whose primary is R0 (R1 is the primary of view 1, and so on)"
      )
    let clusterSizeFormula: String = replicationProtocol.toleratesOnlyCrashes ? "2f + 1" : "3f + 1"
    let viewAndRequestEntries: [(mark: Span, meaning: String)] = [
      viewEntry, (Span.symbol(word: "seq 3"), "sequence number 3"),
      (
        Span.symbol(word: "A B C"),
        "requests, in the order of first proposal; the null request is shown as null or -"
      ),
      (
        Span.symbol(word: "made-up"),
        "a digest that a faulty replica invented, which matches no request"
      ),
      (Span.symbol(word: "3A"), "sequence number 3 with request A, where space is short"),
    ]
    let generalEntries: [(mark: Span, meaning: String)] = [
      (Span.symbol(word: "T=500ms"), "this replica has its own view-change timeout"),
      (Span.symbol(word: "alice/3"), "alice's request with timestamp 3"),
      (Span.symbol(word: "#31"), "message 31; each recipient's copy has its own number"),
      (
        Span.symbol(word: "~a41f"),
        "the state hash; two simulations with the same hash are in the same state"
      ),
      (
        Span.symbol(word: "f"),
        "the number of faulty replicas tolerated, which takes at least \(clusterSizeFormula) replicas"
      ),
      (
        Span.symbol(word: "faulty"),
        "in the header, faulty 0/1 means 0 faulty replicas and 1 tolerated; "
          + "more can stop progress, but only too many Byzantine ones endanger safety"
      ),
    ]
    let epochEntries: [(mark: Span, meaning: String)] =
      replicationProtocol.hasReconfiguration
      ? [(Span.symbol(word: "e1"), "epoch 1; an epoch is the period between two reconfigurations")]
      : []
    return viewAndRequestEntries + voteEntries + generalEntries + epochEntries
  }

  private var voteEntries: [(mark: Span, meaning: String)] {
    guard settings.protocol.hasCertificates else {
      let voteMessagesText: String = "\(settings.protocol.commitVoteKind.rawValue) messages"
      return [
        (
          Span.symbol(word: "1/2"),
          "\(voteMessagesText) that the \(formatter.terms.primary) has received and needs"
        )
      ]
    }
    return [
      (
        Span.symbol(word: "2/2"),
        "votes received and votes needed: \(settings.voteRequirement(for: .prepares)) PREPAREs or "
          + "\(settings.voteRequirement(for: .quorum)) COMMITs"
      ),
      (Span.symbol(word: "early"), "votes that arrived before they could be counted"),
      (
        Span.symbol(word: "h H"),
        "the low watermark (the last stable checkpoint) and the high watermark; "
          + "a replica accepts only sequence numbers above h and up to H"
      ),
    ]
  }
}
