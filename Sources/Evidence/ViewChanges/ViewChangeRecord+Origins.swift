package import PBFT
package import Simulation

/// Distinguishes a replica's genuine VIEW-CHANGE from forged or altered ones.
extension ViewChangeRecord {
  package enum Origin: Hashable, Sendable {
    /// The replica created the VIEW-CHANGE when it left its view.
    case replica(Initiation)
    /// The replica runs twice, and its second copy (the twin) sent the VIEW-CHANGE.
    ///
    /// A twin changes view independently, so this is not a forgery.
    case twin
    /// The VIEW-CHANGE is not from its stated sender, or misreports that sender's state.
    case forged
    /// The VIEW-CHANGE merely omits part of the replica's genuine VIEW-CHANGE.
    case altered
  }

  package func origin(of message: TrackedMessage<ViewChange>, in world: World) -> Origin {
    guard message.content.isFromClaimedSender else { return .forged }
    let hasTwin: Bool =
      initiatedByTwin.contains(message.sender) || world.twin(of: message.sender) != nil
    guard let initiation = initiations[message.sender.index], initiation.step <= message.step else {
      return hasTwin ? .twin : .forged
    }
    let genuineVersions: [ViewChange] = genuineViewChanges.filter { $0.replica == message.sender }
    guard world.isFaulty(message.sender), !genuineVersions.isEmpty,
      !genuineVersions.contains(where: { $0.digest == message.content.digest })
    else { return .replica(initiation) }
    if hasTwin { return .twin }
    return genuineVersions.contains(where: message.content.claimsNoMore) ? .altered : .forged
  }
}

extension ViewChange {
  fileprivate func claimsNoMore(than other: ViewChange) -> Bool {
    guard let claims, let otherClaims = other.claims else {
      return stable == other.stable && prepared.allSatisfy { other.prepared.contains($0) }
    }
    return claims.low == otherClaims.low
      && claims.checkpoints.allSatisfy { otherClaims.checkpoints.contains($0) }
      && claims.prepared.allSatisfy { otherClaims.prepared.contains($0) }
      && claims.prePrepared.allSatisfy { otherClaims.prePrepared.contains($0) }
  }
}
