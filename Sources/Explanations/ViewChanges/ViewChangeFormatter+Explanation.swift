internal import PBFT

/// A general explanation of view changes, which is shown before any view change has begun.
extension ViewChangeFormatter {
  /// The four steps of a view change, adjusted for any disabled rules.
  package var explanation: [String] {
    [
      "1. A backup's timer expires. " + stepText(.timeout, "The backup does nothing.", firstStep),
      "2. "
        + stepText(
          .join, "No replica joins, however many VIEW-CHANGEs it receives.",
          "A replica that receives \(need(.join)) VIEW-CHANGEs sends its own, even if its timer has not expired."
        ),
      "3. " + thirdStep,
      "4. "
        + stepText(
          .newViewComputed,
          "Each backup enters \(name) without checking O.",
          "Each backup recomputes O from V and enters \(name) if the result matches. Otherwise it waits for "
            + "the next view."),
    ]
  }

  /// The text of step 3, in which the new primary collects VIEW-CHANGEs and sends the NEW-VIEW.
  private var thirdStep: String {
    let end: String = "O, the PRE-PREPAREs for \(name), and sends both in a NEW-VIEW."
    guard settings.usesMACs else {
      return "The new primary \(primary) collects V, a set of \(need(.newView)) VIEW-CHANGEs. "
        + "From V it computes \(end)"
    }
    let acknowledged: String = isOff(.viewChangeAck) ? "" : " that other replicas have acknowledged"
    return "The new primary \(primary) collects V, at least \(need(.newView)) VIEW-CHANGEs"
      + "\(acknowledged). Once enough claims in V agree, it computes \(end)"
  }

  /// The text of step 1, which describes what a backup does when its timer expires.
  private var firstStep: String {
    let votes: String =
      isOff(.active)
      ? "keeps accepting PRE-PREPAREs, PREPAREs and COMMITs (rule active is disabled)"
      : "stops accepting PRE-PREPAREs, PREPAREs and COMMITs"
    if settings.usesMACs {
      return
        "The backup \(votes). It sends a VIEW-CHANGE for \(name) that claims which checkpoints "
        + "it holds (C), what it has prepared (P) and what it has pre-prepared (Q)."
    }
    let prepared: String =
      isOff(.proofsInViewChange)
      ? "no prepared certificates (rule \(Rule.proofsInViewChange.name) is disabled)"
      : "its prepared certificates above h (P)"
    return "The backup \(votes). It sends a VIEW-CHANGE for \(name) with its last stable "
      + "checkpoint (h), the checkpoint proof (C) and \(prepared)."
  }

  /// Returns `text`, or `disabledText` with a note if the rule is disabled.
  private func stepText(_ rule: Rule, _ disabledText: String, _ text: String) -> String {
    isOff(rule) ? "\(disabledText) (Rule \(rule.name) is disabled.)" : text
  }
}
