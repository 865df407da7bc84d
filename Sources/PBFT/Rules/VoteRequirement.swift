/// The number of votes that a protocol step needs, with the paper's formula for that number.
///
/// Disabling a rule can change the number, so that the formula does not apply. All displayed vote
/// thresholds use this type, which avoids showing a false equation in that situation.
public struct VoteRequirement: Hashable, Sendable {
  /// The protocol steps that need votes, each with a value in ``Thresholds``.
  public enum Step: Hashable, Sendable, CaseIterable {
    /// The PREPAREs that a request needs to become *prepared*, which also form its prepared
    /// certificate (§4.2).
    case prepares
    /// The COMMITs needed for *committed-local*, or the VIEW-CHANGEs that start the NEW-VIEW timer
    /// (§4.2, §4.5.2).
    case quorum
    /// The CHECKPOINTs needed to make a checkpoint stable (`stable`) or to fetch its state
    /// (`vouching`) (§4.3).
    case stable, vouching
    /// The VIEW-CHANGEs needed to join a view change (`join`) or to send a NEW-VIEW (`newView`)
    /// (§4.4, §4.5.2).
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
  /// The number of replicas that can cast the vote, set only if n exceeds 3f + 1 and the paper's
  /// formula does not apply.
  private let eligibleVoterCount: Int?

  /// Creates the requirement for a step; `now` is the threshold actually in force, and defaults to
  /// the paper's.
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
        // The primary sends no PREPARE (§4.2).
        !isCrashTolerant && cluster.replicaCount > cluster.minimumReplicaCount
          ? cluster.replicaCount - (step == .prepares ? 1 : 0) : nil
      }
  }

  /// The formula in terms of f, or of the majority size q for a crash-tolerant protocol.
  private var formula: String {
    guard isCrashTolerant else { return step.formula }
    return switch step {
    case .prepares: "q - 1"
    case .quorum, .stable, .newView: "q"
    case .vouching, .join, .replies: "1"
    }
  }

  /// Whether the threshold is unchanged by disabled rules.
  public var isStandard: Bool { effectiveCount == standardCount }

  /// The threshold as text, such as `2f + 1 = 3`, to complete a phrase such as "2 of …".
  ///
  /// A PBFT quorum is shown without its formula if n exceeds 3f + 1.
  public var thresholdText: String {
    let standardText =
      eligibleVoterCount == nil ? "\(formula) = \(standardCount)" : "\(standardCount)"
    return isStandard ? standardText : "\(effectiveCount) instead of \(standardText)"
  }

  /// The compact form `2f+1=3`, or nil if the formula does not give the threshold in force.
  public var compactFormula: String? {
    isStandard && eligibleVoterCount == nil
      ? "\(formula.filter { $0 != " " })=\(standardCount)" : nil
  }
}

extension VoteRequirement: CustomStringConvertible {
  /// The requirement as text: normally `2f + 1 = 3`, `4 of 5` if n is not 3f + 1, or `2 instead of
  /// 2f + 1 = 3` if a rule is disabled.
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
  /// Returns the votes that a step needs under the current membership and disabled rules.
  @inline(__always)
  public func voteRequirement(for step: VoteRequirement.Step) -> VoteRequirement {
    VoteRequirement(step, in: members.cluster, now: voteThresholds[step])
  }
}

extension Cluster {
  /// Replaces formulas such as `2f + 1` in a sentence with this cluster's vote counts, if n exceeds
  /// 3f + 1.
  public func replacingFormulas(in sentence: String) -> String {
    guard replicaCount > minimumReplicaCount, byzantineFaultsTolerated == faultsTolerated else {
      return sentence
    }
    return sentence.replacing("2f + 1", with: "\(quorum) of \(replicaCount)")
      .replacing("2f - 1", with: "\(quorum - 2)")
      .replacing("2f ", with: "\(prepareQuorum) of \(replicaCount - 1) ")
  }
}
