import PBFT
import Simulation

/// Records which values, such as a view number or a vote count, each protocol rule reports when it
/// checks a message.
struct RuleValueRecorder: Sendable {
  private var reportedQuantitiesByRule: [Rule: Set<Quantity>] = [:]
  /// The rules that reported unexpected values, with the latest example of each.
  ///
  /// A rule is expected to report only values listed in `Rule.quantities`, in that order.
  private(set) var mismatches: [Rule: Values] = [:]

  subscript(rule: Rule) -> Set<Quantity> { reportedQuantitiesByRule[rule] ?? [] }

  mutating func record(_ traceEvent: TraceEvent) {
    if let result = traceEvent.kind.ruleOutcome?.result { record(result) }
  }

  mutating func record(_ result: RuleResult) {
    let names = result.values.namedNumbers.map(\.name)
    reportedQuantitiesByRule[result.rule, default: []].formUnion(names)
    if result.rule.quantities.filter(names.contains) != names {
      mismatches[result.rule] = result.values
    }
  }
}
