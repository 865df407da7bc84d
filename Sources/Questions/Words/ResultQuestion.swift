/// Finds the part of a sentence that only asks what comes of its faults, as "does it still work" does.
enum ResultQuestion {
  private static let interrogatives: Set<String> = Terms.set(
    "what how can could does do is are will would who should")
  private static let wordsForResult: Set<String> = Terms.meaningless.union(interrogatives).union(
    Terms.set(
      """
      it its they he she him her still over happened work works working survive survives \
      continue keep get gets take takes tell notice notices recover recovers cope handle react \
      finish anything anyone everything progress stuck stall safe fine breaks problem served \
      fooled result reply answer request requests client clients others system cluster protocol \
      pbft service
      """))

  /// Returns the words without such parts, unless there would be none left.
  static func removed(from words: [Word]) -> [Word] {
    var parts: [[Word]] = [[]]
    for word in words {
      if [",", "if", "when"].contains(word.text) { parts.append([]) }
      parts[parts.count - 1].append(word)
    }
    let others = parts.filter { !asksForResult($0) }.flatMap(\.self)
    guard others.count < words.count, others.contains(where: { $0.text != "," }) else {
      return words
    }
    // In "does it work when R1 is slow", the word begins no moment.
    return Array(others.drop { $0.text == "when" && asksForResult(parts[0]) })
  }

  private static func asksForResult(_ part: [Word]) -> Bool {
    let words = part.map(\.text).drop { [",", "so", "and", "then"].contains($0) }
    guard let first = words.first, interrogatives.contains(first) else { return false }
    return words.allSatisfy {
      wordsForResult.contains($0) || TokenReader.namesOfClients.contains($0)
    }
  }
}
