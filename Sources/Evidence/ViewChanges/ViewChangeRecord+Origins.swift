package import PBFT
package import Simulation

/// Distinguishes a replica's genuine VIEW-CHANGE from forged or altered ones.
extension ViewChangeRecord {
  package enum Origin: Hashable, Sendable {
    /// The replica created the VIEW-CHANGE when it left its view.
    case replica(Initiation)
    /// The replica's twin (second instance) sent the VIEW-CHANGE; a twin changes view
    /// independently, so this is no forgery.
    case twin
    /// The VIEW-CHANGE makes a false claim about the replica that it names.
    case forged
    /// The VIEW-CHANGE merely omits part of the replica's genuine VIEW-CHANGE.
    case altered
  }

  package func origin(of sent: TrackedMessage<ViewChange>, in world: World) -> Origin {
    guard sent.content.isOfAuthor else { return .forged }
    let hasTwin: Bool = askedByTwin.contains(sent.sender) || world.twin(of: sent.sender) != nil
    guard let initiation = asked[sent.sender.index], initiation.step <= sent.step else {
      return hasTwin ? .twin : .forged
    }
    let own: [ViewChange] = genuine.filter { $0.replica == sent.sender }
    guard world.isFaulty(sent.sender), !own.isEmpty,
      !own.contains(where: { $0.digest == sent.content.digest })
    else { return .replica(initiation) }
    if hasTwin { return .twin }
    return own.contains(where: sent.content.claimsNoMore) ? .altered : .forged
  }
}

extension ViewChange {
  fileprivate func claimsNoMore(than other: ViewChange) -> Bool {
    guard let claims, let others = other.claims else {
      return stable == other.stable && prepared.allSatisfy { other.prepared.contains($0) }
    }
    return claims.low == others.low
      && claims.checkpoints.allSatisfy { others.checkpoints.contains($0) }
      && claims.prepared.allSatisfy { others.prepared.contains($0) }
      && claims.prePrepared.allSatisfy { others.prePrepared.contains($0) }
  }
}
