internal import Language
internal import Platform

/// The bytes of a journal, which are searched without parsing them because there may be hundreds.
struct JournalText {
  /// The last byte is zero.
  private let bytes: [UInt8]

  init?(at path: String) {
    guard let size = sizeOfRegularFile(path),
      let bytes = readBytes(of: path, from: 0, count: min(size, TextLimits.maxFileSize))
    else { return nil }
    self.bytes = bytes + [0]
  }

  /// Whether the journal has a note, a title or an edit of the list, in any format since the first.
  var hasUsersWords: Bool {
    if editsList || hasLine(startingWith: "list note ") || hasLine(startingWith: "list unassigned ")
    {
      return true
    }
    if hasLine(startingWith: "noted ") { return true }
    // A typed question becomes the title of its part.
    if hasLine(startingWith: "asked ", where: { $0.contains(" typed ") }) { return true }
    // A note that is also in the scenario was written by the lesson.
    let startOfSession: Int = offset(of: "\nsession ") ?? 0
    return hasLine(startingWith: "note ") { offset(of: "\n\($0)\n") ?? .max > startOfSession }
  }

  /// Whether a part of the list was annotated, renamed, moved or deleted.
  var editsList: Bool {
    hasLine(startingWith: "list version ") || hasLine(startingWith: "list order edited")
  }

  func namesLecture(at path: String) -> Bool {
    hasLine(startingWith: "list lecture \(quoted(path))")
  }

  private func hasLine(startingWith prefix: String, where isMatch: (String) -> Bool = { _ in true })
    -> Bool
  {
    var end: Int = 0
    while let lineBreak = offset(of: "\n" + prefix, from: end) {
      end = offset(of: "\n", from: lineBreak + 1) ?? bytes.count - 1
      if isMatch(String(decoding: bytes[lineBreak + 1..<end], as: UTF8.self)) { return true }
    }
    return false
  }

  private func offset(of text: String, from start: Int = 0) -> Int? {
    bytes.withUnsafeBytes { buffer in
      guard let base = buffer.baseAddress?.assumingMemoryBound(to: CChar.self) else { return nil }
      return strstr(base + start, text).map { UnsafePointer($0) - base }
    }
  }
}
