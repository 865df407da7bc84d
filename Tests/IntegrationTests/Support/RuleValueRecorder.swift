import PBFT
import Simulation

/// Records which values, such as a view number or a vote count, each protocol rule reports when it
/// checks a message.
struct RuleValueRecorder: Sendable {
  private var quantitiesByRule: [Rule: Set<Quantity>] = [:]

  /// One line for each rule that has reported values, with their kinds.
  var lines: [String] {
    Rule.allCases.compactMap { rule in
      let names = quantitiesByRule[rule, default: []].map { "\($0)" }.sorted()
      return names.isEmpty ? nil : "\(rule.name): \(names.joined(separator: " "))"
    }
  }

  mutating func record(_ traceEvent: TraceEvent) {
    if let result = traceEvent.kind.ruleOutcome?.result { record(result) }
  }

  mutating func record(_ result: RuleResult) {
    quantitiesByRule[result.rule, default: []].formUnion(result.values.namedNumbers.map(\.name))
  }
}
