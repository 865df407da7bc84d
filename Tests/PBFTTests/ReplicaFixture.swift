import PBFT

/// Builds keys, messages and certificates for tests of a single replica.
struct ReplicaFixture {
  var settings = Settings(checkpointInterval: 2, logSize: 4, assignAhead: 4)
  var signatureScheme = Scheme.ideal

  func signingKey(_ replica: Int) -> Signer {
    Signer(owner: .replica(ReplicaID(replica)), seed: 1, scheme: signatureScheme)
  }

  func signingKey(ofClient client: Int) -> Signer {
    Signer(owner: .client(ClientID(client)), seed: 1, scheme: signatureScheme)
  }

  func replica(_ number: Int) -> Replica {
    Replica(ReplicaID(number), settings: settings, signer: signingKey(number))
  }

  func request(_ client: Int, _ timestamp: Int = 1, by signer: Signer? = nil) -> Request {
    Request(
      .append(key: "x", value: "\(client)\(timestamp)"), timestamp: Timestamp(timestamp),
      client: ClientID(client), by: signer ?? signingKey(ofClient: client))
  }

  /// A batch with one request from client 0.
  var batchA: Batch { Batch([request(0)]) }
  /// A batch with one request from client 1.
  var batchB: Batch { Batch([request(1)]) }
  /// A batch with one request from client 2.
  var batchC: Batch { Batch([request(2)]) }

  func prePrepare(
    _ view: Int, _ n: Int, _ digest: Digest, from replica: Int? = nil, by signer: Signer? = nil
  ) -> PrePrepare {
    let replica = replica ?? view % settings.cluster.replicaCount
    return PrePrepare(
      view: View(view), sequence: SequenceNumber(n), digest: digest, replica: ReplicaID(replica),
      by: signer ?? signingKey(replica))
  }

  func prepare(
    _ view: Int, _ n: Int, _ digest: Digest, from replica: Int, by signer: Signer? = nil
  ) -> Prepare {
    Prepare(
      view: View(view), sequence: SequenceNumber(n), digest: digest, replica: ReplicaID(replica),
      by: signer ?? signingKey(replica % 13))
  }

  func commit(_ view: Int, _ n: Int, _ digest: Digest, from replica: Int) -> Commit {
    Commit(
      view: View(view), sequence: SequenceNumber(n), digest: digest, replica: ReplicaID(replica),
      by: signingKey(replica))
  }

  func checkpoint(
    _ n: Int, _ digest: Digest, from replica: Int, by signer: Signer? = nil
  ) -> Checkpoint {
    Checkpoint(
      sequence: SequenceNumber(n), digest: digest, replica: ReplicaID(replica),
      by: signer ?? signingKey(replica))
  }

  func preparedProof(_ view: Int, _ n: Int, _ batch: Batch, from backups: [Int]) -> PreparedProof {
    PreparedProof(
      prePrepare: prePrepare(view, n, batch.digest),
      prepares: backups.map { prepare(view, n, batch.digest, from: $0) })
  }

  /// Returns a stable-checkpoint certificate for the empty state at sequence number `n`.
  func stableProof(_ n: Int, from replicas: [Int] = [0, 1, 2]) -> StableProof {
    let digest = Snapshot().digest
    return StableProof(
      sequence: SequenceNumber(n), digest: digest,
      checkpoints: replicas.map { checkpoint(n, digest, from: $0) })
  }

  func viewChange(
    _ view: Int, from replica: Int, _ prepared: [PreparedProof] = [],
    stable: StableProof = .initial, by signer: Signer? = nil
  ) -> ViewChange {
    ViewChange(
      view: View(view), stable: stable, prepared: prepared, replica: ReplicaID(replica),
      by: signer ?? signingKey(replica))
  }

  func newView(
    _ view: Int, _ viewChanges: [ViewChange], _ prePrepares: [PrePrepare] = [],
    from replica: Int? = nil
  ) -> NewView {
    let replica = replica ?? view % settings.cluster.replicaCount
    return NewView(
      view: View(view), viewChanges: viewChanges, prePrepares: prePrepares,
      replica: ReplicaID(replica), by: signingKey(replica))
  }
}

extension Replica {
  /// Delivers a message as if sent directly by its author, and returns the replica's verdict on it.
  @discardableResult
  mutating func deliver(_ message: Message) -> RuleResult? {
    guard
      case .observed(.judged(let result))? = step(.receive(message, link: message.author)).first
    else {
      return nil
    }
    return result
  }
}
