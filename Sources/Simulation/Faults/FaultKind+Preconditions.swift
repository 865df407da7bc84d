public import PBFT

extension FaultKind {
  /// Returns an error if the replica cannot be given this fault.
  ///
  /// A backup may be given a fault that affects only primaries. The fault then starts when that
  /// backup becomes the primary; see `deferralReason(for:in:)`.
  public func validationError(for replica: ReplicaID, in world: World) -> CommandError? {
    if let error = validationError(under: world.settings) { return error }
    if world.isCrashed(replica) {
      return CommandError("\(replica) has crashed", help: "run `restart \(replica)` first")
    }
    if world.activeFaults(of: replica).contains(where: { $0.behaviour == .silence }) {
      return CommandError(
        "\(replica) is silent and sends no messages",
        help: "run `honest \(replica)` first")
    }
    return nil
  }

  /// Returns an error if this fault does not fit the cluster's authentication mode.
  private func validationError(under settings: Settings) -> CommandError? {
    if needsMACs, !settings.usesMACs { return .needsMACs(keyword) }
    guard self == .inventProofs, settings.usesMACs else { return nil }
    return CommandError(
      "with MACs, a VIEW-CHANGE contains no certificates to forge",
      help: "use `invent-prepared` for a false claim")
  }

  /// Explains why the fault does not take effect at once, and when it will.
  ///
  /// Returns nil if the fault can start immediately, or if the replica does not run PBFT.
  public func deferralReason(for replica: ReplicaID, in world: World) -> String? {
    world.pbftReplica(replica).flatMap(deferralReason(for:))
  }

  /// Explains why the fault cannot start yet, for example because the replica is not the primary.
  ///
  /// Returns nil if the fault can start immediately.
  func deferralReason(for replica: Replica) -> String? {
    let id: ReplicaID = replica.id
    guard let nextViewAsPrimary = replica.nextViewAsPrimary else {
      return role == .replica
        ? nil : "the fault starts once \(id) has joined the cluster and is the primary"
    }
    switch role {
    case .primary where !replica.isPrimary:
      return "\(id) is a backup in view \(replica.view.name), so the fault starts when "
        + "\(id) becomes the primary in view \(nextViewAsPrimary.name)"
    case .newPrimary where !(replica.isPrimary && !replica.isActive):
      return "the fault starts when \(id) becomes the primary of a new view (view "
        + "\(nextViewAsPrimary.name) at the earliest)"
    case .replica where self == .usurp && replica.isPrimary:
      return "\(id) is the primary of view \(replica.view.name), so the fault starts when "
        + "\(id) is a backup again"
    default: return nil
    }
  }
}

extension CommandError {
  /// The error for a fault that exists only with MACs.
  static func needsMACs(_ fault: String) -> CommandError {
    CommandError(
      "\(fault) needs MACs, but this cluster uses signatures",
      help: "`world auth=macs` starts a cluster with MACs")
  }
}

extension Replica {
  /// Returns the first view, from `first` onwards, in which this replica is the primary; nil if it
  /// is not a member.
  fileprivate func firstViewAsPrimary(from first: View) -> View? {
    var view = first
    for _ in settings.members.replicas {
      if settings.primary(of: view) == id { return view }
      view = view.next
    }
    return nil
  }

  /// The next view in which this replica will be the primary, not counting the current view; nil if
  /// the replica is not a member.
  var nextViewAsPrimary: View? {
    firstViewAsPrimary(from: view.next)
  }
}

extension FaultSpecification {
  /// Returns an error if the replica cannot be given this fault as specified.
  func validationError(for replica: ReplicaID, in world: World) -> CommandError? {
    kind.validationError(for: replica, in: world)
      ?? world.corruptibleReplica(replica).validationError(for: self)
  }

  /// Returns an error if the fault's options are invalid for this PBFT replica.
  ///
  /// For example, the fault may be limited to views that the replica has already left.
  func validationError(for replica: Replica) -> CommandError? {
    let id: ReplicaID = replica.id
    if let error = parameterError(for: replica) { return error }
    if let views = target.views, let error = viewRangeError(replica, views) { return error }
    if let sequences = target.sequences {
      guard affectsSequencedMessages else {
        return CommandError(
          "\(kind.keyword) affects messages that have no sequence number", help: "remove `n …`")
      }
      if sequences.upperBound <= replica.lowWatermark {
        return CommandError(
          "\(sequences.upperBound.label) is at or below the low watermark (h = "
            + "\(replica.lowWatermark.number)), so \(id) sends no more messages for it",
          help: "use \(replica.lowWatermark.next) or higher")
      }
    }
    if let recipients = target.recipients, !recipients.contains(where: canAffect) {
      return CommandError(
        "\(recipients[0]) receives none of the messages that \(kind.keyword) affects",
        help: affectsOnlyReplies ? "name a client" : "name a replica")
    }
    return nil
  }

  private func parameterError(for replica: Replica) -> CommandError? {
    switch (kind, parameter) {
    case (.askForView, .view(let view)) where view <= replica.view:
      CommandError(
        "\(replica.id) is already in view \(replica.view.name), so a VIEW-CHANGE for view "
          + "\(view.name) would be ignored", help: "use view \(replica.view.next.name) or higher")
    case (.forgeSender, .replica(replica.id)):
      CommandError("\(replica.id) cannot impersonate itself", help: "name another replica")
    case (.slow, .time(let delay)) where delay > .seconds(3_600):
      CommandError(
        "the delay cannot exceed one hour",
        help: "use `withhold PRE-PREPARE` to stop proposals altogether")
    case (.repeatVotes, .count(let count)) where !FaultKind.repeatCountRange.contains(count):
      CommandError("the count \(count) is out of range", help: "give \(kind.parameterHelp)")
    default: nil
    }
  }

  /// Returns an error if the fault cannot take effect in any of `views`.
  ///
  /// For example, the views are already over, or the fault needs a primary and the replica is a
  /// backup in all of them.
  private func viewRangeError(_ replica: Replica, _ views: ClosedRange<View>) -> CommandError? {
    if kind == .askForView {
      guard case .view(let view) = parameter, !views.contains(view) else { return nil }
      return CommandError(
        "view \(view.name) is outside the given range of views", help: "remove `v …`")
    }
    guard views.upperBound >= replica.view else {
      return CommandError(
        "\(replica.id) is already in view \(replica.view.name) and cannot return to an earlier view",
        help: "use view \(replica.view.name) or higher")
    }
    guard let nextViewAsPrimary = replica.nextViewAsPrimary else {
      return kind.role == .replica
        ? nil
        : CommandError(
          "\(replica.id) is not a member, so it is not the primary of any view",
          help: "remove `v …`")
    }
    let earliestViewAsPrimary = replica.isPrimary ? replica.view : nextViewAsPrimary
    let firstEligibleView =
      kind.role == .newPrimary && (replica.isActive || earliestViewAsPrimary == View(0))
      ? nextViewAsPrimary : earliestViewAsPrimary
    guard kind.role != .replica, kind != .wrongView,
      max(firstEligibleView, views.lowerBound) > views.upperBound
        || !replica.isPrimaryOfAnyView(
          in: max(replica.view, views.lowerBound)...views.upperBound, from: firstEligibleView)
    else { return nil }
    return CommandError(
      "this fault needs a primary, and \(replica.id) is not the primary of any of the given views",
      help: "\(replica.id) is the primary of view \(firstEligibleView.name)")
  }

  /// Whether the messages that this fault changes carry a sequence number.
  private var affectsSequencedMessages: Bool {
    switch (kind, parameter) {
    case (.withhold, .message(let kind)):
      switch kind {
      case .prePrepare, .prepare, .commit, .checkpoint, .fetch, .data, .prepareOk, .accept,
        .accepted, .decided:
        true
      default: false
      }
    case (.lieToClients, _), (.askForView, _), (.hideProofs, _), (.inventProofs, _),
      (.inventCheckpoint, _), (.twoFaced, _),
      (.omitInNewView, _), (.twoNewViews, _), (.thinNewView, _), (.byHand, _), (.inventPrepared, _),
      (.inventPrePrepared, _), (.privateViewChange, _), (.inventViewChanges, _):
      false
    default: true
    }
  }

  private var affectsOnlyReplies: Bool {
    kind == .lieToClients || (kind == .withhold && parameter == .message(.reply))
  }

  private func canAffect(_ recipient: Principal) -> Bool {
    switch recipient {
    case .client: affectsOnlyReplies || kind == .forgeSender || kind == .badMAC
    case .replica: !affectsOnlyReplies
    }
  }
}

extension Replica {
  /// Returns whether this replica is the primary of any view in `views`, ignoring views before
  /// `earliestView`.
  fileprivate func isPrimaryOfAnyView(in views: ClosedRange<View>, from earliestView: View) -> Bool
  {
    firstViewAsPrimary(from: max(earliestView, views.lowerBound)).map(views.contains) ?? false
  }
}
