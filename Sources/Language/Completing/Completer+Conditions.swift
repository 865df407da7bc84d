internal import PBFT
internal import Simulation

extension Completer {
  /// What may follow in a condition; `within` ends one behind `run until`.
  func condition(_ words: [String], isRun: Bool) -> [Completion] {
    if let last = words.last?.lowercased(), last == "within" { return durations }
    if words.contains(where: { $0.lowercased() == "within" }) { return [] }
    // `not yet` and `nothing new` are followed by the same words as `refused`.
    let words: [String] = words.map { $0.lowercased() }
      .replacing(["not", "yet"], with: ["refused"]).replacing(
        ["nothing", "new"], with: ["refused"])
    if words.last == "nothing" { return [Completion("new", "the verdict nothing new")] }
    if words.last == "not", words.dropLast().last.map(context.vocabulary.looksLikeReplica) == true {
      return [Completion("yet", "the verdict not yet")]
    }
    let end = words.lastIndex { ["and", "or", "not", "("].contains($0) }
    let clause = Array(words[(end.map { $0 + 1 } ?? 0)...])
    guard let first = clause.first else { return beginnings }
    let more = operators(isRun)
    if first.contains("/") {
      return clause.count == 1 ? [Completion("accepted", "its client has accepted a result")] : more
    }
    let names = context.vocabulary.replicas.map { $0.description.lowercased() }
    if clients.contains(where: { $0.text == first }) {
      if clause.count > 1 { return predicate(Array(clause.dropFirst()), ofReplica: true, more) }
      return [
        Completion("sent", "how many messages of a kind it has sent"),
        Completion("timer", "its timer runs: timer retry"),
      ]
    }
    guard names.contains(first) else { return predicate(clause, ofReplica: false, more) }
    if clause.count == 1 { return states + predicates }
    return predicate(Array(clause.dropFirst()), ofReplica: true, more)
  }

  private func operators(_ isRun: Bool) -> [Completion] {
    [Completion("and", "both"), Completion("or", "one of the two")]
      + (isRun ? [Completion("within", "at most this long: within 60s")] : [])
  }

  private var beginnings: [Completion] {
    predicates
      + [
        Completion("violated", "an invariant has been violated"),
        Completion("idle", "no message is on its way and no timer runs"),
        Completion("time", "virtual time has reached this: time 3s"),
        Completion("not", "the opposite"),
      ] + principals + context.requests.map { Completion("\($0)", "a request") }
  }

  private var states: [Completion] {
    [
      Completion("crashed", "it is down"), Completion("faulty", "it counts against f"),
      Completion("timer", "one of its timers runs: timer view-change"),
    ]
  }

  private var predicates: [Completion] {
    [
      Completion("pre-prepared", "at this number, ever: pre-prepared 1"),
      Completion("prepared", "at this number, ever: prepared 1"),
      Completion("committed", "at this number, ever: committed 1"),
      Completion("executed", "the last executed number is this or higher: executed 3"),
      Completion("view", "active in this view or a higher one: view 1"),
      Completion("changing", "changing to this view or a higher one: changing 1"),
      Completion("stable", "h is this or higher: stable 5"),
      Completion("holds", "the key has this value: holds x ab"),
      Completion("refused", "has refused something by this rule"),
      Completion("accepted", "has accepted something by this rule"),
      Completion("not yet", "this rule has had to wait: not yet join"),
      Completion("nothing new", "this rule has ignored a repeated or late message"),
      Completion("sent", "has sent such messages: sent COMMIT n1, sent PREPARE <= 9"),
      Completion("disk", "its disk holds it: disk prepared 1"),
      Completion("C", "C of its last VIEW-CHANGE has this replica's CHECKPOINT: C R2"),
      Completion("P", "P of its last VIEW-CHANGE has this number: P 1"),
      Completion("V", "V of its NEW-VIEW has this replica's VIEW-CHANGE: V R2"),
      Completion("O", "O of its NEW-VIEW has this number: O 1"),
    ]
  }

  /// What may follow the words of a plain sentence, the replica left out.
  private func predicate(
    _ clause: [String], ofReplica: Bool, _ more: [Completion]
  ) -> [Completion] {
    let scope =
      ofReplica ? [] : [Completion("at", "which replicas: at all correct, at any correct")]
    if clause.last == "at" {
      return [Completion("all", "all correct replicas"), Completion("any", "one correct replica")]
    }
    if let last = clause.last, last == "all" || last == "any" {
      return [Completion("correct", "replicas that run and have never misbehaved")]
    }
    guard let word = clause.first else { return [] }
    let count = clause.count
    switch word {
    case "refused" where count == 1, "accepted" where count == 1:
      return Rule.allCases.map { Completion($0.name, $0.title) }
    case "violated" where count == 1:
      return Invariant.allCases.map { Completion($0.name, "this invariant") } + more
    case "violated", "idle", "crashed", "faulty": return more
    case "time": return count == 1 ? durations : more
    case "holds": return count < 3 ? [] : scope + more
    case "executed", "prepared", "pre-prepared", "committed":
      if count == 1 { return [Completion("1", "a sequence number")] }
      return (count == 2 ? digests : []) + scope + more
    case "view", "changing", "stable":
      if count == 1 { return [Completion("1", "this or more"), Completion("=", "exactly: = 1")] }
      return clause.last == "=" ? [Completion("1", "a number")] : scope + more
    case "refused", "accepted": return scope + more
    case "timer": return count == 1 ? timers : more
    case "disk":
      guard count == 1 else {
        return predicate(Array(clause.dropFirst()), ofReplica: ofReplica, more)
      }
      let words = ["pre-prepared", "prepared", "committed", "view", "changing", "stable"]
      return predicates.filter { words.contains($0.text) }
    case "sent": return sent(Array(clause.dropFirst()), ofOne: ofReplica, more)
    case "c", "p", "v", "o":
      guard let set = ViewChangeSet(rawValue: word.uppercased()) else { return [] }
      if count == 1 { return entries(of: set) + [Completion("empty", "nothing at all")] }
      return (count == 2 && set.isNumbered && clause[1] != "empty" ? digests : []) + scope + more
    default: return []
    }
  }
  /// What may follow `sent`.
  private func sent(_ rest: [String], ofOne: Bool, _ more: [Completion]) -> [Completion] {
    var rest = rest[...]
    guard rest.popFirst() != nil else { return kinds }
    let isLink = rest.first.map { $0.contains(">") && !$0.contains("=") } ?? false
    let begins = rest.isEmpty
    if isLink { rest.removeFirst() }
    let filters = filters(&rest)
    let relations = [Completion("<=", "at most: <= 9"), Completion("=", "exactly: = 9")]
    if let last = rest.last {
      return last.hasSuffix("=") ? [Completion("9", "this number of copies")] : more
    }
    return (begins && !ofOne ? links : []) + filters + relations + more
  }
}
