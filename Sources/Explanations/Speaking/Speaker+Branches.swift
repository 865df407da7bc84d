internal import PBFT
package import Simulation

extension EventFormatter {
  /// What there is at the end of a branch: `view 1, executed seq 3, no violations`.
  package func summary(_ branch: BranchSummary) -> String {
    let violations =
      switch branch.violations {
      case 0: "no violations"
      case 1: "1 violation"
      default: "\(branch.violations) violations"
      }
    let view = branch.view.map { "view \($0.name), " } ?? ""
    let executed: String =
      branch.executed > .zero ? "executed \(branch.executed.label)" : "nothing executed"
    return "\(view)\(executed), \(violations)"
  }
}
