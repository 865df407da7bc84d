internal import Language
internal import PBFT
internal import Simulation

/// One item of the fault menu, which injects a fault or removes one.
struct FaultMenuItem {
  /// The heading under which the item is listed.
  let group: String
  let word: String
  /// A short description, shown next to the name.
  let title: String
  /// An explanation of the fault's effect.
  let sentence: String
  /// The commands performed when the user presses Enter.
  let commands: [Command]
  /// If not nil, Enter first asks which replicas should receive this type of message.
  let asksForRecipientsOf: Message.Kind?
  /// The reason why the fault cannot be injected now; nil if it can.
  let obstacle: CommandError?
  /// The reason why the fault will take effect only later; nil if it starts at once.
  let delay: String?
  /// Whether the fault is already active.
  let isOn: Bool
}

/// Builds one item of the fault menu for a given replica and state of the simulation.
struct FaultMenuTemplate: Sendable {
  var group: String
  let word: String
  let title: String
  let sentence: String
  let commands: @Sendable (ReplicaID, World) -> [Command]
  var asksForRecipientsOf: Message.Kind?
  var isOn: @Sendable (ReplicaID, World) -> Bool = { _, _ in false }
  /// Returns the reason why the fault will take effect only later; nil if it starts at once.
  var delay: @Sendable (ReplicaID, World) -> String? = { _, _ in nil }
  /// Returns whether the fault applies to the given protocol.
  var isOf: @Sendable (ReplicationProtocol) -> Bool = { _ in true }
}

/// Every fault that can be injected, in the order of the menu.
enum FaultMenu {
  /// The names of the faults most often used in class, which are listed first.
  private static let common: [String] = [
    "crash", "restart", "slow-links", "equivocate", "silence", FaultKind.lieToClients.word, "cut",
    "partition", "heal", "burst", "fire",
  ]

  /// Returns all menu templates: the common faults, the other replica and network faults, and those
  /// of the first three clients.
  static func kinds(in world: World, countsCommands: Bool) -> [FaultMenuTemplate] {
    let general: [FaultMenuTemplate] =
      running + links + situations + network + [equivocation(countsCommands)] + sending
    let all: [FaultMenuTemplate] =
      (general + recipientKinds(in: world) + timers).filter { $0.isOf(world.settings.protocol) }
      + byzantineFaults(under: world.settings) + memberKinds(in: world)
      + world.clients.prefix(3).flatMap { kinds(for: $0.id, in: world) }
    var first: [FaultMenuTemplate] = common.flatMap { word in all.filter { $0.word == word } }
    for index in first.indices { first[index].group = "Common faults" }
    return first + all.filter { !common.contains($0.word) }
  }

  /// Returns the menu items for a replica in the current state that match the search text.
  static func items(
    for replica: ReplicaID, in world: World, countsCommands: Bool, _ filter: TypedFilter
  ) -> [FaultMenuItem] {
    filter.ranked(kinds(in: world, countsCommands: countsCommands), name: \.word) {
      "\($0.title) \($0.sentence)"
    }.map { kind in
      let commands: [Command] = kind.commands(replica, world)
      return FaultMenuItem(
        group: kind.group, word: kind.word, title: kind.title, sentence: kind.sentence,
        commands: commands, asksForRecipientsOf: kind.asksForRecipientsOf,
        obstacle: commands.first.flatMap(world.obstacle),
        delay: kind.delay(replica, world), isOn: kind.isOn(replica, world))
    }
  }

  private static let running = [
    FaultMenuTemplate(
      group: "Crashes and local faults", word: "crash", title: "stops running",
      sentence: "The replica sends and receives nothing until it is restarted.",
      commands: { replica, _ in [.crash(replica)] }, isOn: { $1.isCrashed($0) }),
    FaultMenuTemplate(
      group: "Crashes and local faults", word: "restart", title: "restarts from its disk",
      sentence:
        "The replica restarts from its disk and asks the other replicas for the messages it missed.",
      commands: { replica, _ in [.restart(replica)] }),
    FaultMenuTemplate(
      group: "Crashes and local faults", word: "amnesia", title: "restarts with an empty disk",
      sentence:
        "The replica forgets its earlier votes and may contradict them, so it counts as faulty from now on.",
      commands: { replica, _ in [.restartEmpty(replica)] }, isOf: { !$0.hasRecovery }),
    FaultMenuTemplate(
      group: "Crashes and local faults", word: "amnesia", title: "restarts with an empty disk",
      sentence:
        "The replica loses its state and does not vote until it has recovered the state from the other replicas.",
      commands: { replica, _ in [.restartEmpty(replica)] }, isOf: { $0.hasRecovery }),
    FaultMenuTemplate(
      group: "Crashes and local faults", word: "corrupt", title: "has a stored value corrupted",
      sentence:
        "The replica's state is wrong until a checkpoint reveals the difference. It counts as faulty from now on.",
      commands: { replica, _ in [.corruptState(replica)] }, isOf: { $0.hasCheckpoints }),
    FaultMenuTemplate(
      group: "Crashes and local faults", word: "fire", title: "times out now",
      sentence:
        "The view-change timer expires now, as if the clock ran fast, and the replica starts a view change.",
      commands: { replica, _ in [.fire(.replica(replica), .viewChange)] }),
  ]

  private static let sending =
    [
      FaultMenuTemplate(
        group: "Outgoing messages", word: "silence", title: "sends nothing",
        sentence: "The replica still receives messages but sends none.",
        commands: { replica, _ in [.silence(replica)] },
        isOn: { misbehaves($0, $1) { $0 == .silence } }),
      deceivingOne,
      FaultMenuTemplate(
        group: "Outgoing messages", word: "twin", title: "runs as two copies",
        sentence:
          "Two correct copies share one key, and each talks to half of the other replicas. Together they can equivocate.",
        commands: { replica, world in
          let others = world.machines.filter { $0 != replica }
          let half = others.prefix(others.count / 2), rest = others.dropFirst(others.count / 2)
          return [.twin(replica, [half.map(Principal.replica), rest.map(Principal.replica)])]
        }, isOn: { $1.hasTwin($0) }),
      FaultMenuTemplate(
        group: "Outgoing messages", word: "forge", title: "forges one message",
        sentence:
          "The replica invents a message for one recipient, using its own key. Press Tab to edit the message.",
        commands: { replica, world in
          let other = world.machines.first { $0 != replica } ?? replica
          let view: View = world.viewStatus(of: replica)?.view ?? View(0)
          let n: SequenceNumber = world.lastExecuted(of: replica).next
          let content: Forgery.Content =
            world.settings.protocol.usesGenericForgery(for: .commit)
            ? .told(.commit, Forgery.CrashTolerantFields(view, n)) : .commit(view, n, .bogus)
          return [.forge(Forgery(from: replica, to: .replica(other), content: content))]
        }),
      FaultMenuTemplate(
        group: "Outgoing messages", word: "honest", title: "stops misbehaving",
        sentence:
          "The replica follows the protocol again. It still counts as faulty, because its earlier messages remain.",
        commands: { replica, _ in [.honest(replica)] }),
    ]

  private static let links = [
    FaultMenuTemplate(
      group: "Links of this replica", word: "delay", title: "delays messages by 500 ms",
      sentence: "Every message from the replica arrives 500 ms later than usual.",
      commands: { replica, _ in
        [.delay(LinkPattern(from: .replica(replica), to: nil), by: .milliseconds(500))]
      }, isOn: { linkState($0, $1) { $0.delay > .seconds(0) } }),
    FaultMenuTemplate(
      group: "Links of this replica", word: "lose", title: "loses a third of the messages",
      sentence:
        "The links lose 33% of the replica's outgoing messages. The replica later resends those that are still needed.",
      commands: { replica, _ in [.lose(LinkPattern(from: .replica(replica), to: nil), percent: 33)]
      }, isOn: { linkState($0, $1) { $0.lossPercent > 0 } }),
    FaultMenuTemplate(
      group: "Links of this replica", word: "hold", title: "holds back messages",
      sentence: "The replica's outgoing messages are held back until the links are healed.",
      commands: { replica, _ in [.holdLink(LinkPattern(from: .replica(replica), to: nil))] },
      isOn: { linkState($0, $1) { $0.isHeld } }),
    FaultMenuTemplate(
      group: "Links of this replica", word: "cut", title: "disconnects the replica",
      sentence: "The links lose every message to and from the replica.",
      commands: { replica, _ in
        [.cut(LinkPattern(from: .replica(replica), to: nil, bothWays: true))]
      }, isOn: { linkState($0, $1) { $0.isCut } }),
    FaultMenuTemplate(
      group: "Links of this replica", word: "reconnect", title: "restores the links",
      sentence:
        "The replica's links work normally again, and messages that were held back are released.",
      commands: { replica, _ in
        [.heal(LinkPattern(from: .replica(replica), to: nil, bothWays: true))]
      }),
  ]

  /// Every kind of Byzantine fault, with parameters that suit the current state.
  private static func byzantineFaults(under settings: Settings) -> [FaultMenuTemplate] {
    FaultKind.Role.allCases.flatMap { role in
      FaultKind.all(under: settings).filter { $0.role == role }.map { kind in
        FaultMenuTemplate(
          group: "Byzantine behaviour \(role.rawValue)", word: kind.word,
          title: kind.title(under: settings),
          sentence: "The replica \(kind.sentence(under: settings)).",
          commands: { [kind.suggestion(for: $0, in: $1)] },
          isOn: { misbehaves($0, $1) { $0.kind == kind } },
          delay: { kind.delay(for: $0, in: $1) })
      }
    }
  }

  /// Returns whether one of the replica's active faults satisfies the predicate.
  static func misbehaves(
    _ replica: ReplicaID, _ world: World, _ isThis: (ActiveFault.Behaviour) -> Bool
  ) -> Bool {
    world.activeFaults(of: replica).contains { isThis($0.order) }
  }

  /// Returns whether any faulty link from the replica satisfies the predicate.
  private static func linkState(
    _ replica: ReplicaID, _ world: World, _ holds: (LinkState) -> Bool
  ) -> Bool {
    world.linkFaults.contains { $0.from == .replica(replica) && holds($0.state) }
  }
}

extension ActiveFault.Behaviour {
  /// The kind of fault that was requested, if this behaviour has one.
  fileprivate var kind: FaultKind? {
    if case .misconduct(let misconduct) = self { misconduct.kind } else { nil }
  }
}
