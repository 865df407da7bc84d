package import Evidence
internal import Explanations
internal import Language
package import PBFT
package import Search
package import Simulation

/// A description of an attack: its moves, their effects, and why they reach the goal.
package struct AttackExplanation: Sendable {
  /// The disabled rules that the attack needs, and the cluster in which a violation occurs.
  package let introduction: [String]
  /// The numbered sentences, such as `2. R1 and R2 time out.`, each with the simulation step that
  /// it describes.
  package let sentences: [BranchBuilder.StepNote]
  /// The two quorums that decided differently, if any did.
  package let overlap: QuorumOverlap?
  /// The same in words, for a reader who gets no picture.
  private let overlapText: [String]
  /// The outcome with the rules enabled, and any warnings.
  package let conclusion: [String]
  /// Where the disabled rules would have stopped the attack, if they would.
  package let cause: Cause?

  /// The step at which disabled rules first matter, and the run in which they are enabled.
  package struct Cause: Sendable {
    package let step: Int
    /// The node that would act differently.
    package let node: Principal?
    /// The position in `sentences` of the sentence about this step.
    package let sentenceIndex: Int
    /// The step of the attack after which `controlCommands` begin.
    package let forkStep: Int
    /// The commands that enable the rules and repeat the rest of the attack.
    package let controlCommands: [Command]
  }

  /// Explains an attack by replaying it from the state `start`.
  ///
  /// Step numbers are those of a history that records exactly the attack's commands. Pass false for
  /// `namesSteps` if the reader has no such history.
  package init(_ attack: Attack, from start: World, namesSteps: Bool = true) {
    let writer: AttackSentences = AttackSentences(attack, from: start, namesSteps: namesSteps)
    let disabledRules: [Rule] = start.settings.rulesDisabledByUser
    let rules: [Rule] = disabledRules.filter {
      start.validationError(for: .rule($0, isOn: true)) == nil
    }
    let control: ControlRun? = ControlRun.preventing(
      writer.replay, on: attack.goal, at: writer.attackedSequence, with: rules)
    var clauses: [AttackSentences.EffectDescription] = writer.movesAndEffects(of: attack)
    if let control, let difference = control.difference {
      let index: Int = clauses.partitionPoint { $0.step > difference.step }
      clauses.insert(
        (
          writer.description(
            of: difference, in: control,
            followsItsStep: clauses.contains { $0.step == difference.step }), difference.step
        ), at: index)
      cause = Cause(
        step: difference.step, node: difference.node, sentenceIndex: index,
        forkStep: control.replay.start.step,
        controlCommands: control.replay.steps.map(\.command))
    } else {
      cause = nil
    }
    sentences = writer.numberedNotes(clauses, ending: writer.ending(after: clauses))
    // A cluster of three replicas cannot enable `cluster-size`, so that rule has no control run.
    let neededRules: [Rule] =
      (control?.rules ?? [])
      + disabledRules.filter { writer.violation != nil && !rules.contains($0) }
    introduction =
      neededRules.map(writer.statement) + (writer.violation == nil ? [] : [writer.setting])
    let unneeded: String? =
      rules.isEmpty || attack.attackerMoveCount == 0
      ? nil
      : "Enabling \(rules.map(\.name).joinedAsList()) before these moves does not stop them."
    var overlap: QuorumOverlap? = writer.violation.flatMap {
      writer.replay.failedOverlap(at: $0.sequence)
    }
    overlap?.disabledRules = neededRules
    let words: OverlapFormatter? = overlap.map { OverlapFormatter($0, writer.formatter) }
    (self.overlap, overlapText) = (overlap, words.map { [$0.paragraph] } ?? [])
    conclusion = [
      words?.missingSafeguard, control.map(writer.outcome) ?? unneeded,
      Self.timingWarning(for: attack), Self.caveat(in: writer.world),
    ].compactMap(\.self)
  }

  package var lines: [String] { introduction + sentences.map(\.text) + overlapText + conclusion }

  /// The lines to show with a picture of ``overlap``.
  package var linesBelowPicture: [String] { introduction + sentences.map(\.text) + conclusion }

  private static func timingWarning(for attack: Attack) -> String? {
    guard attack.failedSeedCount > 0 else { return nil }
    return
      "The timing matters: the attack fails with \(attack.failedSeedCount) of \(attack.otherSeedCount) other latency seeds."
  }

  private static func caveat(in world: World) -> String? {
    guard world.guarantee.exceedsTolerance else { return nil }
    let byzantineCount: Int = world.members.replicas.count(where: world.isFaulty)
    return world.settings.protocol.toleratesOnlyCrashes && byzantineCount > 0
      ? "This run has \(pluralised(byzantineCount, "Byzantine replica")), but \(world.protocolName) tolerates only crashes."
      : "This run has \(pluralised(world.faultCount, "faulty replica")), but the cluster tolerates "
        + "\(world.cluster.faultsTolerated)."
  }
}
