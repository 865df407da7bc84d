internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import PromptLanguage
internal import Simulation

/// Lists everything that the What if menu offers in one state, except for lessons.
///
/// This is a class so that unoptimised closures do not copy the simulation.
final class MenuCatalogue {
  /// The nodes and the number that the items are about.
  struct Subject: Hashable, Sendable {
    var replica: ReplicaID
    /// Whether the user has named the replica in the menu, so that no better one may replace it.
    var isNamed: Bool = false
    var client: ClientID?
    /// A second replica that was typed.
    var peer: ReplicaID?
    var quantity: FreeText.Value?
  }

  let world: World
  let subject: Subject
  let demos: [DemoFile]
  let countsCommands: Bool
  let terms: Terminology
  let primary: ReplicaID
  var id: ReplicaID { subject.replica }

  init(_ subject: Subject, in state: some SharedState) {
    (world, self.subject, demos) = (state.world, subject, state.scenarioLibrary.demos)
    (countsCommands, terms) = (state.isInGradedExercise, world.settings.protocol.terms)
    primary = world.currentPrimary ?? ReplicaID(0)
  }

  var items: [MenuItem] {
    [
      (commonItems + repairItems).map(\.featured), messageItems,
      countsCommands ? [] : grouped(combinedItems, .combined), grouped(otherItems, .faults),
      grouped(byzantineItems, .byzantine), grouped(clientItems, .clients),
      grouped(reconfigurationItems, .reconfiguration), grouped(settingItems, .settings),
      grouped(ruleItems, .rules), [slowLinkItem] + actionItems,
    ].flatMap(\.self)
  }

  private func grouped(_ items: [MenuItem], _ group: MenuItem.Group) -> [MenuItem] {
    items.map {
      var item: MenuItem = $0
      item.group = group
      return item
    }
  }

  func name(_ id: ReplicaID) -> String {
    "\(id == primary ? "the " + terms.primary : terms.backup) \(id)"
  }

  /// Returns the selected replica, or `other` if the fault needs a backup and the primary is selected.
  func selectedBackup(or other: ReplicaID) -> ReplicaID {
    subject.isNamed || id != primary ? id : other
  }

  /// Returns the selected replica, or another if only that has the fault which an item repairs.
  func replicaToRepair(_ hasFault: (ReplicaID) -> Bool) -> ReplicaID {
    subject.isNamed ? id : ([id] + world.machines).first(where: hasFault) ?? id
  }

  var typedTime: Duration? { if case .time(let time)? = subject.quantity { time } else { nil } }

  /// Creates an item; without `situation`, a single command gets the one from the tables.
  func item(
    _ tag: String, _ title: String, _ commands: [Command], needs situation: Situation? = nil,
    isActive: Bool = false, isRepair: Bool = false, words keywords: String = "",
    _ explanation: String
  ) -> MenuItem {
    let situation: Situation? =
      situation ?? (commands.count == 1 ? Situation.needed(by: commands[0], in: world) : nil)
    let hasTiming: Bool =
      switch commands.first {
      case .crash, .silence, .cut, .partition, .delay: situation == nil && commands.count == 1
      default: false
      }
    return MenuItem(
      title: title, tag: tag, keywords: keywords, explanation: explanation,
      effect: .commands(commands), situation: situation, hasTiming: hasTiming, isActive: isActive,
      isRepair: isRepair)
  }

  var hasLinkFault: Bool {
    !world.networkFaults.isEmpty || world.inFlight.contains(where: \.isHeld)
  }

  private var commonItems: [MenuItem] {
    let outgoing: LinkPattern = LinkPattern(from: .replica(id), to: nil)
    let links: [LinkState] = world.linkFaults.filter { $0.from == .replica(id) }.map(\.state)
    let (down, delay): (ReplicaID, Duration) = (
      replicaToRepair(world.isCrashed), typedTime ?? .milliseconds(500)
    )
    // If the primary is slow, the backups start their timers only when the client retransmits.
    let longDelay: Duration = Duration(
      microseconds: world.settings.clientTimeout.microseconds + 2
        * (world.machines.map(world.currentTimeout).max()?.microseconds ?? 0))
    return [
      item(
        "crash", "\(name(id)) crashes", [.crash(id)], isActive: world.isCrashed(id),
        words: "fails down stops",
        "The replica sends and receives nothing until it is restarted."),
      item(
        "restart", "\(name(down)) restarts from its disk", [.restart(down)],
        isRepair: world.isCrashed(down),
        words: "recovers crashed comes back rejoins",
        "The replica asks the others for the messages that it has missed."),
      item(
        "equivocate", "\(name(id)) sends conflicting messages",
        EquivocationPlan(for: id, in: world, countsCommands: countsCommands, "").commands,
        isActive: world.equivocation(of: id)?.shares.isEmpty == true,
        words: "byzantine different two requests",
        "A \(terms.primary) proposes different requests for one sequence number. Any other replica colludes with it, or splits its votes."
      ),
      item(
        "silence", "\(name(id)) sends nothing", [.silence(id)],
        isActive: world.firstActiveFault(of: id)?.behaviour == .silence, words: "silent mute",
        "The replica still receives messages."),
      item(
        "delay", "the links of \(name(id)) are \(delay.textInLargestUnit) slower",
        [.delay(outgoing, by: delay)],
        isActive: links.contains { $0.delay > .seconds(0) }, words: "slow late",
        "Every new message from the replica arrives later than usual."),
      item(
        "slow-links", "the links of \(name(id)) are slower than the timeout",
        [.delay(outgoing, by: longDelay)], words: "delay very",
        "The replica is correct, but its messages take longer than the others wait."),
      MenuItem(title: "", tag: "", explanation: "", effect: .messages(MessageFault())),
      item(
        "cut", "\(name(id)) is cut off",
        [.cut(LinkPattern(from: .replica(id), to: nil, bothWays: true))],
        isActive: links.contains(where: \.isCut), words: "isolated disconnected partition minority",
        "Every new message to and from the replica is lost."),
      partition("partition", "the network splits into two halves", skipping: 0),
      item(
        "heal", "every link works again", [.heal(nil)],
        needs: hasLinkFault ? nil : .cutOff(world.lastBackup), isRepair: hasLinkFault,
        words: "repair reconnect network partition",
        "Messages that were held back are released."),
    ]
  }

  private var slowLinkItem: MenuItem {
    let peer: ReplicaID = subject.peer ?? (id == primary ? world.lastBackup : primary)
    let link: LinkPattern = LinkPattern(from: .replica(id), to: .replica(peer), bothWays: true)
    let delay: Duration = typedTime ?? .milliseconds(500)
    var entry: MenuItem = item(
      "delay", "the link between \(id) and \(peer) is \(delay.textInLargestUnit) slower",
      [.delay(link, by: delay)], words: "slow", "Only this link is slow, in both directions.")
    entry.prominence = .firstPage
    return entry
  }

  /// The variants of the general entry that a search can name.
  private var messageItems: [MenuItem] {
    let kinds: [Message.Kind] = Message.Kind.all(under: world.settings).filter {
      $0 != .epoch || world.settings.isReconfigurable
    }
    return ([nil] + kinds).flatMap { (kind: Message.Kind?) in
      MessageFault.Verb.allCases.map { verb in
        let words: String =
          switch verb {
          case .lose:
            "lost loss drop dropped missing never" + (kind == nil ? "" : " percent gets receives")
          case .delay: "late slow"
          case .hold: "held reordered"
          case .duplicate: "twice same again" + (kind == nil ? "" : " percent")
          }
        let clientWords: String =
          kind == .reply || kind == .request ? " client resends retransmits retry" : ""
        return MenuItem(
          title: "\(verb) \(kind?.pluralName ?? "messages")", tag: kind?.rawValue ?? "",
          keywords: words + " network messages packets" + clientWords, explanation: "",
          effect: .messages(MessageFault(verb: verb, kind: kind)))
      }
    } + [
      MenuItem(
        title: "lose some percent of the messages at random", tag: "",
        keywords: "random lossy loss unreliable flaky percent some half network packets",
        explanation: "",
        effect: .messages(MessageFault(extent: .atRandom))),
      MenuItem(
        title: "the whole network is down for a while", tag: "",
        keywords: "outage blackout temporary recovers", explanation: "",
        effect: .messages(MessageFault(extent: .temporary))),
    ]
  }

  var nextPrimary: ReplicaID { world.nextPrimary }

  private var otherItems: [MenuItem] {
    let corruption: MenuItem = item(
      "corrupt", "\(name(id)) has a stored value corrupted", [.corruptState(id)],
      words: "state memory bug nondeterministic diverges random",
      "Its state is wrong until a checkpoint reveals the difference. It counts as faulty from now on."
    )
    let backup: ReplicaID = selectedBackup(or: world.lastBackup)
    let jitter: Duration = typedTime ?? .milliseconds(300)
    let forgetful: ReplicaID = world.isCrashed(id) ? id : backup
    return [
      item(
        "fire", "\(name(backup)) times out now", [.fire(.replica(backup), .viewChange)],
        words: "timeout early alone suspects one lone only single clock fast",
        "Its view-change timer expires, as if its clock ran fast."),
      item(
        "amnesia", "\(name(forgetful)) restarts with an empty disk", [.restartEmpty(forgetful)],
        words: "loses forgets forgotten state memory log",
        world.settings.protocol.hasRecovery
          ? "It does not vote until it has recovered the state from the other replicas."
          : "It forgets its earlier votes and may contradict them, so it counts as faulty from now on."
      ),
      item(
        "reconnect", "the links of \(name(id)) work again",
        [.heal(LinkPattern(from: .replica(id), to: nil, bothWays: true))],
        needs: hasLinkFault ? nil : .cutOff(id),
        "Messages that were held back are released."),
      partition("partition 2", "the network splits into two other halves", skipping: 1),
      item(
        "jitter", "messages are delayed at random",
        [.jitter(LinkPattern(from: nil, to: nil), upTo: jitter)],
        words: "reordered overtake order network",
        "Each message takes up to \(jitter.textInLargestUnit) longer, at random."),
      item(
        "tie", "all running timers expire together", [.spreadTimers(by: .seconds(0))],
        isActive: world.areTimersSpread(by: .seconds(0)),
        "The view-change timers all expire when the last one is due."),
      item(
        "spread", "the running timers expire one after another",
        [.spreadTimers(by: World.defaultTimerGap)],
        isActive: world.areTimersSpread(by: World.defaultTimerGap),
        "The view-change timers expire in replica order, 300 ms apart."),
    ] + (world.settings.protocol.hasCheckpoints ? [corruption] : [])
  }

  /// Splits the replicas and the clients in two; the sides depend on the selected replica.
  func partition(_ tag: String, _ title: String, skipping halves: Int) -> MenuItem {
    let others: [ReplicaID] = Array(
      world.machines.dropFirst(id.index + 1) + world.machines.prefix(id.index))
    let half: Int = (others.count - 1) / 2
    let side: [ReplicaID] = ([id] + others.dropFirst(halves * half).prefix(half)).sorted()
    let clients: [Principal] = world.clients.map { .client($0.id) }
    let groups: [[Principal]] = [
      side.map(Principal.replica) + clients.prefix((clients.count + 1) / 2),
      world.machines.filter { !side.contains($0) }.map(Principal.replica)
        + clients.dropFirst((clients.count + 1) / 2),
    ]
    return item(
      tag, title, [.partition(groups)],
      isActive: Set(NetworkSummary(world).partitionSides.map { Set($0.map(\.principal)) })
        == Set(groups.map { Set($0) }),
      words: "brain", "No messages pass between the two sides until the links are healed.")
  }

  private var reconfigurationItems: [MenuItem] {
    guard let administrator = world.administrator else { return [] }
    let change: MembershipChange = world.membershipChange(toggling: id)
    let swap: MembershipChange = world.membershipSwap(involving: id) ?? change
    return [
      ("members", "\(id) joins or leaves the cluster", change),
      ("replace", "a spare replaces a member", swap),
    ].map {
      var entry: MenuItem = item(
        $0, $1, [.request(administrator, .members($2))], words: "add remove replica",
        "The administrator requests the change. It takes effect after the next checkpoint.")
      entry.lateStartReason = world.describeEffect(of: $2)
      return entry
    }
  }
}
