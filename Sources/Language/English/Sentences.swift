extension Array where Element: CustomStringConvertible {
  /// The items as a list in a sentence: `R0, R1 and R2`.
  package func joinedAsList(with conjunction: String = "and") -> String {
    let items: [String] = map(\.description)
    guard let last = items.last, count > 1 else { return items.joined() }
    return items.dropLast().joined(separator: ", ") + " \(conjunction) " + last
  }
}

extension String {
  /// The text with its first character in upper case.
  package var sentenceCased: String {
    var rest: String = self
    return isEmpty ? "" : rest.remove(at: startIndex).uppercased() + rest
  }

  /// The text with a full stop, unless it ends in punctuation, which may be inside quotation marks.
  package var endingWithFullStop: String {
    let lastMark: Character = last { !"\"')”’".contains($0) } ?? " "
    return lastMark.isPunctuation ? self : self + "."
  }
}

extension Int {
  /// The number with commas as thousands separators.
  package var withThousandsSeparators: String {
    let digits = String(magnitude)
    var text = self < 0 ? "-" : ""
    for (index, digit) in digits.enumerated() {
      if index > 0, (digits.count - index) % 3 == 0 { text += "," }
      text.append(digit)
    }
    return text
  }
}
