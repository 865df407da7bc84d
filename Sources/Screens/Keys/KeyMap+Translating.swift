/// What is said of keys, for somebody who has given some of them away.
extension KeyMap {
  /// A sentence with the keys that do now what those of the table did: `press n to send a new request`.
  func translated(_ text: String) -> String {
    let renamed = self.renamed
    guard !renamed.isEmpty else { return text }
    var words = text.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
    for index in words.indices {
      // A command such as `:hint` starts with the key that opens the prompt.
      if let name = renamed[":"], words[index].hasPrefix(":"),
        words[index].dropFirst().first?.isLetter == true
      {
        words[index] = "\(name) \(words[index].dropFirst())"
        continue
      }
      let before = index == 0 ? "" : words[index - 1]
      // A letter that stands elsewhere is a name, like that of a number.
      guard before.isEmpty || ";:,(".contains(before.last ?? " ") || Self.leading.contains(before)
      else { continue }
      let key =
        words[index].count > 1 && ",:)".contains(words[index].last ?? " ")
        ? String(words[index].dropLast()) : words[index]
      let follows = index + 1 < words.count ? words[index + 1].first : nil
      guard let name = renamed[key], follows?.isLetter != false || key != words[index] else {
        continue
      }
      words[index] = name + words[index].dropFirst(key.count)
    }
    return words.joined(separator: " ")
  }

  /// The words that a key is told behind.
  private static let leading = ["Press", "press", "(press", "then", "Then"]

  /// What the keys that do something else now are called in sentences, and what does that in their place.
  private var renamed: [String: String] {
    guard !isStandard else { return [:] }
    var renamed: [String: String] = [:]
    for (standard, own) in zip(KeyTable.table, table) where standard.group.page == nil {
      guard let key = standard.keys.first, !own.keys.contains(key), !own.keys.isEmpty,
        // That is a word, too.
        standard.firstLabel != "a"
      else { continue }
      renamed[standard.firstLabel] = own.firstLabel
    }
    return renamed
  }
}
