package import PBFT
package import Simulation

/// Distinguishes a replica's genuine VIEW-CHANGE from forged or altered ones.
extension ViewChangeRecord {
  package enum Origin: Hashable, Sendable {
    /// The replica created the VIEW-CHANGE when it left its view.
    case replica(ViewChangeStart)
    /// The VIEW-CHANGE is attributed to the replica's twin, a second running copy with the same
    /// identity.
    ///
    /// A twin changes view independently, so the message does not count as a forgery.
    case twin
    /// The VIEW-CHANGE is not from its stated sender, or misreports that sender's state.
    case forged
    /// The message is the replica's genuine VIEW-CHANGE with some of its contents removed.
    case altered
  }

  package func origin(of message: TrackedMessage<ViewChange>, in world: World) -> Origin {
    guard message.content.isFromClaimedSender else { return .forged }
    let hasTwin: Bool =
      replicasWithSecondCopyInView.contains(message.sender) || world.twin(of: message.sender) != nil
    guard let viewChangeStart = viewChangeStarts[message.sender.index],
      viewChangeStart.step <= message.step
    else {
      return hasTwin ? .twin : .forged
    }
    let genuineVersions: [ViewChange] = untamperedViewChanges.filter {
      $0.replica == message.sender
    }
    guard world.isFaulty(message.sender), !genuineVersions.isEmpty,
      !genuineVersions.contains(where: { $0.digest == message.content.digest })
    else { return .replica(viewChangeStart) }
    if hasTwin { return .twin }
    return genuineVersions.contains(where: message.content.isSubset) ? .altered : .forged
  }
}

extension ViewChange {
  /// Returns whether this VIEW-CHANGE has the same stable checkpoint as `other` and reports nothing
  /// that `other` does not.
  fileprivate func isSubset(of other: ViewChange) -> Bool {
    // When MACs replace signatures, a VIEW-CHANGE carries no proofs. Instead, its `claims` list the
    // sender's checkpoints and its prepared and pre-prepared requests.
    guard let claims, let otherClaims = other.claims else {
      return stableProof == other.stableProof && prepared.allSatisfy { other.prepared.contains($0) }
    }
    return claims.low == otherClaims.low
      && claims.checkpoints.allSatisfy { otherClaims.checkpoints.contains($0) }
      && claims.prepared.allSatisfy { otherClaims.prepared.contains($0) }
      && claims.prePrepared.allSatisfy { otherClaims.prePrepared.contains($0) }
  }
}
