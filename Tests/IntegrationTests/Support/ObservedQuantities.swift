import PBFT
import Simulation

/// Records which kinds of value, such as a view or a vote count, have appeared in the results of
/// each protocol rule.
struct ObservedQuantities: Sendable {
  private var quantities: [Rule: Set<Quantity>] = [:]
  /// The rules that reported undeclared values or reported values in the wrong order, with one
  /// example for each rule.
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
