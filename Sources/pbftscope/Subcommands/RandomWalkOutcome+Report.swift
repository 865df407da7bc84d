internal import Explanations
internal import Language
internal import PBFT
internal import Simulation
internal import SoakTest

extension RandomWalkOutcome {
  /// One sentence for each invariant violation, and one more if the run stopped making progress.
  var problemDescriptions: [String] {
    let formatter: EventFormatter = violatingWorld?.formatter ?? EventFormatter()
    return violations.map { formatter.sentence($0) } + [livenessFailure].compactMap { $0 }
  }

  /// A scenario that reproduces the run.
  ///
  /// If the run violated an invariant or stalled, the scenario's final `expect` line fails.
  var scenario: Scenario {
    let livenessText: String =
      switch livenessCheck {
      case .recovery: "stalls after the faults stop"
      case .timelyLinks: "stalls on timely links"
      case .lastingFaults: "stalls although its faults are tolerated"
      }
    let outcomeText: String =
      violations.first.map { "violates \($0.invariant.name)" }
      ?? (livenessFailure == nil ? "passes" : livenessText)
    var statements: [Scenario.Statement] = problemDescriptions.map { .say($0) }
    statements += commands.map { .command($0) }
    statements.append(.expect(successCondition))
    return Scenario(
      title: "Random walk \(seed) \(outcomeText)", configuration: configuration,
      statements: statements)
  }
}
