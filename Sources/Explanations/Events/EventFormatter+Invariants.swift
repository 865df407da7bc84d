internal import Evidence
internal import Language
internal import PBFT
package import Simulation

/// Describes violations of invariants with their evidence, and the guarantees that remain under the
/// current faults.
extension EventFormatter {
  /// Returns what a sentence calls an invariant.
  package func name(of invariant: Invariant) -> String {
    guard isForAudience else { return invariant.name }
    return invariant.severity == .lemma ? "a condition for safety" : "safety"
  }

  /// Describes a violation in a sentence, including the replicas and values that demonstrate it.
  package func sentence(_ violation: Violation) -> String {
    let headline: String = "\(name(of: violation.invariant)) is violated"
    let problem: String = violationClause(for: violation.invariant)
    let n = violation.sequence
    let replicaDigestsText: String = violation.witnesses.map {
      (witness: Violation.Witness) -> String in
      "\(witness.replica) has \(witness.digest.map(name(of:)) ?? "nothing")"
    }.joined(separator: ", ")
    let request = violation.request.map(\.description) ?? "a request"
    let firstWitness = violation.witnesses.first
    switch violation.invariant {
    case .committedSurvives where violation.witnesses.count == 2:
      let names: [String] = violation.witnesses.map { $0.digest.map(name(of:)) ?? "nothing" }
      let phase: String = violation.hasCommittedWitness ? "committed" : "prepared"
      return "\(headline) at \(n.label) in \(label(violation.view)): \(problem) "
        + "(\(violation.witnesses[0].replica) had \(phase) \(names[0]), and the NEW-VIEW has \(names[1]))"
    case .preparedUnique, .committedMeansPrepared, .committedSurvives, .heldOnce,
      .decidedMeansHeld, .decidedSurvives:
      let onlyPrefix = violation.invariant == .decidedMeansHeld ? "of these, only " : ""
      return
        "\(headline) at \(n.label) in \(label(violation.view)): \(problem) (\(onlyPrefix)\(replicaDigestsText))"
    case .restartConsistent:
      let sequenceSuffix: String = n > .zero ? " at \(n.label)" : ""
      return
        "\(headline)\(sequenceSuffix) in \(label(violation.view)): after a restart, "
        + "\(contradictionDescription(violation))"
    case .checkpointsEqual, .agreement:
      return "\(headline) at \(n.label): \(problem) (\(replicaDigestsText))"
    case .stableHeld:
      let digest = firstWitness?.digest.map { " \(name(of: $0))" } ?? ""
      let otherWitnessReplicas = violation.witnesses.dropFirst().map(\.replica)
      let replica: String = firstWitness.map(\.replica.description) ?? "a replica"
      let otherReplicasClause: String =
        otherWitnessReplicas.isEmpty
        ? "no other correct replica took it"
        : "only \(otherWitnessReplicas.joinedAsList()) also took it"
      return
        "\(headline) at \(n.label): \(replica) treats the checkpoint\(digest) as stable, but "
        + "\(otherReplicasClause) (f + 1 = \(cluster.weakQuorum) correct replicas needed)"
    case .oneResult:
      let results: String = violation.witnesses.map(executionClause).joined(separator: ", ")
      return "\(headline) for \(request): \(problem) (\(results))"
    case .exactlyOnce:
      let replica = firstWitness.map(\.replica.description) ?? "a replica"
      let occurrences = violation.witnesses.map { witness in
        "\((witness.sequence ?? n).label)\(witness.result.map { " with result \(quotedIfNeeded($0))" } ?? "")"
      }
      return "\(headline): \(replica) executed \(request) twice, at \(occurrences.joinedAsList())"
    case .onlyRequested:
      let replica = firstWitness.map(\.replica.description) ?? "a replica"
      let client = violation.request?.client.description ?? "the client"
      return
        "\(headline): \(replica) executed \(request) at \(n.label), but \(client) never sent that "
        + "request"
    case .withinWindow:
      let replica = firstWitness.map(\.replica.description) ?? "a replica"
      let watermarksText =
        violation.window.map { " (h = \($0.low.number), H = \($0.high.number))" } ?? ""
      return
        "\(headline): \(replica) accepted or executed \(n.label) outside its watermarks\(watermarksText)"
    case .clientAgrees:
      let client = violation.request?.client.description ?? "a client"
      let acceptedResultText = violation.acceptedResult.map(quotedIfNeeded) ?? "a result"
      return
        "\(headline): \(client) accepted \(acceptedResultText) for \(request), but \(wrongResultEvidence(for: violation))"
    case .linearizable:
      let client: String = violation.request?.client.description ?? "a client"
      let acceptedResultText: String = violation.acceptedResult.map(quoted) ?? "a result"
      let operation: String = violation.operation.map { " (\($0))" } ?? ""
      let earlierOperationClause: String =
        violation.predecessor.map { ", sent after \(completionClause(of: $0))" } ?? ""
      return
        "\(headline): \(client) accepted \(acceptedResultText) for \(request)\(operation)\(earlierOperationClause); "
        + "no order of the operations explains this"
    }
  }

  /// Describes a completed client operation, as in `alice/1 (get x) had returned a`.
  ///
  /// The result of a put or delete is omitted, because it is only the key's previous value.
  private func completionClause(of call: Violation.Call) -> String {
    switch call.operation {
    case .put, .delete: "\(call.request) (\(call.operation)) had completed"
    default: "\(call.request) (\(call.operation)) had returned \(quotedIfNeeded(call.result))"
    }
  }

  /// Describes the evidence that a client accepted a wrong result, as in `R1 executed it at seq 2
  /// with result ab`.
  package func wrongResultEvidence(for violation: Violation) -> String {
    guard let first = violation.witnesses.first else { return "no correct replica had executed it" }
    guard first.isTentative, first.result == violation.acceptedResult else {
      return violation.witnesses.map(executionClause).joinedAsList()
    }
    let sequenceLabels: [String] = Set(violation.witnesses.compactMap(\.sequence)).sorted().map(
      \.label)
    return "it was executed only tentatively, at \(sequenceLabels.joinedAsList()), where "
      + (sequenceLabels.count == 1 ? "another batch has committed" : "other batches have committed")
  }

  /// Describes what the linearizability checker has left unchecked; nil if it has checked
  /// everything.
  ///
  /// Examples are `2 results are not checked yet` and, for an entry of the key-value store, `key x
  /// is no longer checked`.
  package func backlogSummary(of backlog: LinearizabilityBacklog) -> String? {
    var parts: [String] = []
    if let key = backlog.abandonedKeys.first {
      let count: Int = backlog.abandonedKeys.count
      parts.append(
        "\(count == 1 ? "key \(quotedIfNeeded(key)) is" : "\(count) keys are") no longer checked")
    }
    if backlog.uncheckedResultCount > 0 {
      let count: Int = backlog.uncheckedResultCount
      parts.append("\(pluralised(count, "result")) \(agreeing("are", with: count)) not checked yet")
    }
    return parts.isEmpty ? nil : parts.joinedAsList()
  }

  /// Describes one replica's execution, as in `R1 executed it at seq 2 with result ab`.
  private func executionClause(_ witness: Violation.Witness) -> String {
    let sequenceSuffix = witness.sequence.map { " at \($0.label)" } ?? ""
    let result = witness.result.map { " with result \(quotedIfNeeded($0))" } ?? ""
    return
      "\(witness.replica) executed it\(witness.isTentative ? " tentatively" : "")\(sequenceSuffix)\(result)"
  }

  /// Describes the current faults and, where known, their effect on safety and progress.
  ///
  /// An example is `2 faulty, 1 tolerated: no guarantee (R0 equivocates, R3 is silent)`.
  package func guaranteeSentence(_ world: World) -> String {
    let guarantee: Guarantee = world.guarantee
    let faultList = guarantee.faults.map(faultyReplicaClause).joined(separator: ", ")
    guard let toleratedCount = guarantee.faultsTolerated else {
      return "\(guarantee.faultyReplicaCount) faulty" + (faultList.isEmpty ? "" : " (\(faultList))")
    }
    let countText =
      guarantee.countsByzantineSeparately
      ? "\(guarantee.crashCount) crashed (\(toleratedCount) tolerated), \(guarantee.byzantineCount) "
        + "Byzantine (0 tolerated)"
      : "\(guarantee.faultyReplicaCount) faulty, \(toleratedCount) tolerated"
    let status: String =
      world.settings.rulesDisabledByUser.isEmpty
      ? phrase(guarantee.status) : "no guarantee with a disabled rule"
    return guarantee.faults.isEmpty ? countText : "\(countText): \(status) (\(faultList))"
  }

  func phrase(_ status: Guarantee.Status) -> String {
    switch status {
    case .holds: "the guarantee holds"
    case .mayStall: "safe, but may stall"
    case .noProgress: "safe, but no progress"
    case .noGuarantee: "no guarantee"
    }
  }

  private func faultyReplicaClause(_ fault: Guarantee.Fault) -> String {
    let crashPhrase = fault.isCrashed ? "has crashed" : fault.isRecovering ? "is recovering" : nil
    let behaviourPhrases =
      fault.behaviours.map(misbehaviourPhrase) + (fault.hasTwin ? ["runs as two copies"] : [])
    let pastFaultPhrase =
      fault.wasEverByzantine && behaviourPhrases.isEmpty
      ? fault.hasLostState ? "has lost its state" : "misbehaved earlier" : nil
    let phrases = behaviourPhrases + [pastFaultPhrase, crashPhrase].compactMap { $0 }
    return "\(fault.replica) \(phrases.joined(separator: " and "))"
  }

  /// Returns a verb phrase for a Byzantine behaviour, such as `is silent`.
  func misbehaviourPhrase(_ behaviour: ActiveFault.Behaviour) -> String {
    switch behaviour {
    case .silence: "is silent"
    case .equivocation(let plan):
      plan.colludingPrimary.map { "colludes with \($0)" } ?? "equivocates"
    case .misconduct(let fault):
      switch fault.parameter {
      case .message(let kind): "withholds \(kind.pluralName)"
      case .client(let client): "censors \(client)"
      default: fault.kind.title(under: settings)
      }
    }
  }

  /// The number of correct replicas that must prepare a request before it commits, as text.
  ///
  /// If the number equals f + 1, the text says so, as in `f + 1 = 2`.
  private var minimumPreparedCountText: String {
    cluster.blockingSetSize == cluster.weakQuorum
      ? "f + 1 = \(cluster.weakQuorum)" : "\(cluster.blockingSetSize)"
  }

  /// A clause that describes a violation of the invariant.
  private func violationClause(for invariant: Invariant) -> String {
    switch invariant {
    case .preparedUnique: "correct replicas prepared different requests in the same view"
    case .committedMeansPrepared:
      "a request was committed before \(minimumPreparedCountText) correct replicas prepared it"
    case .committedSurvives: "a new view lost a committed request"
    case .agreement: "correct replicas executed different requests"
    case .oneResult: "correct replicas got different results for the same request"
    case .exactlyOnce: "a correct replica executed a request twice"
    case .onlyRequested: "a correct replica executed a request that no client sent"
    case .checkpointsEqual: "correct replicas took different checkpoints"
    case .stableHeld:
      "a checkpoint became stable before f + 1 = \(cluster.weakQuorum) correct replicas took it"
    case .withinWindow: "a correct replica used a sequence number outside its watermarks"
    case .clientAgrees: "a client accepted a result that no correct replica computed"
    case .restartConsistent: "a restarted replica contradicted its earlier messages"
    case .heldOnce: "correct replicas have different requests at the same position"
    case .decidedMeansHeld: "a request was decided before a majority of correct replicas had it"
    case .decidedSurvives: "a later \(terms.view) lost a decided request"
    case .linearizable: "no order of the operations explains the results that clients accepted"
    }
  }
}
