internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import PromptLanguage
internal import Simulation

/// The items for the plain faults of replicas, links and messages, and for their repairs.
extension MenuCatalogue {
  var commonItems: [MenuItem] {
    let outgoing: LinkPattern = LinkPattern(from: .replica(id), to: nil)
    let down = replicaToRepair(world.isCrashed)
    let delay = typedTime ?? .milliseconds(500)
    return [
      item(
        "crash", "\(field(id)) crashes", [.crash(id)],
        words: .crash,
        "The replica sends and receives nothing until it is restarted."
      ).onFirstPage(at: 0),
      item(
        "restart", "\(field(down)) restarts from its disk", [.restart(down)],
        isRepair: world.isCrashed(down),
        words: .restart,
        "The replica asks the others for the messages that it has missed."),
      item(
        "equivocate", "\(field(id)) sends conflicting messages",
        EquivocationPlan(for: id, in: world, countsCommands: countsCommands, "").commands,
        words: .equivocate,
        "A \(terms.primary) proposes different requests for one sequence number. Any other replica colludes with it, or splits its votes."
      ).onFirstPage(at: 1),
      item(
        "silence", "\(field(id)) sends nothing", [.silence(id)],
        words: .silence,
        "The replica still receives messages."
      ).onFirstPage(at: 3),
      item(
        "delay", "the links from \(field(id)) are \(field(delay)) slower",
        [.delay(outgoing, by: delay)],
        words: .slowReplica,
        "Every new message from the replica arrives later than usual."
      ).onFirstPage(at: 4),
      verySlowLinksItem,
      MenuItem.general(MessageFault()).onFirstPage(at: 5),
      item(
        "cut", "\(field(id)) is cut off",
        [.cut(LinkPattern(from: .replica(id), to: nil, bothWays: true))],
        words: .cutOff,
        "Every new message to and from the replica is lost."),
      partition("partition", "the network splits into two halves", skipping: 0, words: .partition),
      item(
        "heal", "every link works again", [.heal(nil)],
        needs: hasLinkFault ? nil : .cutOff(world.lastBackup), isRepair: hasLinkFault,
        words: .heal,
        "Messages that were held back are released."),
    ]
  }

  private var verySlowLinksItem: MenuItem {
    let timeout = world.machines.map(world.currentTimeout).max() ?? .seconds(0)
    // If the primary is slow, the backups start their timers only when the client retransmits.
    let usual = Duration(
      microseconds: world.settings.clientTimeout.microseconds + 2 * timeout.microseconds)
    let delay = subject.chosenTime ?? usual
    let isLong = delay > timeout
    return item(
      "slow-links",
      "the links from \(field(id)) are \(field(delay)) slower\(isLong ? ", more than the timeout" : "")",
      [.delay(LinkPattern(from: .replica(id), to: nil), by: delay)],
      title: "the links from \(name(id)) are slower than the timeout", words: .verySlowLinks,
      "The replica is correct, but its messages take longer than \(isLong ? "the others wait" : "usual")."
    )
  }

  var slowLinkItem: MenuItem {
    let peer: ReplicaID = subject.peer ?? (id == primary ? world.lastBackup : primary)
    let link: LinkPattern = LinkPattern(from: .replica(id), to: .replica(peer), bothWays: true)
    let delay: Duration = typedTime ?? .milliseconds(500)
    let ends: QuestionSentence =
      "\(field(id, as: FieldValue.replica)) and \(field(peer, as: FieldValue.peer))"
    return item(
      "delay", "the link between \(ends) is \(field(delay)) slower", [.delay(link, by: delay)],
      words: .slowLink, "Only this link is slow, for every new message in both directions."
    ).onFirstPage(at: 2)
  }

  /// The variants of the general entry that a search can name.
  var messageItems: [MenuItem] {
    ([nil] + world.messageKinds).flatMap { (kind: Message.Kind?) in
      MessageFault.Verb.allCases.map { verb in
        MenuItem(
          title: "\(verb) \(kind?.pluralName ?? "messages")", tag: kind?.rawValue ?? "",
          otherNames: verb == .lose ? Self.namesOfLoss[kind] ?? "" : "",
          searchWords: Self.searchWords(for: verb, kind), explanation: "",
          effect: .messages(MessageFault(verb: verb, kind: kind)))
      }
    } + [
      MenuItem(
        title: "lose some percent of the messages at random", tag: "",
        searchWords: .randomLoss,
        explanation: "",
        effect: .messages(MessageFault(extent: .atRandom))),
      MenuItem(
        title: "the whole network is down for a while", tag: "",
        searchWords: .outage, explanation: "",
        effect: .messages(MessageFault(extent: .temporary))),
    ]
  }

  /// Other entries have these words too, but alone they ask for the loss of that message.
  private static let namesOfLoss: [Message.Kind?: String] = [
    .commit: "commit", .checkpoint: "check, checkpoint",
  ]

  private static func searchWords(for verb: MessageFault.Verb, _ kind: Message.Kind?) -> SearchWords
  {
    switch (verb, kind) {
    case (.lose, nil): .lostMessages
    case (.lose, .request): .lostRequest
    case (.lose, .reply): .lostReply
    case (.lose, _): .lostKind
    case (.delay, _): .delayedMessages
    case (.hold, _): .heldMessages
    case (.duplicate, .request): .duplicatedRequest
    case (.duplicate, _): .duplicatedMessages
    }
  }

  var nextPrimary: ReplicaID { world.nextPrimary }

  var otherItems: [MenuItem] {
    let corruption: MenuItem = item(
      "corrupt", "\(field(id)) has a stored value corrupted", [.corruptState(id)],
      words: .corruptState,
      "Its state is wrong until a checkpoint reveals the difference. It counts as faulty from now on."
    )
    let backup: ReplicaID = preferredBackup
    let jitter: Duration = typedTime ?? .milliseconds(300)
    let forgetful: ReplicaID = world.isCrashed(id) ? id : backup
    return [
      item(
        "fire", "\(field(backup)) times out now", [.fire(.replica(backup), .viewChange)],
        words: .earlyTimeout,
        "Its view-change timer expires, as if its clock ran fast."),
      item(
        "amnesia", "\(field(forgetful)) restarts with an empty disk", [.restartEmpty(forgetful)],
        words: .amnesia,
        world.settings.protocol.hasRecovery
          ? "It does not vote until it has recovered the state from the other replicas."
          : "It forgets its earlier votes and may contradict them, so it counts as faulty from now on."
      ),
      item(
        "reconnect", "the links of \(field(id)) work again",
        [.heal(LinkPattern(from: .replica(id), to: nil, bothWays: true))],
        needs: hasLinkFault ? nil : .cutOff(id),
        "Messages that were held back are released."),
      partition("partition 2", "the network splits into two other halves", skipping: 1),
      item(
        "jitter", "messages are delayed at random, by up to \(field(jitter))",
        [.jitter(LinkPattern(from: nil, to: nil), upTo: jitter)],
        title: "messages are delayed at random",
        words: .jitter,
        "Each message takes up to \(jitter.textInLargestUnit) longer, at random."),
      item(
        "tie", "all running timers expire together", [.spreadTimers(by: .seconds(0))],
        words: .tiedTimers, "The view-change timers all expire when the last one is due."),
      item(
        "spread", "the running timers expire one after another",
        [.spreadTimers(by: World.defaultTimerGap)],
        words: .spreadTimers, "The view-change timers expire in replica order, 300 ms apart."),
    ] + (world.settings.protocol.hasCheckpoints ? [corruption] : [])
  }

  /// Splits the replicas and the clients in two; the sides depend on the selected replica.
  func partition(_ tag: String, _ title: String, skipping halves: Int, words: SearchWords = .none)
    -> MenuItem
  {
    let groups = subject.groups ?? world.split(around: id, skipping: halves)
    return item(
      tag, "the network splits into \(field(groups))", [.partition(groups)], title: title,
      words: words, "No messages pass between the two sides until the links are healed.")
  }

  func field(_ groups: [[Principal]]) -> QuestionSentence {
    let sides = groups.map { $0.map(\.description).joined(separator: " ") }
    return QuestionSentence(sides.joined(separator: " | "), for: .groups(groups))
  }

  var reconfigurationItems: [MenuItem] {
    guard let administrator = world.administrator else { return [] }
    let change: MembershipChange = world.membershipChange(toggling: id)
    let swap: MembershipChange = world.membershipSwap(involving: id) ?? change
    let changes: [(String, QuestionSentence, MembershipChange, SearchWords)] = [
      (
        "members", "\(field(id, as: FieldValue.replica)) joins or leaves the cluster", change,
        .membership
      ),
      ("replace", "a spare replaces a member", swap, .replacement),
    ]
    return changes.map {
      var entry: MenuItem = item(
        $0, $1, [.request(administrator, .members($2))], words: $3,
        "The administrator requests the change. It takes effect after the next checkpoint.")
      entry.lateStartReason = world.describeEffect(of: $2)
      return entry
    }
  }
}
