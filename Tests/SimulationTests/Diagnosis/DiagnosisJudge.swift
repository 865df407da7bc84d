import Evidence
import Language
import PBFT
import Simulation

/// Checks the claims about a wait by giving commands to the simulation and reading its trace.
struct DiagnosisJudge {
  let world: World
  let wait: Wait

  /// Runs until the trace shows the end of the wait, and returns the trace and the time of that end.
  func run(after commands: [Command] = [], until limit: Instant) throws -> (
    trace: [TraceEvent], end: Instant?
  ) {
    var world = world
    var trace = try commands.flatMap { try world.perform($0) }
    var (end, stride) = (trace.first(where: endsWait)?.time, 250_000)
    while end == nil, world.now < limit || trace.isEmpty && stride == 250_000 {
      let events = try world.perform(
        .run(Duration(microseconds: min(stride, limit.microseconds - world.now.microseconds))))
      (end, stride) = (events.first(where: endsWait)?.time, 2 * stride)
      trace += events
    }
    return (trace, end)
  }

  private func endsWait(_ event: TraceEvent) -> Bool {
    guard case .observed(let node, let observation) = event.kind else { return false }
    switch (wait.goal, observation) {
    case (.result(let name), .accepted(let timestamp, _, _)):
      return node == .client(name.client) && timestamp == name.timestamp
    case (.phase(_, let n, let id), .executedBatch(let reached, _)),
      (.phase(_, let n, let id), .transferred(let reached, _)):
      return node == .replica(id) && reached >= n
    case (.stableCheckpoint(let n, let id), .stable(let proof, _, _)):
      return node == .replica(id) && proof.sequence >= n
    case (.view(let view, let id), .view(let entered, true, _)):
      return entered >= view && isSubject(node, id)
    case (.view(let view, let id), .epoch(let members)):
      return members.epoch >= view.epoch + 1 && isSubject(node, id)
    default: return false
    }
  }

  private func isSubject(_ node: Principal, _ id: ReplicaID?) -> Bool {
    id.map { node == .replica($0) } ?? !world.isFaultySender(node)
  }

  /// Returns the claims of the forecast that do not come true.
  func falsePredictions() throws -> [String] {
    switch wait.forecast {
    case nil: return []
    case .ends(let ending):
      let (trace, end) = try run(until: ending.time)
      var problems = end == ending.time ? [] : ["the wait ends at \(end as Any)"]
      if let timeout = ending.timeout {
        if !Self.shows(timeout, in: trace) { problems.append("the timeout does not come") }
        let reachesView = trace.contains {
          switch $0.kind {
          case .observed(_, .view(let view, _, _)): view == ending.view
          case .observed(_, .epoch(let members)): View(0, in: members.epoch) == ending.view
          default: false
          }
        }
        if !reachesView { problems.append("the view change does not come") }
      }
      if let time = ending.retryTime, case .result(let name) = wait.goal,
        !trace.contains(where: {
          $0.time == time && $0.kind == .timerFired(.client(name.client), .retry)
        })
      {
        problems.append("the client does not resend")
      }
      return problems
    case .stalls(let time, let remedy):
      // Look further than the diagnosis did, unless a lossy link makes any length of wait possible.
      let isLossy = world.networkFaults.contains {
        if case .lose = $0.command { true } else { false }
      }
      let limit = (time ?? world.now) + .seconds(isLossy ? 0 : 120)
      if let end = try run(until: limit).end { return ["the wait ends by itself at \(end)"] }
      return try remedy.isEmpty || run(after: remedy, until: limit + .seconds(3_600)).end != nil
        ? [] : ["the remedy fails"]
    }
  }

  static func shows(_ timeout: Forecast.Timeout, in trace: [TraceEvent]) -> Bool {
    trace.contains {
      $0.time == timeout.time && $0.kind == .timerFired(.replica(timeout.replica), .viewChange)
    }
      && trace.contains {
        guard case .observed(.replica(timeout.replica), .view(let view, false, _)) = $0.kind else {
          return false
        }
        return $0.time == timeout.time && view > timeout.view
      }
  }

  /// Returns whether the supplier's vote arrives under the stated precondition.
  func canVote(_ supplier: Supplier) throws -> Bool {
    let vote: (kind: Message.Kind, n: SequenceNumber?, view: View?, to: ReplicaID)
    switch wait.missing.fact {
    case .votes(let kind, let n, let id, _, _):
      vote = (kind, n, kind == .checkpoint ? nil : world.summary(of: id).view, id)
    case .viewChanges(let id, let view, _, _, _): vote = (.viewChange, nil, view, id)
    case .election(let kind, let view, let id, _, _): vote = (kind, nil, view, id)
    default: return false
    }
    var world = world
    var commands: [Command] = []
    if supplier.precondition == .repairsAndRules {
      commands += world.settings.rulesDisabledByUser.map { .rule($0, isOn: true) }
    }
    if [.repairs, .repairsAndRules].contains(supplier.precondition) {
      commands +=
        world.machines.map(Command.honest) + world.clients.map { .honestClient($0.id) } + [
          .heal(nil)
        ]
      commands += world.inFlight.filter(\.isHeld).map { .release(.number($0.id)) }
    }
    if supplier.precondition != .none { commands += world.machines.map(Command.restart) }
    for command in commands { _ = try? world.perform(command) }
    return try (0..<60).contains { _ in
      try world.perform(.run(.seconds(1))).contains {
        guard case .receive(_, let message, _, .replica(vote.to), let result) = $0.kind,
          result.verdict != .refused
        else { return false }
        return message.author == .replica(supplier.replica) && message.kind == vote.kind
          && message.view == vote.view
          && (vote.n == nil || message.sequence == vote.n
            || vote.kind == .prepareOk && message.sequence ?? .zero > vote.n ?? .zero)
      }
    }
  }
}
