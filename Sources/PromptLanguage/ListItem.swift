internal import Language
internal import Simulation

/// A line that was copied from a list or a quoted reply, such as `1. heal` or `> - heal`.
package struct ListItem: Sendable {
  /// The list numbers, bullets and quotation marks at the start of the line.
  package let marker: String
  /// The rest of the line.
  package let text: String

  private static let bullets: Set<Character> = Set("-+>•‣◦▪●○·・–—\u{F0B7}")
  private static let numberEndings: Set<Character> = Set(".):]、。．）：")
  private static let labels: [String] = ["answer:", "solution:", "command:", "[x]", "[ ]", "$ "]

  /// Splits a line; nil if it has no marker, or no word after the marker.
  package init?(_ line: String) {
    let start: Substring = line.drop(while: \.isWhitespace)
    var rest: Substring = start
    while let next = Self.afterNumber(rest) ?? Self.afterBullet(rest) ?? Self.afterLabel(rest) {
      rest = next.drop(while: \.isWhitespace)
    }
    guard rest.startIndex > start.startIndex, rest.contains(where: \.isLetter) else { return nil }
    (marker, text) = (String(line[..<rest.startIndex]), String(rest))
  }

  /// Skips `1.`, `(1)`, `1 -`, `a)` or `Step 1:`.
  private static func afterNumber(_ line: Substring) -> Substring? {
    var rest: Substring = line.prefix(5).lowercased() == "step " ? line.dropFirst(5) : line
    let isLabelled: Bool = rest.startIndex > line.startIndex
    if let bracket = rest.first, "([（".contains(bracket) { rest.removeFirst() }
    let digits: Substring = rest.prefix(while: \.isNumber)
    guard !digits.isEmpty else {
      let isLettered: Bool =
        rest.first?.isLetter == true && [") ", ". "].contains(rest.dropFirst().prefix(2))
      return isLettered ? rest.dropFirst(3) : nil
    }
    rest = rest[digits.endIndex...]
    let hasDash: Bool = !isLabelled && [" - ", " – "].contains(rest.prefix(3))
    let text: Substring = hasDash ? rest.dropFirst(3) : rest.drop(while: numberEndings.contains)
    // A further digit makes it a decimal number or a link, as in `1.5s` and `0 - 1`.
    return text.startIndex > rest.startIndex && text.first?.isNumber != true ? text : nil
  }

  private static func afterBullet(_ line: Substring) -> Substring? {
    let rest: Substring = line.dropFirst().drop(while: \.isWhitespace)
    guard let bullet = line.first, let next = rest.first else { return nil }
    // `* > R1` is a link, and `-3 steps` starts with a signed number.
    if bullet == "*" { return line.hasPrefix("* ") && !"<>-".contains(next) ? rest : nil }
    if "-+".contains(bullet), next.isNumber, afterNumber(rest) == nil { return nil }
    return bullets.contains(bullet) ? rest : nil
  }

  private static func afterLabel(_ line: Substring) -> Substring? {
    labels.first { line.prefix($0.count).lowercased() == $0 }.map { line.dropFirst($0.count) }
  }

  /// Splits a line like ``init(_:)``, and also accepts a number without punctuation before a
  /// canonical command, as in `1 crash R0`.
  package init?(_ line: String, in context: PromptContext) {
    if let item = ListItem(line) {
      self = item
      return
    }
    guard let rest = Self.textAfterBareNumber(in: line) else { return nil }
    switch try? Scenario.Statement(parsing: String(rest), in: context.vocabulary) {
    // In `10 step`, the number is a count.
    case .command(.step): return nil
    case .command, .historyCommand(.forward):
      (marker, text) = (String(line[..<rest.startIndex]), String(rest))
    default: return nil
    }
  }

  /// Returns `kill R0` for `1 kill R0`; nil unless the line starts with a number and a word.
  static func textAfterBareNumber(in line: String) -> Substring? {
    let start: Substring = line.drop(while: \.isWhitespace)
    let rest: Substring = start.drop(while: \.isNumber).drop {
      $0.isWhitespace || ",;-".contains($0)
    }
    return start.first?.isNumber == true && rest.first?.isLetter == true ? rest : nil
  }
}
