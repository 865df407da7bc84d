package import PBFT
package import Simulation

extension ClientFault {
  /// What the client does, as a phrase to follow its name.
  package func title(under settings: Settings) -> String {
    switch self {
    case .onlyTo(let id): "sends its request to \(id) only"
    case .mute: "sends nothing"
    case .slow: "sends late"
    case .oldTimestamps: "reuses old timestamps"
    case .twoOperations: "sends conflicting requests"
    case .hugeTimestamp: "uses a huge timestamp"
    case .impatient: "floods all replicas"
    case .unsigned: settings.requestsUseMACs ? "sends no valid MAC" : "uses invalid signatures"
    case .badMAC, .badMACToBackups: "sends invalid MACs"
    case .writeAsRead: "sends writes as READs"
    }
  }
}
