internal import Evidence
internal import PBFT

/// A general explanation of view changes, which is shown before any view change has begun.
extension ViewChangeFormatter {
  /// One explanation for each of the four stages of a view change.
  ///
  /// The text changes when certain rules, such as the timeout rule, are disabled.
  package var explanation: [String] {
    [
      "1. " + startExplanation,
      "2. "
        + ruleDependentText(
          .join, ifDisabled: "No replica joins, however many VIEW-CHANGEs it receives.",
          ifEnabled:
            "A replica that receives \(voteRequirement(.join)) VIEW-CHANGEs sends its own, even if its timer has not expired."
        ),
      "3. " + newPrimaryExplanation,
      "4. "
        + ruleDependentText(
          .newViewComputed,
          ifDisabled: "Each backup enters \(viewName) without checking O.",
          ifEnabled:
            "Each backup recomputes O from V and enters \(viewName) if the result matches. Otherwise it waits for "
            + "the next view."),
    ]
  }

  private var startExplanation: String {
    guard !viewChangeRecord.isRegular else {
      return
        "A regular view change is due. Each replica, the primary too, leaves its view and sends a VIEW-CHANGE."
    }
    return "A backup's timer expires. "
      + ruleDependentText(
        .timeout, ifDisabled: "The backup does nothing.", ifEnabled: backupTimeoutExplanation)
  }

  /// Describes how the new primary collects VIEW-CHANGEs and sends the NEW-VIEW.
  private var newPrimaryExplanation: String {
    let sentenceEnding: String =
      "O, the PRE-PREPAREs for \(viewName), and sends both in a NEW-VIEW."
    guard settings.usesMACs else {
      return
        "The new primary \(primary) collects V, a set of \(voteRequirement(.newView)) VIEW-CHANGEs. "
        + "From V it computes \(sentenceEnding)"
    }
    let acknowledgementClause: String =
      isOff(.viewChangeAck) ? "" : " that other replicas have acknowledged"
    return
      "The new primary \(primary) collects V, at least \(voteRequirement(.newView)) VIEW-CHANGEs"
      + "\(acknowledgementClause). Once enough claims in V agree, it computes \(sentenceEnding)"
  }

  /// Describes what a backup does when its view-change timer expires.
  private var backupTimeoutExplanation: String {
    let acceptanceClause: String =
      isOff(.active)
      ? "keeps accepting PRE-PREPAREs, PREPAREs and COMMITs (rule active is disabled)"
      : "stops accepting PRE-PREPAREs, PREPAREs and COMMITs"
    if settings.usesMACs {
      return
        "The backup \(acceptanceClause). It sends a VIEW-CHANGE for \(viewName) that claims which checkpoints "
        + "it holds (C), what it has prepared (P) and what it has pre-prepared (Q)."
    }
    let certificatesPhrase: String =
      isOff(.proofsInViewChange)
      ? "no prepared certificates (rule \(Rule.proofsInViewChange.name) is disabled)"
      : "its prepared certificates above h (P)"
    return
      "The backup \(acceptanceClause). It sends a VIEW-CHANGE for \(viewName) with its last stable "
      + "checkpoint (h), the checkpoint proof (C) and \(certificatesPhrase)."
  }

  /// Returns `text` if the rule is enabled.
  ///
  /// Otherwise, returns `disabledText` followed by a note that names the disabled rule.
  private func ruleDependentText(
    _ rule: Rule, ifDisabled disabledText: String, ifEnabled text: String
  ) -> String {
    isOff(rule) ? "\(disabledText) (Rule \(rule.name) is disabled.)" : text
  }
}
