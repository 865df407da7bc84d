package import PBFT
internal import Simulation

extension ReplicationProtocol {
  /// Returns whether the `forge` command parses this message kind with the syntax for
  /// crash-tolerant protocols.
  ///
  /// VR and Multi-Paxos share one syntax for every message except REQUEST and REPLY.
  package func usesCrashTolerantSyntax(for kind: Message.Kind) -> Bool {
    toleratesOnlyCrashes && kind != .request && kind != .reply
  }
}

extension Parser {
  /// Parses the arguments of `forge`, such as `R0>R1 as R2 COMMIT v0 n1 A`.
  mutating func forgery() throws(LanguageError) -> Forgery {
    let sender = try replica()
    try expect(sign: ">", "> between sender and recipient, as in R0>R1")
    let recipient = try principal()
    let impersonatedReplica = consume("as") ? try claimedSender() : nil
    let expectedSyntaxText = "a message such as COMMIT v0 n1 A"
    let token = try expectWord(expectedSyntaxText, among: Message.Kind.allCases.map(\.rawValue))
    let kind = try messageKind(token, expectedSyntaxText)
    return Forgery(
      from: sender, to: recipient, claim: impersonatedReplica, content: try content(of: kind))
  }

  /// Parses the replica that a forgery impersonates.
  ///
  /// The replica need not exist in this cluster.
  private mutating func claimedSender() throws(LanguageError) -> ReplicaID {
    if let token = next, token.kind == .word,
      let nonexistentReplica = vocabulary.replicaOutsideCluster(named: token.text)
    {
      skip()
      return nonexistentReplica
    }
    return try replica()
  }

  private mutating func content(of kind: Message.Kind) throws(LanguageError) -> Forgery.Content {
    if vocabulary.protocol.usesCrashTolerantSyntax(for: kind) {
      return try vrOrPaxosContent(kind)
    }
    return switch kind {
    case .request: .request(try requestName())
    case .prePrepare: .prePrepare(try view(), try sequence(), try digestName())
    case .prepare: .prepare(try view(), try sequence(), try digestName())
    case .commit: .commit(try view(), try sequence(), try digestName())
    case .checkpoint: .checkpoint(try sequence(), try digestName())
    case .reply:
      .reply(
        try view(), try requestName(),
        result: try text("a result, such as LIE", maxBytes: KeyValueStore.maxValueLength))
    case .viewChange:
      .viewChange(try view(), stable: try claimedCheckpoint(), prepared: try claimedProofs())
    case .newView: try newView()
    case .status: .status(try view())
    case .fetch: .fetch(try sequence(), try digestName())
    case .data:
      consume("state") ? .dataState(try sequence()) : .data(try sequence(), try digestName())
    case .epoch: try epoch()
    case .decided: .decided(try sequence(), try digestName())
    default: try vrOrPaxosContent(kind)
    }
  }

  /// Parses the fields of a forged VR or Multi-Paxos message, such as `v1 n2 of v9 alice/1`.
  ///
  /// Only the first field is required. In the example:
  /// - `v1` is the message's view;
  /// - `n2` is its sequence number;
  /// - `of v9` is the view of the log entries that it carries;
  /// - `alice/1` is a request in those entries, and more may follow.
  private mutating func vrOrPaxosContent(_ kind: Message.Kind) throws(LanguageError)
    -> Forgery.Content
  {
    let view = try view()
    var sequence: SequenceNumber?
    if let token = next, token.kind == .word, token.text.lowercased().hasPrefix("n"),
      naturalNumber(token.text.dropFirst()) != nil
    {
      sequence = try self.sequence()
    }
    let logEntryView = consume("of") ? try self.view() : nil
    var digests: [DigestName] = []
    while !isAtEnd { digests.append(try digestName()) }
    return .told(kind, Forgery.CrashTolerantFields(view, sequence, of: logEntryView, digests))
  }

  /// Parses a forged EPOCH message, which announces a new membership.
  ///
  /// Its fields are the epoch number, the members and the signers, as in `1 R0 R1 R2 R4 from R0 R1
  /// R2`.
  private mutating func epoch() throws(LanguageError) -> Forgery.Content {
    let number = try expectNumber(as: "an epoch number", "an epoch number, such as 1")
    var (members, signers) = ([ReplicaID](), [ReplicaID]())
    repeat { members.append(try replica()) } while !isAtEnd && !nextIs("from")
    if consume("from") { repeat { signers.append(try replica()) } while !isAtEnd }
    return .epoch(number, members: members, from: signers)
  }

  /// Parses a forged VIEW-CHANGE's optional checkpoint, as in `stable n10 bogus from R0 R1 R2`.
  private mutating func claimedCheckpoint() throws(LanguageError) -> Forgery.ClaimedCheckpoint? {
    guard consume("stable") else { return nil }
    let n = try sequence()
    let digest = try digestName()
    var signers: [ReplicaID] = []
    if consume("from") {
      repeat { signers.append(try replica()) } while !isAtEnd && !nextIs("prepared")
    }
    return Forgery.ClaimedCheckpoint(n, digest, from: signers)
  }

  /// Parses a forged VIEW-CHANGE's prepared certificates, as in `prepared n1 v0 A prepared n2 v0
  /// B`.
  private mutating func claimedProofs() throws(LanguageError) -> [Forgery.ClaimedProof] {
    var proofs: [Forgery.ClaimedProof] = []
    while consume("prepared") {
      proofs.append(Forgery.ClaimedProof(try sequence(), try view(), try digestName()))
    }
    return proofs
  }

  /// Parses the fields of a forged NEW-VIEW, as in `v1 from R1 R2 R3 empty`.
  ///
  /// `from` lists the senders of its VIEW-CHANGEs, and `empty` leaves out its PRE-PREPAREs (the set
  /// O).
  private mutating func newView() throws(LanguageError) -> Forgery.Content {
    let view = try view()
    var viewChangeSenders: [ReplicaID] = []
    if consume("from") {
      repeat { viewChangeSenders.append(try replica()) } while !isAtEnd && !nextIs("empty")
    }
    return .newView(view, from: viewChangeSenders, emptyO: consume("empty"))
  }
}
