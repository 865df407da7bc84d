/// An error in a scenario or command: its position, the problem, and what was expected.
package struct LanguageError: Error, Hashable, Sendable, CustomStringConvertible {
  /// The line number, counted from one.
  package var line: Int
  /// The one-based column number, measured in Unicode scalars.
  package var column: Int
  /// What is wrong, in a few words.
  package var problem: String
  /// A description of the input that would have been valid at this position.
  package var expected: String?
  /// The valid word whose spelling is closest to the invalid one, if any is close.
  package var closestValidWord: String?
  /// Corrected commands to suggest in place of the invalid line.
  package var suggestions: [String] = []
  package private(set) var kind: Kind = .other

  /// The category of an error, which the command prompt uses to choose its advice.
  package enum Kind: Sendable {
    case unknownCommand, unknownNode, dependsOnState, other
    /// The line is a known wording, but it has several meanings or needs more words.
    case unclearWording
  }

  package func withKind(_ kind: Kind) -> LanguageError {
    var error: LanguageError = self
    error.kind = kind
    return error
  }

  package init(
    line: Int, column: Int, problem: String, expected: String? = nil,
    closestValidWord: String? = nil
  ) {
    self.line = line
    self.column = column
    self.problem = problem
    self.expected = expected
    self.closestValidWord = closestValidWord
  }

  /// The error without its position, as in `unknown command "crsh"; did you mean "crash"? (expected
  /// …)`.
  package var message: String {
    var text = problem
    if let closestValidWord { text += "; did you mean \"\(closestValidWord)\"?" }
    if let expected { text += " (expected \(expected))" }
    guard !suggestions.isEmpty else { return text }
    return text + (text.hasSuffix("?") ? " Try " : "; try ")
      + suggestions.map { "`\($0)`" }.joined(separator: " or ")
  }

  /// The error message, preceded by its line and column.
  package var description: String { "line \(line), column \(column): \(message)" }
}

/// Returns the case-insensitive edit distance of two words, counting a swap of adjacent letters as
/// one edit.
func editDistance(_ first: String, _ second: String) -> Int {
  let firstScalars = Array(first.lowercased().unicodeScalars)
  let secondScalars = Array(second.lowercased().unicodeScalars)
  var twoRowsAbove: [Int] = []
  var rowAbove = Array(0...secondScalars.count)
  for i in firstScalars.indices {
    var row = [i + 1]
    for j in secondScalars.indices {
      var cost = min(
        row[j] + 1, rowAbove[j + 1] + 1, rowAbove[j] + (firstScalars[i] == secondScalars[j] ? 0 : 1)
      )
      if i > 0, j > 0, firstScalars[i] == secondScalars[j - 1],
        firstScalars[i - 1] == secondScalars[j]
      {
        cost = min(cost, twoRowsAbove[j - 1] + 1)
      }
      row.append(cost)
    }
    twoRowsAbove = rowAbove
    rowAbove = row
  }
  return rowAbove[secondScalars.count]
}

/// Returns the word whose spelling is closest to `misspelling`, or nil if none is close.
///
/// On a tie, the earlier word wins. An exact match is never suggested, because the parser has just
/// rejected that word.
package func nearestWord(to misspelling: String, among words: [String]) -> String? {
  guard misspelling.unicodeScalars.count <= 40 else { return nil }
  // A punctuation mark is one edit away from every one-letter word, but resembles none of them.
  if misspelling.count == 1, misspelling.allSatisfy({ !$0.isLetter && !$0.isNumber }) { return nil }
  var bestMatch: (word: String, distance: Int)?
  for word in words {
    let maxDistance = max(1, min(3, word.unicodeScalars.count / 3))
    guard abs(word.unicodeScalars.count - misspelling.unicodeScalars.count) <= maxDistance else {
      continue
    }
    let distance = editDistance(misspelling, word)
    if distance > 0, distance <= maxDistance, distance < bestMatch?.distance ?? .max {
      bestMatch = (word, distance)
    }
  }
  return bestMatch?.word
}
