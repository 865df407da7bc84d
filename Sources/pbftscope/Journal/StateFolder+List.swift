internal import Language

/// What `resume --list` says.
extension StateFolder {
  /// One line for each journal, the newest first.
  var list: [String] {
    entries.map { "\($0.moment)  \($0.telling)  \($0.path)" }
  }
}

extension StateFolder.Entry {
  /// How much of the beginning and of the end of a journal is looked at, however long it is.
  private static let piece = 1 << 16

  /// `step 57  "The primary crashes"`, or why it cannot be resumed.
  var telling: String {
    guard length <= TextLimits.fileSize else { return "unreadable: longer than 64 MB" }
    guard let head = readPiece(of: path, from: 0, count: Self.piece),
      let tail = readPiece(of: path, from: max(0, length - Self.piece), count: Self.piece)
    else { return "unreadable: permission denied" }
    let lines = ((try? DecodedText(head).text) ?? "").split(
      separator: "\n", omittingEmptySubsequences: false)
    // A page that is longer than what was read is taken to be right.
    if let heading = lines.dropLast().firstIndex(where: { $0.hasPrefix("session ") }) {
      do throws(LanguageError) {
        _ = try Scenario(parsing: lines[...heading].joined(separator: "\n"))
      } catch {
        return "unreadable: \(error)"
      }
    } else if length <= Self.piece {
      return "empty session"
    }
    let step =
      Array(TextLines(String(decoding: tail, as: UTF8.self)))
      .last { $0.hasPrefix("check ") || $0.hasPrefix("state ") }?.split(separator: " ").dropFirst()
      .first ?? "0"
    let title = lines.first { $0.hasPrefix("title ") }?.dropFirst(6) ?? "untitled"
    let held = JournalFile.isHeld(path) ? "  open now" : ""
    return "step \(step)\(held)  \(title)"
  }
}
