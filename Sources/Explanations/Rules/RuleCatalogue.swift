internal import Language
package import PBFT

/// Formats the protocol rules as a text catalogue, using each rule's definition.
package enum RuleCatalogue {
  /// One line for each rule, for a terminal.
  package static var overview: [String] {
    let width = Rule.allCases.map(\.name.count).max() ?? 0
    return Rule.allCases.map {
      "\($0.name.padded(width))  \($0.definition.source.inlineText): \($0.sentence)"
    }
  }

  /// Returns a rule's full catalogue entry as lines for a terminal.
  ///
  /// The entry uses the terminology of `protocol`. The default is PBFT, or VR or Multi-Paxos for a
  /// rule that PBFT lacks.
  package static func entry(of rule: Rule, in protocol: ReplicationProtocol? = nil) -> [String] {
    let effectiveProtocol =
      `protocol` ?? ReplicationProtocol.allCases.first(where: rule.applies) ?? .pbft
    var lines = [
      "\(rule.name): \(rule.title) (\(rule.source(in: effectiveProtocol).fullText))", "",
      rule.sentence(in: effectiveProtocol), "", rule.protectedProperty.sentence,
    ]
    if let reason = rule.redundancyReason { lines.append("The reason is that \(reason).") }
    if let settings = rule.requiredSettingsText {
      lines.append("It is used only with \(settings).")
    }
    if let kindsText = messageKindsText(checkedBy: rule) {
      lines.append("It applies to \(kindsText).")
    }
    lines.append(
      rule.reasonCannotBeDisabled(in: effectiveProtocol).map {
        "It cannot be disabled because \($0)."
      }
        ?? "To disable it, use `rule \(rule.name) off` in a scenario or at the command prompt.")
    return lines
  }

  /// Lists the kinds of PBFT message that a rule checks, as in `PRE-PREPAREs and PREPAREs`; nil if
  /// it checks none.
  private static func messageKindsText(checkedBy rule: Rule) -> String? {
    let allKinds = Message.Kind.all(in: .pbft) + Message.Kind.optionalPBFTKinds
    let kinds = allKinds.filter { Rule.orderedChecks(for: $0).contains(rule) }
    if kinds.isEmpty { return nil }
    // Some rules apply to all messages except REQUESTs and READs, because those two come from
    // clients and name no replica.
    let kindsSentByReplicas = allKinds.filter { $0 != .request && $0 != .read }
    if kinds == allKinds { return "all messages" }
    if kinds == kindsSentByReplicas { return "all messages except REQUESTs and READs" }
    return kinds.map { plural($0) }.joinedAsList()
  }

  private static func plural(_ kind: Message.Kind) -> String {
    kind.rawValue + ([.reply, .status, .fetch, .data, .decided].contains(kind) ? " messages" : "s")
  }
}
