internal import PBFT

/// Rejects scenario conditions that can never hold under the cluster's settings, because checking
/// such a condition proves nothing.
extension World {
  /// Throws if the condition refers to a feature that this cluster lacks, such as tentative
  /// execution.
  ///
  /// Nested conditions are not checked. Nothing is checked for a custom protocol, or when the
  /// simulator emulates an older release that allowed impossible conditions.
  func checkClusterSupports(_ condition: Condition) throws(CommandError) {
    let checksViews: Bool = settings.emulatedRelease.map { $0 > .fourth } ?? true
    if case .sent(let pattern, _, _) = condition, let views = pattern.filter.views, checksViews {
      try checkClusterSupports(.view(views.lowerBound, .anyCorrect))
    }
    guard let currentProtocol = `protocol`, !settings.emulates(.acceptingImpossibleConditions),
      let requiredSettings = RequiredSettings(of: condition)
    else { return }
    guard requiredSettings.protocols.contains(currentProtocol) else {
      let requiredProtocolName: String = requiredSettings.protocols.first?.rawValue ?? ""
      throw CommandError(
        "\(currentProtocol.name) has no \(requiredSettings.displayName)",
        help:
          "it needs protocol=\(requiredProtocolName); in a scenario for several protocols, write `in \(requiredProtocolName)` before it"
      )
    }
    if let view = requiredSettings.view, currentProtocol == .vr, checksViews {
      throw CommandError(
        "\(currentProtocol.name) has no view \(view.name)",
        help: "its views have no epoch; write a whole number, as in `view 1`")
    }
    guard currentProtocol == .pbft, let feature = requiredSettings.feature,
      !feature.isOn(in: settings)
    else {
      return
    }
    throw CommandError(
      "this cluster has no \(requiredSettings.displayName)",
      help: "it needs \(feature.settingsText) in the `world` line")
  }
}

/// The cluster settings without which a scenario condition can never be true.
private struct RequiredSettings {
  /// The name that error messages use for the required feature, such as "idle timer".
  let displayName: String
  var protocols: [ReplicationProtocol] = ReplicationProtocol.allCases
  var feature: OptionalFeature?
  /// The view of a later epoch that the condition names; in Multi-Paxos it is a ballot.
  var view: View?
}

extension RequiredSettings {
  fileprivate init?(of condition: Condition) {
    switch condition {
    case .tentative, .rolledBack:
      self.init(displayName: "tentative execution", feature: .tentativeExecution)
    case .refused(let rule, _), .notYet(let rule, _), .nothingNew(let rule, _),
      .acceptedRule(let rule, _):
      self.init(
        displayName: "rule \(rule.name)",
        protocols: ReplicationProtocol.allCases.filter(rule.applies),
        feature: rule.feature)
    case .sent(let pattern, _, _):
      guard let kind = pattern.filter.kind else { return nil }
      let feature: OptionalFeature? = Self.feature(sending: kind)
      let protocols: [ReplicationProtocol] = ReplicationProtocol.allCases.filter {
        Message.Kind.all(in: $0).contains(kind) || ($0 == .pbft && feature != nil)
      }
      self.init(displayName: "\(kind.rawValue) messages", protocols: protocols, feature: feature)
    case .view(let view, _), .changing(let view, _):
      guard view.epoch > 0 else { return nil }
      self.init(displayName: "view \(view.name)", feature: .reconfiguration, view: view)
    case .measure(let quantity, let relation, let threshold, let scope):
      guard quantity == .view || quantity == .changing, relation != .atMost else { return nil }
      self.init(of: .view(View(threshold), scope))
    case .timer(_, .idle): self.init(displayName: "idle timer", feature: .idleProposals)
    case .timer(_, .rotate): self.init(displayName: "rotate timer", feature: .regularViewChanges)
    case .timer(_, .keyRefresh): self.init(displayName: "key-refresh timer", feature: .keyRefresh)
    // Linearizability needs no particular protocol, because it depends only on what clients
    // observe.
    case .violated(let invariant?) where invariant != .linearizable:
      self.init(
        displayName: "invariant \(invariant.name)",
        protocols: ReplicationProtocol.allCases.filter { invariant.applies(to: $0) })
    default: return nil
    }
  }

  private static func feature(sending kind: Message.Kind) -> OptionalFeature? {
    switch kind {
    case .read: .fastReads
    case .viewChangeAck, .newKey: .macs
    case .decided: .decisionForwarding
    default: nil
    }
  }
}
