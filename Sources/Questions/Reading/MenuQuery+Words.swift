internal import Language
internal import PBFT
internal import PromptLanguage
internal import Simulation

/// The words of a query as the search needs them.
extension MenuQuery {
  /// These words only join a number or a node to the sentence.
  private static let prepositions: Set<String> = ["for", "by", "in", "of"]
  /// The fields of the general entry for messages express these words.
  private static let wordsForRecipients: Set<String> = ["to", "all", "but", "except"]
  private static let wordsForShare: Set<String> = ["at", "random"]

  /// Returns the words that an entry must have, because none of its fields takes them.
  func typedWords(forMessages: Bool) -> TypedWords {
    var remaining = words
    for word in operands.compactMap(\.precedingWord) where Self.prepositions.contains(word) {
      remaining.removeAll { $0 == word }
    }
    if operands.contains(where: \.isView) { remaining.removeAll { $0 == "in" } }
    guard forMessages else {
      let wordsOfFields = operands.flatMap(\.roleWords) + extentWords
      return TypedWords(remaining + wordsOfFields, of: text)
    }
    // Alone, a role asks for the entries that are about it.
    if remaining != [roleWord] { remaining.removeAll { $0 == roleWord } }
    if operands.contains(where: \.isExcluded) {
      remaining.removeAll(where: Self.wordsForRecipients.contains)
    }
    if case .percent? = subject.quantity { remaining.removeAll(where: Self.wordsForShare.contains) }
    return TypedWords(remaining, of: text)
  }

  /// Returns the text with a general word in place of each node and number, as the phrasings have it.
  static func sentence(of parts: FreeText, in world: World) -> String {
    func noun(for node: Principal) -> String {
      guard case .replica(let id) = node else { return "client" }
      return id == world.currentPrimary ? "primary" : "backup"
    }
    return parts.text { operand in
      switch operand.value {
      case .node(let node): noun(for: node)
      case .link(let link): [link.from, link.to].compactMap { $0.map(noun) }.joined(separator: " ")
      case .number(let number, _): "\(number)"
      case .percent: "percent"
      case .time: ""
      }
    }
  }
}
