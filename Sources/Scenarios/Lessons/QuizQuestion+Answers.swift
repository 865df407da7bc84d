package import Language

/// Listing a question's choices and parsing a student's answer.
extension QuizQuestion {
  /// Whether the choices are listed as 1), 2), 3) for the student to pick from.
  ///
  /// Choices such as `R1` and `R2` need no such list, because the student can type the replica's
  /// number. Choices such as `seq 1, seq 2` do.
  package var hasNumberedChoices: Bool {
    let containedNumbers: [String] = numbersInChoices.compactMap { $0 }
    return !choices.isEmpty
      && (containedNumbers.isEmpty || hasListAsChoice
        || Set(containedNumbers).count < containedNumbers.count)
  }

  private var hasListAsChoice: Bool { choices.contains { Self.numbers(in: $0)?.count ?? 0 > 1 } }

  /// The choices as displayed: either numbered, as in `2) Yes`, or in brackets, as in `[R1]`.
  package var listedChoices: [String] {
    hasNumberedChoices ? choices.enumerated().map { "\($0 + 1)) \($1)" } : choices.map { "[\($0)]" }
  }

  /// The number in each choice, such as `2` for `R2`; nil for a choice that is not numeric.
  private var numbersInChoices: [String?] {
    choices.map { choice in
      let firstWord: String = String(choice.prefix { $0 != " " && $0 != "," })
      return Self.number(in: choice)
        ?? (firstWord.first?.isNumber == true ? Self.number(in: firstWord) : nil)
    }
  }

  /// Extracts the number from a text such as `3`, `R3`, `n = 3`, `view 3` or `1.2`; nil for any
  /// other text.
  private static func number(in text: String) -> String? {
    let digits: Substring = text.drop { !$0.isNumber }
    let prefix: String = text[..<digits.startIndex].lowercased().filter { $0 != " " && $0 != "=" }
    guard ["", "r", "n", "v", "f", "h", "seq", "view", "ballot"].contains(prefix), !digits.isEmpty,
      digits.allSatisfy({ $0.isNumber || $0 == "." })
    else { return nil }
    return String(digits)
  }

  /// Reads a list such as `seq 1, seq 2`, `R1 and R2`, `1 2 3` or `1-5`; nil for any other text.
  private static func numbers(in text: String) -> Set<Int>? {
    let words: [Substring] = ["-", "–", ".."].reduce(text.lowercased()) {
      $0.replacing($1, with: " to ")
    }
    .split { " ,={}".contains($0) }.filter { !["seq", "n", "and"].contains($0) }
    var numbers: [Int] = []
    for (previous, word) in zip([""] + words, words) where word != "to" {
      guard let value = number(in: String(word)).flatMap({ naturalNumber($0) }),
        let first = previous == "to" ? numbers.last : value,
        (0...maxRangeLength).contains(value - first)
      else { return nil }
      numbers += first...value
    }
    return numbers.isEmpty || words.last == "to" ? nil : Set(numbers)
  }

  private static let maxRangeLength: Int = 1_000

  /// Returns the index of the choice that a digit key selects immediately, or nil.
  ///
  /// In an unnumbered list, the digit must be unambiguous: `1` selects `R1`, but not if `R10` is
  /// also a choice.
  package func choice(for digit: Character) -> Int? {
    guard digit.isNumber else { return nil }
    if hasNumberedChoices { return choices.indices.first { "\($0 + 1)" == String(digit) } }
    let numbers: [String?] = numbersInChoices
    return numbers.count { $0?.first == digit } == 1 ? numbers.firstIndex(of: String(digit)) : nil
  }

  /// Returns whether `character` can start an answer, in which case typing it should open the
  /// prompt.
  ///
  /// Requests are labelled A, B, and so on. `requestLabelCount` is the number of labels in use.
  package func answerCanBegin(with character: Character, requestLabelCount: Int) -> Bool {
    switch answerKind {
    case nil where hasNumberedChoices:
      character.isLowercase && choices.contains { $0.first == character && !$0.contains(" ") }
    case nil:
      character.isNumber || choices.contains { $0.first == character }
        || (character == "n" && choices.contains { $0.hasPrefix("seq ") })
    case .boolean: "yn".contains(character)
    case .number: character.isNumber || "nv".contains(character)
    case .replica, .replicas: character.isNumber || "Rrn{".contains(character)
    case .digest:
      character == "n"
        || DigestShortNames.index(of: String(character)).map { $0 < requestLabelCount } == true
    case .proposals: character.isNumber || "{One".contains(character)
    case .rule, .word: character.isNumber || character.isLowercase
    }
  }

  /// Parses a student's answer, which is either a choice or a value.
  ///
  /// If `acceptsPosition` is true, `2` also selects the second choice of an unnumbered list, unless
  /// the list has a choice with that number, such as `R2`.
  ///
  /// - Throws: A `LanguageError` that describes the expected input if the answer is of the wrong
  ///   kind.
  package func studentAnswer(
    parsing text: String, in vocabulary: Vocabulary, acceptsPosition: Bool = false
  )
    throws(LanguageError) -> StudentAnswer
  {
    let text: String = TextNormalizer.normalized(text).trimmed
    if let answerKind {
      return .value(
        try AnswerValue(parsing: Self.normalised(text, answerKind), as: answerKind, in: vocabulary))
    }
    if hasNumberedChoices || acceptsPosition && !numbersInChoices.contains(text),
      let choiceNumber = naturalNumber(text),
      choices.indices.contains(choiceNumber - 1)
    {
      return .choice(choiceNumber - 1)
    }
    // A choice such as `seq 1, seq 2` may also be typed as `n = 1, n = 2`.
    let lowercasedText: String = text.lowercased()
    let spellings: [String] = [lowercasedText, lowercasedText.replacing("n = ", with: "seq ")]
    if let index = choices.firstIndex(where: { spellings.contains($0.lowercased()) }) {
      return .choice(index)
    }
    if hasListAsChoice, let numbers = Self.numbers(in: text) {
      // A list that is not among the choices is a wrong answer.
      return choices.firstIndex { Self.numbers(in: $0) == numbers }.map(StudentAnswer.choice)
        ?? .value(.word(text))
    }
    let matchingIndices: [Int] = choices.indices.filter { index in
      Self.number(in: text).map { $0 == numbersInChoices[index] }
        ?? spellings.contains(where: { choices[index].lowercased().hasPrefix($0) })
    }
    if matchingIndices.count == 1, !hasNumberedChoices { return .choice(matchingIndices[0]) }
    throw LanguageError(
      line: 1, column: 1,
      problem: "\"\(text.escapingControlCharacters)\" is not one of the choices",
      expected: hasNumberedChoices
        ? "a number from 1 to \(choices.count)" : "one of " + listedChoices.joined(separator: " "))
  }

  /// Converts an answer in the lessons' notation, such as `O = {1: A, 2: null}`, to the syntax that
  /// `AnswerValue` parses, such as `1:A 2:null`.
  private static func normalised(_ text: String, _ kind: AnswerValue.Kind) -> String {
    let words: [String] = text.split { " ,;:={}()".contains($0) }.map(String.init)
    switch kind {
    case .number: return number(in: text) ?? text
    case .replica, .replicas:
      if words.isEmpty, text.contains("{") { return "none" }
      return words.map { naturalNumber($0) == nil ? $0 : "R" + $0 }.joined(separator: " ")
    case .proposals:
      let entries: [String] = words.dropFirst(words.first?.uppercased() == "O" ? 1 : 0).filter {
        !["n", "seq", "and"].contains($0)
      }
      if entries.isEmpty, text.contains("{") { return "empty" }
      return entries.map { entry in
        let unprefixedEntry: Substring = entry.dropFirst(entry.hasPrefix("n") ? 1 : 0)
        let digits: Substring = unprefixedEntry.prefix(while: \.isNumber)
        return digits.isEmpty ? entry : " \(digits):\(unprefixedEntry[digits.endIndex...])"
      }.joined().trimmed
    case .boolean, .digest, .rule, .word: return text
    }
  }
}
