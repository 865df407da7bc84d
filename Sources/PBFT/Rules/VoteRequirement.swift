/// The number of votes that a protocol step needs, with the paper's formula for that number.
///
/// Disabling a protocol rule can change the number. Vote thresholds are displayed through this
/// type, so that the screen does not show a false equation such as `2f + 1 = 2`.
public struct VoteRequirement: Hashable, Sendable {
  /// The protocol steps that need a minimum number of votes; ``Thresholds`` holds those numbers.
  public enum Step: Hashable, Sendable, CaseIterable {
    /// The PREPAREs needed for a prepared certificate (§4.2).
    case prepares
    /// The 2f + 1 COMMITs needed for *committed-local* (§4.2).
    ///
    /// A replica needs the same number of VIEW-CHANGEs to start its timer during a view change
    /// (§4.5.2).
    case quorum
    /// Thresholds for matching CHECKPOINTs (§4.3).
    ///
    /// `stable` is the number that makes a checkpoint stable. `vouching` is the number that a
    /// lagging replica needs before it trusts a checkpoint and fetches its state.
    case stable, vouching
    /// Thresholds for VIEW-CHANGEs (§4.4, §4.5.2).
    ///
    /// `join` is the number that makes a replica join a view change. `newView` is the number that
    /// the new primary needs to send its NEW-VIEW.
    case join, newView
    /// The matching replies that a client needs to accept a result (§4.1).
    case replies

    /// The paper's formula in terms of f.
    public var formula: String {
      switch self {
      case .prepares: "2f"
      case .quorum, .stable, .newView: "2f + 1"
      case .vouching, .join, .replies: "f + 1"
      }
    }
  }

  public let step: Step
  /// The number of votes needed in this cluster with all rules enabled.
  public let standardCount: Int
  /// The number of votes actually needed, which differs from ``standardCount`` only if a rule is
  /// disabled.
  public let effectiveCount: Int

  /// Whether the cluster tolerates only crashes, so that quorums are majorities: *q = n − f*.
  private let isCrashTolerant: Bool
  /// The number of replicas that may vote: the 5 in `4 of 5`.
  ///
  /// A PBFT quorum is displayed in that form when n > 3f + 1, because the paper's formula assumes n
  /// = 3f + 1. In all other cases the value is nil.
  private let eligibleVoterCount: Int?

  /// Creates the vote requirement for a protocol step.
  ///
  /// `now` is the number of votes actually needed; it defaults to the number needed with all rules
  /// enabled.
  public init(_ step: Step, in cluster: Cluster, now: Int? = nil) {
    self.step = step
    standardCount =
      switch step {
      case .prepares: cluster.prepareQuorum
      case .quorum, .stable, .newView: cluster.quorum
      case .vouching, .join, .replies: cluster.weakQuorum
      }
    self.effectiveCount = now ?? standardCount
    isCrashTolerant = cluster.byzantineFaultsTolerated < cluster.faultsTolerated
    eligibleVoterCount =
      switch step {
      case .vouching, .join, .replies: nil
      case .quorum, .stable, .newView, .prepares:
        // Subtract one voter for PREPAREs, because the primary sends none (§4.2).
        !isCrashTolerant && cluster.replicaCount > cluster.minimumReplicaCount
          ? cluster.replicaCount - (step == .prepares ? 1 : 0) : nil
      }
  }

  /// The formula for the number of votes.
  ///
  /// PBFT's formulas use f. Those of crash-tolerant protocols use the majority size q.
  private var formula: String {
    guard isCrashTolerant else { return step.formula }
    return switch step {
    case .prepares: "q - 1"
    case .quorum, .stable, .newView: "q"
    case .vouching, .join, .replies: "1"
    }
  }

  /// Whether the number of votes needed is the same as with all protocol rules enabled.
  public var isStandard: Bool { effectiveCount == standardCount }

  /// The number of votes needed, as text such as `2f + 1 = 3`.
  ///
  /// For a PBFT quorum with n > 3f + 1, the formula is left out. Unlike `description`, the text
  /// then reads `4` rather than `4 of 5`.
  public var thresholdText: String {
    let normalThresholdText =
      eligibleVoterCount == nil ? "\(formula) = \(standardCount)" : "\(standardCount)"
    return isStandard ? normalThresholdText : "\(effectiveCount) instead of \(normalThresholdText)"
  }

  /// The compact form `2f+1=3`, or nil if the formula does not give the threshold in force.
  public var compactFormula: String? {
    isStandard && eligibleVoterCount == nil
      ? "\(formula.filter { $0 != " " })=\(standardCount)" : nil
  }
}

extension VoteRequirement: CustomStringConvertible {
  /// The requirement as text, such as `2f + 1 = 3`.
  ///
  /// If n exceeds 3f + 1, a PBFT quorum has the form `4 of 5`. If a disabled rule changes the
  /// number, the form is `2 instead of 2f + 1 = 3`.
  public var description: String {
    eligibleVoterCount.map { isStandard ? "\(standardCount) of \($0)" : thresholdText }
      ?? thresholdText
  }
}

extension Thresholds {
  public subscript(step: VoteRequirement.Step) -> Int {
    switch step {
    case .prepares: prepares
    case .quorum: quorum
    case .stable: stableCheckpoint
    case .vouching: stateTransfer
    case .join: joinViewChange
    case .newView: newView
    case .replies: replies
    }
  }
}

extension Settings {
  /// Returns how many votes a protocol step needs, given the current cluster size and any disabled
  /// rules.
  @inline(__always)
  public func voteRequirement(for step: VoteRequirement.Step) -> VoteRequirement {
    VoteRequirement(step, in: members.cluster, now: voteThresholds[step])
  }
}

extension Cluster {
  /// Replaces quorum formulas such as `2f + 1` in a sentence with actual counts such as `4 of 5`.
  ///
  /// The sentence changes only for a PBFT cluster with n > 3f + 1, where the formulas would be
  /// wrong.
  public func replacingFormulas(in sentence: String) -> String {
    guard replicaCount > minimumReplicaCount, byzantineFaultsTolerated == faultsTolerated else {
      return sentence
    }
    return sentence.replacing("2f + 1", with: "\(quorum) of \(replicaCount)")
      .replacing("2f - 1", with: "\(quorum - 2)")
      .replacing("2f ", with: "\(prepareQuorum) of \(replicaCount - 1) ")
  }
}
