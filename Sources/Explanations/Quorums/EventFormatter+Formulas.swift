internal import Language
internal import PBFT

extension EventFormatter {
  /// Returns a remark such as " (2f + 1)"; empty unless that formula is the step's threshold and gives `count`.
  func formula(for step: VoteRequirement.Step, giving count: Int) -> String {
    let requirement: VoteRequirement = VoteRequirement(step, in: cluster, now: count)
    // After a change of size, votes may have been counted under either membership.
    let isSizeCertain: Bool = earlierClusters.allSatisfy { $0 == cluster }
    let applies: Bool = `protocol`.hasCertificates && cluster.hasEnoughReplicas && isSizeCertain
    return applies && requirement.compactFormula != nil ? " (\(step.formula))" : ""
  }

  /// Returns a phrase such as "3 COMMITs (2f + 1)".
  func votes(_ count: Int, _ kind: Message.Kind, for step: VoteRequirement.Step) -> String {
    kind.counted(count) + formula(for: step, giving: count)
  }
}
