package import Evidence
internal import PBFT
package import Simulation

/// What the judge finds, in sentences with the values that show it.
extension Speaker {
  /// An invariant that does not hold, as a sentence with its witnesses.
  package func sentence(_ violation: Violation) -> String {
    let what = sentence(violation.invariant)
    let n = violation.sequence
    let request = violation.request.map(\.description) ?? "a request"
    let first = violation.witnesses.first
    switch violation.invariant {
    case .preparedUnique, .committedMeansPrepared, .committedSurvives, .heldOnce,
      .decidedMeansHeld, .decidedSurvives:
      let witnesses = violation.witnesses.map { witness in
        "\(witness.replica) \(witness.digest.map(name(of:)) ?? "nothing")"
      }
      let only = violation.invariant == .decidedMeansHeld ? "only " : ""
      return "\(what), at \(n) in \(short(violation.view)): \(only)\(Self.list(witnesses))"
    case .restartConsistent:
      let place = n > .zero ? "\(n) in \(violation.view)" : "\(violation.view)"
      return "\(what), at \(place): \(contradiction(violation))"
    case .checkpointsEqual, .agreement:
      let witnesses = violation.witnesses.map { witness in
        "\(witness.replica) \(witness.digest.map(name(of:)) ?? "nothing")"
      }
      return "\(what), at \(n): \(Self.list(witnesses))"
    case .stableHeld:
      let digest = first?.digest.map(name(of:)) ?? "it"
      let holders = violation.witnesses.dropFirst().map(\.replica)
      return
        "\(what), at \(n): \(first.map { "\($0.replica)" } ?? "a replica") calls \(digest) stable, "
        + (holders.isEmpty
          ? "and nobody has taken it" : "and only \(Self.list(holders)) has taken it")
    case .oneResult:
      return "\(what), \(request): \(Self.list(violation.witnesses.map(executed)))"
    case .exactlyOnce:
      let replica = first.map(\.replica.description) ?? "a replica"
      let places = violation.witnesses.map { witness in
        "\(witness.sequence ?? n)\(witness.result.map { " with the result \(written($0))" } ?? "")"
      }
      return "\(what): \(replica) executed \(request) at \(Self.list(places))"
    case .onlyRequested:
      let replica = first.map(\.replica.description) ?? "a replica"
      let client = violation.request?.client.description ?? "the client"
      return "\(what): \(replica) executed \(request) at \(n), which \(client) never made"
    case .withinWindow:
      let replica = first.map(\.replica.description) ?? "a replica"
      let window = violation.window.map { ": h = \($0.low.number), H = \($0.high.number)" } ?? ""
      return "\(what): \(replica) took in \(n)\(window)"
    case .clientAgrees:
      let client = violation.request?.client.description ?? "a client"
      let accepted = violation.accepted.map(written) ?? "a result"
      let agreed =
        violation.witnesses.isEmpty
        ? "no correct replica has executed it"
        : Self.list(violation.witnesses.map(executed))
      return "\(what): \(client) accepted \(accepted) for \(request), but \(agreed)"
    }
  }

  /// `R1 executed it at n2 with the result ab`.
  private func executed(_ witness: Violation.Witness) -> String {
    let place = witness.sequence.map { " at \($0)" } ?? ""
    let result = witness.result.map { " with the result \(written($0))" } ?? ""
    return "\(witness.replica) executed it\(place)\(result)"
  }

  /// The faults against f: `faults 2 of f = 1: the guarantee is void (R0 equivocates, R3 is crashed)`.
  package func sentence(_ guarantee: Guarantee) -> String {
    let whose = guarantee.faults.map(clause).joined(separator: ", ")
    guard let tolerated = guarantee.faultsTolerated else {
      return "faults \(guarantee.count)" + (whose.isEmpty ? "" : " (\(whose))")
    }
    let count =
      guarantee.countsLiars
      ? "crash faults \(guarantee.crashes) of \(tolerated), liars \(guarantee.liars) of 0"
      : "faults \(guarantee.count) of f = \(tolerated)"
    if guarantee.isVoid { return "\(count): the guarantee is void (\(whose))" }
    return guarantee.faults.isEmpty ? count : "\(count): the guarantee holds (\(whose))"
  }

  private func clause(_ fault: Guarantee.Fault) -> String {
    let down = fault.isCrashed ? "is crashed" : fault.isRecovering ? "recovers its memory" : nil
    let acts = fault.misbehaviours.map(verb) + (fault.hasTwin ? ["runs as two copies"] : [])
    let past =
      fault.isForGood && acts.isEmpty
      ? fault.hasForgotten ? "has lost its memory" : "has misbehaved" : nil
    let words = acts + [past, down].compactMap { $0 }
    return "\(fault.replica) \(words.joined(separator: " and "))"
  }

  /// The misbehaviour of a replica, as the end of a sentence about it.
  func verb(_ order: Misbehaviour.Order) -> String {
    switch order {
    case .silence: "is silent"
    case .equivocation: "equivocates"
    case .misconduct(let misconduct): misconduct.kind.title
    }
  }

  /// `f + 1 = 2`; where n > 3f + 1 only the number.
  private var blocking: String {
    cluster.blocking == cluster.weak ? "f + 1 = \(cluster.weak)" : "\(cluster.blocking)"
  }

  /// What is wrong where this invariant does not hold.
  package func sentence(_ invariant: Invariant) -> String {
    let wrong =
      switch invariant {
      case .preparedUnique: "correct replicas prepared different requests in one view"
      case .committedMeansPrepared:
        "committed, but not prepared at \(blocking) correct replicas"
      case .committedSurvives: "a new view lost a committed request"
      case .agreement: "correct replicas executed different requests"
      case .oneResult: "correct replicas have different results for one request"
      case .exactlyOnce: "a correct replica executed a request twice"
      case .onlyRequested: "a correct replica executed a request that no client made"
      case .checkpointsEqual: "correct replicas took different checkpoints"
      case .stableHeld:
        "a checkpoint is stable, but not taken by f + 1 = \(cluster.weak) correct replicas"
      case .withinWindow: "a correct replica left its watermarks"
      case .clientAgrees: "a client accepted a result that correct replicas do not have"
      case .restartConsistent: "a restarted replica contradicts what it said before"
      case .heldOnce: "correct replicas hold different requests at one number of one view"
      case .decidedMeansHeld: "decided, but not held by a majority of correct replicas"
      case .decidedSurvives: "a later view lost what had been decided"
      }
    return "\(invariant.name) is violated: \(wrong)"
  }
}
