internal import PBFT
internal import Simulation

extension Completer {
  /// Returns the completions for a partly typed condition.
  ///
  /// `isRunUntil` is true in a `run until` command, where a `within` time limit may follow the
  /// condition.
  func conditionCompletions(_ words: [String], isRunUntil: Bool) -> [Completion] {
    if let last = words.last?.lowercased(), last == "within" { return durationCompletions }
    if words.contains(where: { $0.lowercased() == "within" }) { return [] }
    // The conditions `refused RULE`, `not yet RULE` and `nothing new RULE` are completed in the
    // same way, so treat all three as `refused`.
    let words: [String] = words.map { $0.lowercased() }
      .replacing(["not", "yet"], with: ["refused"]).replacing(
        ["nothing", "new"], with: ["refused"])
    if words.last == "nothing" {
      return [Completion("new", "a rule has ignored a duplicate or late message")]
    }
    if words.last == "not", words.dropLast().last.map(context.vocabulary.looksLikeReplica) == true {
      return [Completion("yet", "a rule has had to wait")]
    }
    let lastOperatorIndex = words.lastIndex { ["and", "or", "not", "("].contains($0) }
    let clause = Array(words[(lastOperatorIndex.map { $0 + 1 } ?? 0)...])
    guard let first = clause.first else { return firstWordCompletions }
    let completionsAfterClause = operatorCompletions(isRunUntil)
    if first.contains("/") {
      return clause.count == 1
        ? [Completion("accepted", "the client has accepted a result")] : completionsAfterClause
    }
    let replicaNames = context.vocabulary.replicas.map { $0.description.lowercased() }
    if clientCompletions.contains(where: { $0.text == first }) {
      if clause.count > 1 {
        return predicateCompletions(
          Array(clause.dropFirst()), ofReplica: true, completionsAfterClause)
      }
      return [
        Completion("sent", "has sent messages of this type: sent REQUEST"),
        Completion("timer", "its timer is running: timer retry"),
      ]
    }
    guard replicaNames.contains(first) else {
      return predicateCompletions(clause, ofReplica: false, completionsAfterClause)
    }
    if clause.count == 1 { return replicaStateCompletions + predicateKeywordCompletions }
    return predicateCompletions(Array(clause.dropFirst()), ofReplica: true, completionsAfterClause)
  }

  private func operatorCompletions(_ isRunUntil: Bool) -> [Completion] {
    [Completion("and", "both conditions hold"), Completion("or", "at least one condition holds")]
      + (isRunUntil ? [Completion("within", "set a time limit: within 60s")] : [])
  }

  private var firstWordCompletions: [Completion] {
    predicateKeywordCompletions
      + [
        Completion("violated", "an invariant has been violated"),
        Completion("idle", "no message is in flight and no timer is running"),
        Completion("time", "simulated time has reached this value: time 3s"),
        Completion("not", "negate the condition"),
      ] + replicaAndClientCompletions + context.requests.map { Completion("\($0)", "a request") }
  }

  private var replicaStateCompletions: [Completion] {
    [
      Completion("crashed", "the replica has crashed"),
      Completion("faulty", "the replica counts against f"),
      Completion("timer", "this timer is running: timer view-change"),
    ]
  }

  private var predicateKeywordCompletions: [Completion] {
    [
      Completion("pre-prepared", "has ever pre-prepared this seq: pre-prepared 1"),
      Completion("prepared", "has ever prepared this seq: prepared 1"),
      Completion("committed", "has ever committed this seq: committed 1"),
      Completion("executed", "has executed at least up to this seq: executed 3"),
      Completion("view", "is active in this view or a later one: view 1"),
      Completion("changing", "is changing to this view or a later one: changing 1"),
      Completion("stable", "the low watermark (h) is at least this: stable 5"),
      Completion("holds", "the key has this value: holds x ab"),
      Completion("refused", "has rejected a message under this rule"),
      Completion("accepted", "this rule has been satisfied"),
      Completion("not yet", "this rule has had to wait: not yet join"),
      Completion("nothing new", "this rule has ignored a duplicate or late message"),
      Completion("sent", "has sent such messages: sent COMMIT n1, sent PREPARE <= 9"),
      Completion("disk", "has stored this state on disk: disk prepared 1"),
      Completion("C", "its last VIEW-CHANGE has this replica's CHECKPOINT: C R2"),
      Completion("P", "its last VIEW-CHANGE has a certificate for this seq: P 1"),
      Completion("V", "its NEW-VIEW has this replica's VIEW-CHANGE: V R2"),
      Completion("O", "its NEW-VIEW has a PRE-PREPARE for this seq: O 1"),
      Completion("tentative", "has ever executed this seq tentatively: tentative 1"),
      Completion("rolled-back", "has ever rolled back this seq: rolled-back 1"),
    ]
  }

  /// Returns the completions for one clause of a condition, such as `prepared 1`.
  ///
  /// The caller removes any replica or client name from the start of `clause`.
  private func predicateCompletions(
    _ clause: [String], ofReplica: Bool, _ completionsAfterClause: [Completion]
  ) -> [Completion] {
    let scopeCompletions =
      ofReplica ? [] : [Completion("at", "choose the replicas: at all correct, at any correct")]
    if clause.last == "at" {
      return [
        Completion("all", "all correct replicas"),
        Completion("any", "at least one correct replica"),
      ]
    }
    if let last = clause.last, last == "all" || last == "any" {
      return [Completion("correct", "replicas that are running and have never misbehaved")]
    }
    guard let word = clause.first else { return [] }
    let wordCount = clause.count
    switch word {
    case "refused" where wordCount == 1, "accepted" where wordCount == 1:
      return Rule.allCases.map { Completion($0.name, $0.title) }
    case "violated" where wordCount == 1:
      return Invariant.allCases.map { Completion($0.name, "an invariant") } + completionsAfterClause
    case "violated", "idle", "crashed", "faulty": return completionsAfterClause
    case "time": return wordCount == 1 ? durationCompletions : completionsAfterClause
    case "holds": return wordCount < 3 ? [] : scopeCompletions + completionsAfterClause
    case "executed", "prepared", "pre-prepared", "committed", "tentative", "rolled-back":
      if wordCount == 1 { return [Completion("1", "a sequence number")] }
      return (wordCount == 2 ? digestCompletions : []) + scopeCompletions + completionsAfterClause
    case "view", "changing", "stable":
      if wordCount == 1 {
        return [Completion("1", "at least this number"), Completion("=", "exactly: = 1")]
      }
      return clause.last == "="
        ? [Completion("1", "a number")] : scopeCompletions + completionsAfterClause
    case "refused", "accepted": return scopeCompletions + completionsAfterClause
    case "timer": return wordCount == 1 ? timerNameCompletions : completionsAfterClause
    case "disk":
      guard wordCount == 1 else {
        return predicateCompletions(
          Array(clause.dropFirst()), ofReplica: ofReplica, completionsAfterClause)
      }
      let keywordsAllowedAfterDisk = [
        "pre-prepared", "prepared", "committed", "view", "changing", "stable",
      ]
      return predicateKeywordCompletions.filter { keywordsAllowedAfterDisk.contains($0.text) }
    case "sent":
      return completionsAfterSentKeyword(
        Array(clause.dropFirst()), hasSender: ofReplica, completionsAfterClause)
    case "c", "p", "v", "o":
      guard let set = ViewChangeSet(rawValue: word.uppercased()) else { return [] }
      if wordCount == 1 {
        return entryCompletions(of: set) + [Completion("empty", "the set is empty")]
      }
      return
        (wordCount == 2 && set.isKeyedBySequence && clause[1] != "empty" ? digestCompletions : [])
        + scopeCompletions
        + completionsAfterClause
    default: return []
    }
  }
  /// Returns the completions for the arguments of a `sent` condition.
  private func completionsAfterSentKeyword(
    _ rest: [String], hasSender: Bool, _ completionsAfterClause: [Completion]
  )
    -> [Completion]
  {
    var rest = rest[...]
    guard rest.popFirst() != nil else { return messageKindCompletions }
    let isLink = rest.first.map { $0.contains(">") && !$0.contains("=") } ?? false
    let hasNoMoreArguments = rest.isEmpty
    if isLink { rest.removeFirst() }
    let messageFilterCompletions = viewAndSequenceCompletions(&rest)
    let comparisonCompletions = [
      Completion("<=", "at most: <= 9"), Completion("=", "exactly: = 9"),
    ]
    if let last = rest.last {
      return last.hasSuffix("=")
        ? [Completion("9", "a number of messages")] : completionsAfterClause
    }
    return (hasNoMoreArguments && !hasSender ? linkCompletions : []) + messageFilterCompletions
      + comparisonCompletions
      + completionsAfterClause
  }
}
