internal import PBFT
internal import Simulation

/// The outline of an attack plan: which kinds of move it combines, and in what order.
///
/// Moves that are drawn independently rarely complement each other.
enum Strategy: CaseIterable, Sendable {
  /// Successive primaries get competing requests; see ``PlanGenerator``.
  case competingViews
  case lastingFault, twoBehaviours, forgedProposals, forgedNewView, loneDecision, misledClients,
    lateMessages, interruptedViewChange, membershipChange

  /// How often the strategy is chosen, relative to the others.
  func weight(for goal: Condition, under settings: Settings, hasByzantine: Bool) -> Int {
    let isFork: Bool = goal == .violated(.agreement) || goal == .violated(nil)
    let canForge: Bool = hasByzantine && settings.protocol.hasCertificates
    return switch self {
    case .competingViews: 60
    case .lastingFault: isFork ? 1 : 15
    case .twoBehaviours: hasByzantine ? (isFork ? 6 : 20) : 0
    case .forgedProposals: canForge ? 14 : 0
    case .loneDecision: canForge ? 8 : 0
    case .forgedNewView: canForge ? 3 : 0
    case .misledClients: goal.concernsClients ? 30 : 2
    case .lateMessages: hasByzantine ? 6 : 60
    case .interruptedViewChange: 3
    case .membershipChange: settings.spare > 0 ? 20 : 0
    }
  }
}
