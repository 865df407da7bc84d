internal import PBFT
package import Simulation

/// A short run on a copy, which shows whether a command or a setting changes any message.
package struct EffectTrial {
  private var world: World
  private var events: [TraceEvent.Kind] = []

  /// Gives the commands, and skips any that is rejected.
  package init(_ commands: [Command], in start: World) {
    world = start
    world.useSignatureScheme(.ideal)
    for command in commands { perform(command) }
  }

  /// Returns whether both runs come to rest within this many steps, and with the same messages.
  package func matches(_ other: EffectTrial, within maxSteps: Int) -> Bool {
    var left: EffectTrial = self
    var right: EffectTrial = other
    for _ in 0..<maxSteps {
      guard left.events == right.events else { return false }
      if left.isOver, right.isOver { return true }
      left.events = []
      right.events = []
      left.perform(.step)
      right.perform(.step)
    }
    return false
  }

  private var isOver: Bool {
    world.nextEvent == nil
      || world.isAtRest && world.inFlight.isEmpty && world.replicaGoal(in: world.clusterView) == nil
        && !world.pendingTimers.contains { $0.name == .viewChange }
        && !world.awaitsRegularViewChange
  }

  private mutating func perform(_ command: Command) {
    for event in (try? world.perform(command)) ?? [] {
      switch event.kind.unwrappingTwin {
      case .send, .receive, .drop, .duplicate, .hold, .release, .alter, .violation:
        events.append(event.kind)
      default: break
      }
    }
  }
}
