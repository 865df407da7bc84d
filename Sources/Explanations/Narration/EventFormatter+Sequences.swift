package import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Describes how far a sequence number has progressed through the protocol's phases.
extension EventFormatter {
  /// Names the phase of a sequence number in at most twelve characters.
  package func shortPhaseName(_ progress: SequenceProgress) -> String {
    switch progress.detail {
    case .withheld: "not sent"
    case .fetching: "digest only"
    case .preparedIn: "was prepared"
    case .tentative: "tentative"
    case .rolledBack: "rolled back"
    case .unverified: "unverified"
    default: progress.phase?.name ?? "no proposal"
    }
  }

  package func phaseDetailText(_ progress: SequenceProgress) -> String? {
    switch progress.detail {
    case .earlyVotes(let count): pluralised(count, "early vote")
    case .preparedIn(let view): "in view \(view.name)"
    case .fetching: "fetching"
    case .discarded: progress.digest == nil ? "state fetched" : "checkpointed"
    case .waitsFor(let n): "needs seq \(n.number)"
    case .replacedBy(let digest): "now holds \(name(of: digest))"
    case .rolledBack(let view): "from view \(view.name)"
    case .unverified: "invalid MAC"
    case .reportedCommitted: "via DECIDED"
    case .withheld, .tentative, nil: nil
    }
  }

  /// Describes a sequence number's progress, as in `seq 1 A prepared (2 of 3 COMMITs)`.
  package func sentence(_ progress: SequenceProgress) -> String {
    let detail: String? =
      progress.votes.map { "\($0.receivedCount) of \($0.requiredCount) \($0.kind.pluralName)" }
      ?? phaseDetailText(progress)
    return [
      "seq \(progress.sequence.number)", progress.digest.map(name), shortPhaseName(progress),
      detail.map { "(\($0))" }, progress.earlierView.map(inViewPhrase),
    ]
    .compactMap { $0 }.joined(separator: " ")
  }
}
