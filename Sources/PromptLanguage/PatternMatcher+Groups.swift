internal import Language
internal import PBFT

/// Parses the groups of nodes in a network partition command, accepting separators such as `|`, `/`
/// and `vs`.
extension PatternMatcher {
  private static let groupSeparators: Set<String> = [
    "|", "/", ";", ")", "]", "}", "vs", "versus", "from", "against",
  ]
  private static let memberSeparators: Set<String> = [",", "and", "+", "&"]

  /// Rewrites the rest of the line as partition groups, such as `R0 R1 | R2 R3`; nil if it is
  /// invalid or ambiguous.
  func partitionText(from start: Int) -> String? {
    guard let (names, delimiters) = nodeList(from: start) else { return nil }
    let hasSeparatorAfterName: [Bool] = delimiters.map {
      !$0.isDisjoint(with: Self.groupSeparators)
    }
    let hasCommaAfterName: [Bool] = delimiters.map { $0.contains(",") }
    let endsGroupAfterName: [Bool]
    if hasSeparatorAfterName.contains(true) {
      endsGroupAfterName = hasSeparatorAfterName
    } else if delimiters == [[], [","], []] || delimiters == [[], ["and"], []] {
      // A comma or "and" separates two pairs, as in `R0 R1, R2 R3`.
      endsGroupAfterName = [false, true, false]
    } else if hasCommaAfterName.count(where: { !$0 }) <= 1
      && (hasCommaAfterName.contains(true) || delimiters.isEmpty)
    {
      // In `R0,R1 R2,R3`, commas join the members of a group and the space separates the two
      // groups. A single group is also accepted.
      endsGroupAfterName = hasCommaAfterName.map { !$0 }
    } else {
      return nil
    }
    var groups: [[String]] = [[names[0]]]
    for (name, isBreak) in zip(names.dropFirst(), endsGroupAfterName) {
      if isBreak { groups.append([name]) } else { groups[groups.count - 1].append(name) }
    }
    if groups.count == 1 {
      groups.insert(context.values(of: "replicas").filter { !names.contains($0) }, at: 0)
    }
    return groups.map { $0.joined(separator: " ") }.joined(separator: " | ")
  }

  /// Returns the node names from `start` to the end of the line, and the separators between
  /// adjacent names.
  ///
  /// Returns nil if there are no names or a word is not recognised.
  private func nodeList(from start: Int) -> (names: [String], gaps: [Set<String>])? {
    var names: [String] = []
    var delimiters: [Set<String>] = []
    var pendingDelimiters: Set<String> = []
    var position: Int = start
    while position < terms.count {
      let term: Term = terms[position]
      if Self.groupSeparators.contains(term.text) || Self.memberSeparators.contains(term.text) {
        pendingDelimiters.insert(term.text)
        position += 1
      } else if term.isPunctuation || ignoredWords.contains(term.text) {
        position += 1
      } else if let node = matches(of: "NODE", at: position).first {
        if !names.isEmpty { delimiters.append(pendingDelimiters) }
        names += node.values.prefix(1)
        (pendingDelimiters, position) = ([], node.end)
      } else {
        return nil
      }
    }
    return names.isEmpty ? nil : (names, delimiters)
  }
}
