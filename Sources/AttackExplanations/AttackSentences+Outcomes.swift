internal import Evidence
internal import Explanations
internal import Search
internal import Language
internal import PBFT
internal import Simulation

/// Describes the effects of an attack's commands.
extension AttackSentences {
  /// A clause that describes one effect of the attack, with the step at which the effect occurred.
  typealias EffectDescription = (text: String, step: Int)

  /// Describes the effects of the attack that bear on its goal.
  func effectDescriptions(of events: [TraceEvent]) -> [EffectDescription] {
    viewChangeDescriptions(in: events) + equivocationDescriptions(in: events)
      + executionDescriptions(in: events)
  }

  /// Describes the progress of requests, and what becomes of their results.
  func executionDescriptions(in events: [TraceEvent]) -> [EffectDescription] {
    describedSequences.flatMap { progressDescriptions(at: $0, in: events) }
      + stateDescriptions(in: events) + recoveryDescriptions(in: events)
      + (goal.concernsClients ? clientDescriptions(in: events) : [])
  }

  /// The sequence number under attack, and the last few others if the goal is about results.
  private var describedSequences: [SequenceNumber] {
    let concernsResults: Bool =
      goal.concernsClients && attackedSequence == nil || violation?.invariant == .exactlyOnce
    let others: [SequenceNumber] = (concernsResults ? replay.events : []).compactMap {
      guard case .observed(_, .phase(reportedPhase, _, let n, let digest, _)) = $0.kind,
        digest != Batch.null.digest
      else { return nil }
      return n
    }
    return (others.uniqued().suffix(2) + [attackedSequence].compactMap(\.self)).uniqued()
  }

  /// Describes the view-change timeouts, grouped by the requested view, as in `R1 and R2 time out
  /// and ask for view 1`.
  func timeoutDescriptions(in events: [TraceEvent]) -> [EffectDescription] {
    var expiredTimers: [(replica: ReplicaID, view: View?, step: Int)] = []
    for event in events {
      switch event.kind {
      case .timerFired(.replica(let replica), .viewChange):
        expiredTimers.append((replica, nil, event.step))
      case .observed(_, .view(let view, active: false, _))
      where event.step == expiredTimers.last?.step:
        expiredTimers[expiredTimers.count - 1].view = view
      default: break
      }
    }
    return grouped(expiredTimers, by: \.view).map { view, timers in
      let replicas: [ReplicaID] = timers.map(\.replica)
      let viewChangePhrase: String =
        view.map { " and \(verb("ask", for: replicas)) for \(formatter.label($0))" } ?? ""
      return ("\(clause(replicas, "time")) out\(viewChangePhrase)", timers[timers.count - 1].step)
    }
  }

  /// Describes the timeouts and new views, or only the last view of a long series.
  private func viewChangeDescriptions(in events: [TraceEvent]) -> [EffectDescription] {
    let starts: [ViewStart] = viewStarts.filter { start in events.contains { $0.step == start.step }
    }
    guard starts.count > 2, attackedSequence == nil, let last = starts.last else {
      return timeoutDescriptions(in: events) + starts.map { (description(of: $0), $0.step) }
    }
    return [("the replicas keep timing out, and reach \(formatter.label(last.view))", last.step)]
  }

  /// Says which log each replica of VR has when it has recovered from the loss of its disk.
  func recoveryDescriptions(in events: [TraceEvent]) -> [EffectDescription] {
    guard formatter.protocol.hasRecovery, let n = attackedSequence else { return [] }
    return events.compactMap { event in
      guard case .observed(.replica(let id), .view(_, active: true, _)) = event.kind,
        replay.world(after: event.step - 1).summary(of: id).isRecovering
      else { return nil }
      let entry: String =
        replay.world(after: event.step).progress(of: n, at: id).digest.map(name) ?? "nothing"
      return (
        "\(id) copies the log in the responses, with \(entry) at \(n.label), and completes recovery",
        event.step
      )
    }
  }

  /// Describes tentative executions, rollbacks, state transfers and changes of membership.
  private func stateDescriptions(in events: [TraceEvent]) -> [EffectDescription] {
    let changes: [(replica: ReplicaID, verb: String, object: String, step: Int)] = events.compactMap
    { event in
      guard case .observed(.replica(let id), let observation) = event.kind, !world.isFaulty(id)
      else { return nil }
      switch observation {
      case .executedTentatively(let execution) where describedSequences.contains(execution.sequence):
        return (id, "execute", "\(name(of: execution.batch.digest)) tentatively", event.step)
      case .rolledBack(let execution):
        return (id, "roll", "\(name(of: execution.batch.digest)) back", event.step)
      case .transferred(let n, _):
        return (id, "install", "a fetched state for \(n.label)", event.step)
      case .epoch(let members):
        return (
          id, "learn",
          "that \(list(members.replicas)) are the members after \(members.since.label)", event.step
        )
      default: return nil
      }
    }
    return grouped(changes, by: \.object).map {
      ("\(clause($1.map(\.replica), $1[0].verb)) \($0)", $1[$1.count - 1].step)
    }
  }

  /// Describes the first step that sends conflicting proposals, as in `R0 equivocates: seq 1 is A
  /// for R1, B for R2`.
  private func equivocationDescriptions(in events: [TraceEvent]) -> [EffectDescription] {
    let narrator: Narrator = Narrator(world)
    let equivocations: [EffectDescription] = Dictionary(grouping: events, by: \.step).compactMap {
      step, events in
      narrator.equivocationDescriptions(in: events).map { ($0[0], step) }
    }
    return equivocations.min { $0.step < $1.step }.map { [$0] } ?? []
  }

  /// Describes which correct replicas prepare or execute a request at one sequence number.
  ///
  /// An example is `in view 0, R1, R2 and R3 prepare A at seq 1, and R3 executes it`.
  private func progressDescriptions(at n: SequenceNumber, in events: [TraceEvent])
    -> [EffectDescription]
  {
    let progress: [(entry: LogReport.Entry, replica: ReplicaID, isExecuted: Bool, step: Int)] =
      events.compactMap { event in
        guard case .observed(.replica(let id), let observation) = event.kind, !world.isFaulty(id)
        else { return nil }
        switch observation {
        case .phase(reportedPhase, let view, n, let digest, _):
          return (.init(digest: digest, view: view), id, false, event.step)
        case .executedBatch(n, let digest):
          return (
            .init(digest: digest, view: latestView(of: n, at: id, by: event.step)), id, true,
            event.step
          )
        default: return nil
        }
      }
    return grouped(progress, by: \.entry).map { entry, progress in
      let executed: [ReplicaID] = progress.filter(\.isExecuted).map(\.replica)
      let prepared: [ReplicaID] = progress.filter { !$0.isExecuted }.map(\.replica)
      let contents: String =
        sharedBatches.first { $0.digest == entry.digest }.map {
          " (a batch of \($0.requests.map { name(of: Batch([$0]).digest) }.joinedAsList()))"
        } ?? ""
      let request: String = "\(name(of: entry.digest))\(contents) at \(n.label)"
      let text: String =
        prepared.allSatisfy(executed.contains)
        ? "\(clause(executed, "execute")) \(request)"
        : "\(clause(prepared, reportedPhase.verb)) \(request)"
          + (executed.isEmpty ? "" : ", and \(clause(executed, "execute")) it")
      return (
        (entry.view.map { "in \(formatter.label($0)), " } ?? "") + text,
        progress[progress.count - 1].step
      )
    }
  }

  /// Returns the view of a replica's latest phase change, because an execution event has no view.
  private func latestView(of n: SequenceNumber, at replica: ReplicaID, by step: Int) -> View? {
    for event in replay.events.reversed() where event.step <= step {
      if case .observed(.replica(replica), .phase(_, let view, n, _, _)) = event.kind {
        return view
      }
    }
    return nil
  }
}
