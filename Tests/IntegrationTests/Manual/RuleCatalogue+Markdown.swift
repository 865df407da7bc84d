import Explanations
import PBFT
import Screens
import Simulation

/// Generates the manual's page of rules.
extension RuleCatalogue {
  static var markdown: String {
    ([introduction] + ruleLines + invariantLines + behaviourLines).joined(separator: "\n") + "\n"
  }

  private static let introduction: String = """
    <!-- Generated from the source code by: UPDATE_GOLDEN=1 make test -->
    # Rules

    Every protocol rule, [invariant](#invariants) and [Byzantine behaviour](#byzantine-behaviours). `pbftscope rules NAME` also says what a
    rule protects, which setting it needs, and whether you can [disable](Faults-and-questions.md#disabling-protocol-rules) it.

    A plain number in the column Source is a section of the PBFT paper (OSDI '99). TOCS is its journal version of 2002, VRR is
    *Viewstamped Replication Revisited*, and PMS is *Paxos Made Simple*. PBFTScope adds the rules marked extension, stable storage and
    membership.
    """

  private static var ruleLines: [String] {
    RuleDefinition.Topic.allCases.flatMap { topic in
      let rules = Rule.allCases.filter { $0.definition.topic == topic }
      return table(
        DemoGroup.topic(topic).title, columns: ["Rule", "Source", "Statement"],
        rows: rules.map { ["`\($0.name)`", $0.section, $0.sentence] })
    }
  }

  private static var invariantLines: [String] {
    table(
      "Invariants", columns: ["Invariant", "Source", "Statement"],
      rows: Invariant.allCases.map { ["`\($0.name)`", $0.source.shortText, $0.statement] })
  }

  private static var behaviourLines: [String] {
    let rows = FaultKind.allCases.filter { $0.applies(to: .pbft) }.map { kind in
      let name = "`\(kind.keyword)`" + (kind.needsMACs ? " (with MACs)" : "")
      return [name, "\(subject(kind.role)) \(kind.explanation)."]
    }
    let clientBehaviours = ClientFault.keywords.map { "`\($0)`" }.joined(separator: ", ")
    return table("Byzantine behaviours", columns: ["Behaviour", "Effect"], rows: rows) + [
      "", "Start a behaviour with a command such as `misbehave R0 wrong-digest`.",
      "A client has these behaviours: \(clientBehaviours).",
    ]
  }

  private static func subject(_ role: FaultKind.Role) -> String {
    switch role {
    case .primary: "The primary"
    case .replica: "The replica"
    case .newPrimary: "A new primary"
    }
  }

  private static func table(_ heading: String, columns: [String], rows: [[String]]) -> [String] {
    func line(_ cells: [String]) -> String { "| \(cells.joined(separator: " | ")) |" }
    let divider = String(repeating: "|---", count: columns.count) + "|"
    return ["", "## \(heading)", "", line(columns), divider] + rows.map(line)
  }
}
