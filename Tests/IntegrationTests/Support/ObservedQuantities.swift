import PBFT
import Simulation

/// Records, for each rule, which named values (quantities) its results have contained.
struct ObservedQuantities: Sendable {
  private var quantities: [Rule: Set<Quantity>] = [:]
  /// The rules whose results had undeclared or misordered quantities, each with an example.
  private(set) var misfits: [Rule: Values] = [:]

  subscript(rule: Rule) -> Set<Quantity> { quantities[rule] ?? [] }

  mutating func note(_ traceEvent: TraceEvent) {
    if let finding = traceEvent.kind.decision?.finding { note(finding) }
  }

  mutating func note(_ finding: RuleResult) {
    let names = finding.values.all.map(\.name)
    quantities[finding.rule, default: []].formUnion(names)
    if finding.rule.quantities.filter(names.contains) != names {
      misfits[finding.rule] = finding.values
    }
  }
}
