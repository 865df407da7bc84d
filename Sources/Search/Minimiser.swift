internal import PBFT
internal import Simulation

/// Shortens a failing random walk by leaving out commands for as long as it fails in the same way.
package struct Minimiser: Sendable {
  private let outcome: WalkOutcome
  private let limit: Int
  /// The number of replays so far.
  package private(set) var plays = 0

  private init(_ outcome: WalkOutcome, limit: Int) {
    self.outcome = outcome
    self.limit = limit
  }

  /// Returns an outcome with fewer commands that violates the same invariant, or that also fails
  /// liveness.
  ///
  /// After `maxReplays` replays, or when `isOver` returns true, the result is the shortest run
  /// found so far.
  package static func minimised(
    _ outcome: WalkOutcome, plays limit: Int = 2_000, until isOver: () -> Bool = { false }
  ) -> WalkOutcome {
    guard !outcome.isFine else { return outcome }
    var minimiser = Minimiser(outcome, limit: limit)
    return minimiser.search(until: isOver)
  }

  private mutating func search(until isOver: () -> Bool) -> WalkOutcome {
    let faults = Array(outcome.commands.prefix(outcome.faultCommands))
    // Message IDs change when commands are removed, so refer to messages by their content.
    let described = Self.described(faults, in: outcome.configuration)
    guard var best = play(described, until: isOver) ?? play(faults, until: isOver) else {
      return outcome
    }
    var debugger: DeltaDebugger<Command> = DeltaDebugger(kept(best))
    while plays < limit, !isOver(), let candidate = debugger.candidate {
      if let trial = play(candidate, until: isOver) {
        best = trial
        debugger.accept(kept(trial))
      } else {
        debugger.reject()
      }
    }
    return WalkOutcome(best, seed: outcome.seed)
  }

  /// Returns the commands that minimisation may remove: those before the faults stopped.
  private func kept(_ trial: Trial) -> [Command] {
    Array(trial.commands.prefix(trial.faultCommands ?? trial.commands.count))
  }

  /// Replays the commands in a new simulation; returns nil if the failure does not recur.
  private mutating func play(_ commands: [Command], until isOver: () -> Bool) -> Trial? {
    plays += 1
    var trial = Trial(outcome.configuration, mixed: outcome.isMixed)
    let invariant = outcome.violations.first?.invariant
    for command in commands {
      trial.attempt(command)
      if trial.world.violations.contains(where: { $0.invariant == invariant }) { return trial }
    }
    // The original violation may have occurred only in the recovery phase, after the faults
    // stopped.
    guard invariant == nil || outcome.commands.count > outcome.faultCommands else { return nil }
    trial.recover(until: isOver)
    if let invariant {
      return trial.world.violations.contains { $0.invariant == invariant } ? trial : nil
    }
    return trial.unsettled == nil ? nil : trial
  }

  /// Replaces message IDs such as `#31` by descriptions such as `PREPARE R2>R3 v0 n1`, wherever
  /// both select the same message.
  private static func described(
    _ commands: [Command], in configuration: Configuration
  ) -> [Command] {
    var trial = Trial(configuration)
    return commands.map { command in
      let words = command.described(in: trial.world)
      trial.attempt(words)
      return words
    }
  }
}
