import Evidence
import Explanations
import Language
import PBFT
import Simulation

/// Compares an outcome with the trace of the history that has been run to its end.
struct OutcomeJudge {
  let outcome: Outcome
  let history: History
  let commands: [Command]
  let check: (String, Bool) -> Void
  let trace: [TraceEvent]
  /// The part of the trace that the outcome covers.
  let recent: [TraceEvent]

  init(
    outcome: Outcome, history: History, commands: [Command], check: @escaping (String, Bool) -> Void
  ) {
    (self.outcome, self.history, self.commands, self.check) = (outcome, history, commands, check)
    trace = Array(history.traceEvents(in: 1...history.step).joined())
    recent = trace.filter { $0.step > outcome.report.startStep }
  }

  var world: World { history.world }

  func checkAll() throws {
    check("time", world.now == outcome.world.now)
    try checkEnding()
    try checkCosts()
    for finding in outcome.report.findings { checkFinding(finding) }
    checkSentences()
    var log = VoteLog()
    _ = log.follow(history)
    for overlap in (1...6).flatMap({ log.overlaps(at: SequenceNumber($0), in: world) })
      + [outcome.overlap].compactMap(\.self)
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
      guard !outcome.remedy.isEmpty else { break }
      var repaired = world
      for command in outcome.remedy { _ = try repaired.perform(command) }
      let run = try Command(
        parsing: "run until \(waiting[0]) accepted within 3000s",
        in: Vocabulary(world.configuration))
      check("remedy", (try? repaired.perform(run)) != nil)
    }
    for id in outcome.laggingReplicas {
      let n = outcome.report.lastSequence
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
    for (name, cost) in answered {
      check(
        "cost", Self.cost(of: name, in: trace) == [cost.latency.microseconds, cost.messageCount])
    }
    guard let normal = outcome.withoutFaults else { return }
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
    let nodes = Set(
      witnesses.map {
        finding.kind == .requestRelayed
          ? $0.kind.participant : $0.kind.recipient ?? $0.kind.participant
      })
    check(
      "finding",
      witnesses.contains { $0.step == finding.step && $0.time == finding.time }
        && witnesses.count >= finding.count && finding.nodes.allSatisfy(nodes.contains))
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
    case (.command(let stated), .command(let given)): stated == given
    case (.network(.lost, let kind), .drop(_, let message, _, _, _)),
      (.network(.held, let kind), .hold(_, let message, _, _)),
      (.network(.duplicated, let kind), .duplicate(_, _, let message, _, _, _)):
      message.kind == kind
    case (.network(.delayed, let kind), .send(_, let message, _, _, let arrival?)):
      message.kind == kind && arrival > event.time + world.configuration.mostLatency
    case (.lossRepaired(let kind), .receive(_, let message, _, _, let result)):
      message.kind == kind && result.verdict != .refused
    case (.rejected(let kind, let rule), .receive(_, let message, _, _, let result)):
      message.kind == kind && result.rule == rule && result.verdict == .refused
    case (.impersonation(let forger, let isAccepted), .receive(_, let message, _, _, let result)):
      message.signedBy == .replica(forger) && message.author != .replica(forger)
        && isAccepted == (result.verdict != .refused)
    case (.replyResent, .receive(_, .request, _, let node, let result)):
      result.rule == .requestFresh
        && history.traceEvents(of: event.step).contains {
          if case .send(_, .reply, node, _, _) = $0.kind { true } else { false }
        }
    case (.timeout(let view, _), .observed(_, .view(let other, false, _))),
      (.viewStarted(let view), .observed(_, .view(let other, true, _))):
      view == other
    case (.earlyVote, .receive(_, _, _, _, let result)):
      result.rule == .voteBeforeProposal && result.verdict == .kept
    case (.nullExecuted, .observed(_, .executedBatch(_, let digest))): digest == Batch.null.digest
    case (.violated(let invariant), .violation(let violation)): violation.invariant == invariant
    case (.missedWhileDown, .drop(_, _, _, _, .crashed)),
      (.requestRelayed, .send(_, .request, .replica, _, _)),
      (.readAnswered, .observed(_, .answeredRead)),
      (.executedTentatively, .observed(_, .executedTentatively)),
      (.requestResent, .timerFired(_, .retry)),
      (.repeatSkipped, .observed(_, .executed(_, _, _, _, true))),
      (.executed, .observed(_, .executed(_, _, _, _, false))),
      (.rolledBack, .observed(_, .rolledBack)),
      (.stateFetched, .observed(_, .transferred)), (.checkpointStable, .observed(_, .stable)),
      (.membersChanged, .observed(_, .epoch)), (.answered, .observed(_, .accepted)):
      true
    default: false
    }
  }

  /// Checks what the sentences say has not happened.
  private func checkSentences() {
    let sentences = OutcomeFormatter(outcome).sentences
    let text = sentences.joined(separator: " ")
    check(
      "length",
      (1...3).contains(sentences.count) && !text.contains("  ")
        && (!text.contains("never") || !world.violations.isEmpty))
    if text.contains("no view change") {
      let before =
        history.world(at: outcome.report.startStep).summaries.filter(\.isActive).map(\.view).max()
        ?? View(0)
      check(
        "no view change",
        world.correctReplicas.map(world.summary).allSatisfy { !$0.isActive || $0.view <= before })
    }
    if text.contains("timer runs out") {
      check(
        "no timeout",
        !recent.contains {
          if case .timerFired(.replica(let id), .viewChange) = $0.kind {
            !world.isFaulty(id)
          } else {
            false
          }
        })
    }
    for match in text.matches(of: #/[.;] ([^.;]*), so [^.;]* times? out/#) {
      check("cause of a timeout", !match.1.contains(#/[Rr]eplies|REPLY/#))
    }
    if text.contains("without a second execution") {
      check("one execution", world.violations(of: .exactlyOnce).isEmpty)
    }
    if let match = text.firstMatch(of: #/R(\d) takes over/#), let index = Int(match.1) {
      check(
        "takes over",
        recent.contains {
          if case .observed(.replica(ReplicaID(index)), .view(outcome.report.view, true, _)) = $0
            .kind
          {
            true
          } else {
            false
          }
        })
    }
    for match in text.matches(of: #/R(\d) ha(?:s|ve) crashed/#) {
      check("crash", trace.contains { $0.kind == .crash(ReplicaID(Int(match.1) ?? 0)) })
    }
  }
}
