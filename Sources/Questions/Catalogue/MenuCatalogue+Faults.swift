internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The items for the plain faults of replicas, links and messages, and for their repairs.
extension MenuCatalogue {
  var commonItems: [MenuItem] {
    let outgoing: LinkPattern = LinkPattern(from: .replica(id), to: nil)
    let down = replicaToRepair(world.isCrashed)
    let delay = subject.time ?? .milliseconds(500)
    return [
      item(
        "crash", "\(field(id)) crashes", [.crash(id)],
        words: .crash,
        "The replica sends and receives nothing until it is restarted."
      ).listed(under: .crashes).onFirstPage(at: 0),
      item(
        "restart", "\(field(down)) restarts from its disk", [.restart(down)],
        isRepair: world.isCrashed(down),
        words: .restart,
        "The replica asks the others for the messages that it has missed."
      ).listed(under: .crashes),
      equivocationItem.onFirstPage(at: 1),
      item(
        "silence", "\(field(id)) sends nothing", [.silence(id)],
        words: .silence,
        "The replica still receives messages."
      ).listed(under: .byzantine).onFirstPage(at: 5),
      item(
        "delay", "the links from \(field(id)) are \(field(delay)) slower",
        [.delay(outgoing, by: delay)],
        words: .slowReplica,
        "Every new message from the replica arrives later than usual."
      ).listed(under: .network, in: .slowReplica),
      verySlowLinksItem.listed(under: .network, in: .slowReplica),
      slowLinkItem.listed(under: .network).onFirstPage(at: 2),
      brokenLinkItem.listed(under: .network),
      item(
        "cut", "\(field(id)) is cut off",
        [.cut(LinkPattern(from: .replica(id), to: nil, bothWays: true))],
        words: .cutOff,
        "Every new message to and from the replica is lost."
      ).listed(under: .network),
      partition("partition", "the network splits into two halves", skipping: 0, words: .partition)
        .onFirstPage(at: 4),
      item(
        "heal", "every link works again", [.heal(nil)],
        needs: hasLinkFault ? nil : .cutOff(world.lastBackup), isRepair: hasLinkFault,
        words: .heal,
        "Messages that were held back are released."
      ).listed(under: .network),
    ]
  }

  private var verySlowLinksItem: MenuItem {
    let timeout = world.machines.map(world.currentTimeout).max() ?? .seconds(0)
    // If the primary is slow, the backups start their timers only when the client retransmits.
    let usual = Duration(
      microseconds: world.settings.clientTimeout.microseconds + 2 * timeout.microseconds)
    let delay = subject.time ?? usual
    let isLong = delay > timeout
    return item(
      "slow-links",
      "the links from \(field(id)) are \(field(delay)) slower\(isLong ? ", more than the timeout" : "")",
      [.delay(LinkPattern(from: .replica(id), to: nil), by: delay)],
      title: "the links from \(name(id)) are slower than the timeout", words: .verySlowLinks,
      "The replica is correct, but its messages take longer than \(isLong ? "the others wait" : "usual")."
    )
  }

  private func link(_ first: ReplicaID, _ second: ReplicaID) -> QuestionSentence {
    let direction = QuestionSentence(subject.direction.rawValue, for: .direction(subject.direction))
    let joiner = subject.direction.wordBeforeSecondEnd
    return
      "the link \(direction) \(field(first, as: FieldValue.replica)) \(joiner) \(field(second, as: FieldValue.peer))"
  }

  private var directionWords: String {
    subject.direction == .between ? "in both directions" : "in this direction"
  }

  private var slowLinkItem: MenuItem {
    let peer: ReplicaID = subject.peer ?? (id == primary ? world.lastBackup : primary)
    let delay: Duration = subject.time ?? .milliseconds(500)
    return item(
      "delay", "\(link(id, peer)) is \(field(delay)) slower",
      [.delay(subject.direction.links(id, peer), by: delay)], words: .slowLink,
      "Only this link is slow, for every new message \(directionWords).")
  }

  private var brokenLinkItem: MenuItem {
    let backup: ReplicaID = preferredBackup
    let peer: ReplicaID =
      subject.peer ?? world.correctReplicas.first { $0 != primary && $0 != backup } ?? primary
    var entry = item(
      "link", "\(link(backup, peer)) breaks",
      [.cut(subject.direction.links(backup, peer)).withEndsInOrder], words: .brokenLink,
      "Every new message on it is lost, \(directionWords). Both can still reach everyone else.")
    entry.otherNames = "the link between \(peer) and \(backup) breaks"
    return entry
  }

  /// The general entry, and its variants that have words of their own.
  var messageItems: [MenuItem] {
    func variant(_ title: String, _ fault: MessageFault, _ words: SearchWords) -> MenuItem {
      MenuItem(
        title: title, tag: "", searchWords: words, explanation: "", effect: .messages(fault))
    }
    let kinds = world.messageKinds
    var general = MessageFault.Verb.allCases.map { verb in
      variant("\(verb) messages", MessageFault(verb: verb), Self.searchWords(for: verb))
    }
    for index in general.indices {
      general[index].keywords = kinds.map(\.rawValue).joined(separator: ", ")
    }
    general[0].firstPagePosition = 3
    let variants = [
      variant("lose REQUESTs", MessageFault(kind: .request), .lostRequest),
      variant("lose replies", MessageFault(kind: .reply), .lostReply),
      variant("lose CHECKPOINTs", MessageFault(kind: .checkpoint), .lostCheckpoints),
      variant(
        "duplicate REQUESTs", MessageFault(verb: .duplicate, kind: .request), .duplicatedRequest),
      variant(
        "lose messages to all but \(preferredBackup)",
        MessageFault(recipients: .allBut(preferredBackup)), .onlyOneReceives),
      variant(
        "lose some percent of the messages at random", MessageFault(extent: .atRandom), .randomLoss),
      variant("the whole network is down for a while", MessageFault(extent: .temporary), .outage),
    ]
    return general
      + variants.filter { item in
        guard case .messages(let fault) = item.effect, let kind = fault.kind else { return true }
        return kinds.contains(kind)
      }
  }

  private static func searchWords(for verb: MessageFault.Verb) -> SearchWords {
    switch verb {
    case .lose: .lostMessages
    case .delay: .delayedMessages
    case .hold: .heldMessages
    case .duplicate: .duplicatedMessages
    }
  }

  var nextPrimary: ReplicaID { world.nextPrimary }

  var otherItems: [MenuItem] {
    let corruption: MenuItem = item(
      "corrupt", "\(field(id)) has a stored value corrupted", [.corruptState(id)],
      words: .corruptState,
      "Its state is wrong until a checkpoint reveals the difference. It counts as faulty from now on."
    ).listed(under: .crashes)
    let backup: ReplicaID = preferredBackup
    let jitter: Duration = subject.time ?? .milliseconds(300)
    let forgetful: ReplicaID = world.isCrashed(id) ? id : backup
    return [
      item(
        "fire", "\(field(backup)) times out now", [.fire(.replica(backup), .viewChange)],
        words: .earlyTimeout,
        "Its view-change timer expires, as if its clock ran fast."
      ).listed(under: .viewChanges),
      item(
        "amnesia", "\(field(forgetful)) restarts with an empty disk", [.restartEmpty(forgetful)],
        words: .amnesia,
        world.settings.protocol.hasRecovery
          ? "It does not vote until it has recovered the state from the other replicas."
          : "It forgets its earlier votes and may contradict them, so it counts as faulty from now on."
      ).listed(under: .crashes),
      item(
        "reconnect", "the links of \(field(id)) work again",
        [.heal(LinkPattern(from: .replica(id), to: nil, bothWays: true))],
        needs: hasLinkFault ? nil : .cutOff(id), words: .reconnect,
        "Messages that were held back are released."
      ).listed(under: .network),
      partition("partition 2", "the network splits into two other halves", skipping: 1),
      item(
        "jitter", "messages are delayed at random, by up to \(field(jitter))",
        [.jitter(LinkPattern(from: nil, to: nil), upTo: jitter)],
        title: "messages are delayed at random",
        words: .jitter,
        "Each message takes up to \(jitter.textInLargestUnit) longer, at random."
      ).listed(under: .network),
      item(
        "tie", "all running timers expire together", [.spreadTimers(by: .seconds(0))],
        "The view-change timers all expire when the last one is due."
      ).listed(under: .viewChanges),
      item(
        "spread", "the running timers expire one after another",
        [.spreadTimers(by: World.defaultTimerGap)],
        words: .spreadTimers, "The view-change timers expire in replica order, 300 ms apart."
      ).listed(under: .viewChanges),
    ] + (world.settings.protocol.hasCheckpoints ? [corruption] : [])
  }

  /// Splits the replicas and the clients in two; the sides depend on the selected replica.
  func partition(_ tag: String, _ title: String, skipping halves: Int, words: SearchWords = .none)
    -> MenuItem
  {
    let groups = subject.groups ?? world.split(around: id, skipping: halves)
    return item(
      tag, "the network splits into \(field(groups))", [.partition(groups)], title: title,
      words: words, "No messages pass between the two sides until the links are healed."
    ).listed(under: .network, in: .partition)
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
