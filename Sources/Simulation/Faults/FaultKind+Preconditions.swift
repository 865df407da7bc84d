public import PBFT

extension FaultKind {
  /// Returns an error if the replica cannot be given this fault.
  ///
  /// A backup may be given a primary's fault, because it leads a later view;
  /// `deferralReason(for:in:)` reports that case.
  public func obstacle(for replica: ReplicaID, in world: World) -> CommandError? {
    if let refusal = obstacle(under: world.settings) { return refusal }
    if world.isCrashed(replica) {
      return CommandError("\(replica) has crashed", help: "run `restart \(replica)` first")
    }
    if world.activeFaults(of: replica).contains(where: { $0.order == .silence }) {
      return CommandError(
        "\(replica) is silent and sends no messages",
        help: "run `honest \(replica)` first")
    }
    return nil
  }

  /// Returns an error if this fault does not fit the cluster's authentication mode.
  private func obstacle(under settings: Settings) -> CommandError? {
    if needsMACs, !settings.usesMACs { return .needsMACs(word) }
    guard self == .inventProofs, settings.usesMACs else { return nil }
    return CommandError(
      "with MACs, a VIEW-CHANGE contains no certificates to forge",
      help: "use `invent-prepared` for a false claim")
  }

  /// Explains why the fault does not take effect at once, and when it will; returns nil if it can
  /// start immediately.
  public func delay(for replica: ReplicaID, in world: World) -> String? {
    world.pbft(replica).flatMap(delay(for:))
  }

  /// Explains why the fault starts only later at a PBFT replica; returns nil if it can start
  /// immediately.
  func delay(for own: Replica) -> String? {
    let replica: ReplicaID = own.id
    guard let led = own.nextLed else {
      return role == .replica
        ? nil : "the fault starts once \(replica) has joined the cluster and is the primary"
    }
    switch role {
    case .primary where !own.isPrimary:
      return "\(replica) is a backup in view \(own.view.name), so the fault starts when "
        + "\(replica) becomes the primary in view \(led.name)"
    case .newPrimary where !(own.isPrimary && !own.isActive):
      return "the fault starts when \(replica) becomes the primary of a new view (view "
        + "\(led.name) at the earliest)"
    case .replica where self == .usurp && own.isPrimary:
      return "\(replica) is the primary of view \(own.view.name), so the fault starts when "
        + "\(replica) is a backup again"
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
  fileprivate func nextLed(from first: View) -> View? {
    var view = first
    for _ in settings.members.replicas {
      if settings.primary(of: view) == id { return view }
      view = view.next
    }
    return nil
  }

  /// The next view after the current one in which this replica is the primary.
  var nextLed: View? {
    nextLed(from: view.next)
  }
}

extension FaultSpecification {
  /// Returns an error if the fault's kind, parameter or target is impossible for the replica.
  func obstacle(for replica: ReplicaID, in world: World) -> CommandError? {
    kind.obstacle(for: replica, in: world) ?? world.adversaryHost(replica).obstacle(to: self)
  }

  /// Returns an error if the fault's parameter or target is impossible for a PBFT replica.
  func obstacle(for own: Replica) -> CommandError? {
    let replica: ReplicaID = own.id
    if let refusal = parameterObstacle(for: own) { return refusal }
    if let views = target.views, let refusal = obstacle(own, views) { return refusal }
    if let numbers = target.numbers {
      guard concernsNumbers else {
        return CommandError(
          "\(kind.word) affects messages that have no sequence number", help: "remove `n …`")
      }
      if numbers.upperBound <= own.low {
        return CommandError(
          "\(numbers.upperBound.label) is at or below the low watermark (h = "
            + "\(own.low.number)), so \(replica) sends no more messages for it",
          help: "use \(own.low.next) or higher")
      }
    }
    if let recipients = target.recipients, !recipients.contains(where: reaches) {
      return CommandError(
        "\(recipients[0]) receives none of the messages that \(kind.word) affects",
        help: isForClients ? "name a client" : "name a replica")
    }
    return nil
  }

  private func parameterObstacle(for own: Replica) -> CommandError? {
    switch (kind, parameter) {
    case (.askForView, .view(let view)) where view <= own.view:
      CommandError(
        "\(own.id) is already in view \(own.view.name), so a VIEW-CHANGE for view "
          + "\(view.name) would be ignored", help: "use view \(own.view.next.name) or higher")
    case (.forgeSender, .replica(own.id)):
      CommandError("\(own.id) cannot impersonate itself", help: "name another replica")
    case (.slow, .time(let pause)) where pause > .seconds(3_600):
      CommandError(
        "the delay cannot exceed one hour",
        help: "use `withhold PRE-PREPARE` to stop proposals altogether")
    case (.repeatVotes, .count(let count)) where !FaultKind.counts.contains(count):
      CommandError("the count \(count) is out of range", help: "give \(kind.parameterHelp)")
    default: nil
    }
  }

  /// Returns an error if the fault cannot act in any of the views, because they are over or the
  /// replica lacks the required role in them.
  private func obstacle(_ own: Replica, _ views: ClosedRange<View>) -> CommandError? {
    if kind == .askForView {
      guard case .view(let view) = parameter, !views.contains(view) else { return nil }
      return CommandError(
        "view \(view.name) is outside the given range of views", help: "remove `v …`")
    }
    guard views.upperBound >= own.view else {
      return CommandError(
        "\(own.id) is already in view \(own.view.name) and cannot return to an earlier view",
        help: "use view \(own.view.name) or higher")
    }
    guard let next = own.nextLed else {
      return kind.role == .replica
        ? nil
        : CommandError(
          "\(own.id) is not a member, so it is not the primary of any view", help: "remove `v …`")
    }
    let current = own.isPrimary ? own.view : next
    let led =
      kind.role == .newPrimary && (own.isActive || current == View(0))
      ? next : current
    guard kind.role != .replica, kind != .wrongView,
      max(led, views.lowerBound) > views.upperBound
        || !own.leads(max(own.view, views.lowerBound)...views.upperBound, from: led)
    else { return nil }
    return CommandError(
      "this fault needs a primary, and \(own.id) is not the primary of any of the given views",
      help: "\(own.id) is the primary of view \(led.name)")
  }

  /// Whether the messages that this fault changes carry a sequence number.
  private var concernsNumbers: Bool {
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

  private var isForClients: Bool {
    kind == .lieToClients || (kind == .withhold && parameter == .message(.reply))
  }

  private func reaches(_ recipient: Principal) -> Bool {
    switch recipient {
    case .client: isForClients || kind == .forgeSender || kind == .badMAC
    case .replica: !isForClients
    }
  }
}

extension Replica {
  /// Whether this replica is the primary of a view in the range that is no earlier than
  /// `primaryView`.
  fileprivate func leads(_ views: ClosedRange<View>, from led: View) -> Bool {
    nextLed(from: max(led, views.lowerBound)).map(views.contains) ?? false
  }
}
