internal import Evidence
package import PBFT
internal import Simulation

/// Where each replica stands with the change, and what it waits for.
extension ViewChangeSpeaker {
  /// Where it stands, and what it waits for.
  package func sentence(_ id: ReplicaID) -> String {
    switch story.standing(of: id, in: world) {
    case .crashed(let since):
      return "is crashed" + (since.map { " since \($0.rounded) s" } ?? "")
    case .beyond(let view, let isActive):
      return isActive
        ? "has gone on, and works in view \(view.name)"
        : "has gone on, and asks for view \(view.name)"
    case .works(let since, let leads):
      let when = since.map { " since \($0.rounded) s" } ?? ""
      if leads {
        if !story.newViews.isEmpty, story.newViews.allSatisfy(\.isKeptBack) {
          return "has made the NEW-VIEW, keeps it back, and is alone in \(name)\(when)"
        }
        return story.isAlone(id, in: world)
          ? "has sent the NEW-VIEW, which nobody has taken, and is alone in \(name)\(when)"
          : "has sent the NEW-VIEW, and leads \(name)\(when)"
      }
      if let accepted = story.newViews.first(where: { $0.arrival(at: id).counts }) {
        let what =
          !story.isChecked(at: accepted.arrival(at: id).step, in: world)
          ? "believed the NEW-VIEW: the rule that checks it was off"
          : "computed O again from V: the same"
        return "\(what); works in \(name)\(when)"
      }
      return "works in \(name)\(when)"
    case .notAsked(let lower, let isActive, let have, let need):
      guard world.settings(of: lower).members.contains(id) else {
        return "joins, and has not arrived in epoch \(view.epoch)"
      }
      let leads = world.settings(of: lower).primary(of: lower) == id
      let place =
        isActive
        ? "\(leads ? "leads" : "works in") view \(lower.name)"
        : "is still changing to view \(lower.name)"
      let joins = isOff(.join) ? "VIEW-CHANGEs of others, and joins nobody" : "that it would join"
      let weak = have > 0 ? ", and holds \(have) of the \(need) \(joins)" : ""
      return "\(place), has not asked\(weak)"
    case .collects(let have, let need):
      guard have < need.now else {
        return "holds \(have) of \(need.now) and sends no NEW-VIEW\(misbehaving(id))"
      }
      return
        "holds \(have) of \(need.threshold) VIEW-CHANGEs, and waits for \(missing(id, need.now - have))"
    case .waitsForOthers(let have, let need):
      return
        "has asked, holds \(have) of \(need.threshold), and waits for \(missing(id, need.now - have))"
    case .waitsForNewView(let arrival): return "has asked, and \(awaiting(arrival, id))"
    }
  }

  /// What it made of O, in short.
  func verdict(_ id: ReplicaID) -> String {
    guard let accepted = story.newViews.first(where: { $0.arrival(at: id).counts }) else {
      return ""
    }
    if story.isChecked(at: accepted.arrival(at: id).step, in: world) {
      return "\(marks.done) the same O, "
    }
    // A replica that does not compute O again may have received another one.
    return story.derivation(of: accepted, in: world).isRight
      ? "O unchecked, " : "\(marks.refused) believed a wrong O, "
  }

  private func misbehaving(_ id: ReplicaID) -> String {
    world.misbehaviour(of: id) == nil ? "" : ": it misbehaves"
  }

  /// Whose VIEW-CHANGEs it lacks, and where each is, those that will arrive first; of which so many are enough.
  private func missing(_ id: ReplicaID, _ count: Int) -> String {
    let lacks = story.lacks(id, in: world).map { lack -> (due: Instant?, text: String) in
      if let arrives = lack.arrival?.fate.arrives {
        return (arrives, "\(lack.sender)'s (arrives at \(arrives.rounded) s)")
      }
      return (nil, "\(lack.sender)'s (\(whereabouts(of: lack.sender, lack.arrival?.fate)))")
    }
    let coming = lacks.filter { $0.due != nil }.sorted {
      ($0.due ?? .start, $0.text) < ($1.due ?? .start, $1.text)
    }
    let texts = (coming + lacks.filter { $0.due == nil }).map(\.text)
    if count == 1 { return texts.joined(separator: " or ") }
    return (texts.count > count ? "\(count) of these: " : "") + texts.joined(separator: ", ")
  }

  /// Why a VIEW-CHANGE is not there, in a word or two.
  private func whereabouts(of sender: ReplicaID, _ fate: CopyFate?) -> String {
    switch fate?.mark {
    case .held: return "held"
    case .lost, .withheld: return "lost"
    case .refused: return "refused"
    default:
      let replica = world.summary(of: sender)
      if world.isCrashed(sender) { return "crashed" }
      if replica.view > view { return "gone on" }
      return replica.view == view ? "not sent to it" : "not asked"
    }
  }

  private func awaiting(_ arrival: Arrival?, _ id: ReplicaID) -> String {
    switch arrival?.fate {
    case .judged(let finding) where finding.verdict == .refused:
      return "has refused the NEW-VIEW at \(arrival?.time.rounded ?? "") s: "
        + speaker.sentence(finding)
    case .onItsWay(let arrives):
      return "waits for the NEW-VIEW, which arrives at \(arrives.rounded) s"
    case .held: return "waits for the NEW-VIEW, which is held on its way"
    case .lost(.withheld): return "waits for the NEW-VIEW, which \(primary) keeps back"
    case .lost: return "waits for the NEW-VIEW, whose copy was lost"
    default:
      if world.isCrashed(primary) {
        return "waits for the NEW-VIEW of \(primary), which is crashed"
      }
      return
        "waits for the NEW-VIEW, which \(primary) has not sent\(story.newViews.isEmpty ? "" : " it")"
    }
  }
}
