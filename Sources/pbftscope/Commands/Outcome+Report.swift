internal import Explanations
internal import Language
internal import PBFT
internal import Search
internal import Simulation

extension Outcome {
  /// One sentence for each violation, and one for a stall.
  var complaints: [String] {
    let speaker: Speaker = violatingWorld?.speaker ?? Speaker()
    return violations.map { speaker.sentence($0) } + [unsettled].compactMap { $0 }
  }

  /// The run as a scenario, whose last line fails if the run did.
  var script: Script {
    let result: String =
      violations.first.map { "violates \($0.invariant.name)" }
      ?? (unsettled == nil ? "passes" : "stalls after the faults stop")
    var statements: [Script.Statement] = complaints.map { .say($0) }
    statements += commands.map { .command($0) }
    statements.append(.expect(expectation))
    return Script(
      title: "Random walk \(seed) \(result)", configuration: configuration, statements: statements)
  }
}
