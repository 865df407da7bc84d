internal import PBFT
internal import Simulation

/// Explains why a view change with MACs is stalled although enough VIEW-CHANGEs have arrived (TOCS
/// 2002, §4.5).
extension WaitAnalyser {
  /// Explains why the new primary has not sent its NEW-VIEW.
  mutating func whyNoNewView(_ obstacle: NewViewObstacle, at primary: Replica) -> Reason {
    let fact: Reason.Fact = .newViewWaits(primary.id, primary.view, obstacle)
    if case .missingBody(let n, _) = obstacle {
      return Reason(fact, [whereIsBatch(n, for: primary)])
    }
    // For every other obstacle, the primary is waiting for another acknowledged VIEW-CHANGE.
    let usable: [ViewChange] = primary.acknowledgedViewChanges
    var causes: [Reason] = []
    for held in primary.viewChanges where held.view == primary.view && !usable.contains(held) {
      let fact: Reason.Fact = .acknowledgements(
        of: held.replica, at: primary.id, have: primary.acknowledgers(of: held).count,
        need: primary.acknowledgementsNeeded)
      causes.append(Reason(fact, whyNotAcknowledged(held, at: primary)))
    }
    causes += whyNoViewChanges(primary.view, at: primary)
    return Reason(fact, causes.isEmpty ? [suspicion(of: primary.id)] : causes)
  }

  /// Explains each VIEW-CHANGE-ACK that the new primary is missing for `viewChange`.
  private mutating func whyNotAcknowledged(_ viewChange: ViewChange, at primary: Replica)
    -> [Reason]
  {
    let author: Replica = replica(viewChange.replica)
    let excluded: [ReplicaID] = primary.acknowledgers(of: viewChange) + [author.id, primary.id]
    var causes: [Reason] = []
    for other in members where !excluded.contains(other.id) {
      let received: [ViewChange] = other.verifiedViewChanges.filter { $0.replica == author.id }
      let held: ViewChange? = received.first { $0.view == viewChange.view } ?? received.last
      causes.append(
        missing(
          .viewChangeAck, from: .replica(other.id), to: .replica(primary.id),
          isSent: held?.digest == viewChange.digest, where: { Self.acknowledges($0, viewChange) },
          unsent: { analyser in
            guard other.view <= viewChange.view, held?.view ?? View(-1) <= viewChange.view else {
              let ahead: Replica = other.view > viewChange.view ? other : author
              return Reason(
                .elsewhere(ahead.id, ahead.view, isActive: ahead.isActive),
                [analyser.suspicion(of: primary.id)])
            }
            return analyser.missing(
              .viewChange, from: .replica(author.id), to: .replica(other.id), isSent: true,
              .viewChange(viewChange), where: { $0.view == viewChange.view },
              unsent: { $0.down(author.id) })
          }))
    }
    return causes.uniqued()
  }

  private static func acknowledges(_ message: Message, _ viewChange: ViewChange) -> Bool {
    if case .viewChangeAck(let ack) = message { ack.digest == viewChange.digest } else { false }
  }

  /// Explains why a backup cannot yet accept its buffered NEW-VIEW for `view`; nil if it has none.
  func whyUnconfirmed(_ view: View, at own: Replica) -> Reason? {
    guard let named = own.unconfirmedViewChanges(for: view).first else { return nil }
    let to: Principal = .replica(own.id)
    let primary: ReplicaID = own.settings.primary(of: view)
    let coming: [Envelope] = inFlight.filter {
      $0.to == to && Self.acknowledges($0.message, named)
    }
    var causes: [Reason] =
      misbehaving(named.replica, in: .viewChange) + misbehaving(primary, in: .newView)
    causes +=
      coming.isEmpty
      ? running.filter { $0.id != own.id && $0.id != primary }.map {
        fault(.viewChangeAck, .replica($0.id), to) ?? repair(to, .replica($0.id))
      }
      : coming.map(travelling)
    if let timer = timer(to, .viewChange), coming.isEmpty { causes.append(timer) }
    return Reason(
      .unconfirmed(
        own.id, view, author: named.replica, have: own.acknowledgers(of: named).count,
        need: own.settings.needs.weak - 1), causes.uniqued())
  }
}
