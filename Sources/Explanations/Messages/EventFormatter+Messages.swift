internal import Language
package import PBFT

extension EventFormatter {
  /// Returns a one-line summary of a message, such as `PREPARE v0 seq 1 A`.
  package func shortLabel(_ message: Message) -> String {
    let kind = message.kind.rawValue
    switch message {
    case .request(let request): return "\(kind) \(request) \(request.operation.text)"
    case .prePrepare(let prePrepare, _):
      return
        "\(kind) \(prePrepare.view) \(label(prePrepare.sequence)) \(name(of: prePrepare.digest))"
    case .prepare(let prepare):
      return "\(kind) \(prepare.view) \(label(prepare.sequence)) \(name(of: prepare.digest))"
    case .commit(let commit):
      return "\(kind) \(commit.view) \(label(commit.sequence)) \(name(of: commit.digest))"
    case .reply(let reply):
      return
        "\(kind) \(shortLabel(reply.view)) \(reply.client)/\(reply.timestamp.number) \(resultText(of: reply))"
    case .checkpoint(let checkpoint):
      return "\(kind) \(label(checkpoint.sequence)) \(name(of: checkpoint.digest))"
    case .viewChange(let viewChange):
      if let claimedLogState = viewChange.claims {
        return "\(kind) \(viewChange.view) \(shortLabel(claimedLogState))"
      }
      let proofLabels = viewChange.prepared.map {
        "\(label($0.sequence)) \($0.view) \(name(of: $0.digest))"
      }
      return
        "\(kind) \(viewChange.view) checkpoint \(viewChange.stableProof.sequence.number) P {\(proofLabels.joined(separator: ", "))}"
    case .newView(let newView):
      let sendersText = newView.viewChanges.map(\.replica.description).joined(separator: " ")
      return
        "\(kind) \(newView.view) V {\(sendersText)} \(proposalsLetter) {\(shortLabel(newView.prePrepares))}"
    case .status(let status):
      return
        "\(kind) \(status.view) h \(status.lowWatermark.number) executed \(status.lastExecuted.number)"
    case .fetch(let fetch): return "\(kind) \(shortLabel(fetch.item))"
    case .data(let data): return "\(kind) \(shortLabel(data.item))"
    case .epoch(let epochMessage):
      let membersText =
        epochMessage.proofs.last.map { " {\(replicaListText($0.members.primaryOrder))}" } ?? ""
      return "\(kind) \(epochMessage.number)\(membersText)"
    case .benign(let crashTolerantMessage): return shortLabel(crashTolerantMessage)
    case .read(let read):
      return "\(kind) \(read.request) \(read.request.operation.text)"
        + (read.wantsFullReplies ? " (full replies)" : "")
    case .viewChangeAck(let ack): return "\(kind) \(ack.view) for \(ack.subject)"
    case .newKey(let newKey): return "\(kind) \(newKey.counter)"
    case .decided(let decision):
      return "\(kind) \(label(decision.sequence)) \(name(of: decision.digest))"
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

  /// Returns the fields to display for a message: its type, content, sender and any authentication.
  ///
  /// Fields that appear in the paper have the paper's names.
  package func fields(_ message: Message) -> [MessageField] {
    let signerName =
      message.signedBy.map(\.description) ?? "nobody"
    let forgeryNote =
      message.isFromClaimedSender ? "" : ", but the message names \(message.author) as its sender"
    // In a protocol without signatures, the signer field is hidden unless the message is forged.
    let omitsSigner: Bool = !`protocol`.signsMessages && message.isFromClaimedSender
    let authentication: MessageField =
      message.authenticator.isEmpty
      ? MessageField(.signer, signerName + forgeryNote) : authenticationField(of: message)
    return [MessageField(.type, message.kind.rawValue)] + contentFields(message)
      + [MessageField(.sender, message.author.description)] + (omitsSigner ? [] : [authentication])
  }

  private func contentFields(_ message: Message) -> [MessageField] {
    switch message {
    case .request(let request):
      [
        MessageField(.operation, request.operation.text),
        MessageField(.timestamp, "\(request.timestamp.number)"),
        MessageField(.client, "\(request.client)"), field(.requestDigest, request.digest),
      ]
    case .prePrepare(let prePrepare, let batch):
      voteFields(prePrepare.view, prePrepare.sequence, prePrepare.digest) + [
        MessageField(.requests, requestsText(batch))
      ]
    case .prepare(let prepare): voteFields(prepare.view, prepare.sequence, prepare.digest)
    case .commit(let commit): voteFields(commit.view, commit.sequence, commit.digest)
    case .reply(let reply):
      [
        MessageField(`protocol`.hasBallots ? .ballot : .view, reply.view.name),
        MessageField(.timestamp, "\(reply.timestamp.number)"),
        MessageField(.client, "\(reply.client)"),
      ] + resultFields(of: reply)
    case .checkpoint(let checkpoint):
      [
        MessageField(.sequence, "\(checkpoint.sequence.number)"),
        field(.stateDigest, checkpoint.digest),
      ]
    case .viewChange(let viewChange): viewChangeFields(viewChange)
    case .newView(let newView): newViewFields(newView)
    case .status(let status): statusFields(status)
    case .fetch(let fetch):
      [
        MessageField(.other(nil, "asks for"), shortLabel(fetch.item)),
        field(.digest, fetch.item.digest),
      ]
    case .data(let data):
      [
        MessageField(.other(nil, "answers"), shortLabel(data.item)),
        field(.other("d", "requested"), data.item.digest),
      ] + dataFields(data)
    case .epoch(let epochMessage):
      [MessageField(.other("e", "epoch"), "\(epochMessage.number)")]
        + epochMessage.proofs.flatMap(reconfigurationFields)
    case .benign(let crashTolerantMessage): fields(crashTolerantMessage)
    case .read(let read):
      contentFields(.request(read.request))
        + (read.wantsFullReplies
          ? [MessageField(.other(nil, "asks for"), "the full result from every replica")] : [])
    case .viewChangeAck(let ack):
      [
        MessageField(.view, ack.view.name), MessageField(.author, "\(ack.subject)"),
        field(.digest, ack.digest),
      ]
    case .newKey(let newKey): [MessageField(.counter, "\(newKey.counter)")]
    case .decided(let decision):
      [
        MessageField(.sequence, "\(decision.sequence.number)"), field(.digest, decision.digest),
        MessageField(.requests, requestsText(decision.batch)),
      ]
    }
  }

  /// Returns the fields to display for the proof of a membership change.
  ///
  /// The fields show the new members, the last sequence number of the old membership, and the
  /// signers and digest of the checkpoint at that sequence number.
  private func reconfigurationFields(_ proof: EpochProof) -> [MessageField] {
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

  /// Returns a field that shows a digest's short name, such as `A`, followed by its full
  /// hexadecimal value.
  func field(_ kind: MessageField.Kind, _ digest: Digest) -> MessageField {
    let name: String = name(of: digest)
    return MessageField(
      kind, "\(name) = \(Self.groupedDigits(digest.description))", briefValue: name)
  }

  /// Separates the digits into groups of sixteen.
  static func groupedDigits(_ digits: String) -> String {
    guard let end = digits.index(digits.startIndex, offsetBy: 16, limitedBy: digits.endIndex),
      end < digits.endIndex
    else { return digits }
    return String(digits[..<end]) + " " + groupedDigits(String(digits[end...]))
  }

  func label(_ n: SequenceNumber) -> String { usesTraceNotation ? n.description : n.label }
}
