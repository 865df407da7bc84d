internal import Evidence
internal import Language
internal import PBFT
package import Search
package import Simulation

/// A description of an attack in numbered sentences: its faults, their effects and the goal
/// reached.
package struct AttackExplanation: Sendable {
  /// The numbered sentences, such as `2. R1 and R2 time out.`, each with the simulation step that
  /// it describes.
  package let sentences: [BranchBuilder.StepNote]
  /// A warning if the run has more faulty replicas than the cluster tolerates.
  package let caveat: String?

  /// One command of the attack, with the events that replaying it produced.
  struct ReplayedStep {
    let command: Command
    /// The simulation's step number just before the command ran.
    let startStep: Int
    let events: [TraceEvent]
    /// Whether a message was due to arrive soon, within about one network latency, when the command
    /// ran.
    let hadMessageInFlight: Bool
  }

  /// Explains an attack by replaying it from the state `start`.
  package init(_ attack: Attack, from start: World) {
    var world: World = start
    world.useSignatureScheme(.ideal)
    let steps: [ReplayedStep] = attack.commands.map { command in
      let (startStep, hadMessageInFlight): (Int, Bool) = (world.step, world.hasImminentMessage)
      let events: [TraceEvent] = (try? world.perform(command)) ?? []
      return ReplayedStep(
        command: command, startStep: startStep, events: events,
        hadMessageInFlight: hadMessageInFlight)
    }
    let unreportedViolations: [Violation] = world.violations(of: .linearizable).filter {
      !world.violations.contains($0) && !start.violations(of: .linearizable).contains($0)
    }
    let violation: Violation? =
      (unreportedViolations + world.violations.dropFirst(start.violations.count))
      .last(where: attack.goal.matches)
    let sentenceBuilder: AttackSentences = AttackSentences(
      world: world, attackedSequence: violation?.sequence ?? attack.goal.sequence,
      allEvents: steps.flatMap(\.events))
    var clauses: [(text: String, command: Int, offset: Int)] = []
    let (lastIndex, lastOffset): (Int, Int) = (
      steps.count - 1, max(world.step - steps[steps.count - 1].startStep, 1)
    )
    for range in Self.groupedStepRanges(of: attack.steps) {
      let lastIndexInRange: Int = range.upperBound - 1
      let attackerSteps: [ReplayedStep] = range.filter { attack.steps[$0].attackerMoveID != nil }
        .map {
          steps[$0]
        }
      if attackerSteps.isEmpty {
        clauses += sentenceBuilder.effectDescriptions(of: steps[lastIndexInRange].events).map {
          ($0.text, lastIndexInRange, $0.step - steps[lastIndexInRange].startStep)
        }
      } else {
        clauses.append((sentenceBuilder.describeAttackerAction(attackerSteps), lastIndexInRange, 1))
      }
    }
    let finalClause: String =
      violation.map { Self.violationText($0, in: world) }
      ?? Self.goalSentencePrefix(of: steps[lastIndex], in: world)
      + "`\(attack.goal.text)` is true"
    sentences = (clauses + [(finalClause, lastIndex, lastOffset)]).enumerated().map {
      index, clause in
      BranchBuilder.StepNote(
        "\(index + 1). \(world.asSentence(clause.text))", commandIndex: clause.command,
        offset: clause.offset)
    }
    caveat = Self.caveat(in: world)
  }

  /// Describes a violation, as in "agreement is violated …".
  ///
  /// Any invariant other than agreement is introduced with the words "the invariant".
  private static func violationText(_ violation: Violation, in world: World) -> String {
    (violation.invariant == .agreement ? "" : "the invariant ")
      + world.formatter.sentence(violation)
  }

  /// Returns the text to put before "GOAL is true" at the end of the explanation.
  ///
  /// The text is normally "now ". For a `run until` command, it also describes the event that ended
  /// the run.
  private static func goalSentencePrefix(of step: ReplayedStep, in world: World) -> String {
    guard case .runUntil = step.command else { return "now " }
    return Narrator(world).clauses(step.events.filter { $0.step == world.step })[0] + ". Now "
  }

  private static func caveat(in world: World) -> String? {
    guard world.guarantee.exceedsTolerance else { return nil }
    let byzantineCount: Int = world.members.replicas.count(where: world.isFaulty)
    return world.settings.protocol.toleratesOnlyCrashes && byzantineCount > 0
      ? "This run has \(pluralised(byzantineCount, "Byzantine replica")), but \(world.protocolName) tolerates only crashes."
      : "This run has \(pluralised(world.faultCount, "faulty replica")), but the cluster tolerates "
        + "\(world.cluster.faultsTolerated)."
  }

  package var lines: [String] { sentences.map(\.text) + [caveat].compactMap { $0 } }

  /// Groups an attack's steps so that each group can be described as a unit.
  ///
  /// A group is one attacker action, or the wait between two actions. A repeated action forms a
  /// single group, including the waits between repetitions.
  private static func groupedStepRanges(of steps: [Attack.Step]) -> [Range<Int>] {
    var ranges: [Range<Int>] = []
    for (index, step) in steps.enumerated() {
      if let last = ranges.last, steps[last.lowerBound].attackerMoveID == step.attackerMoveID {
        ranges[ranges.count - 1] = last.lowerBound..<index + 1
      } else if ranges.count > 1, steps[index - 1].attackerMoveID == nil,
        steps[ranges[ranges.count - 2].lowerBound] == step
      {
        ranges.removeLast()
        ranges[ranges.count - 1] = ranges[ranges.count - 1].lowerBound..<index + 1
      } else {
        ranges.append(index..<index + 1)
      }
    }
    return ranges
  }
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
