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
  case seed, clients, latency, scheme, primaries, idle, heartbeat, spare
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

  /// A short description of the setting.
  package var explanation: String {
    switch self {
    case .protocol: "the protocol: pbft, vr or paxos (the last two tolerate only crashes)"
    case .faults: "faults to tolerate, using the fewest replicas possible"
    case .replicas: "the number of replicas: 4 to 16, or from 3 in vr and paxos"
    case .checkpointInterval: "checkpoint interval, in sequence numbers"
    case .logSize: "log size: high watermark = low watermark + L"
    case .proposalWindow:
      "window of requests in progress: the primary proposes up to last executed + W"
    case .batch: "maximum requests per PRE-PREPARE"
    case .timeout: "view-change timeout: how long a backup waits"
    case .clientTimeout: "how long a client waits before it resends to all replicas"
    case .seed: "the random seed"
    case .clients: "the number of clients"
    case .latency: "message delay, such as 50ms..100ms"
    case .scheme: "real (ed25519) or ideal cryptography"
    case .primaries: "order of primaries: in-turn, or random (shuffled)"
    case .idle: "idle time before the primary proposes a null request: 3s, or off"
    case .heartbeat: "idle time before the leader sends a heartbeat, or off"
    case .spare: "standby replicas; `request admin` adds them to the cluster"
    case .outstanding: "how many requests a client may have outstanding: 1 to 8"
    case .order: "whether a client's requests execute in timestamp order: kept or any"
    case .maxPrepareDelay: "maximum random delay before a PREPARE is sent"
    case .clock: "maximum clock difference that a backup accepts in a proposal, or off"
    case .skew: "maximum random amount by which a replica's clock is ahead"
    case .timerJitter: "maximum random time added to each timer, such as 5%"
    case .auth: "authenticate with signatures or MACs"
    case .requests: "with MACs: whether requests are signed"
    case .keyRefresh: "with MACs: how long a key is used, or off"
    case .tentative: "execute once prepared, before the commit"
    case .reads: "order reads, or answer them directly"
    case .replies: "replies needed: f + 1 (weak) or 2f + 1"
    case .digestReplies: "only one replica sends the full result"
    case .without: "rules to disable, such as join,back-off"
    }
  }

  /// Suggested values with their explanations; other values may be valid too.
  package var suggestedValues: [Completion] {
    switch self {
    case .protocol:
      [
        ("pbft", "3f + 1 replicas tolerate f Byzantine faults"),
        ("vr", "Viewstamped Replication: 2f + 1 tolerate f crashes"),
        ("paxos", "Multi-Paxos: 2f + 1 tolerate f crashes"),
      ].map(Completion.init)
    case .faults:
      [
        ("1", "4 replicas (3 in VR and Multi-Paxos)"),
        ("2", "7 replicas (5 in VR and Multi-Paxos)"),
        ("3", "10 replicas (7 in VR and Multi-Paxos)"),
      ]
      .map(Completion.init)
    case .replicas:
      [4, 5, 6, 7, 10, 13, 16].map { Completion("\($0)", Self.explanation(ofCluster: $0)) }
    case .checkpointInterval:
      [
        ("1", "after every sequence number"), ("2", "frequent checkpoints"), ("5", "the default"),
        ("10", "infrequent checkpoints"),
      ]
      .map(Completion.init)
    case .logSize:
      [
        ("2", "the log fills immediately"), ("4", "the log fills quickly"), ("10", "the default"),
        ("20", "a large log"),
        ("40", ""),
      ]
      .map { Completion($0.0, $0.1.isEmpty ? "more than most lessons need" : $0.1) }
    case .proposalWindow:
      [
        ("1", "one sequence number at a time"), ("2", "up to two in progress"),
        ("5", "up to five in progress"),
        ("10", "up to ten in progress"),
      ]
      .map(Completion.init)
    case .batch:
      [
        ("1", "one request per sequence number"), ("4", "up to four requests"),
        ("16", "up to sixteen requests"),
      ]
      .map(Completion.init)
    case .timeout:
      [
        ("500ms", "short: view changes start quickly"), ("2s", "the default"),
        ("5s", "long: tolerates a slow primary"),
      ].map(Completion.init)
    case .clientTimeout:
      [("500ms", "clients retry quickly"), ("1s", "the default"), ("3s", "clients wait longer")]
        .map(Completion.init)
    case .seed:
      ["1", "2", "3", "7", "42"].map { Completion($0, "the same seed gives the same run") }
    case .clients:
      [("1", "alice"), ("2", "alice and bob"), ("3", "alice, bob and carol"), ("6", "six clients")]
        .map(Completion.init)
    case .latency:
      [
        ("10ms..20ms", "a fast network"), ("50ms", "messages arrive in the order sent"),
        ("50ms..100ms", "the default"), ("10ms..500ms", "many messages arrive out of order"),
      ].map(Completion.init)
    case .scheme:
      [
        ("ed25519", "real signatures and MACs"),
        ("ideal", "simulated signatures and MACs: same results, faster"),
      ]
      .map(Completion.init)
    case .primaries:
      [
        ("in-turn", "replica v mod n in view v, as in the paper"),
        ("random", "an order shuffled by the seed"),
      ]
      .map(Completion.init)
    case .idle:
      [
        ("off", "an idle primary proposes nothing"),
        ("3s", "an idle primary proposes a null request every 3 s"),
      ]
      .map(Completion.init)
    case .heartbeat:
      [
        ("off", "followers run a timer only while work is pending"),
        ("500ms", "a quarter of the default view-change timeout"),
      ]
      .map(Completion.init)
    case .spare:
      [
        ("0", "no reconfiguration"), ("1", "one replica can join"), ("2", "two can join"),
        ("4", "four can join"),
      ]
      .map(Completion.init)
    case .outstanding:
      [
        ("1", "as in the paper"), ("2", "two at once"), ("4", "four at once"),
        ("8", "eight at once"),
      ]
      .map(Completion.init)
    case .order:
      [("kept", "execute in timestamp order"), ("any", "execute each request once, in any order")]
        .map(Completion.init)
    case .maxPrepareDelay:
      [("0ms", "no delay"), ("50ms", "short delays"), ("1s", "long delays")]
        .map(Completion.init)
    case .clock:
      [
        ("off", "proposals carry no clock reading"),
        ("100ms", "clocks must agree to within 100 ms"),
      ]
      .map(Completion.init)
    case .skew:
      [("0ms", "all clocks are exact"), ("50ms", "up to 50 ms"), ("500ms", "up to 500 ms")]
        .map(Completion.init)
    case .timerJitter:
      [
        ("0%", "timers expire exactly on time"), ("5%", "the default"),
        ("50%", "expiry times vary widely"),
      ]
      .map(Completion.init)
    case .auth:
      [
        ("signatures", "anyone can check who wrote a message (section 4)"),
        ("macs", "cheaper, but only the receiver can check (section 5.2)"),
      ]
      .map(Completion.init)
    case .requests:
      [
        ("macs", "one MAC per replica; some may be invalid"),
        ("signed", "one signature, valid for all replicas or none"),
      ]
      .map(Completion.init)
    case .keyRefresh:
      [
        ("2s", "keys change often"), ("10s", "the default"), ("60s", "keys change rarely"),
        ("off", "keys are not changed periodically"),
      ]
      .map(Completion.init)
    case .tentative:
      [
        ("off", "execute once committed: 5 message delays"),
        ("on", "execute once prepared: 4 message delays (section 5.1)"),
      ]
      .map(Completion.init)
    case .reads:
      [
        ("ordered", "a get is ordered like any other request"),
        ("fast", "replicas answer a get directly: 2 message delays (section 5.1)"),
      ]
      .map(Completion.init)
    case .replies:
      [
        ("weak", "a client needs f + 1 matching replies"),
        ("quorum", "a client needs 2f + 1 matching replies"),
      ]
      .map(Completion.init)
    case .digestReplies:
      [
        ("off", "every replica sends the result"),
        ("on", "one replica sends the result, the others its digest (section 5.1)"),
      ]
      .map(Completion.init)
    case .without:
      Rule.allCases.filter { $0.reasonCannotBeDisabled == nil }.map {
        Completion($0.name, $0.title)
      }
    }
  }

  private static func explanation(ofCluster size: Int) -> String {
    guard let cluster = Cluster(replicaCount: size) else { return "" }
    return "f = \(cluster.faultsTolerated), a quorum is \(cluster.quorum)"
  }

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
    case .idle, .heartbeat: "off"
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
    try Configuration(parsing: "\(keyword)=\(text)", base: configuration)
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
