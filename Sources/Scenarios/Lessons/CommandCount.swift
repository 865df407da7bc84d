internal import Language
internal import PBFT
package import Simulation

/// Counts a student's commands, and checks them against the limits of an assignment.
///
/// A `cut` loses only later messages. Dropping those that are already in flight completes it, so
/// such a `drop` is free if no other counted command has come between.
package struct CommandCount: Sendable {
  /// A way in which the student exceeds the assignment's limits.
  package enum Breach: Hashable, Sendable {
    case forbidden(reason: String)
    case commands(count: Int, limit: Int)
    case faults(count: Int, limit: Int)

    /// What has happened.
    package var text: String { text(isPrediction: false) }
    /// What would happen.
    package var warning: String { text(isPrediction: true) }

    private func text(isPrediction: Bool) -> String {
      switch self {
      case .forbidden(let reason): return reason
      case .commands(let count, let limit):
        return
          "this \(isPrediction ? "would be" : "is") command \(count), but the limit is \(limit)"
      case .faults(let count, let limit):
        let verb = isPrediction ? "would be" : agreeing("are", with: count)
        return "\(pluralised(count, "replica")) \(verb) faulty, but the limit is \(limit)"
      }
    }
  }

  private let assignment: Assignment
  /// The commands that count towards the limit.
  package private(set) var commands: [Command] = []
  package private(set) var freeDropCount: Int = 0
  /// The links of the cuts that the student has given since the last counted command of another kind.
  private var latestCuts: [LinkPattern] = []

  init(for assignment: Assignment) { self.assignment = assignment }

  /// Adds a command that has been performed, and returns the first limit that it exceeds.
  mutating func add(_ command: Command, events: () -> [TraceEvent], in world: World) -> Breach? {
    if case .drop = command.baseCommand, !latestCuts.isEmpty, isCovered(events()) {
      freeDropCount += 1
    } else {
      commands.append(command)
      latestCuts = command.cutLinks.map { latestCuts + [$0] } ?? []
    }
    if let reason = assignment.rejectionReason(for: command, in: world) {
      return .forbidden(reason: reason)
    }
    if let limit = assignment.maxCommands, commands.count > limit {
      return .commands(count: commands.count, limit: limit)
    }
    return breachOfFaultLimit(in: world)
  }

  func breachOfFaultLimit(in world: World) -> Breach? {
    guard let limit = assignment.maxFaults, world.faultCount > limit else { return nil }
    return .faults(count: world.faultCount, limit: limit)
  }

  /// Tries commands on a copy of the simulation, and returns the first limit that they would exceed.
  package func breach(by commands: [Command], in world: World) -> Breach? {
    var count = self
    var world = world
    for command in commands {
      // A forbidden command need not be tried, and some take long to plan.
      if let reason = assignment.rejectionReason(for: command, in: world) {
        return .forbidden(reason: reason)
      }
      guard let events = try? world.perform(command) else { return nil }
      guard command.countsTowardsCommandLimit else { continue }
      if let breach = count.add(command, events: { events }, in: world) { return breach }
    }
    return nil
  }

  /// Returns whether one of the latest cuts covers the message that these events drop.
  private func isCovered(_ events: [TraceEvent]) -> Bool {
    events.contains { event in
      guard case .drop(_, let message, let from, let to, _) = event.kind.unwrappingTwin else {
        return false
      }
      return latestCuts.contains { $0.matches(Link(from, to)) && $0.filter.matches(message) }
    }
  }
}

extension Command {
  /// The links on which the command loses every message from now on; nil for another command.
  fileprivate var cutLinks: LinkPattern? {
    switch baseCommand {
    case .cut(let links), .lose(let links, percent: 100): links
    default: nil
    }
  }
}
