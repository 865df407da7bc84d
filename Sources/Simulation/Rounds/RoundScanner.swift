package import PBFT

/// Divides steps into rounds, without reordering them.
///
/// A round begins after a wait, or when the followed sequence number or a view change first reaches
/// a phase. A replica that is late joins the round that is under way.
struct RoundScanner {
  private struct Progress: Hashable {
    let kind: RoundEvent.Kind
    let view: View?
    let sequence: SequenceNumber?
    let digest: Digest?
    let request: RequestName?
  }

  private var reader: RoundEventReader
  private var folder: FailedViewFolder = FailedViewFolder()
  private var open: Round?
  /// The events since the end of the latest round, which go to the next one that grows.
  private var unassigned: [RoundEvent] = []
  private var reached: Set<Progress> = []
  /// The requests without a result, oldest first, each with its latest sequence number.
  private var waiting: [(name: RequestName, sequence: SequenceNumber?)]
  /// Lower numbers are not followed, because they stood still while this one moved.
  private var lowestFollowed: SequenceNumber = .zero
  private var lastEventTime: Instant
  private let shortestWait: Int

  /// The rounds that no later step can change.
  var rounds: [Round] { folder.rounds }
  var hasUnfinishedRound: Bool { open != nil || folder.holdsRounds }

  init(from world: World) {
    (reader, lastEventTime) = (RoundEventReader(world), world.now)
    waiting = world.clients.flatMap(\.unansweredRequests).map { (RequestName($0), nil) }
    shortestWait = world.configuration.shortestWait.microseconds
  }

  /// Adds the step that has led to `world`.
  mutating func add(_ trace: [TraceEvent], in world: World) {
    let pause: Int = world.now.microseconds - lastEventTime.microseconds
    // Timers that start together expire further apart the longer they run.
    if pause > max(shortestWait, (open?.wait?.microseconds ?? 0) / 8) { close() }
    // A replica that catches up after a wait or a command gets rounds of its own.
    if open == nil || open?.kind == .command { reached = [] }
    var opening: RoundEvent?
    var extendsRound: Bool = false
    for var event in reader.events(in: trace, world) {
      track(&event)
      unassigned.append(event)
      if open?.lacksMessages(withheldIn: event) == true { extendsRound = true }
      guard let kind = event.roundKind else { continue }
      lastEventTime = world.now
      let isNew: Bool = reached.insert(
        Progress(
          kind: event.kind, view: event.view, sequence: event.sequence, digest: event.digest,
          request: event.request)
      ).inserted
      if open == nil || open?.kind == .command || beginsRound(event, isNew: isNew),
        opening.map({ $0.kind < event.kind }) ?? true
      {
        opening = event
      }
      extendsRound =
        extendsRound || kind == open?.kind || kind == .viewChange || event.violatesInvariant
        || event.sequence == followedSequence ?? event.sequence
    }
    if let opening, let kind = opening.roundKind,
      kind != open?.kind || kind == .viewChange && opening.view != open?.opening.view
    {
      if open == nil, opening.kind.isPhase { lowestFollowed = opening.sequence ?? .zero }
      close()
      let wait: Duration? = pause > shortestWait ? Duration(microseconds: pause) : nil
      (open, extendsRound) = (Round(kind: kind, opening: opening, wait: wait, events: []), true)
    }
    guard extendsRound else { return }
    open?.events += unassigned
    unassigned = []
    for case .violation(let violation) in trace.lazy.map(\.kind)
    where violation.invariant == .agreement { close() }
  }

  /// Ends the rounds that are under way.
  mutating func finish() {
    close()
    folder.release()
  }

  private mutating func close() {
    if let round = open.take() { folder.add(round) }
  }

  /// The lowest sequence number whose client still waits, apart from those that have stood still.
  private var followedSequence: SequenceNumber? {
    waiting.compactMap(\.sequence).filter { $0 >= lowestFollowed }.min()
  }

  private func beginsRound(_ event: RoundEvent, isNew: Bool) -> Bool {
    switch event.kind {
    case .command, .result, .fetch, .transfer: true
    case .request, .requestArrival, .resend:
      waiting.first.map { .client($0.name.client) } == event.node && followedSequence == nil
    case .relay, .repeatedReply, .join, .moveOn: false
    case .rejection: [.proposal, .newView, .fetch].contains(open?.kind)
    case .checkpoint: isNew && waiting.isEmpty
    default: isNew && (!event.kind.isPhase || event.sequence == followedSequence ?? event.sequence)
    }
  }

  /// Keeps `waiting` up to date, and gives a result its sequence number.
  private mutating func track(_ event: inout RoundEvent) {
    switch (event.kind, event.request) {
    case (.request, let name?): waiting.append((name, nil))
    case (.result, let name?):
      event.sequence = waiting.first { $0.name == name }?.sequence
      waiting.removeAll { $0.name == name }
    case (.proposal, _):
      let names: [RequestName] =
        event.message?.proposedBatch?.requests.map { RequestName($0) } ?? []
      for index in waiting.indices where names.contains(waiting[index].name) {
        waiting[index].sequence = event.sequence
      }
    case (.newView, _): lowestFollowed = .zero
    default: break
    }
  }
}

extension Configuration {
  /// A longer pause counts as a wait, because no chain of punctual messages explains it.
  package var shortestWait: Duration {
    Duration(microseconds: 2 * mostLatency.microseconds + maxPrepareDelay.microseconds)
  }
}
