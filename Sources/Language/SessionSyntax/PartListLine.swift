package import Simulation

/// A `list` line of a journal, which records the list of lessons and questions.
package enum PartListLine: Hashable, Sendable {
  /// Starts the definition of the entry with this ID, in place of any earlier one.
  case entry(Int, key: StateHash, title: String, isFromLecture: Bool)
  /// The built-in lesson that the entry plays, or the file that it was read from.
  case builtIn(String), file(String)
  /// The verdict that the user saw.
  case verdict(String)
  /// A line of the entry's scenario.
  case line(String)
  /// The IDs of the listed entries.
  case order([Int], isEdited: Bool)
  /// The open lecture, with its title and metadata as the text of a scenario.
  case lecture(path: String, heading: String)
  /// The entry that this session shows, and whether Space goes on to the next.
  case shown(Int, continues: Bool)
  /// The place in the lecture that a digression returns to.
  case bookmark(Int, stopsReached: Int, round: Int)

  var text: String {
    switch self {
    case .entry(let id, let key, let title, let isFromLecture):
      "entry \(id) \(key) \(quoted(title))" + (isFromLecture ? " lecture" : "")
    case .builtIn(let name): "built-in \(quoted(name))"
    case .file(let path): "file \(quoted(path))"
    case .verdict(let text): "verdict \(quoted(text))"
    case .line(let text): "line \(quoted(text))"
    case .order(let ids, let isEdited):
      "order" + (isEdited ? " edited" : "") + ids.map { " \($0)" }.joined()
    case .lecture(let path, let heading): "lecture \(quoted(path)) \(quoted(heading))"
    case .shown(let id, let continues): "shown \(id)" + (continues ? " continues" : "")
    case .bookmark(let id, let stops, let round): "bookmark \(id) \(stops) \(round)"
    }
  }
}

extension Parser {
  /// Parses what follows the keyword `list`.
  mutating func partListLine() throws(LanguageError) -> PartListLine {
    if consume("line") { return .line(try listText()) }
    if consume("built-in") { return .builtIn(try listText()) }
    if consume("file") { return .file(try listText()) }
    if consume("verdict") { return .verdict(try listText()) }
    if consume("lecture") { return .lecture(path: try listText(), heading: try listText()) }
    if consume("shown") { return .shown(try listNumber(), continues: consume("continues")) }
    if consume("bookmark") {
      return .bookmark(try listNumber(), stopsReached: try listNumber(), round: try listNumber())
    }
    if consume("entry") {
      return .entry(
        try listNumber(), key: try stateHash(), title: try listText(),
        isFromLecture: consume("lecture"))
    }
    guard consume("order") else { throw unexpectedTokenError("a word such as entry or order") }
    let isEdited: Bool = consume("edited")
    var ids: [Int] = []
    while !isAtEnd { ids.append(try listNumber()) }
    return .order(ids, isEdited: isEdited)
  }

  private mutating func listText() throws(LanguageError) -> String {
    try text("text in quotation marks", maxBytes: TextLimits.maxLineLength)
  }

  private mutating func listNumber() throws(LanguageError) -> Int {
    try expectNumber(as: "a number", "a number from 0")
  }
}

extension Session {
  package var hasPartList: Bool {
    lines.contains { if case .partList(.order) = $0.entry { true } else { false } }
  }
}
