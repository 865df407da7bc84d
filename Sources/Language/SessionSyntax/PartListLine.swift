package import Simulation

/// A `list` line of a journal, which records the list of lessons and questions.
package enum PartListLine: Hashable, Sendable {
  /// Whose words a part has, and whether the open lecture's file has them too.
  package enum Authorship: String, Sendable, CaseIterable {
    /// The part is as it was read from the lecture.
    case read
    /// The user has made or edited the part, and the lecture's file has it as it is.
    case saved
    /// The user has made or edited the part, and the lecture's file does not have it as it is.
    case unsaved
  }

  /// Starts the definition of the entry with this ID, in place of any earlier one.
  case entry(Int, key: StateHash, title: String, isFromLecture: Bool)
  /// The built-in lesson that the entry plays, or the file that it was read from.
  case builtIn(String), file(String)
  /// The verdict that the user saw.
  case verdict(String)
  case authorship(Authorship)
  /// The entry's content before one of the user's edits.
  case earlierVersion(StateHash)
  /// A file that has the entry as it is.
  case exported(String)
  /// The entry whose question this one continues.
  case follows(Int)
  /// A comment on the entry's `part` line.
  case comment(String)
  /// From format 7 on, the entry keeps its earlier statements and notes, apart from `count`
  /// statements from the index `first`. The `line` and `note` lines that follow stand in their place.
  case replaces(first: Int, count: Int)
  /// A line of the entry's scenario.
  case line(String)
  /// The note from which one of the entry's statements was made.
  case note(NoteIdentity, statementIndex: Int)
  /// In format 5, a note that no entry has; an empty text ends that.
  case unassignedNote(NoteIdentity, String)
  /// The IDs of the listed entries.
  case order([Int], isEdited: Bool, isLectureRearranged: Bool)
  /// The open lecture, with its title, metadata and comments as the text of a scenario.
  case lecture(path: String, heading: String)
  /// The entry that this session shows, and whether Space goes on to the next.
  case shown(Int, continues: Bool)
  /// A note that was written in this session; formats before 7 do not have its screen.
  case wrote(NoteIdentity, on: ShownScreen?)
  /// The place in the lecture that a digression returns to.
  case bookmark(Int, stopsReached: Int, round: Int)

  /// Returns the line with its path changed, if it has one.
  package func mappingPath(_ transform: (String) -> String) -> PartListLine {
    switch self {
    case .file(let path): .file(transform(path))
    case .exported(let path): .exported(transform(path))
    case .lecture(let path, let heading): .lecture(path: transform(path), heading: heading)
    default: self
    }
  }

  var text: String {
    switch self {
    case .entry(let id, let key, let title, let isFromLecture):
      "entry \(id) \(key) \(quoted(title))" + (isFromLecture ? " lecture" : "")
    case .builtIn(let name): "built-in \(quoted(name))"
    case .file(let path): "file \(quoted(path))"
    case .verdict(let text): "verdict \(quoted(text))"
    case .authorship(let authorship): authorship.rawValue
    case .earlierVersion(let version): "version \(version)"
    case .exported(let path): "exported \(quoted(path))"
    case .follows(let id): "follows \(id)"
    case .comment(let text): "comment \(quoted(text))"
    case .replaces(let first, let count): "replaces \(first) \(count)"
    case .line(let text): "line \(quoted(text))"
    case .note(let note, let index): "note \(note.id) \(note.position) \(index)"
    case .unassignedNote(let note, let text):
      "unassigned \(note.id) \(note.position) \(quoted(text))"
    case .order(let ids, let isEdited, let isLectureRearranged):
      "order" + (isEdited ? " edited" : "") + (isLectureRearranged ? " rearranged" : "")
        + ids.map { " \($0)" }.joined()
    case .lecture(let path, let heading): "lecture \(quoted(path)) \(quoted(heading))"
    case .shown(let id, let continues): "shown \(id)" + (continues ? " continues" : "")
    case .wrote(let note, let screen):
      "wrote \(note.id) \(note.position)" + (screen.map { " " + $0.text } ?? "")
    case .bookmark(let id, let stops, let round): "bookmark \(id) \(stops) \(round)"
    }
  }
}

extension Parser {
  /// Parses what follows the keyword `list`.
  mutating func partListLine() throws(LanguageError) -> PartListLine {
    if let line = try lineOfEntry() { return line }
    if consume("lecture") { return .lecture(path: try listText(), heading: try listText()) }
    if consume("unassigned") { return .unassignedNote(try noteIdentity(), try listText()) }
    if consume("shown") { return .shown(try listNumber(), continues: consume("continues")) }
    if consume("wrote") { return .wrote(try noteIdentity(), on: isAtEnd ? nil : try shownScreen()) }
    if consume("bookmark") {
      return .bookmark(try listNumber(), stopsReached: try listNumber(), round: try listNumber())
    }
    guard consume("order") else { throw unexpectedTokenError("a word such as entry or order") }
    let isEdited: Bool = consume("edited")
    let isLectureRearranged: Bool = consume("rearranged")
    var ids: [Int] = []
    while !isAtEnd { ids.append(try listNumber()) }
    return .order(ids, isEdited: isEdited, isLectureRearranged: isLectureRearranged)
  }

  private mutating func lineOfEntry() throws(LanguageError) -> PartListLine? {
    if consume("line") { return .line(try listText()) }
    if consume("replaces") { return .replaces(first: try listNumber(), count: try listNumber()) }
    if consume("built-in") { return .builtIn(try listText()) }
    if consume("file") { return .file(try listText()) }
    if consume("verdict") { return .verdict(try listText()) }
    if consume("version") { return .earlierVersion(try stateHash()) }
    if consume("exported") { return .exported(try listText()) }
    if consume("follows") { return .follows(try listNumber()) }
    if consume("comment") { return .comment(try listText()) }
    if consume("note") { return .note(try noteIdentity(), statementIndex: try listNumber()) }
    for authorship in PartListLine.Authorship.allCases where consume(authorship.rawValue) {
      return .authorship(authorship)
    }
    guard consume("entry") else { return nil }
    return .entry(
      try listNumber(), key: try stateHash(), title: try listText(),
      isFromLecture: consume("lecture"))
  }

  private mutating func noteIdentity() throws(LanguageError) -> NoteIdentity {
    NoteIdentity(try listNumber(), at: try stateHash())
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
