internal import PBFT
package import Simulation

/// The messages of a ``MessageLog``, sorted into diagrams.
package struct DiagramIndex: Sendable {
  package typealias Subject = MessageDiagram.Subject

  /// The subject of each diagram, in order of first appearance.
  package private(set) var subjects: [Subject] = []
  /// The subject of the diagram to show; nil before the first message.
  ///
  /// In order of preference: the sequence number at which the last step violated an invariant, a
  /// view change with traffic, the oldest sequence number with traffic, the newest subject.
  package private(set) var current: Subject?
  /// For each subject, the indices of its records.
  private var members: [Subject: [Int]] = [:]
  private let records: ArraySlice<MessageLog.Record>
  private let step: Int

  package init(_ log: MessageLog, in world: World) {
    (records, step) = (log.past, log.step)
    // Maps a request (with its replies) or a checkpoint to the sequence number whose diagram
    // includes it.
    var owners: [Subject: Subject] = [:]
    var batches: [Digest: Batch] = [:]
    var (active, replying): (Set<Subject>, Set<Subject>) = ([], [])
    var housekeeping: Burst = Burst(pause: .seconds(5), named: Subject.housekeeping)
    var catchUp: Burst = Burst(pause: .seconds(1), named: Subject.catchUp)
    for index in records.indices {
      let record: MessageLog.Record = records[index]
      let state: MessageLog.Record.State = record.state(at: step)
      let kind: Message.Kind = state.message.kind
      // A resent message matters only if the first copy did not get through. A DECIDED always
      // answers a STATUS.
      let isHousekeeping: Bool =
        kind == .decided
        ? state.fate.mark == .late
        : kind == .status || kind == .newKey
          || record.isRepeat && (state.fate.mark != .counts || kind == .request)
      guard !isHousekeeping, var subject = record.subject,
        kind != .decided || owners[subject] != nil
      else {
        if log.isComplete {
          add(index, to: isHousekeeping ? housekeeping.subject(record) : catchUp.subject(record))
        }
        continue
      }
      if case .sequence(let n, _) = subject {
        var batch: Batch? = state.message.proposedBatch
        if let batch { batches[batch.digest] = batch }
        if members[subject] == nil {
          owners[.checkpoint(n)] = subject
          members[subject] = []
          subjects.append(subject)
          // A NEW-VIEW re-proposes by digest.
          batch = batch ?? state.message.digest.flatMap { batches[$0] }
        }
        for request in batch?.requests ?? [] {
          let own: Subject = .request(request.client, request.timestamp)
          owners[own] = subject
          if let copies = members.removeValue(forKey: own) { members[subject]? += copies }
        }
      } else if let owner = owners[subject] {
        // A request resent after its proposal did not cause that proposal, so it stays out of the
        // proposal's diagram.
        if case .request(let request) = state.message {
          if log.isComplete { add(index, to: .retransmission(request.client, request.timestamp)) }
          continue
        }
        subject = owner
      } else if members[subject] == nil {
        subjects.append(subject)
      }
      members[subject, default: []].append(index)
      if state.step == step || state.fate.mark == .onItsWay {
        if case .replica(let id) = record.to, world.isCrashed(id) { continue }
        if state.message.kind == .reply { replying.insert(subject) } else { active.insert(subject) }
      }
    }
    subjects = subjects.filter { members[$0] != nil }
    let violated: Subject? = log.violatedSequence(at: step).flatMap { n in
      subjects.last { $0.sequence == n }
    }
    current =
      violated ?? Self.choose(among: subjects.filter(active.contains)) ?? subjects.first(
        where: replying.contains) ?? subjects.last
  }

  /// Groups consecutive messages into one diagram until there is a pause or the diagram is full.
  private struct Burst {
    static let longest: Int = 200

    let pause: Duration
    let named: (Instant) -> Subject
    var times: ClosedRange<Instant>?
    var count: Int = 0

    mutating func subject(_ record: MessageLog.Record) -> Subject {
      var start: Instant = record.sent
      if let times, record.sent <= times.upperBound + (count < Self.longest ? pause : .seconds(0)) {
        start = times.lowerBound
      } else {
        count = 0
      }
      (times, count) = (start...record.sent, count + 1)
      return named(start)
    }
  }

  private mutating func add(_ index: Int, to subject: Subject) {
    if members[subject] == nil { subjects.append(subject) }
    members[subject, default: []].append(index)
  }

  /// Chooses which subject with traffic to show: the latest view change, or else the oldest subject
  /// that is not a request.
  package static func choose(among busy: [Subject]) -> Subject? {
    if let change = busy.last(where: { if case .viewChange = $0 { true } else { false } }) {
      return change
    }
    return busy.first { if case .request = $0 { false } else { true } }
  }

  /// Returns the diagram of a subject, which has only lines and columns if there are no messages.
  ///
  /// Messages whose state last changed before `firstStep` are left out.
  package func diagram(of subject: Subject, in world: World, since first: Int = 0) -> MessageDiagram
  {
    let arrows: [MessageDiagram.Arrow] = (members[subject] ?? []).sorted().compactMap { index in
      let state: MessageLog.Record.State = records[index].state(at: step)
      return state.step < first ? nil : records[index].arrow(in: state)
    }
    var columns: [Message.Kind] = subject.columns(for: arrows.map(\.message), under: world.settings)
    var digests: [Digest] = []
    for message in arrows.map(\.message) {
      if !columns.contains(message.kind), message.replyKind != .tentative {
        columns.append(message.kind)
      }
      if subject.isSecondary { continue }
      if let digest = message.requestDigest, !digests.contains(digest) { digests.append(digest) }
    }
    // The first digest is drawn as the non-conflicting one, so digests that every receiver rejected
    // go last.
    let rejected: [Digest] =
      digests.count < 2
      ? []
      : digests.filter { digest in
        arrows.allSatisfy { $0.message.requestDigest != digest || $0.fate.mark == .refused }
      }
    digests = digests.filter { !rejected.contains($0) } + rejected
    let clients: [Principal] = world.clients.map { Principal.client($0.id) }.filter { client in
      arrows.contains { $0.from == client || $0.to == client }
    }
    let latency: Duration = max(world.configuration.mostLatency, Duration(microseconds: 1))
    let start: Instant = arrows.first?.sent ?? world.now
    // The time axis starts out long enough for a fault-free run, so that its scale seldom changes.
    let usualEnd: Instant = start + Duration(microseconds: latency.microseconds * columns.count)
    let end: Instant = arrows.reduce(usualEnd) { max($0, $1.arrival ?? $1.sent + latency) }
    return MessageDiagram(
      subject: subject, nodes: clients + world.machines.map(Principal.replica), columns: columns,
      arrows: arrows, digests: digests, times: start...end, usualLatency: latency,
      repliesDuringCommit: world.settings.executesTentatively && !subject.isSecondary
        && (!columns.suffix(from: columns.firstIndex(of: .commit) ?? 0).contains(.reply)
          || arrows.contains { $0.message.replyKind == .tentative })
    )
  }
}
