import Language
import PBFT
import SeedSupport
import Simulation
import Testing

/// Makes the parser accept every replica and client name that the tests generate, so that only
/// deliberate typos cause errors.
private let largeClusterVocabulary = Vocabulary(replicaCount: 13, clientCount: 12)

@Suite struct `Suggestions in parse errors` {
  /// Replaces the word that starts at `column`, and returns the new line and the old word.
  private func substitute(_ word: String, in line: String, at column: Int) -> (
    line: String, old: String
  ) {
    let scalars = Array(line.unicodeScalars)
    let delimiters: [Unicode.Scalar] = [
      " ", "(", ")", "<", ">", "|", ",", "*", "+", "=", "%", "\"",
    ]
    let end = scalars[(column - 1)...].firstIndex { delimiters.contains($0) } ?? scalars.count
    func text(_ scalars: some Sequence<Unicode.Scalar>) -> String {
      var view = String.UnicodeScalarView()
      view.append(contentsOf: scalars)
      return String(view)
    }
    return (
      text(scalars[..<(column - 1)]) + word + text(scalars[end...]),
      text(scalars[(column - 1)..<end])
    )
  }

  /// Checks that the suggestion in a line's parse error fixes that error.
  ///
  /// Returns whether there was a suggestion.
  private func checkSuggestion(
    _ line: String, _ parse: (String) throws(LanguageError) -> Void
  ) -> Bool {
    do throws(LanguageError) {
      try parse(line)
      return false
    } catch {
      guard let suggestedWord = error.closestValidWord else { return false }
      let (correctedLine, originalWord) = substitute(suggestedWord, in: line, at: error.column)
      #expect(suggestedWord.lowercased() != originalWord.lowercased(), "\(line): \(error)")
      do throws(LanguageError) {
        try parse(correctedLine)
      } catch let nextError {
        #expect(
          nextError.column > error.column, "\(line): \(error)\n\(correctedLine): \(nextError)")
      }
      return true
    }
  }

  /// Randomly mistypes, swaps, omits or repeats a word of the line; this may leave the line
  /// unchanged.
  private func damaged(_ line: String, _ generator: inout SyntaxGenerator) -> String {
    var words = line.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
    let index = generator.integer(below: words.count)
    switch generator.integer(below: 5) {
    case 0: words.remove(at: index)
    case 1: words.insert(words[generator.integer(below: words.count)], at: index)
    case 2: words.swapAt(index, generator.integer(below: words.count))
    default:
      var letters = Array(words[index])
      guard !letters.isEmpty else { return line }
      let letterIndex = generator.integer(below: letters.count)
      if generator.coinFlip() {
        letters.remove(at: letterIndex)
      } else {
        letters.insert("e", at: letterIndex)
      }
      words[index] = String(letters)
    }
    return words.joined(separator: " ")
  }

  @Test func `a "did you mean" suggestion fixes the error in a mistyped command or condition`() {
    var generator = SyntaxGenerator(seed: 12)
    var suggestionCount = 0
    for round in 0..<Sweep.count(3_000) {
      let command = generator.command(form: round % SyntaxGenerator.commandFormCount)
      let line = damaged(command.text, &generator)
      if checkSuggestion(
        line,
        { (text) throws(LanguageError) in _ = try Command(parsing: text, in: largeClusterVocabulary)
        })
      {
        suggestionCount += 1
      }
      let condition = damaged(generator.condition(depth: 2).text, &generator)
      if checkSuggestion(
        condition,
        { (text) throws(LanguageError) in
          _ = try Condition(parsing: text, in: largeClusterVocabulary)
        })
      {
        suggestionCount += 1
      }
    }
    #expect(suggestionCount > Sweep.threshold(1_000))
  }

  @Test func `a "did you mean" suggestion fixes a typo in a history navigation command`() {
    var generator = SyntaxGenerator(seed: 13)
    var suggestionCount = 0
    for round in 0..<Sweep.count(2_000) {
      let navigationCommand = generator.historyCommand(
        form: round % SyntaxGenerator.historyCommandVariantCount)
      let line = damaged(navigationCommand.text, &generator)
      let statementHasSuggestion = checkSuggestion(line) { (text) throws(LanguageError) in
        _ = try Scenario.Statement(parsing: text, in: largeClusterVocabulary)
      }
      let commandHasSuggestion = checkSuggestion(line) { (text) throws(LanguageError) in
        _ = try TimeCommand.table.value(parsing: text, in: largeClusterVocabulary)
      }
      suggestionCount += (statementHasSuggestion ? 1 : 0) + (commandHasSuggestion ? 1 : 0)
    }
    #expect(suggestionCount > Sweep.threshold(500))
  }

  @Test(arguments: [
    (
      "R0 not prepared 1",
      "`not` must come before the replica (expected a condition such as not R0 prepared 1)"
    ),
    (
      "alice/1 accepted at R0",
      "`at` does not apply here, because only the client accepts a result (expected a result, `and`, `or` or the end of the line; for a replica, write R0 executed 1 alice/1)"
    ),
    ("R0 idle", "idle applies to the whole cluster (expected idle without a replica before it)"),
    ("timer view-change", "\"timer\" needs a replica (expected a condition such as R0 timer)"),
  ])
  func `the error for a misplaced word says where the word belongs`(
    condition: String, message: String
  ) {
    let error = #expect(throws: LanguageError.self) {
      try Condition(parsing: condition, in: Vocabulary())
    }
    #expect(error?.message == message)
  }
}
