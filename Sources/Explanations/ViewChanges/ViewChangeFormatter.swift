package import Evidence
internal import Language
package import PBFT
package import Simulation

/// Describes one view change as text: its overall progress, and the progress of each replica.
package struct ViewChangeFormatter: Sendable {
  let formatter: EventFormatter
  let world: World
  package let viewChangeRecord: ViewChangeRecord
  /// Whether the view change has begun.
  ///
  /// If it has not, the formatter shows a preview of it.
  package let hasBegun: Bool
  let symbols: Symbols
  let pendingTimers: [PendingTimer]
  /// The settings of the epoch (membership period) that the view belongs to.
  let settings: Settings

  /// The symbols that stand for "done", "refused" and "faulty" where space is short.
  package struct Symbols: Sendable {
    let done, refused, faulty: String

    package init(done: String, refused: String, faulty: String) {
      (self.done, self.refused, self.faulty) = (done, refused, faulty)
    }
  }

  package init(
    _ record: ViewChangeRecord, in world: World, hasBegun: Bool, _ formatter: EventFormatter,
    _ symbols: Symbols
  ) {
    (self.formatter, self.world, self.viewChangeRecord) = (formatter, world, record)
    (self.hasBegun, self.symbols) = (hasBegun, symbols)
    pendingTimers = world.pendingTimers
    settings = world.settings(of: record.view)
  }

  package var view: View { viewChangeRecord.view }
  /// The replicas that take part in the view change.
  package var members: [ReplicaID] { settings.members.replicas }
  package var primary: ReplicaID { settings.primary(of: view) }
  /// Returns two vote counts for a protocol step: the count that the paper requires, and the count
  /// required under the currently enabled rules.
  package func voteRequirement(_ step: VoteRequirement.Step) -> VoteRequirement {
    settings.voteRequirement(for: step)
  }
  package func isOff(_ rule: Rule) -> Bool { world.rulesOff.contains(rule) }
  /// The view's name for use in a sentence, such as `view 1`.
  package var viewName: String { "view \(view.name)" }

  package func spaceSeparatedNames(_ replicas: [ReplicaID]) -> String {
    replicas.map(\.description).joined(separator: " ")
  }

  /// Lists replicas, as in `R1, R2 and R3`.

  /// How this view's primary is chosen, as short text such as `1 mod 4`.
  package var primaryFormula: String {
    if view.epoch > 0 {
      // After a reconfiguration, the members take turns as primary in the order of a list, not by
      // replica number. The list starts with the replicas that were already members.
      return "position \(view.numberInEpoch % members.count + 1) in "
        + spaceSeparatedNames(settings.members.primaryOrder)
    }
    return settings.primaries == .inTurn
      ? "\(view.numberInEpoch) mod \(settings.members.cluster.replicaCount)" : "permuted order"
  }

  /// Summarises the progress of the view change in a sentence or two.
  ///
  /// If `withPrimary` is false, the text omits how many VIEW-CHANGEs the new primary holds.
  func progressSummary(byName: Bool = true, withPrimary: Bool = true) -> String {
    guard hasBegun else {
      return "No view change yet. \(timeoutExplanation)"
    }
    let memberIDs = members
    let replicasRequestingView = memberIDs.filter {
      viewChangeRecord.viewChangeStarts[$0.index] != nil
    }
    let replicasInView = memberIDs.filter {
      viewChangeRecord.viewChangeCompletions[$0.index] != nil
    }
    if let newView = viewChangeRecord.newViews.first {
      return newViewSummary(newView, replicasInView, byName)
    }
    let replicasInLaterViews = memberIDs.filter {
      viewChangeRecord.movesToLaterViews[$0.index] != nil
    }
    if let nextView = replicasInLaterViews.compactMap({
      viewChangeRecord.movesToLaterViews[$0.index]?.view
    }).min(),
      replicasInLaterViews.count >= settings.voteThresholds.weakQuorum
    {
      return
        "View \(view.name) never started, because \(primary) sent no NEW-VIEW. \(replicaNames(replicasInLaterViews, byName)) "
        + "\(agreeing("have", with: replicasInLaterViews.count)) moved on, first to view \(nextView.name)."
    }
    guard !replicasRequestingView.isEmpty else {
      return "A message names this view, but no replica following the protocol has requested it."
    }
    let joinThreshold = voteRequirement(.join)
    let viewChangeCountAtPrimary: Int =
      settings.usesMACs
      ? viewChangeRecord.viewChangesHeldByPrimary(in: world).count
      : viewChangeRecord.viewChangesForNewView(in: world).count
    let viewRequestClause =
      "\(replicaNames(replicasRequestingView, byName)) \(agreeing("have", with: replicasRequestingView.count)) requested \(viewName)"
    if replicasRequestingView.count < joinThreshold.effectiveCount {
      return isOff(.join)
        ? "\(viewRequestClause). No other replica joins, because rule join is disabled."
        : "\(viewRequestClause). Others join only when they have \(joinThreshold) VIEW-CHANGEs."
    }
    if !withPrimary { return "\(viewRequestClause)." }
    if case .cannotBuildNewView(let obstacle) = viewChangeRecord.progress(of: primary, in: world) {
      return "\(viewRequestClause). \(primary) \(describe(obstacle))."
    }
    let newViewQuorum = voteRequirement(.newView)
    if viewChangeCountAtPrimary >= newViewQuorum.effectiveCount {
      return
        "\(viewRequestClause). \(primary) has \(viewChangeCountAtPrimary) of \(newViewQuorum.effectiveCount) VIEW-CHANGEs but has sent no NEW-VIEW."
    }
    // Running replicas in an earlier view may still join.
    let canOthersJoin = world.pbftReplicas.contains { !world.isCrashed($0.id) && $0.view < view }
    let joinClause =
      canOthersJoin && !isOff(.join) ? ", enough for others to join (\(joinThreshold))" : ""
    return
      "\(viewRequestClause)\(joinClause). \(primary) has \(viewChangeCountAtPrimary) of the \(newViewQuorum.effectiveCount) VIEW-CHANGEs it needs."
  }

  /// Lists the replicas by name.
  ///
  /// If `byName` is false and there are four or more, returns a count such as `5 replicas` instead.
  private func replicaNames(_ ids: [ReplicaID], _ byName: Bool) -> String {
    byName ? ids.allNames : ids.names
  }

  private func newViewSummary(
    _ newView: TrackedMessage<NewView>, _ replicasInView: [ReplicaID], _ byName: Bool
  ) -> String {
    let sentCount = viewChangeRecord.newViews.count { !$0.isWithheld }
    guard sentCount > 0 else { return "\(primary) built a NEW-VIEW but withheld it." }
    let newViewsText: String = sentCount > 1 ? "\(sentCount) different NEW-VIEWs" : "NEW-VIEW"
    let replicasInViewText: String =
      replicasInView.isEmpty ? "No replica" : replicaNames(replicasInView, byName)
    var parts: [String] = [
      "\(newViewsText) sent" + (byName ? " at \(newView.time.roundedSecondsText) s" : "")
    ]
    let replicasNotInView = members.filter { !replicasInView.contains($0) }
    func replicas(withDelivery matches: (DeliveryStatus.Category) -> Bool) -> [ReplicaID] {
      replicasNotInView.filter { id in
        !world.isCrashed(id)
          && viewChangeRecord.newViews.contains {
            matches($0.deliveryRecord(at: id).status.category)
          }
      }
    }
    let awaitingDelivery = replicas { $0 == .inFlight }
    let rejectingReplicas = replicas { $0 == .rejected }
    let replicasReachedTooLate = replicas { $0 == .notNeeded }.filter {
      !rejectingReplicas.contains($0) && !awaitingDelivery.contains($0)
    }
    let verifyingReplicas: [ReplicaID] = replicasNotInView.filter {
      if case .verifyingViewChanges = viewChangeRecord.progress(of: $0, in: world) {
        true
      } else {
        false
      }
    }
    let replicasWithoutNewView = replicasNotInView.filter {
      !(awaitingDelivery + rejectingReplicas + replicasReachedTooLate + verifyingReplicas).contains(
        $0)
        && !world.isCrashed($0)
    }
    if !verifyingReplicas.isEmpty {
      parts.append(
        "not yet verified by \(replicaNames(verifyingReplicas, byName))")
    }
    if !awaitingDelivery.isEmpty {
      parts.append("in flight to \(replicaNames(awaitingDelivery, byName))")
    }
    if !rejectingReplicas.isEmpty {
      parts.append("rejected by \(replicaNames(rejectingReplicas, byName))")
    }
    if !replicasReachedTooLate.isEmpty {
      parts.append(
        "too late for \(replicaNames(replicasReachedTooLate, byName))")
    }
    if !replicasWithoutNewView.isEmpty {
      parts.append(
        "not received by \(replicaNames(replicasWithoutNewView, byName))")
    }
    return parts.joined(separator: ", ") + ". \(replicasInViewText) entered \(viewName)."
  }

  private var timeoutExplanation: String {
    let timeoutText = secondsText(settings.viewChangeTimeout)
    let timeoutOverridesText = world.timeoutOverrides.map { ", or \($0.text) at \($0.replica)" }
      .joined()
    return
      "A backup starts one when a request has waited for the timeout T = \(timeoutText)\(timeoutOverridesText) (section 4.4)."
  }

  /// Formats a duration, as in `2 s` or `2.50 s`.
  func secondsText(_ duration: Duration) -> String {
    duration.microseconds % 1_000_000 == 0
      ? "\(duration.microseconds / 1_000_000) s"
      : "\(Instant(microseconds: duration.microseconds).roundedSecondsText) s"
  }
}
