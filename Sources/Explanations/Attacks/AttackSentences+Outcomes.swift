internal import Language
internal import PBFT
internal import Simulation

/// Describes the effects of an attack's commands.
extension AttackSentences {
  /// A clause that describes one effect of the attack, with the step at which the effect occurred.
  typealias EffectDescription = (text: String, step: Int)

  /// Describes the attack's effects in chronological order.
  ///
  /// The effects are timeouts, new views, the first equivocation, and the progress of the sequence
  /// number under attack.
  func effectDescriptions(of events: [TraceEvent]) -> [EffectDescription] {
    (timeoutDescriptions(in: events) + newViewDescriptions(in: events)
      + equivocationDescriptions(in: events)
      + progressDescriptions(in: events))
      .sorted {
        $0.step < $1.step
      }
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

  /// Returns a clause such as `R1 becomes the primary in view 1 and proposes B at seq 1` for each
  /// new view.
  private func newViewDescriptions(in events: [TraceEvent]) -> [EffectDescription] {
    events.compactMap { event in
      guard case .observed(.replica(let replica), .view(let view, active: true, _)) = event.kind,
        world.settings.primary(of: view) == replica
      else { return nil }
      let proposedDigest: Digest? = events.lazy.compactMap {
        guard
          case .observed(.replica(replica), .phase(_, view, attackedSequence, let digest, _)) = $0
            .kind
        else { return nil }
        return digest
      }.first
      // Do not say what a Byzantine primary proposes: it may log one request and send another.
      let proposalText: String =
        world.isFaulty(replica)
        ? "" : proposedDigest.map { " and proposes \(requestPhrase($0))" } ?? ""
      return (
        "\(replica) becomes the \(formatter.terms.primary) in \(formatter.label(view))\(proposalText)",
        event.step
      )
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

  /// Describes which correct replicas prepare or execute a request at the sequence number under
  /// attack.
  ///
  /// An example is `in view 0, R1, R2 and R3 prepare A at seq 1, and R3 executes it`.
  private func progressDescriptions(in events: [TraceEvent]) -> [EffectDescription] {
    var progressEvents: [(digest: Digest, replica: ReplicaID, isExecuted: Bool, step: Int)] = []
    for event in events {
      guard case .observed(.replica(let replica), let observation) = event.kind,
        !world.isFaulty(replica)
      else { continue }
      switch observation {
      case .phase(.prepared, _, attackedSequence, let digest, _):
        progressEvents.append((digest, replica, false, event.step))
      case .executedBatch(attackedSequence, let digest):
        progressEvents.append((digest, replica, true, event.step))
      default: break
      }
    }
    return grouped(progressEvents, by: \.digest).map { digest, requestEvents in
      let replicasThatExecuted: [ReplicaID] = requestEvents.filter(\.isExecuted).map(\.replica)
      let replicasThatPrepared: [ReplicaID] = requestEvents.filter { !$0.isExecuted }.map(\.replica)
      let text: String =
        replicasThatPrepared.allSatisfy(replicasThatExecuted.contains)
        ? "\(clause(replicasThatExecuted, "execute")) \(requestPhrase(digest))"
        : "\(clause(replicasThatPrepared, "prepare")) \(requestPhrase(digest))"
          + (replicasThatExecuted.isEmpty
            ? "" : ", and \(clause(replicasThatExecuted, "execute")) it")
      let lastStep: Int = requestEvents[requestEvents.count - 1].step
      // An execution event has no view, so use the view of the request's latest phase change at
      // that replica.
      let view: View? = allEvents.reversed().lazy.compactMap {
        guard $0.step <= requestEvents[0].step,
          case .observed(
            .replica(requestEvents[0].replica), .phase(_, let view, attackedSequence, digest, _)) =
            $0
            .kind
        else { return nil }
        return view
      }.first
      return ((view.map { "in \(formatter.label($0)), " } ?? "") + text, lastStep)
    }
  }

  /// Returns a phrase such as `A at seq 1`: the request's name, followed by the sequence number
  /// under attack, if any.
  private func requestPhrase(_ digest: Digest) -> String {
    (digest == Batch.null.digest ? "the null request" : formatter.name(of: digest))
      + (attackedSequence.map { " at \($0.label)" } ?? "")
  }

  /// Joins replica names and a verb into a clause, such as `R1 and R2 prepare`.
  private func clause(_ replicas: [ReplicaID], _ action: String) -> String {
    "\(EventFormatter.list(Set(replicas).sorted())) \(verb(action, for: replicas))"
  }

  private func verb(_ action: String, for replicas: [ReplicaID]) -> String {
    action + (Set(replicas).count == 1 ? "s" : "")
  }
}
