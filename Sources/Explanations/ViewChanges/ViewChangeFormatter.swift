package import Evidence
package import PBFT
package import Simulation

/// Describes the change to one view: its overall progress, and that of each replica.
package struct ViewChangeFormatter: Sendable {
  let formatter: EventFormatter
  let world: World
  package let viewChangeRecord: ViewChangeRecord
  /// Whether any replica has requested the view; if not, the formatter describes the next possible
  /// view change.
  package let hasBegun: Bool
  let marks: Symbols
  let pendingTimers: [PendingTimer]
  /// The settings of the epoch (membership period) that the view belongs to.
  let settings: Settings

  /// The symbols that replace words where space is short.
  package struct Symbols: Sendable {
    let done, refused, faulty: String

    package init(done: String, refused: String, faulty: String) {
      (self.done, self.refused, self.faulty) = (done, refused, faulty)
    }
  }

  package init(
    _ record: ViewChangeRecord, in world: World, hasBegun: Bool, _ formatter: EventFormatter,
    _ marks: Symbols
  ) {
    (self.formatter, self.world, self.viewChangeRecord) = (formatter, world, record)
    (self.hasBegun, self.marks) = (hasBegun, marks)
    pendingTimers = world.pendingTimers
    settings = world.settings(of: record.view)
  }

  package var view: View { viewChangeRecord.view }
  /// The replicas that take part in the view change.
  package var members: [ReplicaID] { settings.members.replicas }
  package var primary: ReplicaID { settings.primary(of: view) }
  /// Returns the number of votes that a protocol step requires, both in the paper and with the
  /// currently enabled rules.
  package func need(_ step: VoteRequirement.Step) -> VoteRequirement {
    settings.voteRequirement(for: step)
  }
  package func isOff(_ rule: Rule) -> Bool { world.rulesOff.contains(rule) }
  /// The view's name for use in a sentence, such as `view 1`.
  package var name: String { "view \(view.name)" }

  package func names(_ replicas: [ReplicaID]) -> String {
    replicas.map(\.description).joined(separator: " ")
  }

  /// Lists replicas, as in `R1, R2 and R3`.
  package func list(_ replicas: [ReplicaID]) -> String { EventFormatter.list(replicas) }

  /// The calculation that selects this view's primary, such as `1 mod 4`.
  package var primaryFormula: String {
    if view.epoch > 0 {
      // After a reconfiguration, the primary is not chosen by replica number. It is chosen by
      // position in a list that starts with the members kept from the previous configuration.
      return "position \(view.numberInEpoch % members.count + 1) in "
        + names(settings.members.leaders)
    }
    return settings.primaries == .inTurn
      ? "\(view.numberInEpoch) mod \(settings.members.cluster.replicaCount)" : "permuted order"
  }

  /// Summarises the progress of the view change in a sentence or two.
  ///
  /// If `withPrimary` is false, the new primary's VIEW-CHANGE count is omitted.
  func progressSummary(byName: Bool = true, withPrimary: Bool = true) -> String {
    guard hasBegun else {
      return "No view change yet. \(triggerExplanation)"
    }
    let ids = members
    let requesters = ids.filter { viewChangeRecord.initiations[$0.index] != nil }
    let entered = ids.filter { viewChangeRecord.viewEntries[$0.index] != nil }
    if let newView = viewChangeRecord.newViews.first {
      return newViewState(newView, entered, byName)
    }
    let movedOn = ids.filter { viewChangeRecord.departures[$0.index] != nil }
    if let next = movedOn.compactMap({ viewChangeRecord.departures[$0.index]?.view }).min(),
      movedOn.count >= settings.needs.weakQuorum
    {
      return
        "View \(view.name) never started, because \(primary) sent no NEW-VIEW. \(replicaNames(movedOn, byName, list)) "
        + "\(movedOn.count == 1 ? "has" : "have") moved on, first to view \(next.name)."
    }
    guard !requesters.isEmpty else {
      return "A message names this view, but no replica following the protocol has requested it."
    }
    let join = need(.join)
    let countAtPrimary: Int =
      settings.usesMACs
      ? viewChangeRecord.heldByPrimary(in: world).count
      : viewChangeRecord.provisionalViewChanges(in: world).count
    let requestedText =
      "\(replicaNames(requesters, byName, list)) \(requesters.count == 1 ? "has" : "have") requested \(name)"
    if requesters.count < join.effectiveCount {
      return isOff(.join)
        ? "\(requestedText). No other replica will join, because rule join is disabled."
        : "\(requestedText). Others join only when they have \(join) VIEW-CHANGEs."
    }
    if !withPrimary { return "\(requestedText)." }
    if case .obstructed(let obstacle) = viewChangeRecord.progress(of: primary, in: world) {
      return "\(requestedText). \(primary) \(describe(obstacle))."
    }
    let newView = need(.newView)
    if countAtPrimary >= newView.effectiveCount {
      return
        "\(requestedText). \(primary) has \(countAtPrimary) of \(newView.effectiveCount) VIEW-CHANGEs but has sent no NEW-VIEW."
    }
    // Running replicas in an earlier view may still join.
    let canOthersJoin = world.pbftReplicas.contains { !world.isCrashed($0.id) && $0.view < view }
    let effect =
      canOthersJoin && !isOff(.join) ? ", enough for others to join (\(join))" : ""
    return
      "\(requestedText)\(effect). \(primary) has \(countAtPrimary) of the \(newView.effectiveCount) VIEW-CHANGEs it needs."
  }

  /// Lists the replicas by name.
  ///
  /// If `byName` is false and there are four or more, returns a count such as `5 replicas` instead.
  private func replicaNames(
    _ ids: [ReplicaID], _ byName: Bool, _ names: ([ReplicaID]) -> String
  ) -> String {
    byName || ids.count < 4 ? names(ids) : "\(ids.count) replicas"
  }

  private func newViewState(
    _ newView: TrackedMessage<NewView>, _ entered: [ReplicaID], _ byName: Bool
  ) -> String {
    let sentCount = viewChangeRecord.newViews.count { !$0.isWithheld }
    guard sentCount > 0 else { return "\(primary) has built a NEW-VIEW but withholds it." }
    let versions: String = sentCount > 1 ? "\(sentCount) different NEW-VIEWs" : "NEW-VIEW"
    let inView: String = entered.isEmpty ? "No replica" : replicaNames(entered, byName, list)
    var parts: [String] = ["\(versions) sent" + (byName ? " at \(newView.time.rounded) s" : "")]
    let notEntered = members.filter { !entered.contains($0) }
    func replicas(withDelivery fits: (DeliveryStatus.Category) -> Bool) -> [ReplicaID] {
      notEntered.filter { id in
        !world.isCrashed(id)
          && viewChangeRecord.newViews.contains { fits($0.arrival(at: id).status.category) }
      }
    }
    let awaitingDelivery = replicas { $0 == .inFlight }
    let refusing = replicas { $0 == .rejected }
    let late = replicas { $0 == .late }.filter {
      !refusing.contains($0) && !awaitingDelivery.contains($0)
    }
    let verifying: [ReplicaID] = notEntered.filter {
      if case .verifyingViewChanges = viewChangeRecord.progress(of: $0, in: world) {
        true
      } else {
        false
      }
    }
    let missing = notEntered.filter {
      !(awaitingDelivery + refusing + late + verifying).contains($0) && !world.isCrashed($0)
    }
    if !verifying.isEmpty {
      parts.append("not yet verified by \(replicaNames(verifying, byName, names))")
    }
    if !awaitingDelivery.isEmpty {
      parts.append("in flight to \(replicaNames(awaitingDelivery, byName, names))")
    }
    if !refusing.isEmpty { parts.append("rejected by \(replicaNames(refusing, byName, names))") }
    if !late.isEmpty { parts.append("too late for \(replicaNames(late, byName, names))") }
    if !missing.isEmpty { parts.append("not received by \(replicaNames(missing, byName, names))") }
    return parts.joined(separator: ", ") + ". \(inView) entered \(name)."
  }

  private var triggerExplanation: String {
    let wait = seconds(settings.viewChangeTimeout)
    let overrides = world.timeoutOverrides.map { ", or \($0.text) at \($0.replica)" }.joined()
    return
      "A backup starts one when a request has waited for the timeout T = \(wait)\(overrides) (section 4.4)."
  }

  /// Formats a duration, as in `2 s` or `2.50 s`.
  func seconds(_ duration: Duration) -> String {
    duration.microseconds % 1_000_000 == 0
      ? "\(duration.microseconds / 1_000_000) s"
      : "\(Instant(microseconds: duration.microseconds).rounded) s"
  }
}
