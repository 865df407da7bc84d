internal import Language

/// One word, number or sign of a text.
struct Word: Hashable, Sendable {
  /// The word in lower case, and in the one spelling that the reader knows.
  var text: String
  var typed: String

  init(_ text: String, typed: String? = nil) {
    self.text = text
    self.typed = typed ?? text
  }
}

/// Divides a text into words.
extension Word {
  /// The words that signs stand for; an empty one is left out.
  private static let signs: [Character: String] = [
    ",": ",", ";": ",", ":": ",", ".": ",", "?": ",", "!": ",", "&": "and", "+": "and", ">": "to",
    "↔": "<>", "*": "anyone", "/": "|", "}": "|", "-": "", "_": "", "\"": "", "“": "",
    "”": "", "(": "", ")": "", "{": "", "[": "", "]": "", "`": "",
  ]
  private static let contractions: [String: [String]] = [
    "cannot": ["can", "not"], "can't": ["can", "not"], "cant": ["can", "not"],
    "won't": ["will", "not"], "doesnt": ["does", "not"], "dont": ["do", "not"],
    "let's": ["let", "us"], "there's": ["there", "is"], "it's": ["it", "is"],
    "what's": ["what", "is"],
  ]
  /// The words that a number may follow without a space, as in `R2` and `v0`.
  private static let numberedNouns: [String: String] = [
    "r": "replica", "replica": "replica", "node": "replica", "server": "replica", "v": "view",
    "n": "seq", "seq": "seq",
  ]

  static func words(in text: String) -> [Word] {
    let isPlain = text.utf8.allSatisfy { (32...126).contains($0) && !"<=".utf8.contains($0) }
    let spaced = isPlain ? text : withPlainSigns(text)
    let words = spaced.unicodeScalars.split(separator: " ").flatMap {
      Self.words(inChunk: Substring($0))
    }
    return Idioms.replaced(in: joiningCompounds(words))
  }

  /// Returns the text with one spelling for each sign, and without spaces around `=`.
  private static func withPlainSigns(_ text: String) -> String {
    let ascii = TextNormalizer.normalized(text).unicodeScalars.map { scalar in
      scalar.properties.isWhitespace
        ? " " : TextNormalizer.asciiPunctuation(scalar) ?? String(scalar)
    }
    return ascii.joined().replacing("’", with: "'").replacing(" = ", with: "=")
      .replacing("<->", with: "↔").replacing("<>", with: "↔")
  }

  private static func words(inChunk chunk: Substring) -> [Word] {
    let isPlainWord = chunk.utf8.allSatisfy { (UInt8(ascii: "a")...UInt8(ascii: "z")).contains($0) }
    if isPlainWord { return (contractions[String(chunk)] ?? [String(chunk)]).map { Word($0) } }
    if chunk.dropFirst().dropLast().contains("=") { return assignment(chunk) }
    let characters = Array(chunk)
    var words: [Word] = []
    var start = 0
    while start < characters.count {
      let end = (start..<characters.count).first { !isInWord(characters, at: $0) }
      if end != start {
        words += parts(of: String(characters[start..<(end ?? characters.count)]))
      }
      guard let end else { break }
      let sign = characters[end]
      // A hyphen joins the parts of a word, but in `R1-R2` it is a link.
      let isLink =
        sign == "-" && end > start && characters[start].isLetter && characters[end - 1].isNumber
        && characters.dropFirst(end + 1).first?.isLetter == true
      let text = isLink ? "<>" : signs[sign] ?? String(sign)
      if !text.isEmpty { words.append(Word(text, typed: String(sign))) }
      start = end + 1
    }
    return words
  }

  /// Keeps `latency=10ms..20ms` whole, without the punctuation that follows it.
  private static func assignment(_ chunk: Substring) -> [Word] {
    guard let last = chunk.last, signs[last] == "," else {
      return [Word(chunk.lowercased(), typed: String(chunk))]
    }
    return assignment(chunk.dropLast()) + [Word(",", typed: String(last))]
  }

  /// A sign inside a number stays there, so that `1,5` or `-2` is never read as another number.
  private static func isInWord(_ characters: [Character], at index: Int) -> Bool {
    let character = characters[index]
    if character.isLetter || character.isNumber || character == "'" { return true }
    guard index + 1 < characters.count, characters[index + 1].isNumber else { return false }
    return index == 0
      ? ".-".contains(character) : ".,/".contains(character) && characters[index - 1].isNumber
  }

  /// Divides contractions, possessives, and numbers that have a unit or a noun.
  private static func parts(of typed: String) -> [Word] {
    let text = typed.lowercased()
    if let words = contractions[text] { return words.map { Word($0) } }
    if text.hasSuffix("n't") { return [Word(String(text.dropLast(3))), Word("not")] }
    if let apostrophe = typed.dropFirst().firstIndex(of: "'") {
      return parts(of: String(typed[..<apostrophe])) + [Word("'s")]
    }
    let letters = String(text.prefix(while: \.isLetter))
    let rest = text.dropFirst(letters.count)
    if let noun = numberedNouns[letters], Int(rest) != nil {
      return [Word(noun, typed: ""), Word(String(rest), typed: typed)]
    }
    // In the menu, a digit chooses a replica, so it may touch the search on either side.
    if letters.count > 2, Int(rest) != nil {
      return [Word(letters), Word("replica", typed: ""), Word(String(rest))]
    }
    let number = String(text.prefix { $0.isNumber || $0 == "." })
    let suffix = String(text.dropFirst(number.count))
    let isFormulaOrOrdinal = ["f", "st", "nd", "rd", "th"].contains(suffix)
    guard !number.isEmpty, suffix.first?.isLetter == true, !isFormulaOrOrdinal else {
      return [Word(text, typed: typed)]
    }
    let isReplica = suffix.count > 2 && QuestionToken.timeUnits[suffix] == nil
    return (isReplica ? [Word("replica", typed: "")] : []) + [Word(number), Word(suffix)]
  }

  /// Joins "pre-prepare" and formulas such as `2f + 1` into one word each.
  private static func joiningCompounds(_ words: [Word]) -> [Word] {
    var joined: [Word] = []
    for word in words {
      guard let last = joined.last else {
        joined.append(word)
        continue
      }
      let beginsFormula = word.typed == "+" && ["f", "2f", "3f"].contains(last.text)
      if last.text == "pre" && word.text.hasPrefix("p") || last.text == "non" {
        joined[joined.count - 1] = Word(last.text + word.text, typed: "\(last.typed)-\(word.typed)")
      } else if beginsFormula {
        joined[joined.count - 1] = Word(last.text + "+")
      } else if last.text.hasSuffix("f+") {
        joined[joined.count - 1] = Word(last.text + word.text)
      } else {
        joined.append(word)
      }
    }
    return joined
  }
}
