internal import PBFT

/// Something that only some protocols offer.
public enum Capability: Hashable, Sendable, CaseIterable {
  /// Every replica counts votes, and view changes carry certificates: what ``World/pbft(_:)`` shows.
  case certificates
  /// Checkpoints, watermarks and the repair of a corrupt state.
  case checkpoints
  /// The tour and generated quizzes.
  case generatedLessons
  /// Reasons for waiting, watched values and branch comparison.
  case inspection
  /// Byzantine behaviour, rules that are switched off, and altered timers.
  case faultInjection

  /// Whether a built-in protocol offers it; a custom ``Node`` offers none.
  fileprivate func isOffered(by protocol: ReplicationProtocol) -> Bool {
    switch self {
    case .certificates: `protocol`.hasCertificates
    case .checkpoints: `protocol`.hasCheckpoints
    case .generatedLessons: `protocol` == .pbft
    case .inspection, .faultInjection: true
    }
  }

  /// What an error message calls it.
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
  /// Whether the protocol of this simulation offers it.
  public func supports(_ capability: Capability) -> Bool {
    `protocol`.map(capability.isOffered) ?? false
  }

  /// Refuses in a sentence unless the protocol offers it.
  package func require(_ capability: Capability) throws(CommandError) {
    guard supports(capability) else {
      throw CommandError(
        "\(protocolName) has no \(capability.name)",
        help: "start a PBFT cluster with `world protocol=pbft`")
    }
  }
}
