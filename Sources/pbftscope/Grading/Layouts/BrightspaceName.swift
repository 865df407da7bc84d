internal import Language

/// Reads a name in a Brightspace download: `USER-ASSIGNMENT - NAME - Apr 21, 2026 634 PM`.
///
/// This names a folder, or is followed by ` - FILE`.
enum BrightspaceName {
  private static let months: [String] = [
    "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec",
  ]

  static func upload(_ fileName: String) -> Upload? {
    guard fileName.first?.isNumber == true else { return nil }
    let fields: [String] = fileName.split(separator: "- ").map { String($0).trimmed }
    let ids: [Substring] = fields[0].split(separator: "-")
    let laterIndices: Range<Int> = fields.indices.dropFirst(2)
    guard ids.count == 2, ids.allSatisfy(\.isDigits),
      let dateIndex = laterIndices.first(where: { isDateAndTime(fields[$0]) })
    else { return nil }
    return Upload(
      student: fields[1..<dateIndex].joined(separator: " - ") + "_" + ids[0],
      attempt: Upload.Attempt(text: fields[dateIndex], time: time(fields[dateIndex])))
  }

  private static func numbers(in text: String) -> [Int] {
    text.split { !$0.isNumber }.compactMap { Int($0) }
  }

  private static func isDateAndTime(_ text: String) -> Bool {
    numbers(in: text).count >= 3 && numbers(in: text).contains(where: (2_000..<2_100).contains)
  }

  /// Reads `Apr 21, 2026 634 PM` or `21 April 2026 18:34`; empty for any other form of date.
  private static func time(_ text: String) -> [Int] {
    let words: [Substring] = text.lowercased().split { !$0.isLetter }
    let numbers: [Int] = numbers(in: text)
    let period: String = words.dropFirst().joined()
    guard let month = months.firstIndex(where: { words.first?.hasPrefix($0) == true }),
      numbers.count <= 4, numbers[0] <= 31, ["", "am", "pm"].contains(period)
    else { return [] }
    var (hour, minute): (Int, Int) =
      numbers.count == 4 ? (numbers[2], numbers[3]) : (numbers[2] / 100, numbers[2] % 100)
    if !period.isEmpty { hour = hour % 12 + (period == "pm" ? 12 : 0) }
    return [numbers[1], month + 1, numbers[0], hour, minute]
  }
}
