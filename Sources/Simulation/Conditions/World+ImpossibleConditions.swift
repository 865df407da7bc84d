internal import PBFT

/// Rejects scenario conditions that can never hold under the cluster's settings, because checking
/// such a condition proves nothing.
extension World {
  /// Throws if the condition refers to a feature that this cluster lacks, such as tentative
  /// execution.
  ///
  /// Nested conditions are not checked. The check is skipped for custom protocols, and when
  /// emulating a release that did not have it.
  func checkSettings(allow condition: Condition) throws(CommandError) {
    guard let currentProtocol = `protocol`, !settings.usesLegacy(.acceptingImpossibleConditions),
      let requirement = Requirement(of: condition)
    else { return }
    guard requirement.protocols.contains(currentProtocol) else {
      let requiredProtocolName: String = requirement.protocols.first?.rawValue ?? ""
      throw CommandError(
        "\(currentProtocol.name) has no \(requirement.name)",
        help:
          "it needs protocol=\(requiredProtocolName); in a scenario for several protocols, write `in \(requiredProtocolName)` before it"
      )
    }
    guard currentProtocol == .pbft, let feature = requirement.feature, !feature.isOn(in: settings)
    else {
      return
    }
    throw CommandError(
      "this cluster has no \(requirement.name)",
      help: "it needs \(feature.settingsText) in the `world` line")
  }
}

/// The cluster settings without which a scenario condition can never be true.
private struct Requirement {
  /// The part of the condition that needs these settings, such as "idle timer", for error messages.
  let name: String
  var protocols: [ReplicationProtocol] = ReplicationProtocol.allCases
  var feature: OptionalFeature?
}

extension Requirement {
  fileprivate init?(of condition: Condition) {
    switch condition {
    case .tentative, .rolledBack:
      self.init(name: "tentative execution", feature: .tentativeExecution)
    case .refused(let rule, _), .notYet(let rule, _), .nothingNew(let rule, _),
      .acceptedRule(let rule, _):
      self.init(
        name: "rule \(rule.name)", protocols: ReplicationProtocol.allCases.filter(rule.applies),
        feature: rule.feature)
    case .sent(let pattern, _, _):
      guard let kind = pattern.filter.kind else { return nil }
      let feature: OptionalFeature? = Self.feature(sending: kind)
      let protocols: [ReplicationProtocol] = ReplicationProtocol.allCases.filter {
        Message.Kind.all(in: $0).contains(kind) || ($0 == .pbft && feature != nil)
      }
      self.init(name: "\(kind.rawValue) messages", protocols: protocols, feature: feature)
    case .view(let view, _), .changing(let view, _):
      guard view.epoch > 0 else { return nil }
      self.init(name: "view \(view.name)", feature: .reconfiguration)
    case .measure(let measure, let relation, let number, let scope):
      guard measure == .view || measure == .changing, relation != .atMost else { return nil }
      self.init(of: .view(View(number), scope))
    case .timer(_, .idle): self.init(name: "idle timer", feature: .idleProposals)
    case .timer(_, .keyRefresh): self.init(name: "key-refresh timer", feature: .keyRefresh)
    // Linearizability is exempt: it depends only on what clients observe, so it applies to every
    // protocol.
    case .violated(let invariant?) where invariant != .linearizable:
      self.init(
        name: "invariant \(invariant.name)",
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
