/// An optional part of PBFT, which is enabled by a setting.
package enum OptionalFeature: Sendable {
  case macs, keyRefresh, decisionForwarding, tentativeExecution, digestReplies, fastReads
  case replyQuorum, reconfiguration, clockAgreement, clientPipelining, idleProposals
  case regularViewChanges

  /// Example settings that enable the feature, in the syntax of a scenario's `world` configuration
  /// line.
  package var settingsText: String {
    switch self {
    case .macs: "auth=macs"
    case .keyRefresh: "auth=macs key-refresh=10s"
    case .decisionForwarding: "auth=macs, reads=fast or replies=quorum"
    case .tentativeExecution: "tentative=on"
    case .digestReplies: "digest-replies=on"
    case .fastReads: "reads=fast"
    case .replyQuorum: "reads=fast or replies=quorum"
    case .reconfiguration: "spare=1"
    case .clockAgreement: "clock=200ms"
    case .clientPipelining: "outstanding=2"
    case .idleProposals: "idle=1s"
    case .regularViewChanges: "rotate=2s"
    }
  }

  package func isOn(in settings: Settings) -> Bool {
    switch self {
    case .macs: settings.usesMACs
    case .keyRefresh: settings.usesMACs && settings.keyRefresh != nil
    case .decisionForwarding: settings.forwardsDecisions
    case .tentativeExecution: settings.executesTentatively
    case .digestReplies: settings.usesDigestReplies
    case .fastReads: settings.hasFastReads
    case .replyQuorum: settings.needsReplyQuorum
    case .reconfiguration: settings.isReconfigurable
    case .clockAgreement: settings.maxClockDifference != nil
    case .clientPipelining: settings.maxOutstanding > 1
    case .idleProposals: settings.idleInterval != nil
    case .regularViewChanges: settings.rotationInterval != nil
    }
  }
}
