internal import Language
package import PBFT

extension EventFormatter {
  /// Summarises a message without its sender, as in `PREPARE v0 seq 1 A`.
  package func shortLabel(_ message: Message) -> String {
    let kind = message.kind.rawValue
    switch message {
    case .request(let request): return "\(kind) \(request) \(request.operation.text)"
    case .prePrepare(let m, _):
      return "\(kind) \(m.view) \(label(m.sequence)) \(name(of: m.digest))"
    case .prepare(let m): return "\(kind) \(m.view) \(label(m.sequence)) \(name(of: m.digest))"
    case .commit(let m): return "\(kind) \(m.view) \(label(m.sequence)) \(name(of: m.digest))"
    case .reply(let m):
      return "\(kind) \(shortLabel(m.view)) \(m.client)/\(m.timestamp.number) \(resultText(of: m))"
    case .checkpoint(let m): return "\(kind) \(label(m.sequence)) \(name(of: m.digest))"
    case .viewChange(let m):
      if let claims = m.claims { return "\(kind) \(m.view) \(shortLabel(claims))" }
      let proofLabels = m.prepared.map { "\(label($0.sequence)) \($0.view) \(name(of: $0.digest))" }
      return
        "\(kind) \(m.view) C \(label(m.stable.sequence)) P {\(proofLabels.joined(separator: ", "))}"
    case .newView(let m):
      let sendersText = m.viewChanges.map(\.replica.description).joined(separator: " ")
      return "\(kind) \(m.view) V {\(sendersText)} O {\(shortLabel(m.prePrepares))}"
    case .status(let m):
      return "\(kind) \(m.view) h \(m.lowWatermark.number) executed \(m.lastExecuted.number)"
    case .fetch(let m): return "\(kind) \(shortLabel(m.item))"
    case .data(let m): return "\(kind) \(shortLabel(m.item))"
    case .epoch(let m):
      let members = m.proofs.last.map { " {\(replicaListText($0.members.primaryOrder))}" } ?? ""
      return "\(kind) \(m.number)\(members)"
    case .benign(let m): return shortLabel(m)
    case .read(let m):
      return "\(kind) \(m.request) \(m.request.operation.text)"
        + (m.wantsFullReplies ? " (full replies)" : "")
    case .viewChangeAck(let m): return "\(kind) \(m.view) for \(m.subject)"
    case .newKey(let m): return "\(kind) \(m.counter)"
    case .decided(let m): return "\(kind) \(label(m.sequence)) \(name(of: m.digest))"
    }
  }

  private func shortLabel(_ prePrepares: [PrePrepare]) -> String {
    prePrepares.map { "\(label($0.sequence)) \(name(of: $0.digest))" }.joined(separator: ", ")
  }

  private func shortLabel(_ item: FetchItem) -> String {
    switch item {
    case .batch(let n, let digest): "\(label(n)) \(name(of: digest))"
    case .state(let n, let digest): "state \(label(n)) \(name(of: digest))"
    }
  }

  /// Returns the fields to display for a message: its type, content, sender and authentication.
  ///
  /// Fields that appear in the paper have the paper's names.
  package func fields(_ message: Message) -> [MessageField] {
    let signerName =
      message.signedBy.map(\.description) ?? "nobody"
    let forgeryNote =
      message.isFromClaimedSender ? "" : ", but the message names \(message.author) as its sender"
    // If the protocol does not sign messages, show who really sent a message only when it is
    // forged.
    let omitsSigner: Bool = !`protocol`.signsMessages && message.isFromClaimedSender
    let authentication: MessageField =
      message.authenticator.isEmpty
      ? MessageField(.signer, signerName + forgeryNote) : authenticationField(of: message)
    return [MessageField(.type, message.kind.rawValue)] + contentFields(message)
      + [MessageField(.sender, message.author.description)] + (omitsSigner ? [] : [authentication])
  }

  private func contentFields(_ message: Message) -> [MessageField] {
    switch message {
    case .request(let m):
      [
        MessageField(.operation, m.operation.text),
        MessageField(.timestamp, "\(m.timestamp.number)"),
        MessageField(.client, "\(m.client)"), field(.requestDigest, m.digest),
      ]
    case .prePrepare(let m, let batch):
      voteFields(m.view, m.sequence, m.digest) + [MessageField(.requests, requestsText(batch))]
    case .prepare(let m): voteFields(m.view, m.sequence, m.digest)
    case .commit(let m): voteFields(m.view, m.sequence, m.digest)
    case .reply(let m):
      [
        MessageField(`protocol`.hasBallots ? .ballot : .view, m.view.name),
        MessageField(.timestamp, "\(m.timestamp.number)"),
        MessageField(.client, "\(m.client)"),
      ] + resultFields(of: m)
    case .checkpoint(let m):
      [MessageField(.sequence, "\(m.sequence.number)"), field(.stateDigest, m.digest)]
    case .viewChange(let m): viewChangeFields(m)
    case .newView(let m): newViewFields(m)
    case .status(let m): statusFields(m)
    case .fetch(let m):
      [MessageField(.other(nil, "asks for"), shortLabel(m.item)), field(.digest, m.item.digest)]
    case .data(let m):
      [
        MessageField(.other(nil, "answers"), shortLabel(m.item)),
        field(.other("d", "requested"), m.item.digest),
      ] + dataFields(m)
    case .epoch(let m):
      [MessageField(.other("e", "epoch"), "\(m.number)")] + m.proofs.flatMap(epochFields)
    case .benign(let m): fields(m)
    case .read(let m):
      contentFields(.request(m.request))
        + (m.wantsFullReplies
          ? [MessageField(.other(nil, "asks for"), "the full result from every replica")] : [])
    case .viewChangeAck(let m):
      [
        MessageField(.view, m.view.name), MessageField(.author, "\(m.subject)"),
        field(.digest, m.digest),
      ]
    case .newKey(let m): [MessageField(.counter, "\(m.counter)")]
    case .decided(let m):
      [
        MessageField(.sequence, "\(m.sequence.number)"), field(.digest, m.digest),
        MessageField(.requests, requestsText(m.batch)),
      ]
    }
  }

  /// Returns the fields to display for a reconfiguration proof.
  ///
  /// They give the new members, the last sequence number of the old membership, and the
  /// checkpoint's signers and digest.
  private func epochFields(_ proof: EpochProof) -> [MessageField] {
    let members = proof.members
    let digest = Snapshot.digest(of: proof.service, [members])
    return [
      MessageField(
        .other(nil, "epoch \(members.epoch) members"), replicaListText(members.primaryOrder)),
      MessageField(.other(nil, "starts after"), members.since.label),
      MessageField(.checkpoints, replicaListText(proof.checkpoints.map(\.replica))),
      field(.stateDigest, proof.checkpoints.first?.digest ?? digest),
    ]
  }

  private func replicaListText(_ replicas: [ReplicaID]) -> String {
    replicas.map(\.description).joined(separator: " ")
  }

  private func voteFields(_ view: View, _ n: SequenceNumber, _ digest: Digest) -> [MessageField] {
    [
      MessageField(.view, "\(view.name)"), MessageField(.sequence, "\(n.number)"),
      field(.digest, digest),
    ]
  }

  private func dataFields(_ message: DataMessage) -> [MessageField] {
    switch message.content {
    case .batch(let batch):
      [MessageField(.requests, requestsText(batch)), field(.requestDigest, batch.digest)]
    case .state(let snapshot):
      [
        MessageField(.other(nil, "keys"), "\(snapshot.store.entries.count)"),
        field(.other(nil, "D(state) digest"), snapshot.digest),
      ]
    }
  }

  /// Lists the requests of a batch; `batch` is nil if the message has no requests attached.
  func requestsText(_ batch: Batch?) -> String {
    guard let batch else { return "not attached" }
    if batch.isNull { return nullRequestName }
    return batch.requests.map { "\($0) \($0.operation.text)" }.joined(separator: ", ")
  }

  /// Returns a field with a digest's short name and all its digits, in groups of sixteen.
  func field(_ kind: MessageField.Kind, _ digest: Digest) -> MessageField {
    let name: String = name(of: digest)
    return MessageField(
      kind, "\(name) = \(Self.groupedDigits(digest.description))", briefValue: name)
  }

  /// Separates the digits into groups of sixteen.
  static func groupedDigits(_ digits: String) -> String {
    stride(from: 0, to: digits.count, by: 16).map { digits.dropFirst($0).prefix(16) }
      .joined(separator: " ")
  }

  func label(_ n: SequenceNumber) -> String { usesTraceNotation ? n.description : n.label }
}
