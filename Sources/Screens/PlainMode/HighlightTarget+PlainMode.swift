internal import Language
internal import PBFT

extension HighlightTarget {
  /// The command that prints the item in plain mode; nil if the lesson's own output shows it.
  var plainModeCommand: String? {
    switch self {
    case .replicas(let ids, .values): "state \(ids.first ?? ReplicaID(0))"
    case .replicas(_, .log), .replicas(_, .checkpoint), .replicas(_, .sequence): "logs"
    case .replicas(_, .links): "network"
    case .replicas(_, .viewChanges): "view-change"
    case .replicas(_, .event), .cluster(.members), .cluster(.safety), .cluster(.time): "where"
    case .replicas, .timer(.replica, _): "replicas"
    case .milestone(_, _, let n): "quorums \(n.number)"
    case .client(let id), .timer(.client(let id), _): "log \(id)"
    case .message: "messages"
    case .sent: "diagram"
    case .rule(let rule): "rule \(rule.name)"
    case .cluster(.faults): "faults"
    case .cluster(.cost): "cost"
    case .cluster(.branches): "branches"
    case .inProtocol: "compare"
    case .cluster(.overlap), .cluster(.legend): nil
    }
  }
}
