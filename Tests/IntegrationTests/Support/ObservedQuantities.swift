import PBFT
import Simulation

/// Records, for each rule, which named values (quantities) its results have contained.
struct ObservedQuantities: Sendable {
  private var quantities: [Rule: Set<Quantity>] = [:]
  /// The rules whose results had undeclared or misordered quantities, each with an example.
  private(set) var mismatches: [Rule: Values] = [:]

  subscript(rule: Rule) -> Set<Quantity> { quantities[rule] ?? [] }

  mutating func record(_ traceEvent: TraceEvent) {
    if let result = traceEvent.kind.decision?.result { record(result) }
  }

  mutating func record(_ result: RuleResult) {
    let names = result.values.all.map(\.name)
    quantities[result.rule, default: []].formUnion(names)
    if result.rule.quantities.filter(names.contains) != names {
      mismatches[result.rule] = result.values
    }
  }
}
