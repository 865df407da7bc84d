internal import Language
internal import PBFT
internal import Simulation

/// One item of the fault menu, which injects a fault or removes one.
struct FaultMenuItem {
  /// The heading under which the item is listed.
  let group: String
  let name: String
  /// A short description, shown next to the name.
  let summary: String
  /// An explanation of the fault's effect.
  let explanation: String
  /// The commands that inject or remove the fault.
  let commands: [Command]
  /// If the fault lets one kind of message reach only some replicas, that kind; otherwise nil.
  ///
  /// The menu asks the user to choose those replicas.
  let restrictedMessageKind: Message.Kind?
  /// The reason why the fault cannot be injected now; nil if it can.
  let unavailableReason: CommandError?
  /// The reason why the fault will take effect only later; nil if it starts at once.
  let lateStartReason: String?
  /// Whether the fault is already active.
  let isActive: Bool
}

/// Builds one item of the fault menu for a given replica and state of the simulation.
struct FaultMenuTemplate: Sendable {
  var group: String
  let name: String
  let summary: String
  let explanation: String
  let commands: @Sendable (ReplicaID, World) -> [Command]
  var restrictedMessageKind: Message.Kind?
  var isActive: @Sendable (ReplicaID, World) -> Bool = { _, _ in false }
  /// Returns the reason why the fault will take effect only later; nil if it starts at once.
  var lateStartReason: @Sendable (ReplicaID, World) -> String? = { _, _ in nil }
  /// Returns whether the fault is available in the given replication protocol.
  var appliesTo: @Sendable (ReplicationProtocol) -> Bool = { _ in true }
}

/// The contents of the menu from which the user injects faults.
enum FaultMenu {
  /// The names of the faults most often used in teaching, which the menu lists first.
  private static let commonFaultNames: [String] = [
    "crash", "restart", "slow-links", "equivocate", "silence", FaultKind.lieToClients.keyword,
    "cut",
    "partition", "heal", "burst", "fire",
  ]

  /// Returns the menu templates that apply to this cluster, with the common faults first.
  ///
  /// Client faults are offered only for the first three clients.
  static func templates(in world: World, countsCommands: Bool) -> [FaultMenuTemplate] {
    let replicaAndNetworkTemplates: [FaultMenuTemplate] =
      localFaults + linkFaults + presets + networkTemplates + [equivocationTemplate(countsCommands)]
      + outgoingMessageFaults
    let allTemplates: [FaultMenuTemplate] =
      (replicaAndNetworkTemplates + selectiveDeliveryItems(in: world) + timerTemplates).filter {
        $0.appliesTo(world.settings.protocol)
      }
      + byzantineFaults(under: world.settings) + reconfigurationTemplates(in: world)
      + world.clients.prefix(3).flatMap { templates(for: $0.id, in: world) }
    var commonTemplates: [FaultMenuTemplate] = commonFaultNames.flatMap { word in
      allTemplates.filter { $0.name == word }
    }
    for index in commonTemplates.indices { commonTemplates[index].group = "Common faults" }
    return commonTemplates + allTemplates.filter { !commonFaultNames.contains($0.name) }
  }

  /// Returns the fault menu's items for `replica`, filtered by the search text.
  static func items(
    for replica: ReplicaID, in world: World, countsCommands: Bool, _ filter: SearchFilter
  ) -> [FaultMenuItem] {
    filter.rankedMatches(templates(in: world, countsCommands: countsCommands), name: \.name) {
      "\($0.summary) \($0.explanation)"
    }.map { template in
      let commands: [Command] = template.commands(replica, world)
      return FaultMenuItem(
        group: template.group, name: template.name, summary: template.summary,
        explanation: template.explanation,
        commands: commands, restrictedMessageKind: template.restrictedMessageKind,
        unavailableReason: commands.first.flatMap(world.validationError),
        lateStartReason: template.lateStartReason(replica, world),
        isActive: template.isActive(replica, world))
    }
  }

  private static let localFaults = [
    FaultMenuTemplate(
      group: "Crashes and local faults", name: "crash", summary: "stops running",
      explanation: "The replica sends and receives nothing until it is restarted.",
      commands: { replica, _ in [.crash(replica)] }, isActive: { $1.isCrashed($0) }),
    FaultMenuTemplate(
      group: "Crashes and local faults", name: "restart", summary: "restarts from its disk",
      explanation:
        "The replica restarts from its disk and asks the other replicas for the messages it missed.",
      commands: { replica, _ in [.restart(replica)] }),
    FaultMenuTemplate(
      group: "Crashes and local faults", name: "amnesia", summary: "restarts with an empty disk",
      explanation:
        "The replica forgets its earlier votes and may contradict them, so it counts as faulty from now on.",
      commands: { replica, _ in [.restartEmpty(replica)] }, appliesTo: { !$0.hasRecovery }),
    FaultMenuTemplate(
      group: "Crashes and local faults", name: "amnesia", summary: "restarts with an empty disk",
      explanation:
        "The replica loses its state and does not vote until it has recovered the state from the other replicas.",
      commands: { replica, _ in [.restartEmpty(replica)] }, appliesTo: { $0.hasRecovery }),
    FaultMenuTemplate(
      group: "Crashes and local faults", name: "corrupt", summary: "has a stored value corrupted",
      explanation:
        "The replica's state is wrong until a checkpoint reveals the difference. It counts as faulty from now on.",
      commands: { replica, _ in [.corruptState(replica)] }, appliesTo: { $0.hasCheckpoints }),
    FaultMenuTemplate(
      group: "Crashes and local faults", name: "fire", summary: "times out now",
      explanation:
        "The view-change timer expires now, as if the clock ran fast, and the replica starts a view change.",
      commands: { replica, _ in [.fire(.replica(replica), .viewChange)] }),
  ]

  private static let outgoingMessageFaults =
    [
      FaultMenuTemplate(
        group: "Outgoing messages", name: "silence", summary: "sends nothing",
        explanation: "The replica still receives messages but sends none.",
        commands: { replica, _ in [.silence(replica)] },
        isActive: { hasActiveFault($0, $1) { $0 == .silence } }),
      deceiveOneBackupTemplate,
      FaultMenuTemplate(
        group: "Outgoing messages", name: "twin", summary: "runs as two copies",
        explanation:
          "Two correct copies share one key, and each talks to half of the other replicas. Together they can equivocate.",
        commands: { replica, world in
          let otherReplicas = world.machines.filter { $0 != replica }
          let firstHalf = otherReplicas.prefix(otherReplicas.count / 2),
            secondHalf = otherReplicas.dropFirst(otherReplicas.count / 2)
          return [
            .twin(replica, [firstHalf.map(Principal.replica), secondHalf.map(Principal.replica)])
          ]
        }, isActive: { $1.hasTwin($0) }),
      FaultMenuTemplate(
        group: "Outgoing messages", name: "forge", summary: "forges one message",
        explanation:
          "The replica invents a message for one recipient, using its own key. Press Tab to edit the message.",
        commands: { replica, world in
          let recipient = world.machines.first { $0 != replica } ?? replica
          let view: View = world.viewStatus(of: replica)?.view ?? View(0)
          let n: SequenceNumber = world.lastExecuted(of: replica).next
          let content: Forgery.Content =
            world.settings.protocol.usesCrashTolerantSyntax(for: .commit)
            ? .told(.commit, Forgery.CrashTolerantFields(view, n)) : .commit(view, n, .bogus)
          return [.forge(Forgery(from: replica, to: .replica(recipient), content: content))]
        }),
      FaultMenuTemplate(
        group: "Outgoing messages", name: "honest", summary: "stops misbehaving",
        explanation:
          "The replica follows the protocol again. It still counts as faulty, because its earlier messages remain.",
        commands: { replica, _ in [.honest(replica)] }),
    ]

  private static let linkFaults = [
    FaultMenuTemplate(
      group: "Links of this replica", name: "delay", summary: "delays messages by 500 ms",
      explanation: "Every message from the replica arrives 500 ms later than usual.",
      commands: { replica, _ in
        [.delay(LinkPattern(from: .replica(replica), to: nil), by: .milliseconds(500))]
      }, isActive: { hasOutgoingLinkFault($0, $1) { $0.delay > .seconds(0) } }),
    FaultMenuTemplate(
      group: "Links of this replica", name: "lose", summary: "loses a third of the messages",
      explanation:
        "The links lose 33% of the replica's outgoing messages. The replica later resends those that are still needed.",
      commands: { replica, _ in [.lose(LinkPattern(from: .replica(replica), to: nil), percent: 33)]
      }, isActive: { hasOutgoingLinkFault($0, $1) { $0.lossPercent > 0 } }),
    FaultMenuTemplate(
      group: "Links of this replica", name: "hold", summary: "holds back messages",
      explanation: "The replica's outgoing messages are held back until the links are healed.",
      commands: { replica, _ in [.holdLink(LinkPattern(from: .replica(replica), to: nil))] },
      isActive: { hasOutgoingLinkFault($0, $1) { $0.isHeld } }),
    FaultMenuTemplate(
      group: "Links of this replica", name: "cut", summary: "disconnects the replica",
      explanation: "The links lose every message to and from the replica.",
      commands: { replica, _ in
        [.cut(LinkPattern(from: .replica(replica), to: nil, bothWays: true))]
      }, isActive: { hasOutgoingLinkFault($0, $1) { $0.isCut } }),
    FaultMenuTemplate(
      group: "Links of this replica", name: "reconnect", summary: "restores the links",
      explanation:
        "The replica's links work normally again, and messages that were held back are released.",
      commands: { replica, _ in
        [.heal(LinkPattern(from: .replica(replica), to: nil, bothWays: true))]
      }),
  ]

  /// Returns a menu template for every kind of Byzantine fault that is possible under the given
  /// settings.
  private static func byzantineFaults(under settings: Settings) -> [FaultMenuTemplate] {
    FaultKind.Role.allCases.flatMap { role in
      FaultKind.all(under: settings).filter { $0.role == role }.map { kind in
        FaultMenuTemplate(
          group: "Byzantine behaviour \(role.rawValue)", name: kind.keyword,
          summary: kind.title(under: settings),
          explanation: "The replica \(kind.explanation(under: settings)).",
          commands: { [kind.suggestion(for: $0, in: $1)] },
          isActive: { hasActiveFault($0, $1) { $0.faultKind == kind } },
          lateStartReason: { kind.deferralReason(for: $0, in: $1) })
      }
    }
  }

  /// Returns whether one of the replica's active faults satisfies the predicate.
  static func hasActiveFault(
    _ replica: ReplicaID, _ world: World, _ predicate: (ActiveFault.Behaviour) -> Bool
  ) -> Bool {
    world.activeFaults(of: replica).contains { predicate($0.behaviour) }
  }

  /// Returns whether any faulty link from the replica satisfies the predicate.
  private static func hasOutgoingLinkFault(
    _ replica: ReplicaID, _ world: World, _ predicate: (LinkState) -> Bool
  ) -> Bool {
    world.linkFaults.contains { $0.from == .replica(replica) && predicate($0.state) }
  }
}

extension ActiveFault.Behaviour {
  /// The kind of fault, if this behaviour was injected with the `misbehave` command; otherwise nil.
  fileprivate var faultKind: FaultKind? {
    if case .misconduct(let fault) = self { fault.kind } else { nil }
  }
}
