internal import PBFT

/// A feature that only some protocols support.
public enum Capability: Hashable, Sendable, CaseIterable {
  /// Support for PBFT's quorum certificates, which replicas build from votes and send in view
  /// changes.
  ///
  /// To read a replica's certificates, get its state from ``World/pbftReplica(_:)``.
  case certificates
  /// Checkpoints, watermarks and the repair of a corrupt state.
  case checkpoints
  /// Teaching material that the program generates: the guided tour and quizzes.
  case generatedLessons
  /// Inspection tools: watch expressions, branch comparison, and explanations of why a replica is
  /// waiting.
  case inspection
  /// Support for making replicas Byzantine, disabling protocol checks and altering timers.
  case faultInjection

  /// Whether the given built-in protocol has this capability.
  fileprivate func isSupported(by protocol: ReplicationProtocol) -> Bool {
    switch self {
    case .certificates: `protocol`.hasCertificates
    case .checkpoints: `protocol`.hasCheckpoints
    case .generatedLessons: `protocol` == .pbft
    case .inspection, .faultInjection: true
    }
  }

  /// The capability's name in error messages.
  fileprivate var name: String {
    switch self {
    case .certificates: "PBFT votes or certificates"
    case .checkpoints: "checkpoints or watermarks"
    case .generatedLessons: "tour or quiz"
    case .inspection: "explanations or watched values"
    case .faultInjection: "Byzantine faults or rules to disable"
    }
  }
}

extension World {
  /// Whether the cluster's protocol has the capability; always false for a custom protocol
  /// implemented as a ``Node``.
  public func supports(_ capability: Capability) -> Bool {
    `protocol`.map(capability.isSupported) ?? false
  }

  /// Throws an error for the user unless the cluster's protocol has the capability.
  package func require(_ capability: Capability) throws(CommandError) {
    guard supports(capability) else {
      throw CommandError(
        "\(protocolName) has no \(capability.name)",
        help: "start a PBFT cluster with `world protocol=pbft`")
    }
  }
}
