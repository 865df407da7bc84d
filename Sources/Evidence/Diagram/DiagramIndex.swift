package import PBFT
package import Simulation

/// The messages of a ``MessageLog``, sorted into diagrams.
package struct DiagramIndex: Sendable {
  package typealias Subject = MessageDiagram.Subject

  /// In the order in which they began.
  package private(set) var subjects: [Subject] = []
  /// A view change with traffic, else the oldest sequence number with traffic, else the newest subject; nil before the first message.
  package private(set) var current: Subject?
  /// For each subject, the indices of its records.
  private var members: [Subject: [Int]] = [:]
  private let records: ArraySlice<MessageLog.Record>
  private let step: Int

  package init(_ log: MessageLog, in world: World) {
    (records, step) = (log.past, log.step)
    // The sequence number whose diagram takes a request, its replies, or a checkpoint.
    var owners: [Subject: Subject] = [:]
    var batches: [Digest: Batch] = [:]
    var (active, replying): (Set<Subject>, Set<Subject>) = ([], [])
    for index in records.indices {
      let record: MessageLog.Record = records[index]
      let state: MessageLog.Record.State = record.state(at: step)
      // A repeat matters only if the first copy did not get through.
      var subject: Subject = record.subject
      if state.message.kind == .decided {
        // It is always sent in answer to a STATUS, and has no diagram of its own.
        if owners[subject] == nil || state.fate.mark == .late { continue }
      } else if record.isRepeat, state.fate.mark != .counts || state.message.kind == .request {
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
        // A retransmission after the proposal did not lead to it.
        if state.message.kind == .request { continue }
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
    current =
      Self.choose(among: subjects.filter(active.contains)) ?? subjects.first(
        where: replying.contains) ?? subjects.last
  }

  private static func choose(among busy: [Subject]) -> Subject? {
    if let change = busy.last(where: { if case .viewChange = $0 { true } else { false } }) {
      return change
    }
    return busy.first { if case .request = $0 { false } else { true } }
  }

  /// The diagram of a subject; without messages it has only its lines and columns.
  package func diagram(of subject: Subject, in world: World) -> MessageDiagram {
    let arrows: [MessageDiagram.Arrow] = (members[subject] ?? []).sorted().map { index in
      let record: MessageLog.Record = records[index]
      let state: MessageLog.Record.State = record.state(at: step)
      return MessageDiagram.Arrow(
        id: record.id, message: state.message, from: record.from, to: record.to, sent: record.sent,
        arrival: state.arrival, fate: state.fate)
    }
    var columns: [Message.Kind] = subject.columns(for: arrows.map(\.message), under: world.settings)
    var digests: [Digest] = []
    for message in arrows.map(\.message) {
      if !columns.contains(message.kind), message.replyKind != .tentative {
        columns.append(message.kind)
      }
      if let digest = message.requestDigest, !digests.contains(digest) { digests.append(digest) }
    }
    let clients: [Principal] = world.clients.map { Principal.client($0.id) }.filter { client in
      arrows.contains { $0.from == client || $0.to == client }
    }
    let latency: Duration = max(world.configuration.mostLatency, Duration(microseconds: 1))
    let start: Instant = arrows.first?.sent ?? world.now
    // The axis has room for a run without faults from the start, so that it seldom changes its scale.
    let usualEnd: Instant = start + Duration(microseconds: latency.microseconds * columns.count)
    let end: Instant = arrows.reduce(usualEnd) { max($0, $1.arrival ?? $1.sent + latency) }
    return MessageDiagram(
      subject: subject, nodes: clients + world.machines.map(Principal.replica), columns: columns,
      arrows: arrows, digests: digests, times: start...end, usualLatency: latency,
      repliesDuringCommit: world.settings.executesTentatively
        && (!columns.suffix(from: columns.firstIndex(of: .commit) ?? 0).contains(.reply)
          || arrows.contains { $0.message.replyKind == .tentative })
    )
  }
}

extension Message {
  /// The digest of the request that it proposes, votes for or reports as decided.
  package var requestDigest: Digest? {
    switch self {
    case .prePrepare, .prepare, .commit, .benign, .decided: digest
    default: nil
    }
  }

  /// The kind of a REPLY; nil for any other message.
  package var replyKind: Reply.Kind? {
    if case .reply(let reply) = self { reply.kind } else { nil }
  }

  fileprivate var proposedBatch: Batch? {
    if case .prePrepare(_, let batch) = self { return batch }
    guard case .benign(let message) = self else { return nil }
    return switch message.content {
    case .prepare(let batch, _, _), .accept(let batch, _, _): batch
    default: nil
    }
  }
}
