internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The situation that each fault, kind of message, rule and setting needs.
///
/// A typed question gets the same set-up as an entry of the menu. What is not listed shows with one
/// request.
extension Situation {
  private static let byFault: [(kinds: [FaultKind], situation: Situation)] = [
    (
      [
        .hideProofs, .inventProofs, .inventCheckpoint, .twoFaced, .hideLog, .inventLog,
        .inventPrepared, .inventPrePrepared, .privateViewChange,
      ] + FaultKind.allCases.filter { $0.role == .newPrimary }, .viewChangeWithRequest
    ),
    ([.censor, .secondProposal], .twoRequests),
    ([.wrongCheckpoints], .checkpoint),
  ]

  /// A rule that is not listed opens its demo, if it has one.
  private static let byRule: [Rule: Situation] = [
    .quorum: .equivocation, .authentic: .impersonation,
    .checkpointNew: .checkpoint, .viewChangeCurrent: .viewChangeWithRequest,
    .keyCurrent: .lines(
      "change a backup's key while a proposal is on its way",
      "request $client append x b;run 100ms;fire $backup key-refresh"),
    .bodyHeld: .lines(
      "keep a request from R1, which becomes the primary",
      "cut REQUEST *>R1;cut PRE-PREPARE *>R1;cut COMMIT *>* v0"),
    .durableExecuted: .lines(
      "execute a request, and restart a backup",
      "request $client append x b;run 2s;crash $backup;restart $backup"),
  ]

  private static let idle: Situation = .lines("let the cluster stand idle", "run 12s")

  /// For a setting, what follows a new cluster's first request, and the other settings that it needs.
  private static let bySetting: [Setting: (situation: Situation, others: [Setting: String])] = [
    .checkpointInterval: (.checkpoint, [:]),
    .logSize: (.lostCheckpoints, [.checkpointInterval: "2"]),
    .proposalWindow: (.allClients, [.clients: "8"]),
    .batch: (.allClients, [.proposalWindow: "1", .clients: "4"]),
    .clients: (.allClients, [:]),
    .timeout: (.viewChange, [:]),
    .clientTimeout: (.viewChange, [:]),
    .timerJitter: (.viewChange, [:]),
    .primaries: (.viewChange, [:]),
    .auth: (.viewChangeWithRequest, [:]),
    .idle: (idle, [:]),
    .heartbeat: (idle, [:]),
    .keyRefresh: (
      .lines("send requests with pauses", "run 3s;request $client append x 2;run 12s"),
      [.auth: "macs"]
    ),
    .spare: (.lines("add a replica", "request admin members $epoch: +$spare"), [:]),
    .outstanding: (.requests(ClientID(0), count: 7), [:]),
    .order: (
      .lines(
        "let a client's second request overtake its first",
        "hold #1;request $client append x 2;run 500ms;release #1"), [.outstanding: "2"]
    ),
    .clock: (.request, [.skew: "500ms"]),
    .skew: (.request, [.latency: "10ms", .clock: "15ms"]),
    .requests: (
      .lines(
        "let a client send a request that only the primary can verify",
        "misbehave $client bad-mac;request $client append x 2"), [.auth: "macs"]
    ),
    .replies: (
      .lines("delay two replicas' replies", "delay REPLY R2>* 500ms;delay REPLY R3>* 500ms"), [:]
    ),
    .reads: (.lines("send a read after the write", "run 1s;request $client get x"), [:]),
  ]

  static func needed(by kind: FaultKind) -> Situation? {
    byFault.first { $0.kinds.contains(kind) }?.situation
  }

  static func needed(by command: Command, in world: World) -> Situation? {
    switch command {
    case .misbehave(let id, let fault) where fault.kind == .bogusState: .fetch(from: id)
    case .misbehave(let id, let fault) where fault.kind == .byHand: .alteredMessage(from: id)
    case .misbehave(_, let fault): needed(by: fault.kind) ?? .request
    case .misbehaveClient(let id, .oldTimestamps): .secondRequest(id)
    case .misbehaveClient(let id, let fault): .requests(id, count: fault == .hugeTimestamp ? 2 : 1)
    case .equivocate(let id, _) where world.isLeading(id): .twoRequests
    case .restart(let id): .crash(id)
    case .restartEmpty(let id): .crashAfterRequest(id)
    case .corruptState where world.settings.protocol.hasCheckpoints: .checkpoint
    case .timeout: .viewChange
    case .rule(let rule, isOn: false): byRule[rule]
    case .cut(let links), .lose(let links, percent: 100):
      links.filter.kind == nil || world.inFlightMessages(matching: links, for: .drop).isEmpty
        ? needed(by: links, in: world)
        : .lines("lose those in flight too", Command.each(.drop, links).text)
    default: command.linkPattern.flatMap { needed(by: $0, in: world) }
    }
  }

  private static func needed(by links: LinkPattern, in world: World) -> Situation? {
    // The fault does not affect a request that is already in flight.
    if case .client(let id)? = links.from, !links.bothWays { return .requests(id, count: 1) }
    if links.filter.kind == .request { return .requests(world.clients[0].id, count: 1) }
    return links.filter.kind.flatMap { needed(toSend: $0, isLasting: true, in: world) }
  }

  /// Returns the situation in which a kind of message is sent; nil if every request causes one.
  static func needed(toSend kind: Message.Kind, isLasting: Bool, in world: World) -> Situation? {
    let name: ReplicationProtocol = world.settings.protocol
    return switch kind {
    case .epoch: bySetting[.spare]?.situation
    case .read: bySetting[.reads]?.situation
    case .newKey: idle
    case .checkpoint: isLasting ? .fullLog : .checkpoint
    case .status, name.stateTransferKinds.request, name.stateTransferKinds.response:
      .laggingReplica(world.lastBackup)
    default: kind.role(in: name) == .elect ? .viewChange : nil
    }
  }

  static func needed(by settings: [Setting]) -> Situation? { row(for: settings)?.situation }

  /// Returns the assignments that a set-up adds; it changes nothing that the user has set.
  static func otherSettings(for settings: [Setting], in cluster: Configuration) -> [String] {
    let chosen: [Setting] = settings + cluster.changedSettings
    return Setting.allCases.filter { !chosen.contains($0) }.compactMap { setting in
      row(for: settings)?.others[setting].map { "\(setting.keyword)=\($0)" }
    }
  }

  /// A setting comes after those that it depends on, so the last is the most specific.
  private static func row(for settings: [Setting]) -> (
    situation: Situation, others: [Setting: String]
  )? {
    settings.compactMap { bySetting[$0] }.last
  }
}
