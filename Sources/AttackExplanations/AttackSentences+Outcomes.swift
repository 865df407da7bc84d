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
    let timeouts: [(replica: ReplicaID, view: View, step: Int)] = actions(in: events).compactMap {
      guard case .askForView(let view, .timeout) = $0.kind, let id = $0.replica else { return nil }
      return (id, view, $0.step)
    }
    return grouped(timeouts, by: \.view).map { view, timeouts in
      let replicas: [ReplicaID] = timeouts.map(\.replica)
      return (
        "\(clause(replicas, "time")) out and \(verb("ask", for: replicas)) for \(formatter.label(view))",
        timeouts[timeouts.count - 1].step
      )
    }
  }

  /// Returns the actions in the events of several steps, other than those of a second copy.
  func actions(in events: [TraceEvent]) -> [NodeAction] {
    events.grouped(by: \.step).flatMap(\.actions).filter { !$0.isOfTwin }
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
    return actions(in: events).compactMap { action in
      guard case .enterView = action.kind, let id = action.replica,
        replay.world(after: action.step - 1).summary(of: id).isRecovering
      else { return nil }
      let entry: String =
        replay.world(after: action.step).progress(of: n, at: id).digest.map(name) ?? "nothing"
      return (
        "\(id) copies the log in the responses, with \(entry) at \(n.label), and completes recovery",
        action.step
      )
    }
  }

  /// Describes tentative executions, rollbacks, state transfers and changes of membership.
  private func stateDescriptions(in events: [TraceEvent]) -> [EffectDescription] {
    let changes: [(replica: ReplicaID, verb: String, object: String, step: Int)] = actions(
      in: events
    ).compactMap { action in
      guard let id = action.replica, !world.isFaulty(id) else { return nil }
      switch action.kind {
      case .executeTentatively(let n, let digest) where describedSequences.contains(n):
        return (id, "execute", "\(name(of: digest)) tentatively", action.step)
      case .rollBack(_, let digest): return (id, "roll", "\(name(of: digest)) back", action.step)
      case .installState(let n):
        return (id, "install", "a fetched state for \(n.label)", action.step)
      case .enterEpoch:
        guard case .observed(_, .epoch(let members)) = action.source.kind else { return nil }
        return (
          id, "learn",
          "that \(members.replicas.allNames) are the members after \(members.since.label)",
          action.step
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
      actions(in: events).compactMap { action in
        guard let id = action.replica, !world.isFaulty(id) else { return nil }
        switch action.kind {
        case .reach(reportedPhase, let view, n, let digest):
          return (.init(digest: digest, view: view), id, false, action.step)
        case .executeBatch(n, let digest, _):
          let view: View? = latestView(of: n, at: id, by: action.step)
          return (.init(digest: digest, view: view), id, true, action.step)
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
