package import PBFT
package import Simulation

/// A setting of the `world` command, which configures a scenario's cluster.
///
/// The cases are in the order in which they are printed.
package enum Setting: String, Hashable, Sendable, CaseIterable {
  case `protocol`
  case faults = "f"
  case replicas = "n"
  case checkpointInterval = "K"
  case logSize = "L"
  case proposalWindow = "W"
  /// The maximum number of requests in one PRE-PREPARE.
  case batch
  case timeout = "T"
  case clientTimeout = "client-timeout"
  case seed, clients, latency, scheme, primaries, idle, heartbeat, rotate, spare
  /// How many requests a client may have outstanding, and whether they execute in timestamp order.
  case outstanding, order
  case maxPrepareDelay = "vote-wait"
  /// The settings for the replicas' clocks.
  ///
  /// `clock` is the largest difference that a backup accepts between its own clock and the time in
  /// a proposal. `skew` is how far a replica's clock may be ahead of the true time.
  case clock, skew
  case timerJitter = "timer-spread"
  case auth, requests
  case keyRefresh = "key-refresh"
  /// The settings for tentative execution, read-only requests and the number of replies that a
  /// client needs.
  case tentative, reads, replies
  case digestReplies = "digest-replies"
  /// The protocol rules to disable.
  case without

  /// The settings that enable MACs and the other optimisations of the PBFT paper's §5.
  package static let optimisations: [Setting] = [
    .auth, .requests, .keyRefresh, .tentative, .reads, .replies, .digestReplies,
  ]

  /// The name that the user types for the setting, such as `n` in `n=7`.
  package var keyword: String { rawValue }

  /// Looks up a setting by name, ignoring case.
  init?(named keyword: String) {
    guard let setting = Self.byName[keyword.lowercased()] else { return nil }
    self = setting
  }

  private static let byName: [String: Setting] = Dictionary(
    allCases.map { ($0.keyword.lowercased(), $0) }, uniquingKeysWith: { first, _ in first })

  /// Returns the value to write for this setting in a scenario file, or nil to omit the setting.
  ///
  /// A setting is omitted if it does not apply to the protocol. Many are also omitted at their
  /// default values.
  func serialisedValue(in configuration: Configuration) -> String? {
    let settings: Settings = configuration.settings
    guard inapplicableReason(in: settings.protocol) == nil else { return nil }
    return switch self {
    case .protocol: settings.protocol.nameUnlessDefault
    // The number of replicas already determines f.
    case .faults: nil
    case .replicas: "\(settings.cluster.replicaCount)"
    case .checkpointInterval: "\(settings.checkpointInterval)"
    case .logSize: "\(settings.logSize)"
    case .proposalWindow: "\(settings.assignAhead)"
    case .batch: "\(settings.batchSize)"
    case .timeout: settings.viewChangeTimeout.text
    case .clientTimeout: settings.clientTimeout.text
    case .seed: "\(configuration.seed)"
    case .clients: "\(configuration.clientCount)"
    case .latency: "\(configuration.leastLatency.text)..\(configuration.mostLatency.text)"
    case .scheme: configuration.scheme.rawValue
    case .primaries: settings.primaries == .inTurn ? nil : "random"
    case .idle, .heartbeat: settings.idleInterval?.text
    case .rotate: settings.rotationInterval?.text
    case .spare: settings.spare > 0 ? "\(settings.spare)" : nil
    case .outstanding: settings.maxOutstanding > 1 ? "\(settings.maxOutstanding)" : nil
    case .order: settings.executesInTimestampOrder ? nil : "any"
    case .maxPrepareDelay:
      configuration.maxPrepareDelay > .seconds(0) ? configuration.maxPrepareDelay.text : nil
    case .clock: settings.maxClockDifference?.text
    case .skew: configuration.skew > .seconds(0) ? configuration.skew.text : nil
    case .timerJitter:
      configuration.timerJitterPercent == 5 ? nil : "\(configuration.timerJitterPercent)%"
    case .auth: settings.usesMACs ? "macs" : nil
    case .requests: settings.usesMACs && settings.signsRequests ? "signed" : nil
    case .keyRefresh:
      settings.usesMACs && settings.keyRefresh != Settings.defaultKeyRefresh
        ? settings.keyRefresh?.text ?? "off" : nil
    case .tentative: settings.executesTentatively ? "on" : nil
    case .reads: settings.hasFastReads ? "fast" : nil
    case .replies: settings.waitsForReplyQuorum ? "quorum" : nil
    case .digestReplies: settings.usesDigestReplies ? "on" : nil
    case .without:
      settings.rulesDisabledByUser.isEmpty
        ? nil : settings.rulesDisabledByUser.map(\.name).joined(separator: ",")
    }
  }

  /// Returns the setting's value in a configuration as text, even if it is the default value.
  ///
  /// A setting that does not apply to the protocol gives a placeholder, such as `none`.
  package func text(in configuration: Configuration) -> String {
    if let explicitValue = serialisedValue(in: configuration) { return explicitValue }
    let settings: Settings = configuration.settings
    return switch self {
    case .protocol: settings.protocol.rawValue
    case .faults: "\(settings.cluster.faultsTolerated)"
    case .primaries: "in-turn"
    case .idle, .heartbeat, .rotate: "off"
    case .spare: "0"
    case .outstanding: "1"
    case .order: "kept"
    case .maxPrepareDelay, .skew: "0ms"
    case .clock: "off"
    case .timerJitter: "5%"
    case _ where inapplicableReason(in: settings.protocol) != nil: "none"
    case .auth: "signatures"
    case .requests: settings.requestsUseMACs ? "macs" : "signed"
    case .keyRefresh: settings.usesMACs ? settings.keyRefresh?.text ?? "off" : "off"
    case .tentative, .digestReplies: "off"
    case .reads: "ordered"
    case .replies: settings.needsReplyQuorum ? "quorum" : "weak"
    default: "none"
    }
  }

  /// Returns the optimisation settings that differ from their defaults in `configuration`.
  package static func optimisations(in configuration: Configuration) -> [Setting] {
    optimisations.filter { $0.serialisedValue(in: configuration) != nil }
  }

  /// Returns a copy of the configuration with this setting parsed from `text`.
  package func applyingValue(
    _ text: String, to configuration: Configuration
  ) throws(LanguageError) -> Configuration {
    // Text after a space would be read as further settings, or as a comment.
    guard !text.trimmed.contains(where: { $0.isWhitespace || $0 == "=" }) else {
      throw LanguageError(
        line: 1, column: 1, problem: "\(quoted(text)) is not one value",
        expected: "a value without spaces")
    }
    return try Configuration(parsing: "\(keyword)=\(text.trimmed)", base: configuration)
  }
}

extension Setting {
  /// Returns the reason why the setting does not apply to a protocol; nil if it applies.
  func inapplicableReason(in protocol: ReplicationProtocol) -> String? {
    guard `protocol`.toleratesOnlyCrashes else {
      return self == .heartbeat
        ? "use `idle=3s` to make an idle primary propose null requests" : nil
    }
    return switch self {
    case .protocol, .faults, .replicas, .timeout, .clientTimeout, .seed, .clients, .latency,
      .scheme, .timerJitter, .heartbeat, .without:
      nil
    case .checkpointInterval, .logSize, .proposalWindow:
      "it takes no checkpoints and does not limit sequence numbers"
    case .batch: "each sequence number holds one request"
    case .primaries: "its replicas become leader in turn"
    case .idle: "use `heartbeat=500ms` to make an idle leader send heartbeats"
    case .rotate: "regular view changes are implemented only for PBFT"
    case .spare: "reconfiguration is implemented only for PBFT"
    case .outstanding, .order: "each client has one request outstanding"
    case .maxPrepareDelay: "votes go to one replica only"
    case .clock, .skew: "its proposals carry no clock reading"
    case .auth, .requests, .keyRefresh: "MACs are implemented only for PBFT"
    case .tentative: "tentative execution is implemented only for PBFT"
    case .reads: "read-only requests are implemented only for PBFT"
    case .replies, .digestReplies: "a client needs only one reply"
    }
  }

  /// Returns the settings that apply to a protocol.
  package static func all(in protocol: ReplicationProtocol) -> [Setting] {
    allCases.filter { $0.inapplicableReason(in: `protocol`) == nil }
  }
}
