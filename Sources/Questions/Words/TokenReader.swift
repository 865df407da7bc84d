internal import Language
internal import PBFT
internal import Simulation

/// Turns words into tokens, from left to right.
///
/// The tokens do not depend on a cluster. So a typed text and an entry's wordings are read alike.
struct TokenReader {
  var tokens: [QuestionToken] = []
  var rest: ArraySlice<Word>
  /// The words without meaning since the last token.
  var leadIn: [String] = []

  private static let conjunctions: Set<String> = Terms.set(", and but then plus meanwhile if or")
  private static let wordsOfAmounts: Set<String> = Terms.set("a half view seq").union(
    QuestionToken.numbers)
  /// After these, "get" is no more than "be".
  private static let participles: Set<String> = Terms.set(
    "lost cut slow slower stuck held split sent hacked")

  /// The words for each kind of message, in the singular and the plural, by the first of them.
  private static let messageNames: [String: [(words: [String], name: QuestionToken.MessageName)]] =
    {
      let kinds: [(String, QuestionToken.MessageName)] = Message.Kind.allCases.map {
        ($0.rawValue.lowercased().replacing("pre-", with: "pre"), .kind($0))
      }
      let others: [(String, QuestionToken.MessageName)] = [
        ("response", .kind(.reply)), ("answer", .kind(.reply)), ("proposal", .proposals),
        ("vote", .votes), ("voting", .votes),
      ]
      let all = (kinds + others).flatMap { text, name in
        [text, text == "reply" ? "replies" : text + "s"].map {
          (words: $0.split(separator: "-").map(String.init), name: name)
        }
      }
      return Dictionary(grouping: all.sorted { $0.words.count > $1.words.count }) { $0.words[0] }
    }()

  static func tokens(in text: String) -> [QuestionToken] {
    var reader = TokenReader(rest: ResultQuestion.removed(from: Word.words(in: text))[...])
    while !reader.rest.isEmpty { reader.readNext() }
    var tokens = Array(reader.tokens.drop(while: \.isConjunction))
    if tokens.last?.isConjunction == true { tokens.removeLast() }
    // A first word such as "is" may be the start of "isolate".
    guard tokens.isEmpty, let last = reader.leadIn.last else { return tokens }
    return [QuestionToken(word: last, typed: last, terms: [last])]
  }

  /// Returns a word that is yet to be read, or an empty one.
  func peek(_ distance: Int = 0) -> String {
    distance < rest.count ? rest[rest.startIndex + distance].text : ""
  }

  /// Makes a token of the next words; without `terms`, each word is a term.
  mutating func take(_ count: Int, as value: QuestionToken.Value? = nil, terms: [String]? = nil)
    -> QuestionToken
  {
    let words = rest.prefix(count)
    defer {
      rest = rest.dropFirst(count)
      leadIn = []
    }
    return QuestionToken(
      word: words.last?.text ?? "",
      typed: words.map(\.typed).filter { !$0.isEmpty }.joined(separator: " "),
      terms: terms ?? words.map { Terms.term(for: $0.text) }, value: value, leadIn: leadIn)
  }

  private mutating func readNext() {
    if readConjunction() || readAmount() || readLetter() || readNodes() || readMessages() { return }
    let word = peek()
    let isFormOfGet = ["get", "gets", "got", "getting"].contains(word)
    let isPassive = isFormOfGet && (peek(1).hasSuffix("ed") || Self.participles.contains(peek(1)))
    let isFiller = word == "just" && !Clause.joiners.contains(peek(1))
    if Terms.meaningless.contains(word) || isFiller || isPassive || word == "'s" {
      leadIn.append(rest.removeFirst().text)
    } else {
      tokens.append(take(1, terms: isFormOfGet ? [Terms.term(for: "receive")] : nil))
    }
  }

  /// Several conjunctions in a row, as in ", and then", are one token.
  private mutating func readConjunction() -> Bool {
    guard Self.conjunctions.contains(peek()) else { return false }
    var token = take(1, as: .conjunction(isSequence: peek() == "then"))
    if token.word != "but", token.word != "or" { token.terms = ["and"] }
    if let last = tokens.last, last.isConjunction {
      tokens.removeLast()
      if last.value == .conjunction(isSequence: true) { token.value = last.value }
      if last.word == "but" { token.terms = last.terms }
    }
    tokens.append(token)
    return true
  }

  private mutating func readAmount() -> Bool {
    let word = peek()
    let hasDigitOrSign = word.utf8.contains { $0 < UInt8(ascii: "a") }
    guard hasDigitOrSign || Self.wordsOfAmounts.contains(word) else { return false }
    if let sign = word.firstIndex(of: "="), sign != word.startIndex {
      readAssignment(String(word[..<sign]), String(word[sign...].dropFirst()))
      return true
    }
    let isOne = word == "a" && ["for", "by", "after"].contains(leadIn.last ?? tokens.last?.word)
    let digits = isOne ? "1" : QuestionToken.numbers.firstIndex(of: word).map(String.init) ?? word
    let isDecimal = digits.first?.isNumber == true || digits.first == "."
    if isDecimal, let unit = QuestionToken.timeUnits[peek(1)],
      let time = TimeLiteral.microseconds("0" + digits + unit)
    {
      tokens.append(take(2, as: .time(Duration(microseconds: time)), terms: ["\(time)us"]))
      // "3 seconds in" is a reading of the clock.
      if peek() == "in", ["", ","].contains(peek(1)) { tokens[tokens.count - 1].leadIn = ["at"] }
    } else if ["view", "seq"].contains(word), let number = naturalNumber(peek(1)) {
      tokens.append(take(2, as: word == "view" ? .view(number) : .sequence(number)))
    } else if word == "half", !["way", "done"].contains(peek(1)) {
      tokens.append(take(1, as: .percent(50)))
    } else if let (percent, count) = fraction() {
      tokens.append(take(count, as: .percent(percent), terms: ["\(percent)%"]))
    } else if isOne {
      return false
    } else if let number = naturalNumber(digits), ["%", "percent"].contains(peek(1)) {
      tokens.append(take(2, as: .percent(number), terms: ["\(number)%"]))
    } else if let number = naturalNumber(digits) {
      let name =
        QuestionToken.numbers.dropFirst(min(number, QuestionToken.numbers.count)).first ?? digits
      if !continueList(with: number) {
        tokens.append(take(1, as: .number(number), terms: [Terms.term(for: name)]))
      }
    } else {
      return false
    }
    return true
  }

  /// Reads "1/4", "1 in 4" or "3 out of 4" as a percentage, and returns how many words it has.
  private func fraction() -> (percent: Int, wordCount: Int)? {
    let wordCount = peek(1) == "in" ? 3 : peek(1) == "out" && peek(2) == "of" ? 4 : 1
    let words =
      wordCount == 1
      ? peek().split(separator: "/").map(String.init) : [peek(), peek(wordCount - 1)]
    let numbers = words.compactMap { naturalNumber($0) ?? QuestionToken.numbers.firstIndex(of: $0) }
    let countsNodes = ["replica", "node", "server", "backup"].contains(
      where: peek(wordCount).hasPrefix)
    guard numbers.count == 2, numbers[0] < numbers[1], !countsNodes else { return nil }
    return (100 * numbers[0] / numbers[1], wordCount)
  }

  private mutating func readAssignment(_ key: String, _ value: String) {
    let followsTimeWord = ["at", "from", "until"].contains(leadIn.last ?? tokens.last?.word)
    let time = TimeLiteral.microseconds(value) ?? TimeLiteral.microseconds(value + "s")
    // In "at t=2s", the letter is the clock, and not the setting T.
    if key == "t", followsTimeWord, let time {
      tokens.append(take(1, as: .time(Duration(microseconds: time))))
    } else {
      tokens.append(take(1, as: .assignment(key: key, value: value), terms: [peek()]))
    }
  }

  private mutating func readLetter() -> Bool {
    guard let word = rest.first, word.text.utf8.count == 1,
      let index = ["a", "b", "c", "d", "e"].firstIndex(of: word.text)
    else { return false }
    let isCapitalInSentence = word.typed == "A" && tokens.last?.isConjunction == false
    guard index > 0 || isCapitalInSentence || peek(1) == "to" else { return false }
    let isSearchBeginning = tokens.isEmpty && rest.count == 1
    guard !isSearchBeginning else { return false }
    if tokens.last?.messageNames == [.kind(.request)] { tokens.removeLast() }
    tokens.append(take(1, as: .letter(index), terms: [Terms.term(for: "request")]))
    return true
  }

  private mutating func readMessages() -> Bool {
    let texts = rest.lazy.map(\.text)
    guard
      let (words, name) = Self.messageNames[peek()]?.first(where: { texts.starts(with: $0.words) })
    else { return false }
    var token = take(words.count)
    if ["message", "messages", "packets"].contains(peek()) {
      token.word = peek()
      token.typed += " " + rest.removeFirst().typed
    }
    addMessages(name, isPlural: token.word.hasSuffix("s"), token)
    return true
  }

  /// Makes one token of "prepares and commits".
  private mutating func addMessages(
    _ name: QuestionToken.MessageName, isPlural: Bool, _ token: QuestionToken
  ) {
    guard tokens.count >= 2, endsWithListWord,
      case .messages(let names, let wasPlural) = tokens[tokens.count - 2].value,
      wasPlural == isPlural || token.word == "messages"
    else {
      var single = token
      single.value = .messages([name], isPlural: isPlural)
      return tokens.append(single)
    }
    joinWithEarlier(token, as: .messages(names + [name], isPlural: isPlural))
  }

  /// Whether the last token adds to a list, as "or" does only after a negation.
  var endsWithListWord: Bool {
    tokens.last?.word == "and" || tokens.last?.word == "or" && tokens.contains { $0.means("not") }
  }

  /// Adds a token to the one before it, together with any conjunction between them.
  mutating func joinWithEarlier(_ token: QuestionToken, as value: QuestionToken.Value) {
    let conjunction = tokens.last?.isConjunction == true ? tokens.removeLast().typed : ""
    let separator = conjunction == "," ? ", " : conjunction.isEmpty ? " " : " \(conjunction) "
    tokens[tokens.count - 1].typed += separator + token.typed
    tokens[tokens.count - 1].terms += token.terms
    tokens[tokens.count - 1].value = value
  }
}
