package import PBFT
internal import Simulation

/// Counts of what happened in one or more random walks.
package struct WalkStatistics: Hashable, Sendable {
  package internal(set) var worlds = 0
  package internal(set) var steps = 0
  /// Messages that reached a replica or client and were judged by it.
  package private(set) var deliveries = 0
  /// Sequence numbers executed, each replica's counted by itself.
  package private(set) var executions = 0
  /// How often a replica entered a new view.
  package private(set) var viewsEntered = 0
  /// The highest view that any replica was active in.
  package private(set) var highestView = View(0)
  package internal(set) var violations = 0
  /// Worlds in which a request was still not done long after the faults had stopped.
  package internal(set) var unsettled = 0
  /// Worlds that were ended before it was known whether every request would be done.
  package internal(set) var givenUp = 0
  /// Worlds in which, with all links whole and nobody waiting, a correct replica lacked what a lossy link or a command
  /// had taken from it.
  package internal(set) var apartByLoss = 0
  /// Worlds in which one asked alone for a view that nobody else had a reason to ask for.
  package internal(set) var apartAlone = 0
  /// By the rule's place in the catalogue.
  private var refusedBy = Array(repeating: 0, count: Rule.allCases.count)

  package init() {}

  /// The rules that refused a message, with how many, in the order of the catalogue.
  package var refusals: [(rule: Rule, count: Int)] {
    zip(Rule.allCases, refusedBy).compactMap { $1 > 0 ? ($0, $1) : nil }
  }

  mutating func count(_ traceEvent: TraceEvent) {
    switch traceEvent.kind {
    case .receive(_, _, _, _, let finding):
      deliveries += 1
      if finding.verdict == .refused { refusedBy[Int(finding.rule.rawValue)] += 1 }
    case .observed(_, .judgedLater(_, let finding)):
      if finding.verdict == .refused { refusedBy[Int(finding.rule.rawValue)] += 1 }
    case .observed(_, .executedBatch): executions += 1
    case .observed(_, .view(let view, active: true, _)):
      viewsEntered += 1
      highestView = max(highestView, view)
    default: break
    }
  }

  /// Adds what happened in other worlds.
  package mutating func add(_ other: WalkStatistics) {
    worlds += other.worlds
    steps += other.steps
    deliveries += other.deliveries
    executions += other.executions
    viewsEntered += other.viewsEntered
    highestView = max(highestView, other.highestView)
    violations += other.violations
    unsettled += other.unsettled
    givenUp += other.givenUp
    apartByLoss += other.apartByLoss
    apartAlone += other.apartAlone
    for index in refusedBy.indices { refusedBy[index] += other.refusedBy[index] }
  }
}
