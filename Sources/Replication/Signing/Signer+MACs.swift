/// A signer that authenticates messages with MACs instead of signatures (§5.2).
extension Signer {
  /// The same signer, sharing an initial key with each of these replicas but itself.
  ///
  /// A signer that already uses MACs keeps its keys.
  package func usingMACs(for replicas: [ReplicaID]) -> Signer {
    guard authenticator.isEmpty else { return self }
    var signer: Signer = self
    for replica in replicas where .replica(replica) != owner {
      signer.authenticator = signer.authenticator.using(key: 0, for: replica)
    }
    return signer
  }

  /// The same signer, with the session keys that another signer of its owner has agreed on.
  package func continuing(_ other: Signer) -> Signer {
    var signer: Signer = self
    signer.authenticator = other.authenticator
    signer.keyCounter = other.keyCounter
    return signer
  }

  /// The same signer, making a MAC for one receiver only; a signature is unaffected.
  package func addressing(_ receiver: ReplicaID) -> Signer {
    authenticator.isEmpty ? self : making(authenticator.restricted(to: receiver))
  }

  /// The same signer, making digital signatures.
  package var signing: Signer { making(.none) }

  /// The same signer, making exactly these entries.
  package func making(_ authenticator: Authenticator) -> Signer {
    var signer: Signer = self
    signer.authenticator = authenticator
    return signer
  }

  /// Uses the key that a receiver announced in its NEW-KEY with this counter.
  package mutating func useKey(_ counter: Int, for receiver: ReplicaID) {
    authenticator = authenticator.using(key: counter, for: receiver)
  }

  /// The number of the key that others must use for messages to its owner.
  package var currentKeyNumber: Int { keyCounter % Authenticator.keyCount }
}
