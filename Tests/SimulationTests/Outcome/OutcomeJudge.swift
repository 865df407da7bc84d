import Evidence
import Explanations
import Language
import PBFT
import Simulation

/// Compares an outcome with the trace of the history that has been run to its end.
struct OutcomeJudge {
  let outcome: Outcome
  let causes: OutcomeCauses
  let history: History
  let commands: [Command]
  let check: (String, Bool) -> Void
  let trace: [TraceEvent]
  /// The part of the trace that the outcome covers.
  let recent: [TraceEvent]

  init(
    outcome: Outcome, causes: OutcomeCauses, history: History, commands: [Command],
    check: @escaping (String, Bool) -> Void
  ) {
    (self.outcome, self.history, self.commands, self.check) = (outcome, history, commands, check)
    self.causes = causes
    trace = Array(history.traceEvents(in: 1...history.step).joined())
    recent = trace.filter { $0.step > outcome.report.startStep }
  }

  var world: World { history.world }

  func checkAll() throws {
    check("time", world.now == outcome.world.now)
    try checkEnding()
    try checkCosts()
    for finding in outcome.report.findings { checkFinding(finding) }
    var log = VoteLog()
    _ = log.follow(history)
    for overlap in (1...6).flatMap({ log.overlaps(at: SequenceNumber($0), in: world) })
      + [causes.overlap].compactMap(\.self)
    {
      checkOverlap(overlap)
    }
  }

  private static func cost(of name: RequestName, in trace: [TraceEvent]) -> [Int]? {
    let start = trace.firstIndex {
      if case .observed(_, .requested(let request)) = $0.kind {
        RequestName(request) == name
      } else {
        false
      }
    }
    let end = trace.firstIndex {
      if case .observed(.client(name.client), .accepted(name.timestamp, _, _)) = $0.kind {
        true
      } else {
        false
      }
    }
    guard let start, let end else { return nil }
    return [
      trace[end].time.microseconds - trace[start].time.microseconds,
      trace[start...end].count {
        switch $0.kind {
        case .send, .duplicate: true
        default: false
        }
      },
    ]
  }

  private func checkEnding() throws {
    switch outcome.ending {
    case .violated(let violation):
      check("violated", trace.contains { $0.kind == .violation(violation) })
    case .settled:
      check(
        "settled",
        world.violations.isEmpty
          && (world.loadInterval != nil
            || world.clients.allSatisfy { $0.outstandingRequest == nil })
      )
    case .undecided:
      check("undecided", world.nextEvent != nil && !outcome.report.requests.waiting.isEmpty)
    case .stalled(let duration):
      let waiting = outcome.report.requests.waiting
      check(
        "stalled",
        world.violations.isEmpty && !waiting.isEmpty
          && waiting.allSatisfy { Self.cost(of: $0, in: trace) == nil })
      let lastAdvance = recent.last {
        if case .observed(.replica(let id), .executed(_, _, let request, _, false)) = $0.kind {
          !world.isFaulty(id) && waiting.contains(RequestName(request))
        } else {
          false
        }
      }
      let due = world.nextEvent?.due
      check(
        "stall time",
        duration.map { due ?? .start > (lastAdvance?.time ?? .start) + $0 } ?? (due == nil))
      guard let remedy = outcome.remedy else { break }
      var repaired = world
      for command in remedy.commands { _ = try repaired.perform(command) }
      for name in waiting where !remedy.unhelpedClients.contains(name.client) {
        check(
          "remedy",
          (try? repaired.perform(.runUntil(.accepted(name, result: nil), within: .seconds(3_000))))
            != nil)
      }
    }
    for id in outcome.laggingReplicas {
      let n = outcome.progress.lastSequence
      check(
        "left behind",
        world.lastExecuted(of: id) < n
          && trace.contains {
            if case .observed(_, .executedBatch(n, _)) = $0.kind { true } else { false }
          })
    }
  }

  private func checkCosts() throws {
    let answered = outcome.report.requests.answered
    for (name, cost) in answered.map({ ($0.name, $0.cost) }) {
      check(
        "cost", Self.cost(of: name, in: trace) == [cost.latency.microseconds, cost.messageCount])
    }
    guard let normal = causes.attribution?.withoutFaults.slowest, outcome.ending == .settled,
      world.loadInterval == nil
    else { return }
    var clean = World(world.configuration)
    let cleanTrace = try (commands + [.run(.seconds(5))]).flatMap { command -> [TraceEvent] in
      switch command {
      case .request, .load, .run: try clean.perform(command)
      default: []
      }
    }
    let slowest = answered.compactMap { Self.cost(of: $0.name, in: cleanTrace) }.max {
      $0[0] < $1[0]
    }
    check("without faults", slowest == [normal.latency.microseconds, normal.messageCount])
  }

  private func checkFinding(_ finding: RunFinding) {
    let witnesses = recent.filter { shows(finding.kind, $0) }
    check(
      "finding",
      witnesses.contains(finding.first)
        && finding.nodes.allSatisfy(witnesses.map(\.kind.participant).contains))
    if case .timeout = finding.kind {
      check(
        "timeout",
        finding.nodes.allSatisfy { node in
          recent.contains { $0.kind == .timerFired(node, .viewChange) }
        })
    }
  }

  private func shows(_ finding: RunFinding.Kind, _ event: TraceEvent) -> Bool {
    switch (finding, event.kind) {
    case (.timeout(let view, _), .observed(_, .view(let other, false, _))): view == other
    case (.nullExecuted, .observed(_, .executedBatch(_, let digest))): digest == Batch.null.digest
    case (.violated(let invariant), .violation(let violation)): violation.invariant == invariant
    case (.readAnswered, .observed(_, .answeredRead)),
      (.executedTentatively, .observed(_, .executedTentatively)),
      (.requestResent, .timerFired(_, .retry)),
      (.repeatSkipped, .observed(_, .executed(_, _, _, _, true))),
      (.executed, .observed(_, .executed(_, _, _, _, false))),
      (.rolledBack, .observed(_, .rolledBack)),
      (.stateFetched, .observed(_, .transferred)), (.checkpointStable, .observed(_, .stable)),
      (.membersChanged, .observed(_, .epoch)):
      true
    default: false
    }
  }
}
