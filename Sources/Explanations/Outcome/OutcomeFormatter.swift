package import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Puts an outcome into words: at most three sentences, and the evidence on request.
///
/// This is a class so that unoptimised closures do not copy the simulation.
package final class OutcomeFormatter {
  /// The room for a caption on a screen of 80x24.
  private static let captionSize: (columns: Int, rows: Int) = (77, 4)

  let outcome: Outcome
  let causes: OutcomeCauses?
  let summary: OutcomeSummary
  let report: RunReport
  let world: World
  let formatter: EventFormatter

  /// Without the causes, only the result is stated.
  package init(_ outcome: Outcome, _ causes: OutcomeCauses? = nil) {
    self.outcome = outcome
    self.causes = causes
    summary = causes?.summary ?? OutcomeSummary(outcome)
    report = outcome.report
    world = outcome.world
    formatter = EventFormatter(outcome.world, usesRoundedTimes: true)
  }

  /// How the run ends, as a clause.
  package var result: String { clauses(summary.result) }

  /// The caption: the result, the faults, and the step from those to the result.
  ///
  /// If they are too long, whole facts are left out: further faults first, and the step last.
  package var sentences: [String] {
    var step: ArraySlice<OutcomeClaim> = summary.step[...]
    var faults: ArraySlice<OutcomeClaim> = summary.faults[...]
    var maxFaultCount: Int = 3
    while true {
      let texts: [String] = [
        result, clauses(Array(faults), maxFaultCount: maxFaultCount), clauses(Array(step)),
      ].filter { !$0.isEmpty }.map(world.asSentence)
      if Self.fit(texts) { return texts }
      if step.count > 2 {
        step = step.dropLast()
      } else if maxFaultCount > 1 {
        maxFaultCount -= 1
      } else if faults.count > 1 {
        faults = faults.dropLast()
      } else if !step.isEmpty, !step.contains(where: \.isEssential) {
        step = step.dropLast()
      } else if !faults.isEmpty {
        faults = []
      } else {
        return texts
      }
    }
  }

  /// Returns whether the sentences fit after the counter of an answer's stops, such as "10/10".
  private static func fit(_ sentences: [String]) -> Bool {
    var rowCount: Int = 1
    var column: Int = "10/10".count
    for word in sentences.joined(separator: " ").split(separator: " ") {
      column += 1 + word.count
      guard column > captionSize.columns else { continue }
      rowCount += 1
      column = word.count
    }
    return rowCount <= captionSize.rows
  }

  /// The sentences that the caption leaves out, or has had to shorten.
  var furtherClauses: [String] {
    let shown: [String] = sentences
    return ([summary.faults, summary.step] + summary.further).filter { !$0.isEmpty }
      .map { clauses($0, maxFaultCount: .max) }.filter { !shown.contains(world.asSentence($0)) }
  }

  var hasSeveralRequests: Bool {
    world.requestLabels.count > 1
      || report.requests.answered.count + report.requests.waiting.count > 1
  }

  func paragraph(_ clauses: [String]) -> String {
    clauses.map(world.asSentence).joined(separator: " ")
  }

  /// Says what some faults have done.
  func acts(_ faults: [RunFault], maxCount: Int = 3) -> String {
    FaultFormatter(
      formatter: formatter, isAboutSafety: outcome.progress.violation != nil,
      namesRequests: hasSeveralRequests
    ).sentence(faults, maxCount: maxCount)
  }

  var viewChangeNoun: String { formatter.protocol.hasBallots ? "election" : "view change" }

  func seconds(_ duration: Duration) -> String { formatter.secondsText(Instant.start + duration) }
}

extension OutcomeClaim {
  /// Such a claim is part of the result, and is never left out.
  fileprivate var isEssential: Bool {
    switch self {
    case .otherRequest, .otherIsServed, .laterRequestIsSlower, .comparison: true
    default: false
    }
  }
}
