internal import Language
internal import PBFT

/// Reads the groups of a partition, however they are punctuated.
extension PatternMatcher {
  private static let separators: Set<String> = [
    "|", "/", ";", ")", "]", "}", "vs", "versus", "from", "against",
  ]
  private static let joiners: Set<String> = [",", "and", "+", "&"]

  /// Rewrites the rest of the line as partition groups, such as `R0 R1 | R2 R3`; nil if it is
  /// invalid or ambiguous.
  func groups(from start: Int) -> String? {
    guard let (names, gaps) = list(from: start) else { return nil }
    let separated: [Bool] = gaps.map { !$0.isDisjoint(with: Self.separators) }
    let commas: [Bool] = gaps.map { $0.contains(",") }
    let breaks: [Bool]
    if separated.contains(true) {
      breaks = separated
    } else if gaps == [[], [","], []] || gaps == [[], ["and"], []] {
      // A comma or "and" separates two pairs, as in `R0 R1, R2 R3`.
      breaks = [false, true, false]
    } else if commas.count(where: { !$0 }) <= 1 && (commas.contains(true) || gaps.isEmpty) {
      // Commas join the members of a group, and a space starts the second group, as in `R0,R1
      // R2,R3`. The second group is optional.
      breaks = commas.map { !$0 }
    } else {
      return nil
    }
    var groups: [[String]] = [[names[0]]]
    for (name, isBreak) in zip(names.dropFirst(), breaks) {
      if isBreak { groups.append([name]) } else { groups[groups.count - 1].append(name) }
    }
    if groups.count == 1 {
      groups.insert(context.values(of: "replicas").filter { !names.contains($0) }, at: 0)
    }
    return groups.map { $0.joined(separator: " ") }.joined(separator: " | ")
  }

  /// Returns the node names from `start` to the end of the line, and the separators between each
  /// pair of adjacent names.
  private func list(from start: Int) -> (names: [String], gaps: [Set<String>])? {
    var names: [String] = []
    var gaps: [Set<String>] = []
    var gap: Set<String> = []
    var position: Int = start
    while position < terms.count {
      let term: Term = terms[position]
      if Self.separators.contains(term.text) || Self.joiners.contains(term.text) {
        gap.insert(term.text)
        position += 1
      } else if term.isPunctuation || ignored.contains(term.text) {
        position += 1
      } else if let node = matches(of: "NODE", at: position).first {
        if !names.isEmpty { gaps.append(gap) }
        names += node.values.prefix(1)
        (gap, position) = ([], node.end)
      } else {
        return nil
      }
    }
    return names.isEmpty ? nil : (names, gaps)
  }
}
