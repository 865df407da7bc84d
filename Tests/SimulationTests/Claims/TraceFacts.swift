import PBFT
import Simulation

/// Answers questions about a run from its raw trace, without any code that explains runs.
struct TraceFacts {
  let events: [TraceEvent]
  let settings: Settings

  /// The steps up to the current one.
  init(_ history: History) {
    self.init(Array(history.traceEvents(in: 1...history.step).joined()), history.world.settings)
  }

  init(_ events: [TraceEvent], _ settings: Settings) {
    self.events = events
    self.settings = settings
  }

  func upTo(_ step: Int) -> TraceFacts { TraceFacts(events.filter { $0.step <= step }, settings) }

  // MARK: Requests

  func sending(of name: RequestName) -> TraceEvent? {
    events.first {
      guard case .observed(_, .requested(let request)) = $0.kind else { return false }
      return RequestName(request) == name
    }
  }

  func acceptance(of name: RequestName) -> TraceEvent? {
    events.first {
      guard case .observed(.client(name.client), .accepted(let timestamp, _, _)) = $0.kind else {
        return false
      }
      return timestamp == name.timestamp
    }
  }

  func latency(of name: RequestName) -> Duration? {
    sending(of: name).flatMap { acceptance(of: name)?.time.duration(since: $0.time) }
  }

  var requests: [RequestName] {
    events.compactMap {
      if case .observed(_, .requested(let request)) = $0.kind { RequestName(request) } else { nil }
    }
  }

  /// The requests without a result, oldest first.
  var waiting: [RequestName] { requests.filter { acceptance(of: $0) == nil } }

  func resends(of client: ClientID) -> [TraceEvent] {
    events.filter { $0.kind == .timerFired(.client(client), .retry) }
  }

  // MARK: Messages

  var sent: [(event: TraceEvent, message: Message, sender: Principal)] {
    events.compactMap {
      if case .send(_, let message, let sender, _, _) = $0.kind {
        ($0, message, sender)
      } else {
        nil
      }
    }
  }

  /// Returns the messages that propose a request.
  func proposals(of name: RequestName) -> [Message] {
    sent.map(\.message).filter {
      $0.proposedBatch?.requests.contains { RequestName($0) == name } == true
    }
  }

  /// Returns the messages that a replica has received and not rejected, or has written itself.
  func held(by id: ReplicaID) -> [Message] {
    events.compactMap {
      switch $0.kind {
      case .receive(_, let message, _, .replica(id), let result) where result.verdict != .refused:
        message
      case .send(_, let message, .replica(id), _, _),
        .drop(_, let message, .replica(id), _, .withheld):
        message
      default: nil
      }
    }
  }

  // MARK: Replicas

  var commands: [Command] {
    events.compactMap { if case .command(let command) = $0.kind { command } else { nil } }
  }

  var crashed: Set<ReplicaID> {
    events.reduce(into: []) { ids, event in
      switch event.kind {
      case .crash(let id): ids.insert(id)
      case .restart(let id), .fault(.restartEmpty(let id)): ids.remove(id)
      default: break
      }
    }
  }

  /// The replicas that have ever been made Byzantine, or have lost their disks.
  var byzantine: Set<Principal> {
    Set(events.compactMap { if case .fault = $0.kind { $0.kind.participant } else { nil } })
  }

  func lastExecuted(by id: ReplicaID) -> SequenceNumber {
    events.reduce(.zero) { last, event in
      switch event.kind {
      case .observed(.replica(id), .executedBatch(let n, _)),
        .observed(.replica(id), .transferred(let n, _)):
        n
      default: last
      }
    }
  }

  // MARK: Views

  /// The first entry of a correct replica into each view.
  var viewStarts: [(view: View, event: TraceEvent)] {
    var starts: [(view: View, event: TraceEvent)] = []
    var faulty: Set<Principal?> = []
    for event in events {
      if case .fault = event.kind { faulty.insert(event.kind.participant) }
      guard case .observed(.replica(let id), .view(let view, true, _)) = event.kind,
        view > starts.last?.view ?? View(0),
        settings.protocol.hasBallots
          ? settings.primary(of: view) == id : !faulty.contains(.replica(id))
      else { continue }
      starts.append((view, event))
    }
    return starts
  }

  var view: View { viewStarts.last?.view ?? View(0) }

  /// The requests for views, each with the timer that has expired in its step, if any.
  var viewRequests: [(replica: ReplicaID, view: View, timer: TimerName?, event: TraceEvent)] {
    var expiry: (step: Int, timer: TimerName)?
    return events.compactMap { event in
      if case .timerFired(_, let timer) = event.kind { expiry = (event.step, timer) }
      guard case .observed(.replica(let id), .view(let view, false, _)) = event.kind else {
        return nil
      }
      return (id, view, expiry?.step == event.step ? expiry?.timer : nil, event)
    }
  }

  /// Returns the last setting of a timer before a step.
  func lastStart(of timer: TimerName, at node: Principal, before step: Int = .max) -> (
    time: Instant, due: Instant
  )? {
    for event in events.reversed() where event.step < step {
      if case .timerSet(node, timer, let due) = event.kind { return (event.time, due) }
    }
    return nil
  }
}
