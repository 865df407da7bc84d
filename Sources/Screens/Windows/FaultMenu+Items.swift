internal import Explanations
internal import PBFT
internal import Simulation

/// The menu items for client faults, which do not count towards the limit of f faulty replicas.
extension FaultMenu {
  /// Returns the fault menu templates for one client.
  static func templates(for client: ClientID, in world: World) -> [FaultMenuTemplate] {
    let group = "Client \(client)"
    let backup =
      world.summaries.last { world.settings(of: $0.view).primary(of: $0.view) != $0.id }?.id
      ?? ReplicaID(0)
    let faults: [(ClientFault, title: String, sentence: String)] = [
      (
        .onlyTo(backup), "sends to one backup only",
        "The client sends its requests only to this backup, which forwards them to the primary."
      ),
      (.mute, "sends nothing", "The client never sends its requests."),
      (
        .slow(.seconds(3)), "sends late",
        "The client sends every message 3 s late."
      ),
      (
        .oldTimestamps, "reuses old timestamps",
        "The client sends each request with the timestamp of the previous one."
      ),
      (
        .twoOperations, "sends conflicting requests",
        "The client sends one operation to half of the replicas and another to the rest, with the same timestamp."
      ),
      (
        .hugeTimestamp, "uses a huge timestamp",
        "The client gives all its requests the same huge timestamp, so only the first is executed."
      ),
      (
        .impatient, "floods all replicas",
        "The client sends each request to all replicas immediately, and again every 100 ms."
      ),
      (
        .unsigned,
        world.settings.requestsUseMACs ? "sends no valid MAC" : "uses invalid signatures",
        "No replica can verify the client's requests."
      ),
      (
        .badMACToBackups, "sends invalid MACs",
        "Only the current primary can verify the client's requests. Press Tab to name other receivers."
      ),
      (
        .writeAsRead, "sends writes as READs",
        "The client sends each write to all replicas as a READ, to have it executed without ordering."
      ),
    ]
    return faults.filter { $0.0.validationError(under: world.settings) == nil }.map { fault in
      FaultMenuTemplate(
        group: group, name: fault.0.keyword, summary: fault.title,
        explanation: fault.sentence,
        commands: { _, _ in [.misbehaveClient(client, fault.0)] },
        isActive: { $1.fault(of: client)?.keyword == fault.0.keyword })
    } + [
      FaultMenuTemplate(
        group: group, name: "honest", summary: "stops misbehaving",
        explanation: "The client follows the protocol again.",
        commands: { _, _ in [.honestClient(client)] })
    ]
  }
}

/// The menu items for equivocation: sending conflicting messages to different replicas.
extension FaultMenu {
  static func equivocationTemplate(_ isCountingCommands: Bool) -> FaultMenuTemplate {
    FaultMenuTemplate(
      group: "Outgoing messages", name: "equivocate", summary: "sends conflicting messages",
      explanation:
        "As primary, the replica proposes one request to half of the backups and another to the rest, "
        + "with the same sequence number. A backup colludes with an equivocating primary.",
      commands: {
        EquivocationPlan(for: $0, in: $1, countsCommands: isCountingCommands, "").commands
      },
      isActive: { $1.equivocation(of: $0)?.shares.isEmpty == true })
  }

  static let deceiveOneBackupTemplate: FaultMenuTemplate =
    FaultMenuTemplate(
      group: "Outgoing messages", name: "equivocate to one", summary: "deceives one backup",
      explanation:
        "The last backup gets a different request for the same sequence number, and the primary then "
        + "goes silent. Press Tab to edit the recipients.",
      commands: { [.equivocate($0, equivocationAgainstLastBackup(by: $0, in: $1))] },
      isActive: { $1.equivocation(of: $0)?.shares.isEmpty == false },
      lateStartReason: { replica, world in
        // This fault needs two real client requests, so it cannot start until the clients have sent
        // both.
        let outstandingRequests = world.clients.compactMap {
          $0.outstandingRequest.map { RequestName($0) }
        }
        let unsentRequests = equivocationAgainstLastBackup(by: replica, in: world).shares.map(
          \.request
        )
        .filter { !outstandingRequests.contains($0) }
        guard !unsentRequests.isEmpty else { return nil }
        let names = unsentRequests.map(\.description).joined(separator: " and ")
        return "\(replica) needs \(names) first (press n to send the next request)"
      })

  /// Returns a plan in which the primary proposes one request to the last backup, and another to
  /// the other backups.
  ///
  /// For example, R3 gets bob's request, while R1 and R2 get alice's. The plan uses the outstanding
  /// or next request of each of the first two clients, or two consecutive requests if there is only
  /// one client.
  private static func equivocationAgainstLastBackup(by primary: ReplicaID, in world: World)
    -> Equivocation
  {
    let backups = world.members.replicas.filter { $0 != primary }
    let clients = world.clients.prefix(2)
    var requests = clients.map { client in
      client.outstandingRequest.map { RequestName($0) }
        ?? RequestName(client.id, client.lastTimestamp.next)
    }
    if requests.count == 1 {
      requests.append(RequestName(requests[0].client, requests[0].timestamp.next))
    }
    guard requests.count == 2, let lastBackup = backups.last else { return Equivocation() }
    return Equivocation(shares: [
      .init(requests[0], Array(backups.dropLast())), .init(requests[1], [lastBackup]),
    ])
  }
}

/// The menu items for reconfiguration, offered only if the cluster's membership can change.
extension FaultMenu {
  static func reconfigurationTemplates(in world: World) -> [FaultMenuTemplate] {
    guard let administrator = world.administrator else { return [] }
    return [
      FaultMenuTemplate(
        group: "Reconfiguration", name: "members", summary: "joins or leaves the cluster",
        explanation:
          "The administrator requests the change. It takes effect at all replicas after the next checkpoint.",
        commands: { [.request(administrator, .members($1.membershipChange(toggling: $0)))] },
        lateStartReason: { $1.describeEffect(of: $1.membershipChange(toggling: $0)) }),
      FaultMenuTemplate(
        group: "Reconfiguration", name: "replace", summary: "swaps a member for a spare",
        explanation: "One replica leaves and another joins, so the cluster keeps its size.",
        commands: {
          [
            .request(
              administrator,
              .members($1.membershipSwap(involving: $0) ?? $1.membershipChange(toggling: $0)))
          ]
        },
        lateStartReason: { replica, world in
          world.membershipSwap(involving: replica).map { world.describeEffect(of: $0) }
        }),
    ]
  }
}

/// The menu items that partition and heal the whole network.
extension FaultMenu {
  static let networkTemplates = [
    partition("partition", "splits into two halves") { others in
      Array(others.prefix((others.count - 1) / 2))
    },
    partition("partition 2", "splits into two different halves") { others in
      Array(others.dropFirst((others.count - 1) / 2).prefix((others.count - 1) / 2))
    },
    FaultMenuTemplate(
      group: "Whole network", name: "heal", summary: "restores every link",
      explanation:
        "Every link works normally again, and messages that were held back are released.",
      commands: { _, _ in [.heal(nil)] }),
  ]

  /// Returns a menu template that splits the network in two, with half of the clients on each side.
  ///
  /// `sameSide` picks which of the other replicas stay with the selected replica.
  private static func partition(
    _ name: String, _ title: String, _ sameSide: @escaping @Sendable ([ReplicaID]) -> [ReplicaID]
  ) -> FaultMenuTemplate {
    @Sendable func groups(_ replica: ReplicaID, _ world: World) -> [[Principal]] {
      let allReplicas = world.machines
      // Rotate the list to start after the selected replica, so that the two sides depend on which
      // replica is selected.
      let otherReplicas =
        allReplicas.dropFirst(replica.index + 1) + allReplicas.prefix(replica.index)
      let firstSideReplicas = ([replica] + sameSide(Array(otherReplicas))).sorted()
      let clients = world.clients.map { Principal.client($0.id) }
      let firstHalfCount = (clients.count + 1) / 2
      return [
        firstSideReplicas.map(Principal.replica) + clients.prefix(firstHalfCount),
        allReplicas.filter { !firstSideReplicas.contains($0) }.map(Principal.replica)
          + clients.dropFirst(firstHalfCount),
      ]
    }
    return FaultMenuTemplate(
      group: "Whole network", name: name, summary: title,
      explanation:
        "No messages pass between the two sides until the links are healed. Each side still works internally.",
      commands: { [.partition(groups($0, $1))] },
      isActive: { replica, world in
        Set(NetworkSummary(world).partitionSides.map { Set($0.map(\.principal)) })
          == Set(groups(replica, world).map { Set($0) })
      })
  }
}

/// The menu items that make all running view-change timers expire together, or one after another.
extension FaultMenu {
  static let timerTemplates = [
    FaultMenuTemplate(
      group: "Running view-change timers", name: "tie", summary: "all expire together",
      explanation:
        "All running timers expire when the last one is due, so their replicas send VIEW-CHANGE at the same time.",
      commands: { _, _ in [.spreadTimers(by: .seconds(0))] },
      isActive: { $1.areTimersSpread(by: .seconds(0)) }),
    FaultMenuTemplate(
      group: "Running view-change timers", name: "spread",
      summary: "expire one after another",
      explanation:
        "The timers are delayed to expire in replica order, 300 ms apart. "
        + "After f + 1 VIEW-CHANGEs, the other replicas join (section 4.5.2).",
      commands: { _, _ in [.spreadTimers(by: World.defaultTimerGap)] },
      isActive: { $1.areTimersSpread(by: World.defaultTimerGap) }),
  ]
}
