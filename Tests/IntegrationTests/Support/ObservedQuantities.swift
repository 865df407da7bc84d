import PBFT
import Simulation

/// Records which named values (quantities), such as a view or a vote count, each rule's checks have
/// reported.
struct ObservedQuantities: Sendable {
  private var quantities: [Rule: Set<Quantity>] = [:]
  /// The rules that reported values they do not declare, or in the wrong order, each with an
  /// example of those values.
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
