internal import PBFT
internal import Simulation

/// Completions for arguments that select messages or alter them.
extension Completer {
  /// Example values for the percentage of messages that `lose` or `duplicate` affects.
  var percentages: [Completion] {
    ["10%", "50%", "100%"].map { Completion($0, "a percentage of the messages") }
  }

  private static func isMessageKind(_ word: String) -> Bool {
    Message.Kind(rawValue: word.uppercased()) != nil
  }

  /// Returns the completions for a pattern that selects messages, such as `COMMIT R1>R2 v0 n1..3`.
  ///
  /// Once the pattern is complete, `continuations` are offered too.
  func messagePatternCompletions(_ rest: [String], _ continuations: [Completion] = [])
    -> [Completion]
  {
    var rest = rest[...]
    let hasKind = rest.first.map(Self.isMessageKind) ?? false
    if hasKind { rest.removeFirst() }
    guard rest.popFirst() != nil else {
      return linkCompletions + (hasKind ? [] : messageKindCompletions)
    }
    return viewAndSequenceCompletions(&rest) + (rest.isEmpty ? continuations : [])
  }

  /// Offers whichever of the view filter (`v0`) and the sequence filter (`n1`) the user has not
  /// typed yet.
  ///
  /// The typed filters are removed from the start of `rest`. If any words remain in `rest`, nothing
  /// is offered.
  func viewAndSequenceCompletions(_ rest: inout ArraySlice<String>) -> [Completion] {
    var filters = [
      Completion("v0", "a view, or a range of views: v0..2"),
      Completion("n1", "a sequence number, or a range: n1..3"),
    ]
    while let word = rest.first?.lowercased(), word.dropFirst().first?.isNumber == true,
      let index = filters.firstIndex(where: { $0.text.first == word.first })
    {
      filters.remove(at: index)
      rest.removeFirst()
    }
    return rest.isEmpty ? filters : []
  }

  /// Returns the completions that select a message in flight, by number or by description.
  ///
  /// If the command also accepts another kind of argument, such as a link, `otherCompletions`
  /// supplies the completions for that argument.
  func messageCompletions(_ rest: [String], or otherCompletions: () -> [Completion] = { [] })
    -> [Completion]
  {
    let ifKeywordCompletion = Completion("if", "if any: do nothing if no message matches")
    if rest.last?.lowercased() == "if" {
      return [Completion("any", "do nothing if no message matches")]
    }
    if rest.contains(where: { $0.lowercased() == "if" }) { return [] }
    guard let first = rest.first else {
      return context.messages.map { Completion("#\($0.messageID)", $0.description) }
        + messageKindCompletions
    }
    if first.hasPrefix("#") { return rest.count == 1 ? [ifKeywordCompletion] : [] }
    guard Self.isMessageKind(first) else { return otherCompletions() }
    let alternatives = otherCompletions()
    let patternCompletions = messagePatternCompletions(rest, [ifKeywordCompletion])
    return patternCompletions + alternatives.filter { !patternCompletions.contains($0) }
  }

  /// Returns the completions that select one message or, after the keyword `each`, all matching
  /// messages.
  func messageSelectionCompletions(
    _ rest: [String], or otherCompletions: () -> [Completion] = { [] }
  )
    -> [Completion]
  {
    guard rest.first?.lowercased() == "each" else {
      let eachKeywordCompletion: Completion = Completion(
        "each", "every matching copy in flight: each NEW-VIEW")
      return messageCompletions(rest, or: otherCompletions)
        + (rest.isEmpty ? [eachKeywordCompletion] : [])
    }
    guard rest.count > 1 else { return messageKindCompletions }
    return Self.isMessageKind(rest[1]) ? messageCompletions(Array(rest.dropFirst())) : []
  }

  /// Returns the completions that select a message and then an alteration to it.
  func alterationCompletions(_ rest: [String]) -> [Completion] {
    let alterationKeywords = Alteration.keywords.map { $0.lowercased() }
    guard let index = rest.firstIndex(where: { alterationKeywords.contains($0.lowercased()) })
    else {
      let hasSelectedMessage = rest.first?.hasPrefix("#") == true || rest.count > 1
      return hasSelectedMessage
        ? alterations + messageCompletions(rest).filter { $0.text != "if" }
        : messageCompletions(rest)
    }
    let arguments = Array(rest[(index + 1)...])
    guard let set = ViewChangeSet(rawValue: rest[index].uppercased()) else {
      return arguments.isEmpty ? valueCompletions(for: rest[index]) : []
    }
    switch arguments.count {
    case 0: return entryCompletions(of: set)
    case 1: return alterations.filter { Alteration.entryKeywords.contains($0.text) }
    case 2: return valueCompletions(for: arguments[1])
    default: return []
    }
  }

  /// Returns the completions that select one entry inside a VIEW-CHANGE or NEW-VIEW, by sequence
  /// number or by sender.
  func entryCompletions(of set: ViewChangeSet) -> [Completion] {
    set.isKeyedBySequence
      ? [Completion("1", "the entry for this sequence number")] : replicaCompletions
  }

  private func valueCompletions(for word: String) -> [Completion] {
    switch word.lowercased() {
    case "view": [Completion("1", "a view")]
    case "n": [Completion("1", "a sequence number")]
    case "digest": digestCompletions
    case "sender": replicaCompletions
    case "result": [Completion("LIE", "a result")]
    case "repeat": durationCompletions
    default: []
    }
  }

  private var alterations: [Completion] {
    zip(
      Alteration.keywords,
      [
        "change the view", "change the sequence number", "change the digest",
        "change the claimed sender", "change the result in a REPLY", "withhold it",
        "send a second copy after this delay", "replace it with an earlier message",
        "corrupt some bytes (works on any message)",
        "alter a CHECKPOINT in a VIEW-CHANGE: C R2 drop",
        "alter a prepared certificate in a VIEW-CHANGE: P 1 view 3",
        "alter a VIEW-CHANGE in a NEW-VIEW: V R2 drop",
        "alter a PRE-PREPARE in a NEW-VIEW: O 1 digest null",
      ]
    ).map { Completion($0, $1) }
  }
}

/// Completions for the stable checkpoint and the prepared certificates that a forged VIEW-CHANGE
/// claims.
extension Completer {
  func forgedViewChangeCompletions(after words: ArraySlice<String>) -> [Completion] {
    let preparedCompletion = Completion(
      "prepared", "claim a prepared certificate in P: prepared n1 v0 A")
    let words = words.map { $0.lowercased() }
    guard
      let lastKeywordIndex = words.lastIndex(where: { ["stable", "from", "prepared"].contains($0) })
    else {
      return [
        Completion("stable", "claim a stable checkpoint in C: stable n10 bogus"),
        preparedCompletion,
      ]
    }
    switch (words[lastKeywordIndex], words.count - lastKeywordIndex - 1) {
    case ("from", 0): return replicaCompletions
    case ("from", _): return replicaCompletions + [preparedCompletion]
    case (_, 0): return [Completion("n10", "a sequence number")]
    case ("stable", 1), ("prepared", 2): return digestCompletions
    case ("prepared", 1): return [Completion("v0", "a view")]
    case ("stable", _):
      return [Completion("from", "the claimed senders of the CHECKPOINTs"), preparedCompletion]
    default: return [preparedCompletion]
    }
  }
}
