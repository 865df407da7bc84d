internal import Evidence
package import PBFT
internal import Simulation

/// Descriptions of each replica's progress in a view change.
extension ViewChangeFormatter {
  /// Describes a replica's progress and what it is waiting for, as a verb phrase to follow its
  /// name.
  package func sentence(_ id: ReplicaID) -> String {
    switch viewChangeRecord.progress(of: id, in: world) {
    case .crashed(let since):
      return "crashed" + (since.map { " at \($0.rounded) s" } ?? "")
    case .beyond(let view, let isActive):
      return isActive
        ? "has moved on to view \(view.name)"
        : "has started a further view change, to view \(view.name)"
    case .works(let since, let leads):
      let when = since.map { " at \($0.rounded) s" } ?? ""
      if leads {
        if !viewChangeRecord.newViews.isEmpty, viewChangeRecord.newViews.allSatisfy(\.isKeptBack) {
          return "entered \(name) alone\(when) and withholds the NEW-VIEW"
        }
        return viewChangeRecord.isAlone(id, in: world)
          ? "entered \(name) alone\(when), and no backup has accepted its NEW-VIEW"
          : "sent the NEW-VIEW and became the primary of \(name)\(when)"
      }
      if let accepted = viewChangeRecord.newViews.first(where: { $0.arrival(at: id).counts }) {
        let what =
          !viewChangeRecord.isChecked(at: accepted.arrival(at: id).step, in: world)
          ? "accepted \(viewChangeRecord.derivation(of: accepted, in: world).isRight ? "the" : "a wrong") NEW-VIEW unchecked (the rule was disabled)"
          : "verified O against V"
        return "\(what) and entered \(name)\(when)"
      }
      return "entered \(name)\(when)"
    case .notAsked(let lower, let isActive, let have, let need):
      guard world.settings(of: lower).members.contains(id) else {
        return "is a new member and has not reached epoch \(view.epoch) yet"
      }
      let leads = world.settings(of: lower).primary(of: lower) == id
      let place =
        isActive
        ? "\(leads ? "is the primary of" : "is a backup in") view \(lower.name)"
        : "is still changing to view \(lower.name)"
      guard have > 0 else { return hasBegun ? "\(place) and has not requested \(name)" : place }
      return isOff(.join)
        ? "\(place) and has \(have) of \(need) VIEW-CHANGEs, but rule join is disabled"
        : "\(place) and has \(have) of the \(need.now) VIEW-CHANGEs needed to join"
    case .collects(let have, let need):
      guard have < need.now else {
        return "has \(have) of \(need.now) VIEW-CHANGEs but sends no NEW-VIEW\(misbehaving(id))"
      }
      return
        "has \(have) of \(need.now) VIEW-CHANGEs and waits for \(missing(id, need.now - have))"
    case .obstructed(let obstacle):
      let isShort: Bool =
        switch obstacle {
        case .checkpoint, .undecided: !viewChangeRecord.missingViewChanges(id, in: world).isEmpty
        case .acknowledgements, .missingBody: false
        }
      return formatter.predicate(obstacle)
        + (isShort ? " and waits for the VIEW-CHANGE of \(missing(id, 1))" : "")
    case .verifies(let authors):
      return "cannot verify \(possessive(authors)) in the NEW-VIEW and waits for VIEW-CHANGE-ACKs"
    case .waitsForOthers(let have, let need):
      return
        "has \(have) of \(need.now) VIEW-CHANGEs and waits for \(missing(id, need.now - have))"
    case .waitsForNewView(let arrival): return awaiting(arrival, id)
    }
  }

  private func misbehaving(_ id: ReplicaID) -> String {
    world.misbehaviour(of: id) == nil ? "" : " because it is faulty"
  }

  /// Lists the senders whose VIEW-CHANGE a replica is missing, with each message's status and the
  /// earliest arrivals first.
  ///
  /// `count` is how many more the replica needs.
  private func missing(_ id: ReplicaID, _ count: Int) -> String {
    let lacks = viewChangeRecord.missingViewChanges(id, in: world).map {
      lack -> (due: Instant?, text: String) in
      if let arrives = lack.arrival?.fate.arrives {
        return (arrives, "\(lack.sender) (arrives at \(arrives.rounded) s)")
      }
      return (nil, "\(lack.sender) (\(whereabouts(of: lack.sender, lack.arrival?.fate)))")
    }
    let coming = lacks.filter { $0.due != nil }.sorted {
      ($0.due ?? .start, $0.text) < ($1.due ?? .start, $1.text)
    }
    let texts = (coming + lacks.filter { $0.due == nil }).map(\.text)
    if count == 1 { return texts.joined(separator: " or ") }
    return (texts.count > count ? "\(count) more, from " : "") + texts.joined(separator: ", ")
  }

  /// Explains in a few words why a sender's VIEW-CHANGE has not been counted.
  private func whereabouts(of sender: ReplicaID, _ fate: DeliveryStatus?) -> String {
    switch fate?.mark {
    case .held: return "held back"
    case .lost, .withheld: return "lost"
    case .refused: return "rejected"
    default:
      let replica = world.summary(of: sender)
      if world.isCrashed(sender) { return "crashed" }
      if replica.view > view { return "in a later view" }
      return replica.view == view ? "not sent here" : "not sent yet"
    }
  }

  private func awaiting(_ arrival: DeliveryRecord?, _ id: ReplicaID) -> String {
    switch arrival?.fate {
    case .judged(let finding) where finding.verdict == .refused:
      return "rejected the NEW-VIEW at \(arrival?.time.rounded ?? "") s: "
        + formatter.sentence(finding)
    case .onItsWay(let arrives):
      return "waits for the NEW-VIEW, which arrives at \(arrives.rounded) s"
    case .held: return "waits for the NEW-VIEW, which is held back"
    case .lost(.withheld): return "waits for the NEW-VIEW, which \(primary) withholds"
    case .lost: return "waits for the NEW-VIEW, which was lost"
    default:
      if world.isCrashed(primary) {
        return "waits for the NEW-VIEW from \(primary), which has crashed"
      }
      return
        "waits for the NEW-VIEW, which \(primary) has not sent\(viewChangeRecord.newViews.isEmpty ? "" : " to \(id)")"
    }
  }
}
