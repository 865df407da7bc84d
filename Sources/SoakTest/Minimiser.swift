internal import PBFT
internal import Simulation

/// Shortens a failing random run by removing commands, provided that the run still fails in the
/// same way.
package struct Minimiser: Sendable {
  private let originalRun: RandomWalkOutcome
  private let maxReplays: Int
  /// The number of replays so far.
  package private(set) var replayCount = 0

  private init(_ originalRun: RandomWalkOutcome, maxReplays: Int) {
    self.originalRun = originalRun
    self.maxReplays = maxReplays
  }

  /// Tries to shorten a failing run so that it still violates the same invariant, or still fails
  /// the liveness check.
  ///
  /// After `maxReplays` replays, or when `isOver` returns true, the result is the shortest run
  /// found so far. A run that succeeded, or whose failure does not recur, is returned unchanged.
  package static func minimised(
    _ outcome: RandomWalkOutcome, maxReplays limit: Int = 2_000,
    until isOver: () -> Bool = { false }
  ) -> RandomWalkOutcome {
    guard !outcome.isSuccess else { return outcome }
    var minimiser = Minimiser(outcome, maxReplays: limit)
    return minimiser.search(until: isOver)
  }

  private mutating func search(until isOver: () -> Bool) -> RandomWalkOutcome {
    let faultCommands = Array(
      originalRun.commands.prefix(originalRun.commandCountWhenFaultsStopped))
    // Message IDs change when commands are removed, so refer to messages by their content.
    let rewrittenCommands = Self.replacingMessageIDs(
      in: faultCommands, configuration: originalRun.configuration)
    guard
      var shortestRun = replay(
        rewrittenCommands.dropFirst(originalRun.setupCommandCount), until: isOver)
        ?? replay(faultCommands.dropFirst(originalRun.setupCommandCount), until: isOver)
    else {
      return originalRun
    }
    var deltaDebugger: DeltaDebugger<Command> = DeltaDebugger(removableCommands(of: shortestRun))
    while replayCount < maxReplays, !isOver(), let candidate = deltaDebugger.candidate {
      if let failingRun = replay(candidate, until: isOver) {
        shortestRun = failingRun
        deltaDebugger.accept(removableCommands(of: failingRun))
      } else {
        deltaDebugger.reject()
      }
    }
    return RandomWalkOutcome(shortestRun, seed: originalRun.seed)
  }

  /// Returns the commands that minimisation may remove: those of the fault-injection phase, which
  /// precedes the recovery phase.
  private func removableCommands(of soakRun: SoakRun) -> [Command] {
    Array(
      soakRun.commands.prefix(soakRun.commandCountWhenFaultsStopped ?? soakRun.commands.count)
        .dropFirst(
          soakRun.setupCommandCount))
  }

  /// Replays the setup and then `commands`; returns nil if the failure does not recur.
  private mutating func replay(_ commands: some Sequence<Command>, until isOver: () -> Bool)
    -> SoakRun?
  {
    replayCount += 1
    var soakRun = SoakRun(
      originalRun.configuration, mixed: originalRun.combinesOptionalFeatures,
      checking: originalRun.livenessCheck)
    soakRun.setupCommandCount = originalRun.setupCommandCount
    let invariant = originalRun.violations.first?.invariant
    for command in Array(originalRun.commands.prefix(soakRun.setupCommandCount)) + commands {
      soakRun.attempt(command)
      if soakRun.world.violations.contains(where: { $0.invariant == invariant }) { return soakRun }
    }
    // Some failures appear during the fault-free recovery phase that follows the commands. Run that
    // phase if the original run failed in it.
    guard invariant == nil || originalRun.commands.count > originalRun.commandCountWhenFaultsStopped
    else { return nil }
    soakRun.checkRecovery(until: isOver)
    if let invariant {
      return soakRun.world.violations.contains { $0.invariant == invariant } ? soakRun : nil
    }
    return soakRun.livenessFailure == nil ? nil : soakRun
  }

  /// Replaces message IDs such as `#31` by descriptions such as `PREPARE R2>R3 v0 n1`, wherever
  /// both select the same message.
  private static func replacingMessageIDs(
    in commands: [Command], configuration: Configuration
  ) -> [Command] {
    var soakRun = SoakRun(configuration)
    return commands.map { command in
      let rewrittenCommand = command.replacingIDsWithDescriptions(in: soakRun.world)
      soakRun.attempt(rewrittenCommand)
      return rewrittenCommand
    }
  }
}
