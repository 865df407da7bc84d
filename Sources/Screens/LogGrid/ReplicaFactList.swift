internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// What the screen can say about a replica beyond its log, each fact in a few words.
struct ReplicaFactList: Drawing {
  typealias Fact = [Span]

  let scene: Scene
  let id: ReplicaID
  /// The most columns for one fact.
  var width: Int = 64

  /// What stands between two facts.
  static let gap: Span = "   "

  /// The facts that the lesson points at, and the stored values if they are switched on.
  var pointed: [Fact] {
    let items = scene.pointedItems
    guard !items.isEmpty || scene.showsValues else { return [] }
    let parts: [HighlightTarget.ReplicaPart] = [
      .values, .timers, .timeout, .viewChanges, .checkpoint, .reads, .links, .event,
    ]
    return parts.compactMap { part in
      if part == .event, let pointedRejection { return pointedRejection }
      // Values and timeouts are there to be compared, so every replica shows its own.
      let isShown =
        part == .values
        ? scene.showsValues
        : part == .timeout ? items.includesAtAnyReplica(part) : items.includes(part, of: id)
      return isShown
        ? fact(about: part)?.highlighted(if: scene.highlights.includes(part, of: id)) : nil
    }
  }

  /// Returns nil if there is nothing to say, as about the links of a healthy network.
  func fact(about part: HighlightTarget.ReplicaPart) -> Fact? {
    switch part {
    case .name: [scene.roleLabel(id, width: width)]
    case .view: [scene.viewLabel(id, width: width)]
    case .watermarks: [scene.watermarkLabel(id, width: width)]
    case .log: phase(at: scene.focusedSequence)
    case .sequence(let n): phase(at: n)
    case .values: values
    case .timers: timer ?? [Span("timer off", .muted)]
    case .timeout: timeout
    case .viewChanges: viewChangeVotes
    case .checkpoint: checkpointVotes
    case .reads: reads
    case .links: links
    case .event: lastEvent
    }
  }

  /// The facts that help to understand a stop, and that may be left out if there is no room.
  func background(showsVotes: Bool) -> [Fact] {
    guard scene.followsScript else { return [] }
    let isPointedAt = scene.pointedItems.includes(.sequence(scene.focusedSequence), of: id)
    // A count of votes could give an answer away.
    let hasVotes = showsVotes && isPointedAt && scene.mayShow.answers && !scene.omits(.neededVotes)
    let fault: Fact? =
      showsVotes && world.isFaulty(id) && !world.isCrashed(id)
      ? [scene.roleLabel(id, width: width)] : nil
    return [conflictingProposals ?? fault ?? (hasVotes ? votes : nil), twin].compactMap(\.self)
  }

  /// What the replica is waiting for or suffers from, apart from what the lesson points at.
  var inProgress: [Fact] {
    [
      conflictingProposals ?? conflictingVotes ?? votes, viewChangeVotes, checkpointVotes, reads,
      twin, links, timer,
    ]
    .compactMap(\.self)
  }

  /// Returns as many facts as fit into one line, for the replica that the user has selected.
  var line: [Span] {
    var line: [Span] = [Span("\(id)", Style(.focus))]
    let event: Fact? = scene.recentEvents(at: id, atMost: 1).first.map {
      [Span(firstFitting(width / 2, $0.texts), $0.style)]
    }
    let storedValues: Fact? = world.state(of: id).store.entries.isEmpty ? nil : values
    let facts: [Fact?] = [
      conflictingProposals ?? conflictingVotes ?? votes, viewChangeVotes, twin, links, storedValues,
      event, timer ?? timeout, checkpointVotes, reads,
    ]
    for case let fact? in facts where line.columns + Self.gap.columns + fact.columns <= width {
      line += [Self.gap] + fact
    }
    return line
  }

  // MARK: The facts

  private var isRunning: Bool { !world.isCrashed(id) }

  private func phase(at n: SequenceNumber) -> Fact {
    [Span(n.label + " ")] + scene.phaseLine(n, at: id, width: width, padsLetters: false)
  }

  private var values: Fact? { isRunning ? [scene.valuesLabel(id, width: min(width, 40))] : nil }

  private var timer: Fact? {
    let bar = scene.timerBar(id, width: 12)
    return bar.text.isEmpty ? nil : [Span("timer ", bar.style), bar]
  }

  private var timeout: Fact? {
    isRunning ? [Span("timeout " + world.currentTimeout(of: id).text)] : nil
  }

  private var links: Fact? {
    let label = scene.linkLabel(id, width: min(width, 26))
    return label.isEmpty ? nil : label
  }

  private var reads: Fact? { scene.pendingReadsLabel(id, width: width).map { [$0] } }

  private var checkpointVotes: Fact? {
    guard isRunning, let replica = world.pbftReplica(id) else { return nil }
    if let next = world.nextCheckpointTally(at: replica), !next.tally.isReached,
      next.conflictingCount == 0
    {
      return [Span(words(for: VoteCount(.checkpoint, next.tally)), Style(.maintenanceMessage))]
    }
    return scene.checkpointLabel(id, width: width).map { [$0] }
  }

  private var viewChangeVotes: Fact? {
    guard isRunning, let votes = world.viewChangeVotes(at: id) else { return nil }
    return [Span(words(for: votes), Style(.viewChange))]
  }

  /// The votes for the next phase of the followed sequence number, or what else holds it up.
  private var votes: Fact? {
    guard isRunning else { return nil }
    let progress = world.progress(of: scene.focusedSequence, at: id)
    if let votes = progress.votes { return [Span(words(for: votes))] }
    return progress.detail == .discarded
      ? nil : formatter.phaseDetailText(progress).map { [Span($0, .muted)] }
  }

  /// Returns a text such as `1 of 2 PREPAREs`.
  private func words(for votes: VoteCount) -> String {
    guard !scene.omits(.neededVotes) else { return votes.kind.counted(votes.receivedCount) }
    return "\(votes.receivedCount) of \(votes.requiredCount) \(votes.kind.pluralName)"
  }

  /// Whom an equivocating primary has told what, at the followed sequence number.
  private var conflictingProposals: Fact? {
    recipientsByRequest(scene.equivocatedRequests(at: scene.focusedSequence, by: id))
  }

  private var conflictingVotes: Fact? {
    let votes = world.conflictingVotes(of: id, at: scene.focusedSequence)
    guard !votes.isEmpty else { return nil }
    let recipients = world.machines.filter { $0 != id }
    let groups = recipients.compactMap { votes[$0.index] }.uniqued().map { digest in
      (digest: digest, recipients: recipients.filter { votes[$0.index] == digest })
    }
    return recipientsByRequest(groups).map { ["votes "] + $0 }
  }

  private func recipientsByRequest(_ groups: [(digest: Digest, recipients: [ReplicaID])]) -> Fact? {
    guard !groups.isEmpty else { return nil }
    let phrases = groups.map { digest, recipients in
      let names =
        recipients.count > 3
        ? "\(recipients.count) replicas" : recipients.map(\.description).joinedAsList()
      return [scene.colouredLetter(digest), Span(" to " + names)]
    }
    return Array(phrases.joined(separator: ["  "]))
  }

  /// The phase at a Byzantine replica's second copy.
  private var twin: Fact? {
    guard isRunning, let twin = world.twin(of: id) else { return nil }
    var progress = world.progress(of: scene.focusedSequence, at: twin)
    // A twin's progress has no executed digest, so a discarded entry would read as fetched.
    if progress.detail == .discarded { progress.detail = nil }
    let request = progress.digest.map { scene.requestLabel($0) + " " } ?? ""
    return [Span("\(id)' \(request)\(formatter.shortPhaseName(progress))", .fault)]
  }

  private var lastEvent: Fact? {
    scene.recentEvents(at: id, atMost: 1).first.map {
      [Span(firstFitting(width, $0.texts), $0.style)]
    }
  }

  /// The latest message that the replica has rejected by a rule that the lesson points at.
  private var pointedRejection: Fact? {
    guard scene.pointedItems.includesRule else { return nil }
    for event in scene.recentEvents(at: id, atMost: 8) {
      guard let rule = event.rejectingRule, scene.pointedItems.includes(.rule(rule)) else {
        continue
      }
      let isHighlighted =
        scene.highlights.includes(.rule(rule)) || scene.highlights.includes(.event, of: id)
      return [Span(firstFitting(width, event.texts), event.style)].highlighted(if: isHighlighted)
    }
    return nil
  }
}
