package import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Puts an outcome into words: at most three sentences, and the evidence on request.
///
/// This is a class so that unoptimised closures do not copy the simulation.
package final class OutcomeFormatter {
  /// Four rows of 77 columns hold this many characters, however their words break.
  private static let maxCaptionLength: Int = 270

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
  /// If they are too long, whole facts are left out: the end of the step, further
  /// faults, and then the step.
  package var sentences: [String] {
    var step: ArraySlice<OutcomeClaim> = summary.step[...]
    var faults: ArraySlice<OutcomeClaim> = summary.faults[...]
    var maxFaultCount: Int = 3
    while true {
      let texts: [String] = [
        result, clauses(Array(faults), maxFaultCount: maxFaultCount), clauses(Array(step)),
      ].filter { !$0.isEmpty }.map(world.asSentence)
      guard texts.joined(separator: " ").count > Self.maxCaptionLength else { return texts }
      if step.count > 1 {
        step = step.dropLast()
      } else if maxFaultCount > 1 {
        maxFaultCount -= 1
      } else if !step.isEmpty, !step.contains(where: \.isAboutOtherRequest) {
        step = []
      } else if !faults.isEmpty {
        faults = faults.dropLast()
      } else {
        return texts
      }
    }
  }

  /// The sentences that the caption leaves out, or has had to shorten.
  var furtherClauses: [String] {
    let shown: [String] = sentences
    return ([summary.faults, summary.step] + summary.further).filter { !$0.isEmpty }
      .map { clauses($0, maxFaultCount: .max) }.filter { !shown.contains(world.asSentence($0)) }
  }

  var hasSeveralRequests: Bool {
    world.requestLabels.count > 1 || report.requests.answered.count + report.requests.waiting.count > 1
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
  fileprivate var isAboutOtherRequest: Bool {
    switch self {
    case .otherRequest, .otherIsServed, .laterRequestsSlower: true
    default: false
    }
  }
}
