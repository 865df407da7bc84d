import Evidence
import PBFT
import Simulation

/// The times, in microseconds, and the counts that a trace shows.
struct TraceNumbers {
  struct Timer {
    let owner: String
    let start: Int
    let due: Int
    var hasExpired = false
  }

  private let trace: [TraceEvent]
  private let configuration: Configuration
  let nextDue: Int
  private(set) var latencies: [RequestName: Int] = [:]
  /// The view-change timers.
  private(set) var timers: [Timer] = []
  private var requests: [RequestName: TraceEvent] = [:]
  private var results: [RequestName: TraceEvent] = [:]

  /// Only the requests and timers after `startStep` count.
  init(_ history: History, after startStep: Int = 0) {
    trace = Array(history.traceEvents(in: 1...history.step).joined())
    configuration = history.world.configuration
    nextDue = history.world.nextEvent?.due?.microseconds ?? 0
    for event in trace where event.step > startStep {
      switch event.kind {
      case .observed(_, .requested(let request)): requests[RequestName(request)] = event
      case .observed(.client(let id), .accepted(let timestamp, _, _)):
        let name = RequestName(id, timestamp)
        results[name] = event
        latencies[name] = requests[name].map { event.time.microseconds - $0.time.microseconds }
      case .timerSet(let owner, .viewChange, let due):
        timers.append(
          Timer(owner: "\(owner)", start: event.time.microseconds, due: due.microseconds))
      case .timerFired(let owner, .viewChange):
        let index = timers.lastIndex { $0.owner == "\(owner)" && $0.due == event.time.microseconds }
        if let index { timers[index].hasExpired = true }
      default: break
      }
    }
  }

  private var isPBFT: Bool { configuration.settings.protocol == .pbft }
  private var commands: [Command] { trace.compactMap(\.command) }
  private var copies: [TracedMessage] { trace.compactMap(TracedMessage.init) }
  private func isOff(_ rules: Rule...) -> Bool {
    rules.contains { commands.contains(.rule($0, isOn: false)) }
  }

  var replicaCount: Int { configuration.settings.cluster.replicaCount }
  var f: Int { (replicaCount - 1) / (isPBFT ? 3 : 2) }
  var quorum: Int { replicaCount - f - (isOff(.quorum, .majority) ? 1 : 0) }
  var requestTimes: [Int] { requests.values.map(\.time.microseconds) }
  var lastSequence: Int { copies.compactMap(\.message.sequence?.number).max() ?? 0 }

  var byzantineCount: Int {
    Set(trace.compactMap { if case .fault = $0.kind { $0.kind.participant } else { nil } }).count
  }

  var sentTimestamps: [String] {
    copies.compactMap {
      if case .request(let request) = $0.message { "\(request.timestamp.number)" } else { nil }
    }
  }

  var lossPercents: [Int] {
    commands.compactMap { if case .lose(_, let percent) = $0 { percent } else { nil } }
  }

  var givenDurations: [Int] {
    commands.compactMap {
      switch $0 {
      case .delay(_, let duration), .timeout(_, let duration): duration.microseconds
      default: nil
      }
    }
  }

  func times(where isMatch: (TraceEvent) -> Bool) -> [Int] {
    trace.filter(isMatch).map(\.time.microseconds)
  }

  func views(areEntered: Bool) -> [String] {
    ["0"]
      + trace.compactMap {
        guard case .observed(_, .view(let view, let isActive, _)) = $0.kind else { return nil }
        return isActive || !areEntered ? view.name : nil
      }
  }

  func resendWaits(of client: String) -> [Int] {
    requests.filter { "\($0.key.client)" == client }.flatMap { name, sent in
      times { $0.kind == .timerFired(.client(name.client), .retry) }.map {
        $0 - sent.time.microseconds
      }
    }
  }

  func arrivals(_ kind: String, from sender: String, to recipient: String) -> [Int] {
    copies.filter {
      [$0.message.kind.rawValue, "\($0.from)", "\($0.to)"] == [kind, sender, recipient]
    }.compactMap {
      if case .send(_, _, _, _, let arrival) = $0.event.kind {
        arrival?.microseconds
      } else {
        $0.event.time.microseconds
      }
    }
  }

  func droppedCount(_ kind: String) -> Int {
    trace.count {
      if case .drop(_, let message, _, _, .dropped) = $0.kind {
        message.kind.isNamed(kind)
      } else {
        false
      }
    }
  }

  /// Walks back from a result, and counts the messages that took longer than any punctual one.
  func delayCount(before name: RequestName) -> Int {
    var step = results[name]?.step ?? 0
    var count = 0
    while step > requests[name]?.step ?? 0, let event = trace.first(where: { $0.step == step }) {
      var origin: TraceEvent?
      if case .receive(let id, _, _, _, _) = event.kind {
        origin = trace.first { $0.kind.messageWithID?.id == id }
        if let origin, event.time > origin.time + configuration.mostLatency { count += 1 }
      } else if case .timerFired(let owner, let timer) = event.kind {
        origin = trace.last { $0.kind == .timerSet(owner, timer, for: event.time) }
      }
      step = origin?.step ?? 0
    }
    return count
  }

  func thresholds(_ kind: String) -> [Int] {
    if Message.Kind.reply.isNamed(kind) {
      return [isPBFT && !isOff(.replyQuorum) ? f + 1 : 1]
        + (configuration.settings.executesTentatively ? [quorum] : [])
    }
    guard kind.hasPrefix("PREPARE") else { return [quorum] }
    if isOff(.prepareRound) { return [0] }
    return [min(quorum - 1, isOff(.prepared) ? 2 * f - 1 : .max) + (isOff(.primaryVotes) ? 1 : 0)]
  }

  /// Returns the numbers of matching votes that a node has whenever a timer expires or a command is given, and at the end.
  func voteCounts(_ kind: String, at node: String) -> Set<Int> {
    var counts: Set<Int> = []
    visitTallies(kind, at: node) { event, tallies in
      guard event.isTimerOrCommand || event == trace.last else { return }
      counts.formUnion(tallies.values.map(\.count))
    }
    return counts
  }

  /// Returns the number of votes for each view that a replica has started.
  func takeoverCounts(_ kind: String, at node: String) -> [Int] {
    var counts: [Int] = []
    visitTallies(kind, at: node) { event, tallies in
      guard case .observed(let id, .view(let view, true, let entry)) = event.kind, "\(id)" == node
      else { return }
      counts.append(
        entry?.newView.viewChanges.count
          ?? tallies[Ballot(view: view), default: []].union([id]).count)
    }
    return counts
  }

  /// What a vote is for.
  private struct Ballot: Hashable {
    var view: View?
    var number: Int?
    var digest: Digest?
    var result: String?
  }

  private func visitTallies(
    _ kind: String, at node: String, _ visit: (TraceEvent, [Ballot: Set<Principal>]) -> Void
  ) {
    var tallies: [Ballot: Set<Principal>] = [:]
    let isElection = configuration.settings.protocol.viewChangeVoteKind.isNamed(kind)
    func ballot(_ message: Message) -> Ballot {
      if case .reply(let reply) = message {
        return Ballot(number: reply.timestamp.number, result: reply.result)
      }
      return isElection
        ? Ballot(view: message.view)
        : Ballot(
          view: message.view, number: message.sequence?.number,
          digest: isPBFT ? message.digest : nil)
    }
    for event in trace {
      defer { visit(event, tallies) }
      guard let id = event.kind.participant, "\(id)" == node else { continue }
      switch event.kind {
      case .send(_, let message, _, _, _) where message.kind.isNamed(kind):
        tallies[ballot(message), default: []].insert(message.author)
      case .receive(_, let message, _, _, let result)
      where message.kind.isNamed(kind) && result.verdict != .refused:
        tallies[ballot(message), default: []].insert(message.author)
      case .observed(_, .requested): tallies[Ballot()] = []
      case .observed(_, .view(let view, _, _)) where isElection:
        tallies[Ballot(view: view), default: []].insert(id)
      case .observed(_, .phase(let phase, let view, let n, let digest, _)) where !isElection:
        // A Paxos leader counts its own vote, which it does not send.
        tallies[Ballot(view: view, number: n.number, digest: isPBFT ? digest : nil), default: []]
          .formUnion(phase == .accepted ? [id] : [])
      case .restart: tallies = tallies.mapValues { $0.intersection([id]) }
      default: break
      }
    }
  }
}

extension TraceEvent {
  var isTimerOrCommand: Bool { if case .timerFired = kind { true } else { command != nil } }
}

extension Message.Kind {
  fileprivate func isNamed(_ name: String) -> Bool {
    name == rawValue || name == "replies" && self == .reply
  }
}
