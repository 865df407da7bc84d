internal import Evidence
package import PBFT
internal import Simulation

/// The same where there is little room.
extension ViewChangeFormatter {
  /// The standing with the timer, the longest way to say it first.
  package func combined(_ id: ReplicaID) -> [String] {
    let timers = [timer(id), shortTimer(id)]
    let standings = [sentence(id), shortSentence(id)]
    return standings.flatMap { standing in
      timers.map { $0.isEmpty ? standing : "\(standing); \($0)" }
    } + [shortSentence(id), word(id)]
  }

  private func shortSentence(_ id: ReplicaID) -> String {
    switch viewChangeRecord.progress(of: id, in: world) {
    case .crashed(let since): "crashed" + (since.map { " at \($0.rounded) s" } ?? "")
    case .beyond(let view, let isActive):
      isActive ? "in view \(view.name)" : "changing to view \(view.name)"
    case .works(let since, let leads):
      (leads ? "primary of \(name)" : "\(verdict(id))in \(name)")
        + (since.map { " since \($0.rounded) s" } ?? "")
    case .notAsked(let lower, let isActive, let have, let need):
      "still \(isActive ? "in" : "changing to") view \(lower.name)"
        + (have > 0 ? ", has \(have) of \(need) VIEW-CHANGEs" : "")
    case .collects(let have, let need): "has \(have) of \(need.now) VIEW-CHANGEs"
    case .obstructed(let obstacle): formatter.predicate(obstacle)
    case .verifies(let authors): "cannot verify \(possessive(authors)) in the NEW-VIEW"
    case .waitsForOthers(let have, let need): "has \(have) of \(need.now) VIEW-CHANGEs"
    case .waitsForNewView(let arrival):
      switch arrival?.fate {
      case .judged(let finding) where finding.verdict == .refused:
        "\(marks.refused) rejected NEW-VIEW (\(finding.rule.name))"
      case .onItsWay(let arrives): "NEW-VIEW arrives at \(arrives.rounded) s"
      default: "waits for the NEW-VIEW"
      }
    }
  }

  /// A word or two.
  package func word(_ id: ReplicaID) -> String {
    let timer = timerDeadline(id).map { " timer \($0.rounded)" } ?? ""
    switch viewChangeRecord.progress(of: id, in: world) {
    case .crashed: return "crashed"
    case .beyond(let view, _): return "\(view)\(timer)"
    case .works(_, let leads): return (leads ? "primary" : marks.done) + timer
    case .notAsked(let lower, _, _, _): return "\(lower)\(timer)"
    case .collects(let have, let need), .waitsForOthers(let have, let need):
      return "\(have)/\(need.now)\(timer)"
    case .obstructed(.acknowledgements(let have, let need)):
      return "\(have)/\(need) acknowledged\(timer)"
    case .obstructed(.missingBody): return "fetching\(timer)"
    case .obstructed: return "undecided\(timer)"
    case .verifies: return "NEW-VIEW unverified\(timer)"
    case .waitsForNewView(let arrival):
      switch arrival?.fate {
      case .judged(let finding) where finding.verdict == .refused:
        return "\(marks.refused) NEW-VIEW\(timer)"
      case .onItsWay(let arrives):
        return "NEW-VIEW \(marks.onItsWay) \(arrives.rounded)\(timer)"
      default: return "no NEW-VIEW\(timer)"
      }
    }
  }
}
