internal import Language

/// A file name in a Blackboard download: `TITLE_USER_attempt_2026-04-21-06-34-13_FILE`.
///
/// The receipt of the attempt has `.txt` in place of `_FILE`. The word `attempt` may be translated.
struct BlackboardName {
  /// The fields of the title and the user, either of which can contain underscores.
  private let titleAndUser: [String]
  private let attemptWord: String
  private let attempt: Upload.Attempt
  private let isReceipt: Bool

  static func uploads(_ entries: [SubmittedFile]) -> [Upload?] {
    var names: [BlackboardName?] = entries.map { BlackboardName($0.name) }
    // In `hw_1_anna_2026-04-21-06-34-13.txt`, `anna` is no translation: other files have other words.
    let isTranslated: Bool =
      Set(names.compactMap { $0?.attemptWord }).count == 1
      && Set(names.compactMap { $0?.isReceipt }).count == 2
    names = names.map { isTranslated || $0?.attemptWord == "attempt" ? $0 : nil }
    guard var title: ArraySlice<String> = names.lazy.compactMap({ $0 }).first?.titleAndUser[...]
    else {
      return names.map { _ in nil }
    }
    for case (let name?, let entry) in zip(names, entries) {
      let user: [String] = name.isReceipt ? userInReceipt(entry)?.underscoreFields ?? [] : []
      let userFieldCount: Int =
        name.titleAndUser.suffix(user.count) == user[...] ? max(user.count, 1) : 1
      while !name.titleAndUser.dropLast(userFieldCount).starts(with: title) { title.removeLast() }
    }
    return names.map {
      $0.map { name in
        Upload(
          student: name.titleAndUser.dropFirst(title.count).joined(separator: "_"),
          attempt: name.attempt, isReceipt: name.isReceipt)
      }
    }
  }

  private init?(_ fileName: String) {
    func numbers(_ field: String) -> [Substring] {
      field.prefix { $0 != "." }.split(separator: "-")
    }
    let fields: [String] = fileName.underscoreFields
    guard
      let index = fields.indices.dropFirst(3).first(where: {
        numbers(fields[$0]).map { $0.isDigits ? $0.count : 0 } == [4, 2, 2, 2, 2, 2]
      })
    else { return nil }
    let time: [Substring] = numbers(fields[index])
    (titleAndUser, attemptWord) = (Array(fields[..<(index - 1)]), fields[index - 1])
    attempt = Upload.Attempt(text: time.joined(separator: "-"), time: time.compactMap { Int($0) })
    isReceipt = index == fields.count - 1 && fileName.hasSuffix(".txt")
  }

  /// Returns `ann` from a receipt whose first line is `Name: Ann Lee (ann)`.
  private static func userInReceipt(_ file: SubmittedFile) -> Substring? {
    var lines: TextLines = TextLines((try? file.read(atMost: 1_000_000).text) ?? "")
    guard let line = lines.next()?.trimmed, line.hasSuffix(")") else { return nil }
    return line.dropLast().split(separator: "(").last
  }

  /// Returns the part of a receipt that the student typed, with the original line numbers.
  ///
  /// A receipt without the English heading of that part is returned whole.
  static func typedAnswer(inReceipt receipt: String) -> String {
    let lines: [String] = Array(TextLines(receipt))
    let start: Int = lines.firstIndex { $0.trimmed == "Submission Field:" }.map { $0 + 1 } ?? 0
    return String(repeating: "\n", count: start)
      + lines[start...].prefix { $0.trimmed != "Comments:" }.joined(separator: "\n")
  }

  /// Returns whether the student typed anything into the English field for the submission.
  static func hasTypedAnswer(inReceipt receipt: String) -> Bool {
    let text: String = typedAnswer(inReceipt: receipt)
    return text.hasPrefix("\n") && text.contains(where: \.isLetter)
      && !text.contains("There is no student submission text data")
  }
}
