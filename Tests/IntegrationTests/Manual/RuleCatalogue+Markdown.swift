import Evidence
import Explanations
import PBFT
import Simulation

/// Generates the rule catalogue of the manual.
extension RuleCatalogue {
  /// Returns the text of the manual's Rules.md.
  ///
  /// `scenarios` are the paths of the demos that each show the effect of disabling a rule.
  static func markdown(_ examples: RuleExampleSentences, scenarios: [String]) -> String {
    var lines: [String] = [introduction]
    lines += ruleSectionLines(examples, scenarios)
    lines += invariantSectionLines
    lines += waitReasonSectionLines(examples)
    lines += byzantineSectionLines
    return lines.joined(separator: "\n") + "\n"
  }

  /// The catalogue's title, followed by an explanation of the terms used in the catalogue.
  private static let introduction: String = """
    # Rule catalogue

    Every protocol rule, invariant, reason for waiting and Byzantine behaviour in PBFTScope.

    A test generates this page from the source code. Each example is the first message of its kind
    from running the demos and the test scenarios.

    ## How to read an entry

    Each rule lists its name, its source and what it protects. Use the name in commands, as in
    `rule quorum off` or `pbftscope rules quorum`.

    | Source | Meaning |
    |---|---|
    | section 4.2 | That section of *Practical Byzantine Fault Tolerance* (Castro and Liskov, OSDI '99) |
    | 2002 paper, section 4.5 | That section of the journal version, *Practical Byzantine Fault Tolerance and Proactive Recovery* (Castro and Liskov, TOCS 2002). The Rules tab writes TOCS 4.5 |
    | VRR 4.1 | That section of *Viewstamped Replication Revisited* (Liskov and Cowling, 2012) |
    | PMS 2.2 | That section of *Paxos Made Simple* (Lamport, 2001) |
    | extension | A rule that PBFTScope adds to the papers |
    | stable storage | An added rule that lets a replica restart from its disk |
    | membership | An added rule for reconfiguration, which adds or removes replicas. An epoch is the period of one membership |

    A rule protects safety (no wrong results), liveness (every request is executed promptly) or
    resources (bounded memory and work). A redundant rule has no known failure without it.

    The examples are labelled with the outcome of the check:

    | Outcome | Meaning |
    |---|---|
    | Accepted | The message counts, or the rule's condition is met |
    | Buffered | The replica stores the message but does not count it yet |
    | Rejected | The message breaks the rule |
    | Not yet | The rule's condition is not met yet |
    | Ignored | The message is a duplicate or arrived too late to matter |
    """

  private static func ruleSectionLines(_ examples: RuleExampleSentences, _ scenarios: [String])
    -> [String]
  {
    var lines = ["", "## Rules"]
    for rule in Rule.allCases {
      lines += [
        "", "### \(rule.title)", "",
        "`\(rule.name)`, \(rule.definition.source.inlineText), \(rule.protectedProperty.phrase).",
        "",
        rule.sentence, "",
      ]
      lines += Self.scopeAndExampleLines(for: rule, examples)
      if let reason = rule.reasonCannotBeDisabled {
        lines.append("- Cannot be disabled because \(reason).")
      }
      if let redundancyReason = rule.redundancyReason {
        lines.append("- Redundant because \(redundancyReason).")
      }
      for scenario in scenarios where isDemo(of: rule, path: scenario) {
        lines.append("- Demo without this rule: `\(scenario)`.")
      }
    }
    return lines
  }

  private static func scopeAndExampleLines(for rule: Rule, _ examples: RuleExampleSentences)
    -> [String]
  {
    var lines: [String] = []
    if let settings = rule.requiredSettingsText { lines.append("- Used only with \(settings).") }
    if let kinds = messageKindsText(checkedBy: rule) { lines.append("- Applies to \(kinds).") }
    for verdict in [Verdict.accepted, .kept, .refused, .notYet, .nothingNew] {
      guard let example = examples[rule, verdict] else { continue }
      let label: String = verdict.label
      lines.append("- " + capitalised(example.hasPrefix(label) ? example : "\(label): \(example)"))
    }
    return lines
  }

  private static var invariantSectionLines: [String] {
    var lines = [
      "", "## Invariants", "",
      "The simulator checks the invariants of the running protocol after every event.", "",
    ]
    for invariant in Invariant.allCases {
      lines.append(
        "- `\(invariant.name)` (\(invariant.source.inlineText)): \(invariant.statement)")
    }
    return lines
  }

  private static func waitReasonSectionLines(_ examples: RuleExampleSentences) -> [String] {
    var lines = [
      "", "## Reasons for waiting", "",
      "PBFTScope gives these reasons when it explains why something has not happened yet.", "",
    ]
    for topic in Reason.Topic.allCases {
      lines.append("- \(topic.sentence)" + (examples[topic].map { " Example: \"\($0)\"" } ?? ""))
    }
    return lines
  }

  private static var byzantineSectionLines: [String] {
    var lines = [
      "", "## Byzantine behaviours", "",
      "Give a replica one of these behaviours with `misbehave`, as in `misbehave R0 wrong-digest`.",
    ]
    for role in FaultKind.Role.allCases {
      lines += ["", "### \(heading(role))", ""]
      for kind in FaultKind.allCases where kind.applies(to: .pbft) && kind.role == role {
        lines.append(
          "- `\(kind.keyword)`\(kind.needsMACs ? " (with `auth=macs`)" : ""): The replica \(kind.explanation)."
        )
      }
    }
    return lines
  }

  /// Returns the heading for the Byzantine behaviours that a replica can show in the given role.
  private static func heading(_ role: FaultKind.Role) -> String {
    switch role {
    case .primary: "As the primary"
    case .replica: "As any replica"
    case .newPrimary: "As the primary of a new view"
    }
  }

  /// Returns whether a scenario file is a demo of the rule.
  ///
  /// `prepared.pbft` and `prepared-2.pbft` belong to the rule `prepared`, but
  /// `prepared-proofs.pbft` does not.
  private static func isDemo(of rule: Rule, path scenario: String) -> Bool {
    guard let file = scenario.split(separator: "/").last else { return false }
    let name = String(file.prefix { $0 != "." })
    guard name.hasPrefix(rule.name) else { return false }
    let suffix = name.dropFirst(rule.name.count)
    return suffix.allSatisfy { $0 == "-" || $0.isNumber }
  }

  private static func capitalised(_ text: String) -> String {
    text.prefix(1).uppercased() + text.dropFirst()
  }
}
