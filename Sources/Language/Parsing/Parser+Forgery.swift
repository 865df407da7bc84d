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
    offer(vocabulary.replicas.map { "\($0)>" }, "from a replica")
    if isAtCursor { completions = nil }
    let sender = try replica()
    offer(">", "to a replica or client")
    try expect(sign: ">", "> between sender and recipient, as in R0>R1")
    let recipient = try principal(after: [.replica(sender)])
    let impersonatedReplica =
      consume("as", "impersonate another replica") ? try claimedSender() : nil
    excludedCompletions += [Message.Kind.read, .viewChangeAck, .newKey].map(\.rawValue)
    let kind = try messageKind("a message such as COMMIT v0 n1 A")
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
        result: try read(.result))
    case .viewChange:
      .viewChange(try view(), stable: try claimedCheckpoint(), prepared: try claimedProofs())
    case .newView: try newView()
    case .status: .status(try view())
    case .fetch: .fetch(try sequence(), try digestName())
    case .data:
      consume("state", "the state at a checkpoint")
        ? .dataState(try sequence()) : .data(try sequence(), try digestName())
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
    offerStart { try $0.sequence() }
    if let token = next, token.kind == .word, token.text.lowercased().hasPrefix("n"),
      naturalNumber(token.text.dropFirst()) != nil
    {
      sequence = try self.sequence()
    }
    let logEntryView =
      consume("of", "the view or ballot that the entries come from") ? try self.view() : nil
    var digests: [DigestName] = []
    while !isAtEnd {
      digests.append(try digestName())
      // A proposal has exactly one value.
      if kind == .prepare || kind == .accept { completions = nil }
    }
    return .told(kind, Forgery.CrashTolerantFields(view, sequence, of: logEntryView, digests))
  }

  /// Parses a forged EPOCH message, which announces a new membership.
  ///
  /// Its fields are the epoch number, the members and the signers, as in `1 R0 R1 R2 R4 from R0 R1
  /// R2`.
  private mutating func epoch() throws(LanguageError) -> Forgery.Content {
    let number = try expectNumber(as: "an epoch number", "an epoch number, such as 1")
    return .epoch(
      number, members: try replicas(before: "from", "the replicas that sign it"),
      from: consume("from") ? try replicas() : [])
  }

  /// Parses replicas up to the end of the line or the keyword.
  private mutating func replicas(before keyword: String? = nil, _ help: String = "")
    throws(LanguageError) -> [ReplicaID]
  {
    var replicas: [ReplicaID] = []
    repeat {
      replicas.append(try replica(after: replicas))
      offerStart { try $0.replica(after: replicas) }
      if let keyword { offer(keyword, help) }
    } while !isAtEnd && keyword.map({ nextIs($0) }) != true
    return replicas
  }

  /// Parses a forged VIEW-CHANGE's optional checkpoint, as in `stable n10 bogus from R0 R1 R2`.
  private mutating func claimedCheckpoint() throws(LanguageError) -> Forgery.ClaimedCheckpoint? {
    guard consume("stable", "claim a stable checkpoint in C: stable n10 bogus") else { return nil }
    let n = try sequence()
    let digest = try digestName()
    let signers: [ReplicaID] =
      consume("from", "the claimed senders of the CHECKPOINTs")
      ? try replicas(before: "prepared", Self.preparedHelp) : []
    return Forgery.ClaimedCheckpoint(n, digest, from: signers)
  }

  /// Parses a forged VIEW-CHANGE's prepared certificates, as in `prepared n1 v0 A prepared n2 v0
  /// B`.
  private mutating func claimedProofs() throws(LanguageError) -> [Forgery.ClaimedProof] {
    var proofs: [Forgery.ClaimedProof] = []
    while consume("prepared", Self.preparedHelp) {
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
    let emptyHelp: String = "include no PRE-PREPAREs (an empty O)"
    let senders: [ReplicaID] =
      consume("from", "include only these replicas' VIEW-CHANGEs: from R1 R2 R3")
      ? try replicas(before: "empty", emptyHelp) : []
    return .newView(view, from: senders, emptyO: consume("empty", emptyHelp))
  }

  private static let preparedHelp: String = "claim a prepared certificate in P: prepared n1 v0 A"
}
