import PBFT
import Simulation

/// Records which values, such as a view number or a vote count, each protocol rule reports when it
/// checks a message.
struct RuleValueRecorder: Sendable {
  private var quantities: [Rule: Set<Quantity>] = [:]
  /// An example of wrong output for each rule whose reported values do not match its `quantities`
  /// list.
  ///
  /// Either a value is not in that list, or the values are in a different order.
  private(set) var mismatches: [Rule: Values] = [:]

  subscript(rule: Rule) -> Set<Quantity> { quantities[rule] ?? [] }

  mutating func record(_ traceEvent: TraceEvent) {
    if let result = traceEvent.kind.decision?.result { record(result) }
  }

  mutating func record(_ result: RuleResult) {
    let names = result.values.namedNumbers.map(\.name)
    quantities[result.rule, default: []].formUnion(names)
    if result.rule.quantities.filter(names.contains) != names {
      mismatches[result.rule] = result.values
    }
  }
}
