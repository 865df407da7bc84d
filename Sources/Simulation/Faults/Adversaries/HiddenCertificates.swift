internal import PBFT

/// An adversary that hides its prepared certificates by sending VIEW-CHANGEs with an empty P.
///
/// With MACs, the adversary also omits its pre-prepared requests (Q) and its unstable checkpoints,
/// to avoid confirming other replicas' claims.
struct HiddenCertificates: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let viewChange = replica.ownViewChange(in: message) else { return nil }
    let strippedViewChange: ViewChange =
      viewChange.claims.map {
        viewChange.replacingClaims($0.withOnlyStableCheckpoint, by: replica.signer)
      }
      ?? viewChange.withoutPreparedCertificates(by: replica.signer)
    return .viewChange(strippedViewChange)
  }
}

extension ViewChange {
  /// Returns a copy of this VIEW-CHANGE with an empty P.
  func withoutPreparedCertificates(by signer: Signer) -> ViewChange {
    if let claims { return replacingClaims(claims.with(prepared: []), by: signer) }
    return ViewChange(view: view, stable: stableProof, prepared: [], replica: replica, by: signer)
  }
}
