internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// An attack replayed with some disabled rules enabled, and the first step at which that matters.
struct ControlRun {
  /// A step of the attack that goes differently with the rules.
  struct Difference {
    let step: Int
    let attackEvents: [TraceEvent]
    let controlEvents: [TraceEvent]

    var node: Principal? { attackEvents.lazy.compactMap(\.kind.participant).first }
    var isRestartFromDisk: Bool {
      attackEvents.contains { if case .restart = $0.kind { true } else { false } }
    }
    var preventedActions: [NodeAction.Kind] {
      Self.actions(in: attackEvents, butNotIn: controlEvents)
    }
    var addedActions: [NodeAction.Kind] { Self.actions(in: controlEvents, butNotIn: attackEvents) }

    private static func actions(in events: [TraceEvent], butNotIn others: [TraceEvent])
      -> [NodeAction.Kind]
    {
      let otherActions: [NodeAction.Kind] = others.comparedActions
      return events.comparedActions.filter { !otherActions.contains($0) }
    }
  }

  let rules: [Rule]
  /// The run from the step at which the rules are enabled.
  let replay: AttackReplay
  let difference: Difference?
  /// Whether earlier differences were passed over.
  let startsLate: Bool

  /// How many message latencies the run lasts longer than the attack, and for how many more the goal
  /// must stay false.
  private static let (shownLatencies, checkedLatencies): (Int, Int) = (8, 40)

  /// Enables the rules after a step of the attack; the result is nil if the goal is still reached.
  private init?(of attack: AttackReplay, enabling rules: [Rule], after step: Int, goal: Condition) {
    let (world, entries): (World, [RecordedRun.Entry]) = attack.split(after: step)
    let latency: Int = world.configuration.mostLatency.microseconds
    let switches: [RecordedRun.Entry] = rules.map {
      RecordedRun.Entry(.rule($0, isOn: true), at: world.now, step: step)
    }
    var sameMoves: PartialReplay = PartialReplay(switches + entries, leavingOut: [], from: world)
    while sameMoves.wasConditionMet == nil { sameMoves.advance(bySteps: 10_000) }
    var future: World = sameMoves.world
    let check: Command = .runUntil(
      goal, within: Duration(microseconds: Self.checkedLatencies * latency))
    guard (try? future.perform(check)) == nil else { return nil }
    (self.rules, startsLate) = (rules, step > attack.start.step)
    replay = AttackReplay(
      sameMoves.commands + [.run(Duration(microseconds: Self.shownLatencies * latency))],
      from: world)
    // Each `rule` command takes one step.
    difference = stride(from: step + 1, through: attack.end.step, by: 1).lazy.map { [replay] in
      Difference(
        step: $0, attackEvents: attack.events(at: $0),
        controlEvents: replay.events(at: $0 + rules.count))
    }.first { !$0.preventedActions.isEmpty || !$0.addedActions.isEmpty }
  }

  /// Returns a run in which one of `rules`, or else all of them, prevent the attack.
  ///
  /// The first difference explains little if it is at a Byzantine replica, or at another sequence
  /// number than `n`. The rules are then enabled after it, provided that this is early enough.
  static func preventing(
    _ attack: AttackReplay, on goal: Condition, at n: SequenceNumber?, with rules: [Rule]
  ) -> ControlRun? {
    let choices: [[Rule]] = rules.map { [$0] } + (rules.count > 1 ? [rules] : [])
    guard
      let first = choices.lazy.compactMap({
        ControlRun(of: attack, enabling: $0, after: attack.start.step, goal: goal)
      }).first(where: { _ in true })
    else { return nil }
    let runs: some Sequence<ControlRun> = sequence(first: first) { run in
      run.difference.flatMap {
        ControlRun(of: attack, enabling: run.rules, after: $0.step, goal: goal)
      }
    }
    return runs.prefix(24).first { run in
      guard let difference = run.difference, let node = difference.node else { return false }
      let sequences: [SequenceNumber] = difference.preventedActions.compactMap(\.sequence)
      return !attack.end.isFaultySender(node)
        && (sequences.isEmpty || n.map(sequences.contains) ?? true)
    } ?? first
  }
}
