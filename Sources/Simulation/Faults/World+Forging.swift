internal import PBFT

/// The `forge` command, with which a faulty replica fabricates a message.
extension World {
  /// Builds the message that `forgery` describes, or returns an error if the message cannot be
  /// forged.
  func forgedMessage(_ forgery: Forgery) -> Result<Message, CommandError> {
    do throws(CommandError) {
      return .success(try message(of: forgery))
    } catch {
      return .failure(error)
    }
  }

  private func message(of forgery: Forgery) throws(CommandError) -> Message {
    if usesNonPBFTProtocol { return try crashTolerantMessage(forgery) }
    let forger = replicas[forgery.from.index]
    let claimedSender = forgery.claim ?? forger.id
    let key = forger.signer
    switch forgery.content {
    case .request(let request): return .request(try sentRequest(request))
    case .prePrepare(let view, let n, let digest):
      let (digest, batch) = try resolve(digest)
      return .prePrepare(
        PrePrepare(view: view, sequence: n, digest: digest, replica: claimedSender, by: key), batch)
    case .prepare(let view, let n, let digest):
      return .prepare(
        Prepare(
          view: view, sequence: n, digest: try resolve(digest).digest, replica: claimedSender,
          by: key))
    case .commit(let view, let n, let digest):
      return .commit(
        Commit(
          view: view, sequence: n, digest: try resolve(digest).digest, replica: claimedSender,
          by: key))
    case .checkpoint(let n, let digest):
      return .checkpoint(
        Checkpoint(
          sequence: n, digest: try resolve(digest).digest, replica: claimedSender,
          in: forger.members(at: n).epoch,
          by: forger.state.memberships.contains { $0.since == n } ? key.usingSignatures : key))
    case .reply(let view, let request, let result):
      let lastWriteSequence: SequenceNumber? = forgedReplyVersion(of: request, for: result)
      return .reply(
        Reply(
          lastWriteSequence == nil ? .committed : .read, view: view, timestamp: request.timestamp,
          client: request.client, replica: claimedSender, result: result,
          version: lastWriteSequence ?? .zero,
          by: key)
      )
    case .viewChange(let view, let checkpoint, let prepared) where settings.usesMACs:
      let claims: Claims = try forgedViewChangeSets(checkpoint, prepared, of: forger)
      return .viewChange(ViewChange(view: view, claims: claims, replica: claimedSender, by: key))
    case .viewChange(let view, let checkpoint, let claims):
      let stableProof = try checkpoint.map { claim throws(CommandError) in
        try forgedCheckpointProof(claim, by: forger)
      }
      return .viewChange(
        try forgedViewChange(
          view, stableProof ?? forger.stableProof, claims, of: forger, in: claimedSender))
    case .newView(let view, let senders, let omitsPrePrepares):
      return .newView(
        try forgedNewView(view, senders, omitsPrePrepares, of: forger, in: claimedSender))
    case .status(let view):
      return .status(
        Status(
          view: view, isActive: true, lowWatermark: forger.lowWatermark,
          lastExecuted: forger.lastExecuted,
          lacks: [], periods: 0, replica: claimedSender, by: key))
    case .fetch(let n, let digest):
      return .fetch(Fetch(.batch(n, try resolve(digest).digest), replica: claimedSender, by: key))
    case .data(let n, let digest):
      return .data(
        DataMessage(
          .batch(n, try resolve(digest).digest), .batch(.null), replica: claimedSender, by: key))
    case .dataState(let n):
      // Use the digest that the recipient requested, because the recipient ignores a state with any
      // other digest.
      guard case .replica(let recipient) = forgery.to,
        let transfer = replicas[recipient.index].transfer, transfer.sequence == n
      else {
        throw CommandError(
          "\(forgery.to) is not fetching the state at \(n.label)",
          help: "a replica fetches a state only after it falls behind a checkpoint")
      }
      var bogusSnapshot = Snapshot()
      _ = bogusSnapshot.store.execute(.put(key: "bogus", value: "state"))
      return .data(
        DataMessage(
          .state(n, transfer.digest), .state(bogusSnapshot), replica: claimedSender, by: key))
    case .epoch(let epoch, let members, let signers):
      return .epoch(
        Epoch(
          epoch, proofs: [try forgedEpochProof(of: epoch, members, signers, by: forger)],
          sender: .replica(claimedSender), by: key))
    case .decided(let n, let digest):
      guard settings.forwardsDecisions else {
        throw CommandError(
          "this cluster sends no DECIDED messages",
          help: "they are used with auth=macs, reads=fast or replies=quorum")
      }
      return .decided(
        Decided(
          sequence: n, batch: try batchForDecidedMessage(digest), replica: claimedSender,
          in: forger.view.epoch,
          by: key))
    case .told(let kind, _) where Message.Kind.all(under: settings).contains(kind):
      throw CommandError(
        "\(kind.rawValue) cannot be forged", help: "use `alter` or `duplicate` on one that was sent"
      )
    case .told(let kind, _): throw Self.unknownMessageError(kind, in: settings.protocol)
    }
  }

  /// Returns the `version` field for a forged reply to a read-only request.
  ///
  /// The version is the sequence number of the last write. The client counts replies together only
  /// if their versions are equal. The forger therefore copies the version from another reply with
  /// the same result, or uses zero if there is none.
  ///
  /// Returns nil if the client is not waiting for this read-only request.
  private func forgedReplyVersion(of name: RequestName, for result: String) -> SequenceNumber? {
    guard name.client.index < clients.count, clients[name.client.index].isReading,
      clients[name.client.index].outstandingRequest?.timestamp == name.timestamp
    else { return nil }
    let inFlightReplies: [Reply] = inFlight.compactMap {
      if case .reply(let reply) = $0.message, reply.client == name.client { reply } else { nil }
    }
    return (clients[name.client.index].replies + inFlightReplies).first {
      $0.timestamp == name.timestamp
        && $0.result == ($0.isDigest ? Reply.digest(of: result) : result)
    }?.version ?? .zero
  }

  /// Returns the batch that `name` refers to, or throws if its requests are unknown.
  ///
  /// The batch goes into a forged or altered DECIDED message. Replicas use such messages to forward
  /// committed requests.
  func batchForDecidedMessage(_ name: DigestName) throws(CommandError) -> Batch {
    guard let batch = try resolve(name).batch else {
      throw CommandError(
        "a DECIDED contains its requests, and none are known for this digest",
        help: "name a request, such as `alice/1`, or `null`")
    }
    return batch
  }

  /// Builds the contents of a forged VIEW-CHANGE for a cluster that uses MACs.
  ///
  /// The set C (checkpoints) holds `checkpoint`, or by default the forger's stable checkpoint. The
  /// sets P (prepared) and Q (pre-prepared) both hold the entries in `prepared`.
  private func forgedViewChangeSets(
    _ checkpoint: Forgery.ClaimedCheckpoint?, _ prepared: [Forgery.ClaimedProof], of forger: Replica
  ) throws(CommandError) -> Claims {
    var claims: Claims = forger.claims.withOnlyStableCheckpoint
    if let checkpoint {
      guard checkpoint.signers.isEmpty else {
        throw CommandError(
          "with MACs, a VIEW-CHANGE contains no CHECKPOINTs of other replicas",
          help: "remove `from …`")
      }
      claims = claims.withStableCheckpoint(
        at: checkpoint.sequence, try stateDigest(checkpoint.digest))
    }
    let entries: [Claims.Entry] = try prepared.map { claim throws(CommandError) in
      Claims.Entry(claim.sequence, try resolve(claim.digest).digest, in: claim.view)
    }
    return claims.with(prepared: entries, prePrepared: entries)
  }

  /// Returns the state digest for the checkpoint in a forged VIEW-CHANGE.
  ///
  /// The name `bogus` stands for the digest of a fixed fake state. A replica with the `bogus-state`
  /// fault sends that same state.
  private func stateDigest(_ name: DigestName) throws(CommandError) -> Digest {
    name == .bogus ? BogusState.digest : try resolve(name).digest
  }

  /// Forges a proof that the cluster's membership changed to `members` at the forger's last stable
  /// checkpoint.
  ///
  /// The proof has a CHECKPOINT for each replica in `signers`. Faulty replicas sign their own
  /// CHECKPOINTs, and the forger signs the other CHECKPOINTs.
  private func forgedEpochProof(
    of epoch: Int, _ members: [ReplicaID], _ signers: [ReplicaID], by forger: Replica
  ) throws(CommandError) -> EpochProof {
    for replica in members + signers { try check(.replica(replica)) }
    guard epoch > 0, Set(members).count == members.count, !members.isEmpty else {
      throw CommandError(
        "the epoch number or member list of epoch \(epoch) is invalid",
        help: "use epoch 1 or higher and list at least one member, without duplicates")
    }
    let membership = Membership(epoch: epoch, since: forger.stableProof.sequence, leading: members)
    let serviceDigest =
      forger.ownCheckpoints.first?.snapshot.serviceDigest ?? Snapshot().serviceDigest
    let digest = Snapshot.digest(of: serviceDigest, [membership])
    return EpochProof(
      members: membership, service: serviceDigest,
      checkpoints: signers.map { signer in
        Checkpoint(
          sequence: membership.since, digest: digest, replica: signer, in: epoch - 1,
          by: (isFaulty(signer) ? replicas[signer.index].signer : forger.signer).usingSignatures)
      })
  }

  /// Forges the proof of a stable checkpoint.
  ///
  /// All of its CHECKPOINTs are signed with the forger's key, whichever sender they name.
  private func forgedCheckpointProof(
    _ claim: Forgery.ClaimedCheckpoint, by forger: Replica
  ) throws(CommandError) -> StableProof {
    let digest: Digest = try stateDigest(claim.digest)
    for signer in claim.signers { try check(.replica(signer)) }
    let signers = claim.signers.isEmpty ? forger.settings.members.replicas : claim.signers
    return .forged(claim.sequence, digest, from: signers, by: forger.signer)
  }

  /// Forges a VIEW-CHANGE with the checkpoint proof `stable` and a made-up prepared certificate for
  /// each entry of `claims`.
  ///
  /// The forger signs the message and those certificates with its own key.
  private func forgedViewChange(
    _ view: View, _ stable: StableProof, _ claims: [Forgery.ClaimedProof], of forger: Replica,
    in claimedSender: ReplicaID
  ) throws(CommandError) -> ViewChange {
    var proofs: [PreparedProof] = []
    for claim in claims {
      guard claim.view >= View(0) else {
        throw CommandError(
          "a prepared certificate cannot be for view \(claim.view.name)", help: "views start at 0")
      }
      let digest = try resolve(claim.digest).digest
      let members = forger.settings.members
      let primary = members.primary(of: claim.view)
      let backups = members.replicas.filter { $0 != primary }.prefix(
        settings.voteThresholds.prepares)
      proofs.append(
        PreparedProof(
          prePrepare: PrePrepare(
            view: claim.view, sequence: claim.sequence, digest: digest, replica: primary,
            by: forger.signer),
          prepares: backups.map {
            Prepare(
              view: claim.view, sequence: claim.sequence, digest: digest, replica: $0,
              by: forger.signer)
          }))
    }
    return ViewChange(
      view: view, stable: stable, prepared: proofs, replica: claimedSender, by: forger.signer)
  }

  /// Forges a NEW-VIEW whose V holds the VIEW-CHANGEs of the listed replicas.
  ///
  /// The forger creates its own VIEW-CHANGE if needed, and must have received the others.
  private func forgedNewView(
    _ view: View, _ senders: [ReplicaID], _ omitsPrePrepares: Bool, of forger: Replica,
    in claimedSender: ReplicaID
  ) throws(CommandError) -> NewView {
    var viewChanges: [ViewChange] = []
    for sender in senders {
      // Also search the forger's last NEW-VIEW, because entering a view removes that view's
      // messages from `forger.viewChanges`.
      let receivedViewChanges = forger.viewChanges + (forger.newView?.viewChanges ?? [])
      if let viewChange = receivedViewChanges.first(where: {
        $0.replica == sender && $0.view == view
      }) {
        viewChanges.append(viewChange)
      } else if sender == forger.id, settings.usesMACs {
        let claims: Claims = forger.claims.with(prepared: [])
        viewChanges.append(
          ViewChange(view: view, claims: claims, replica: sender, by: forger.signer))
      } else if sender == forger.id {
        viewChanges.append(
          ViewChange(
            view: view, stable: forger.stableProof, prepared: [], replica: sender, by: forger.signer
          ))
      } else {
        throw CommandError(
          "\(forger.id) has no VIEW-CHANGE from \(sender) for view \(view.name)",
          help: "use `run` until that message arrives")
      }
    }
    let reproposedEntries = omitsPrePrepares ? [] : forger.reproposals(from: viewChanges) ?? []
    return NewView(
      view: view, viewChanges: viewChanges,
      prePrepares: reproposedEntries.map {
        PrePrepare(
          view: view, sequence: $0.sequence, digest: $0.digest, replica: claimedSender,
          by: forger.signer)
      }, replica: claimedSender, by: forger.signer)
  }

  /// Returns the digest that a name such as `alice/1` refers to, and its batch if that is known.
  func resolve(_ name: DigestName) throws(CommandError) -> (digest: Digest, batch: Batch?) {
    switch name {
    case .null: return (Batch.null.digest, .null)
    case .bogus: return (Digest.bogus, nil)
    case .letter(let index):
      guard index >= 0, index < requestLabels.count else {
        throw CommandError(
          "no request has this letter yet",
          help:
            "a request gets its letter when it is first proposed, so use a name such as `alice/1`")
      }
      let digest = requestLabels[index]
      return (digest, allReplicas.batch(with: digest))
    case .requests(let names):
      var requests: [Request] = []
      for name in names { requests.append(try sentRequest(name)) }
      let batch = Batch(requests)
      return (batch.digest, batch)
    }
  }

  /// Returns the client request with this name, or throws if it has not been sent.
  func sentRequest(_ name: RequestName) throws(CommandError) -> Request {
    try check(.client(name.client))
    let sentRequests = runRecord.requests[name.client.index]
    let index = name.timestamp.number - 1
    if index >= 0, index < sentRequests.count { return sentRequests[index] }
    throw CommandError(
      "there is no request \(name) yet",
      help: "send one with `request \(name.client) …`")
  }
}
