package import PBFT
package import Simulation

/// How far one replica has come in the change to one view, and what it is waiting for.
package enum ViewChangeProgress: Hashable, Sendable {
  case crashed(since: Instant?)
  /// It has left for a higher view, or works in one.
  case beyond(View, isActive: Bool)
  case works(since: Instant?, leads: Bool)
  /// It is in a lower view, and holds `have` of the `need` VIEW-CHANGEs that it would join.
  case notAsked(View, isActive: Bool, have: Int, need: VoteRequirement)
  /// As the new primary: holds `have` of the `need` VIEW-CHANGEs, and lacks those of the others.
  case collects(have: Int, need: VoteRequirement)
  /// As the new primary with MACs: it holds enough VIEW-CHANGEs, but cannot use them yet.
  case obstructed(NewViewObstacle)
  /// With MACs: it holds the NEW-VIEW, but cannot verify the VIEW-CHANGEs of these replicas in it.
  case verifies([ReplicaID])
  /// Its wait for the NEW-VIEW has not begun, since it holds too few VIEW-CHANGEs.
  case waitsForOthers(have: Int, need: VoteRequirement)
  /// It waits for the NEW-VIEW, which stands so with it; nil: there is none yet.
  case waitsForNewView(DeliveryRecord?)
}

extension ViewChangeRecord {
  /// How far a replica has come in this view change.
  package func progress(of id: ReplicaID, in world: World) -> ViewChangeProgress {
    guard let own = world.pbft(id) else { return .waitsForNewView(nil) }
    let settings = world.settings(of: view)
    if world.isCrashed(id) { return .crashed(since: crashed[id.index]) }
    if own.view > view { return .beyond(own.view, isActive: own.isActive) }
    let unconfirmed: [ReplicaID] = own.unconfirmedViewChanges(for: view).map(\.replica)
    if !unconfirmed.isEmpty { return .verifies(unconfirmed.sorted()) }
    if own.view < view {
      // f + 1 VIEW-CHANGEs of others for higher views: join the smallest of them (§4.5.2).
      let higher = own.viewChanges.count { $0.replica != id && $0.view > own.view }
      return .notAsked(own.view, isActive: own.isActive, have: higher, need: settings.need(.join))
    }
    if own.isActive {
      return .works(since: entered[id.index]?.time, leads: own.isPrimary)
    }
    if let obstacle = own.newViewObstacle { return .obstructed(obstacle) }
    if own.isPrimary {
      return .collects(
        have: own.viewChanges.count { $0.view == view }, need: settings.need(.newView))
    }
    // The wait for the NEW-VIEW starts with 2f + 1 VIEW-CHANGEs for this view or higher ones (§4.5.2).
    let have = own.viewChanges.count { $0.view >= view }
    // What was kept back concerns it only where nothing else was made.
    let arrivals = newViews.filter { !$0.isKeptBack }.map { $0.arrival(at: id) }
    let newView =
      arrivals.last { $0.fate != .unsent }
      ?? newViews.map { $0.arrival(at: id) }.last { $0.fate != .unsent }
    let need = settings.need(.quorum)
    guard have >= need.now || newView != nil else {
      return .waitsForOthers(have: have, need: need)
    }
    return .waitsForNewView(newView)
  }

  /// The senders whose VIEW-CHANGEs a replica lacks, each with its delivery record; nil if it has
  /// not been sent.
  package func missingViewChanges(_ id: ReplicaID, in world: World) -> [(
    sender: ReplicaID, arrival: DeliveryRecord?
  )] {
    guard let own = world.pbft(id) else { return [] }
    let isPrimary = world.settings(of: view).primary(of: view) == id
    return world.settings(of: view).members.replicas.compactMap { sender in
      if sender == id { return nil }
      let held = own.viewChanges.first { $0.replica == sender }?.view
      // The new primary needs those for this view; for anybody else those for higher ones count too (§4.5.2).
      if let held, isPrimary ? held == view : held >= view { return nil }
      let arrivals = viewChanges.filter { $0.sender == sender }.map { $0.arrival(at: id) }
      let onItsWay = arrivals.first { $0.fate.arrives != nil }
      return (sender, onItsWay ?? arrivals.last { $0.fate != .unsent })
    }
  }

  /// The primary of this view.
  func newPrimary(in world: World) -> Replica? {
    world.pbft(world.settings(of: view).primary(of: view))
  }

  /// The replicas that have acknowledged a VIEW-CHANGE to the new primary, other than its author.
  package func acknowledgers(of viewChange: ViewChange, in world: World) -> [ReplicaID] {
    if let own = newPrimary(in: world), own.view < view || (own.view == view && !own.isActive) {
      return own.acknowledgers(of: viewChange)
    }
    return acknowledgements.filter {
      $0.digest == viewChange.digest && $0.replica != viewChange.replica
    }.map(\.replica).uniqued().sorted()
  }

  /// How many VIEW-CHANGE-ACKs the new primary needs for another replica's VIEW-CHANGE: 2f - 1.
  package func acknowledgementsNeeded(in world: World) -> Int {
    let step: Int = newViews.first?.step ?? world.step
    return rulesOff(at: step, in: world).contains(.viewChangeAck)
      ? 0 : max(0, world.settings(of: view).needs.quorum - 2)
  }

  /// What the new primary would compute O from at this moment.
  package func gathered(in world: World) -> [ViewChange] {
    let settings: Settings = world.settings(of: view)
    let members: [ViewChange] = heldByPrimary(in: world)
    let mine = members.filter { $0.replica == settings.primary(of: view) }.prefix(1)
    let others = members.filter { $0.replica != settings.primary(of: view) }
    if settings.usesMACs {
      let need: Int = acknowledgementsNeeded(in: world)
      return Array(mine) + others.filter { acknowledgers(of: $0, in: world).count >= need }
    }
    // V: the first 2f + 1 by arrival, the primary's own included (§4.4).
    return Array(mine) + others.prefix(max(settings.needs.newView - mine.count, 0))
  }

  /// The VIEW-CHANGEs that the new primary holds; where it has gone on, those that it had received.
  package func heldByPrimary(in world: World) -> [ViewChange] {
    guard let own = newPrimary(in: world) else { return [] }
    let primary: ReplicaID = own.id
    var members: [ViewChange]
    if own.view <= view, !world.isCrashed(primary) {
      members = own.viewChanges.filter { $0.view == view }
    } else {
      members =
        viewChanges.filter { $0.arrivals[primary.index].counts }
        .sorted { $0.arrivals[primary.index].step < $1.arrivals[primary.index].step }
        .map(\.content)
      if asked[primary.index] != nil {
        members += viewChanges.filter { $0.arrivals[primary.index].fate == .own }.map(\.content)
      }
    }
    return members
  }

  /// Whether a replica has entered the view alone: every other one that its NEW-VIEW has reached has refused it.
  package func isAlone(_ id: ReplicaID, in world: World) -> Bool {
    let others = world.settings(of: view).members.replicas.filter { $0 != id }
    let marks = others.flatMap { other in newViews.map { $0.arrival(at: other).fate.mark } }
    return others.allSatisfy { entered[$0.index] == nil } && marks.contains(.refused)
      && !marks.contains(.onItsWay)
  }
}
