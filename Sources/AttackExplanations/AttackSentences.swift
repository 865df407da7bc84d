internal import Evidence
internal import Explanations
internal import Search
internal import Language
internal import PBFT
internal import Simulation

/// The facts and wording that the sentences about one attack share.
struct AttackSentences {
  let goal: Condition
  private(set) var replay: AttackReplay
  /// The violation that the goal asks for, if any.
  let violation: Violation?
  /// The sequence number of the violation, or else the one that the goal names, if any.
  let attackedSequence: SequenceNumber?
  let formatter: EventFormatter
  let namesSteps: Bool

  init(_ attack: Attack, from start: World, namesSteps: Bool) {
    (goal, replay) = (attack.goal, AttackReplay(attack.commands, from: start))
    let end: World = replay.end
    let unreported: [Violation] = end.violations(of: .linearizable).filter {
      !end.violations.contains($0) && !start.violations(of: .linearizable).contains($0)
    }
    violation = (unreported + end.violations.dropFirst(start.violations.count)).last(
      where: attack.goal.matches)
    attackedSequence = ([violation?.sequence] + goal.atoms.map(\.sequence)).compactMap(\.self).first
    { $0 > .zero }
    (formatter, self.namesSteps) = (end.formatter, namesSteps)
  }

  /// Returns sentences about another run, with the same names for requests.
  func describing(_ otherReplay: AttackReplay) -> AttackSentences {
    var other: AttackSentences = self
    other.replay = otherReplay
    return other
  }

  /// The simulation at the end of the attack.
  var world: World { replay.end }

  /// Returns the letter of a request, or a name such as `alice/1` if no PRE-PREPARE has carried it.
  func name(of digest: Digest) -> String {
    if digest == Batch.null.digest { return "the null request" }
    guard !formatter.labelledDigests.contains(digest) else { return formatter.name(of: digest) }
    let sent: [Request] = replay.events.compactMap {
      if case .observed(_, .requested(let request)) = $0.kind { request } else { nil }
    }
    let request: Request? = (sent + replay.start.clients.flatMap(\.unansweredRequests)).first {
      Batch([$0]).digest == digest
    }
    return request.map { "\(RequestName($0))" } ?? formatter.phrase(for: digest)
  }

  /// The proposed batches that contain more than one request.
  var sharedBatches: [Batch] {
    replay.events.compactMap {
      guard case .send(_, .prePrepare(_, let batch?), _, _, _) = $0.kind else { return nil }
      return batch.requests.count > 1 ? batch : nil
    }
  }

  /// Lists the correct replicas and then the Byzantine ones, as in `R2 and Byzantine R0`.
  func listMarkingByzantine(_ replicas: [ReplicaID]) -> String {
    let names: [ReplicaID] = Set(replicas).sorted()
    let byzantine: [ReplicaID] = names.filter(world.isFaulty)
    return
      (names.filter { !world.isFaulty($0) }.map(\.description)
      + (byzantine.isEmpty ? [] : ["Byzantine \(byzantine.allNames)"])).joinedAsList()
  }

  /// Joins replica names and a verb into a clause, such as `R1 and R2 prepare`.
  func clause(_ replicas: [ReplicaID], _ action: String) -> String {
    "\(replicas.allNames) \(verb(action, for: replicas))"
  }

  func verb(_ action: String, for replicas: [ReplicaID]) -> String {
    agreeing(action, with: Set(replicas).count)
  }

  /// Groups the elements by key, in order of first appearance.
  func grouped<Element, Key: Hashable>(
    _ elements: [Element], by key: (Element) -> Key
  ) -> [(key: Key, elements: [Element])] {
    elements.grouped(by: key).map { (key($0[0]), $0) }
  }
}

extension Message.Kind {
  var withArticle: String { ("AE".contains(rawValue.prefix(1)) ? "an " : "a ") + rawValue }
}

extension Condition {
  /// The sequence number in a condition such as `R1 prepared 3`; nil for other kinds of condition.
  ///
  /// For an `executed` condition, the value is nil unless the condition also names a request.
  fileprivate var sequence: SequenceNumber? {
    switch self {
    case .phase(_, let n, _, _), .tentative(let n, _, _), .rolledBack(let n, _, _): n
    case .executed(let n, .some, _): n
    default: nil
    }
  }

  /// Whether this condition or one of its subconditions asks for the given violation.
  fileprivate func matches(_ violation: Violation) -> Bool {
    switch self {
    case .violated(let invariant): invariant == nil || invariant == violation.invariant
    case .among(_, let inner): inner.matches(violation)
    case .and(let lhs, let rhs), .or(let lhs, let rhs):
      lhs.matches(violation) || rhs.matches(violation)
    default: false
    }
  }
}
