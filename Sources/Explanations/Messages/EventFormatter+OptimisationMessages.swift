internal import Language
package import PBFT

/// Formats the messages that are new or different when MACs or the other optimisations of section 5
/// are enabled.
extension EventFormatter {
  /// Formats a reply's result or result digest, and marks a tentative or read-only reply, as in
  /// `digest 3fa2 (tentative)`.
  package func resultText(of reply: Reply) -> String {
    let result: String =
      reply.isDigest ? "digest \(reply.result.prefix(4))" : quotedIfNeeded(reply.result)
    return switch reply.kind {
    case .committed: result
    case .tentative: "\(result) (tentative)"
    case .read: "\(result) (read, version \(reply.version.number))"
    }
  }

  /// Returns the field for a reply's result or result digest, plus the fields that mark a tentative
  /// or read-only execution.
  func resultFields(of reply: Reply) -> [MessageField] {
    let result: MessageField =
      reply.isDigest
      ? MessageField(
        .resultDigest, Self.groupedDigits(reply.result), briefValue: String(reply.result.prefix(4)))
      : MessageField(.result, reply.result)
    return switch reply.kind {
    case .committed: [result]
    case .tentative: [result, MessageField(.execution, "tentative")]
    case .read:
      [
        result, MessageField(.execution, "read-only"),
        MessageField(.version, "\(reply.version.number)"),
      ]
    }
  }

  /// Summarises a MAC-authenticated VIEW-CHANGE: the sender's checkpoints (C), prepared requests
  /// (P) and pre-prepared requests (Q).
  ///
  /// For example, `P {seq 1 v0 A}` says that request A prepared at sequence number 1 in view 0.
  func shortLabel(_ claims: Claims) -> String {
    func entriesText(_ entries: [Claims.Entry]) -> String {
      entries.map { "\(label($0.sequence)) \($0.view) \(name(of: $0.digest))" }
        .joined(separator: ", ")
    }
    let checkpointsText: String = claims.checkpoints.map { label($0.sequence) }.joined(
      separator: ", ")
    return
      "checkpoints {\(checkpointsText)} P {\(entriesText(claims.prepared))} Q {\(entriesText(claims.prePrepared))}"
  }

  /// Returns one field each for *h*, *C*, *P* and *Q* of a MAC-authenticated VIEW-CHANGE.
  func fields(of claims: Claims) -> [MessageField] {
    func field(_ kind: MessageField.Kind, _ entries: [Claims.Entry], hasViews: Bool = true)
      -> MessageField
    {
      let items: [String] = entries.map { entry in
        "\(name(of: entry.digest)) at \(entry.sequence.label)"
          + (hasViews ? " in \(self.label(entry.view))" : "")
      }
      return MessageField(kind, items.isEmpty ? "nothing" : items.joined(separator: ", "))
    }
    return [
      MessageField(.lowWatermark, "\(claims.low.number)"),
      field(.checkpoints, claims.checkpoints, hasViews: false),
      field(.prepared, claims.prepared), field(.prePrepared, claims.prePrepared),
    ]
  }

  /// Explains why a MAC-authenticated NEW-VIEW contains `proposal`, based on what its VIEW-CHANGEs
  /// report as prepared and pre-prepared.
  func macProposalExplanation(of proposal: PrePrepare, in message: NewView) -> String {
    func replicasReportingProposal(in set: KeyPath<Claims, [Claims.Entry]>) -> [ReplicaID] {
      message.viewChanges.filter { viewChange in
        (viewChange.claims?[keyPath: set] ?? []).contains {
          $0.sequence == proposal.sequence && $0.digest == proposal.digest
        }
      }.map(\.replica).sorted()
    }
    let (preparedReplicas, prePreparedReplicas): ([ReplicaID], [ReplicaID]) = (
      replicasReportingProposal(in: \.prepared), replicasReportingProposal(in: \.prePrepared)
    )
    guard !preparedReplicas.isEmpty else {
      return proposal.digest == Batch.null.digest
        ? "the null request fills \(proposal.sequence.label)"
        : "no replica in V claims to have prepared this request"
    }
    let prePreparedBy: String =
      prePreparedReplicas.isEmpty ? "nobody" : prePreparedReplicas.joinedAsList()
    return
      "claimed as prepared by \(preparedReplicas.joinedAsList()), and as pre-prepared by \(prePreparedBy)"
  }

  /// Returns a field that says which node computed a message's MACs, and points out a false sender
  /// or invalid MACs.
  func authenticationField(of message: Message) -> MessageField {
    let macAuthorName: String = message.signedBy.map(\.description) ?? "nobody"
    let receiversWithInvalidMAC: [ReplicaID] = message.authenticator.receivers.filter {
      !message.isAuthentic(for: $0)
    }
    let problemSuffix: String =
      !message.isFromClaimedSender
      ? ", but the message names \(message.author) as its sender"
      : receiversWithInvalidMAC.isEmpty
        ? "" : ", with invalid MACs for \(receiversWithInvalidMAC.joinedAsList())"
    return MessageField(.authenticator, macAuthorName + problemSuffix)
  }

  /// Returns the help text for a message field that is specific to MACs or another optimisation;
  /// nil if there is no such text.
  func optimisationFieldHelp(of field: MessageField, in message: Message) -> String? {
    switch (message, field.kind) {
    case (.viewChange(let viewChange), _) where viewChange.claims != nil:
      Self.macViewChangeFieldMeanings[field.kind]
    case (.prePrepare(let proposal, _), .requests) where !proposal.hasDigitalSignature:
      "not covered by the MACs; their digest must equal d"
    case (.reply(let reply), .execution):
      reply.kind == .read
        ? "the answer to a READ, which has no sequence number"
        : "the request has not committed at the sender, so it may be rolled back"
    case (.reply, .resultDigest): "the digest of the result, which another replica sends in full"
    case (.reply, .version):
      "the sequence number of the key's last write or the last checkpoint; answers must agree on it"
    case (.viewChangeAck, .author): "the replica whose VIEW-CHANGE the sender holds"
    case (.viewChangeAck, .digest): "the digest of that VIEW-CHANGE"
    case (.newKey, .counter): "rises with each NEW-KEY, so that an old one cannot be replayed"
    case (.decided, .digest): "the digest of the requests m"
    case (.decided, .requests): "the batch that the sender executed"
    default: nil
    }
  }

  private static let macViewChangeFieldMeanings: [MessageField.Kind: String] = [
    .type:
      "a replica requests a new view and reports its log, without proofs (2002 paper, section 4.5)",
    .checkpoints: "the digest of each checkpoint that the sender holds",
    .prepared: "the batch that last prepared at each sequence number",
    .prePrepared: "each batch that the sender proposed or voted for, with the latest view",
  ]
}
