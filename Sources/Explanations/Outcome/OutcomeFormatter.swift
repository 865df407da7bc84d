package import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Puts an outcome into at most three sentences: the result, its reasons, and its cost or remedy.
///
/// This is a class so that unoptimised closures do not copy the simulation.
package final class OutcomeFormatter {
  let outcome: Outcome
  let report: RunReport
  let world: World
  let formatter: EventFormatter

  package init(_ outcome: Outcome) {
    (self.outcome, report, world) = (
      outcome, outcome.report, outcome.report.stateAtViolation ?? outcome.world
    )
    formatter = EventFormatter(outcome.world, usesRoundedTimes: true)
  }

  package var sentences: [String] {
    [[result], reasons, consequences].filter { !$0.isEmpty }.map {
      world.asSentence($0.joined(separator: "; "))
    }
  }

  /// The first sentence, as a clause.
  package var result: String {
    switch outcome.ending {
    case .violated(let violation):
      return (violation.invariant == .agreement ? "" : "the invariant ")
        + formatter.sentence(violation)
    case .stalled(let duration):
      let clients: [Principal] = report.requests.waiting.map { .client($0.client) }
      let count: Int = report.requests.answered.count
      return (outcome.earlierViolation == nil ? "safe, but " : "")
        + (count == 0 ? "" : "after \(pluralised(count, "result")) ")
        + "\(clause(clients, "are", "is")) left waiting, and "
        + (duration.map { "no request advances for \($0.microseconds / 1_000_000) s" }
          ?? "no event is pending")
    case .settled:
      let answered: [RequestName] = report.requests.answered.map(\.name)
      guard let cost = report.requests.slowest else {
        return
          "no request is waiting, and the cluster \(startedViews.isEmpty ? "stays in" : "moves to") \(formatter.label(report.view))"
      }
      let clients: [Principal] = answered.map { .client($0.client) }
      let several: String =
        Set(clients).count == clients.count && world.loadInterval == nil
        ? names(clients)
        : "\(answered.count == 2 ? "both" : "all \(answered.count)") \(world.loadInterval == nil ? "" : "current ")requests"
      let subject: String =
        answered.count == 1
        ? "\(clients[0]) gets a result after" : "\(several) get their results, the slowest after"
      let view: String =
        startedViews.isEmpty
        ? world.clusterView.isChanging
          ? "in \(formatter.label(report.view))" : "with no \(viewChangeNoun)"
        : report.viewOfLastResult < report.view
          ? "in \(formatter.label(report.viewOfLastResult)), and the cluster then moves to \(formatter.label(report.view))"
          : "in \(formatter.label(report.view))"
      return "\(subject) \(seconds(cost.latency)), \(view)"
    }
  }

  private var consequences: [String] {
    if let comparison = outcome.comparison { return leftBehind + [clause(comparison)] }
    switch outcome.ending {
    case .violated: return []
    case .stalled:
      let commands: String = outcome.remedy.map { "`\($0.text)`" }.joinedAsList()
      return leftBehind
        + (commands.isEmpty
          ? []
          : ["the command\(outcome.remedy.count == 1 ? "" : "s") \(commands) would end the wait"])
    case .settled: return leftBehind + cost
    }
  }

  private var leftBehind: [String] {
    let lagging: [Principal] = outcome.laggingReplicas.map(Principal.replica)
    return lagging.isEmpty
      ? [] : ["\(clause(lagging, "are", "is")) left behind, short of \(report.lastSequence.label)"]
  }

  private var cost: [String] {
    guard let actual = report.requests.slowest else { return [] }
    let period: String =
      report.requests.answered.count > 1
      ? "while the slowest waits" : leftBehind.isEmpty ? "meanwhile" : "while the client waits"
    let messages: String = "\(actual.messageCount) messages are sent \(period)"
    guard let normal = outcome.withoutFaults else { return [messages] }
    let isSimilar: Bool = isWithinLatencySpread(
      actual.latency.microseconds - normal.latency.microseconds)
    let count: String =
      normal.messageCount == actual.messageCount ? "as many" : "\(normal.messageCount)"
    let time: String = isSimilar ? "about the same time" : seconds(normal.latency)
    return [messages, "without faults it would be \(count), in \(time)"]
  }

  /// Two runs draw different latencies, so a difference within their spread says nothing.
  func isWithinLatencySpread(_ microseconds: Int) -> Bool {
    let spread: Int =
      world.configuration.mostLatency.microseconds - world.configuration.leastLatency.microseconds
    return abs(microseconds) <= 3 * spread / 2
  }

  var startedViews: [View] {
    report.findings.compactMap { if case .viewStarted(let view) = $0.kind { view } else { nil } }
  }

  var viewChangeNoun: String { formatter.protocol.hasBallots ? "election" : "view change" }

  func seconds(_ duration: Duration) -> String { formatter.secondsText(Instant.start + duration) }

  func names(_ nodes: [Principal]) -> String {
    let replicas: [String] = (0..<Forgery.claimableIDCount).map { ReplicaID($0) }.filter {
      nodes.contains(.replica($0))
    }.map(\.description)
    let clients: [String] = world.clients.map(\.id).filter { nodes.contains(.client($0)) }.map(
      \.description)
    return
      ((replicas.count > 3 ? ["\(replicas.count) replicas"] : replicas)
      + (clients.count > 3 ? ["\(clients.count) clients"] : clients)).joinedAsList()
  }

  /// Returns the nodes' names with the form of a verb that agrees with them.
  func clause(_ nodes: [Principal], _ plural: String, _ singular: String? = nil) -> String {
    "\(names(nodes)) \(Set(nodes).count == 1 ? singular ?? plural + "s" : plural)"
  }
}
