package import Evidence
package import PBFT
package import Simulation

/// Tells how one view comes about: how far the change to it has come, and where each replica stands.
package struct ViewChangeSpeaker: Sendable {
  let speaker: Speaker
  let world: World
  package let story: ViewStory
  /// Whether a replica has asked for the view; otherwise it is the view that would come next.
  package let hasBegun: Bool
  let marks: Marks
  let alarms: [Alarm]
  /// Those of the view's epoch.
  let settings: Settings

  /// What stands for a word where there is little room.
  package struct Marks: Sendable {
    let done, refused, onItsWay, faulty: String

    package init(done: String, refused: String, onItsWay: String, faulty: String) {
      (self.done, self.refused) = (done, refused)
      (self.onItsWay, self.faulty) = (onItsWay, faulty)
    }
  }

  package init(
    _ story: ViewStory, in world: World, hasBegun: Bool, _ speaker: Speaker, _ marks: Marks
  ) {
    (self.speaker, self.world, self.story) = (speaker, world, story)
    (self.hasBegun, self.marks) = (hasBegun, marks)
    alarms = world.alarms
    settings = world.settings(of: story.view)
  }

  package var view: View { story.view }
  /// Those who are to agree on the view.
  package var members: [ReplicaID] { settings.members.replicas }
  package var primary: ReplicaID { settings.primary(of: view) }
  /// What a step takes: the paper's number, and another where a rule is off.
  package func need(_ step: Need.Step) -> Need { settings.need(step) }
  package func isOff(_ rule: Rule) -> Bool { world.rulesOff.contains(rule) }
  /// The view as it is said in a sentence.
  package var name: String { "view \(view.name)" }

  package func names(_ replicas: [ReplicaID]) -> String {
    replicas.map(\.description).joined(separator: " ")
  }

  /// `R1, R2 and R3`.
  package func list(_ replicas: [ReplicaID]) -> String { Speaker.list(replicas) }

  /// How the primary follows from the view.
  package var order: String {
    if view.epoch > 0 {
      // Who leads is not the one with that number: those who stay come first.
      return "number \(view.place % members.count + 1) of "
        + names(settings.members.leaders)
    }
    return settings.primaries == .inTurn
      ? "\(view.place) mod \(settings.members.cluster.replicaCount)" : "permuted order"
  }

  /// How far the change has come, in a sentence or two.
  package func states(byName: Bool = true) -> String {
    guard hasBegun else {
      return "Nobody has asked for it. \(reasonToAsk)"
    }
    let ids = members
    let asked = ids.filter { story.asked[$0.index] != nil }
    let entered = ids.filter { story.entered[$0.index] != nil }
    if let newView = story.newViews.first {
      return newViewState(newView, entered, byName)
    }
    let gone = ids.filter { story.movedOn[$0.index] != nil }
    if let next = gone.compactMap({ story.movedOn[$0.index]?.view }).min(),
      gone.count >= settings.needs.weak
    {
      return "It never began: \(primary) sent no NEW-VIEW. \(replicaNames(gone, byName, list)) "
        + "\(gone.count == 1 ? "has" : "have") gone on, first to view \(next.name)."
    }
    guard let first = asked.first else {
      return "No replica has asked for this view by its own rules; only a message names it."
    }
    let join = need(.join)
    let held = story.gathered(in: world).count
    let told =
      "\(replicaNames(asked, byName, list)) \(asked.count == 1 ? "has" : "have") asked for \(name)"
    if asked.count < join.now {
      return
        "\(told): \(first == asked.last ? "one alone moves nobody" : "too few to move others"). "
        + (isOff(.join) ? "Nobody joins them: join is off." : "With \(join) the others join.")
    }
    let newView = need(.newView)
    if held >= newView.now {
      return "\(told). \(primary) holds \(held) of \(newView.now), and has sent no NEW-VIEW."
    }
    // Those who work below the view may still join.
    let others = world.pbftReplicas.contains { !world.isCrashed($0.id) && $0.view < view }
    let effect = others && !isOff(.join) ? ": \(join) are enough for the others to join" : ""
    return "\(told)\(effect). \(primary) holds \(held) of \(newView.threshold)."
  }

  /// By name, or where that is too long by number.
  private func replicaNames(
    _ ids: [ReplicaID], _ byName: Bool, _ names: ([ReplicaID]) -> String
  ) -> String {
    byName || ids.count < 4 ? names(ids) : "\(ids.count) replicas"
  }

  private func newViewState(
    _ newView: Sent<NewView>, _ entered: [ReplicaID], _ byName: Bool
  ) -> String {
    let sent = story.newViews.count { !$0.isKeptBack }
    guard sent > 0 else { return "\(primary) has made a NEW-VIEW, and keeps it back." }
    var parts = ["NEW-VIEW sent at \(newView.time.rounded) s"]
    if sent > 1 { parts[0] += ", \(sent) different ones" }
    parts.append(
      entered.isEmpty ? "entered by nobody" : "entered by \(replicaNames(entered, byName, names))")
    let others = members.filter { !entered.contains($0) }
    func those(_ fits: (CopyFate.Mark) -> Bool) -> [ReplicaID] {
      others.filter { id in
        !world.isCrashed(id) && story.newViews.contains { fits($0.arrival(at: id).fate.mark) }
      }
    }
    let coming = those { $0 == .onItsWay }
    let refusing = those { $0 == .refused }
    let late = those { $0 == .late }.filter { !refusing.contains($0) && !coming.contains($0) }
    let missing = others.filter {
      !coming.contains($0) && !refusing.contains($0) && !late.contains($0) && !world.isCrashed($0)
    }
    if !coming.isEmpty { parts.append("on its way to \(replicaNames(coming, byName, names))") }
    if !refusing.isEmpty { parts.append("refused by \(replicaNames(refusing, byName, names))") }
    if !late.isEmpty { parts.append("too late for \(replicaNames(late, byName, names))") }
    if !missing.isEmpty { parts.append("has not reached \(replicaNames(missing, byName, names))") }
    return parts.joined(separator: "; ") + "."
  }

  private var reasonToAsk: String {
    let wait = seconds(settings.viewChangeTimeout)
    let others = world.ownTimeouts.map { ", at \($0.replica) \($0.text)" }.joined()
    return
      "A backup does when a request that it has received has waited for T = \(wait)\(others) (4.4)."
  }

  /// `2 s`, `2.50 s`.
  func seconds(_ duration: Duration) -> String {
    duration.microseconds % 1_000_000 == 0
      ? "\(duration.microseconds / 1_000_000) s"
      : "\(Instant(microseconds: duration.microseconds).rounded) s"
  }
}
