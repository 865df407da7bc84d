package import Language
internal import PBFT
internal import Simulation

/// The list of parts as a journal has recorded it.
package struct JournalledPartList: Sendable {
  /// What the lines from one `entry` line on say.
  private struct Definition {
    let id: Int
    let key: StateHash
    let title: String
    let isFromLecture: Bool
    var source: Lecture.Part.Source?
    var verdict: String?
    /// Format 4 does not record it.
    var authorship: PartListLine.Authorship?
    var earlierVersions: [StateHash] = []
    var exportPaths: [String] = []
    var followedID: Int?
    var comments: [String] = []
    /// The part's whole text, followed by those that replace some of its lines.
    var texts: [Text] = [Text()]
  }

  /// Lines of a scenario, and the notes from which they were made, by the index of a statement.
  private struct Text {
    /// The statements in whose place the lines stand; nil if they are the whole scenario.
    var replaced: Range<Int>?
    var lines: String = ""
    var notes: [Int: NoteIdentity] = [:]

    func scenario(after heading: String = "") throws(LanguageError) -> Scenario {
      var scenario: Scenario = try Scenario(parsing: heading + lines)
      for index in scenario.lines.indices { scenario.lines[index].note = notes[index] }
      return scenario
    }
  }

  package private(set) var list: PartList = PartList()
  package private(set) var shownEntry: PartList.ShownEntry?
  package private(set) var writtenNotes: [WrittenNotes.Record] = []
  /// Whether the journal began in format 4, in which notes have no identities.
  package let hasNotesWithoutIdentity: Bool
  /// Whether it ends in a format before 6, in which a note could be in no part.
  package let predatesRecordings: Bool
  /// Those notes, whose steps are not known.
  package private(set) var notesWithoutPart: [ListedNote] = []
  /// Whether it ends in format 7 or later, in which `writtenNotes` have their screens.
  package let hasScreensOfNotes: Bool
  /// A warning for each entry that cannot be read.
  package private(set) var warnings: [String] = []

  private var definitions: [Int: Definition] = [:]
  // A change counts from the next `order` line on, because a write may have been cut off.
  private var pendingDefinitions: [Definition] = []
  private var pendingNotes: [ListedNote] = []
  private var order: [Int]?

  /// Returns nil if the session has no list; `builtInText` returns the lesson with a name.
  package init?(
    _ session: Session, readingPathsWith expand: (String) -> String,
    builtInText: (String) -> String?
  ) {
    hasNotesWithoutIdentity = session.header.formatVersion < 5
    predatesRecordings = session.lastHeader.formatVersion < 6
    hasScreensOfNotes = session.lastHeader.formatVersion >= 7
    for case .partList(let line) in session.lines.lazy.map(\.entry) {
      read(line.mappingPath(expand))
    }
    guard let order else { return nil }
    for definition in order.compactMap({ definitions[$0] }) { add(definition, builtInText) }
  }

  private mutating func read(_ line: PartListLine) {
    if let id = line.mentionedID, id < .max { list.nextID = max(list.nextID, id + 1) }
    switch line {
    case .entry(let id, let key, let title, let isFromLecture):
      pendingDefinitions.append(
        Definition(id: id, key: key, title: title, isFromLecture: isFromLecture))
    case .builtIn(let name): define { $0.source = .builtIn(name: name) }
    case .file(let path): define { $0.source = .file(path: path) }
    case .verdict(let text): define { $0.verdict = text }
    case .authorship(let authorship): define { $0.authorship = authorship }
    case .earlierVersion(let version): define { $0.earlierVersions.append(version) }
    case .exported(let path): define { $0.exportPaths.append(path) }
    case .follows(let id): define { $0.followedID = id }
    case .comment(let text): define { $0.comments.append(text) }
    case .replaces(let first, let count): define { $0.texts[0].replaced = first..<first + count }
    case .line(let text): define { $0.texts[0].lines += text + "\n" }
    case .note(let note, let index): define { $0.texts[0].notes[index] = note }
    case .unassignedNote(let note, let text):
      pendingNotes.append(ListedNote(note, Note(step: 0, text: text)))
    case .order(let ids, let isEdited, let isLectureRearranged):
      applyPendingChanges()
      order = ids.uniqued()
      list.isEdited = isEdited
      list.openLecture?.isRearranged = isLectureRearranged
    case .lecture(let path, let text):
      let scenario: Scenario? = try? Scenario(parsing: text)
      let heading = Lecture.Heading(
        title: scenario?.title ?? Lecture.defaultTitle,
        metadata: scenario?.metadata ?? Scenario.Metadata(), comments: Comments(in: text))
      list.openLecture = PartList.OpenLecture(path: path, heading: heading)
    case .shown(let id, let continues): shownEntry = PartList.ShownEntry(id, continues: continues)
    case .wrote(let note, let screen): writtenNotes.append(WrittenNotes.Record(note, on: screen))
    case .bookmark(let id, let stops, let round):
      list.bookmark = PartList.Place(id, at: LessonPlace(stopsReached: stops, round: round))
    }
  }

  private mutating func define(_ change: (inout Definition) -> Void) {
    if let last = pendingDefinitions.indices.last { change(&pendingDefinitions[last]) }
  }

  private mutating func applyPendingChanges() {
    for var definition in pendingDefinitions {
      if definition.texts[0].replaced != nil {
        var texts: [Text] = definitions.removeValue(forKey: definition.id)?.texts ?? [Text()]
        texts.append(definition.texts[0])
        definition.texts = texts
      }
      definitions[definition.id] = definition
    }
    for note in pendingNotes {
      notesWithoutPart.removeAll { $0.identity == note.identity }
      if !note.text.isEmpty { notesWithoutPart.append(note) }
    }
    pendingDefinitions = []
    pendingNotes = []
  }

  private mutating func add(_ definition: Definition, _ builtInText: (String) -> String?) {
    var whole: Text = definition.texts[0]
    if whole.lines.isEmpty, case .builtIn(let name) = definition.source {
      whole.lines = builtInText(name) ?? ""
    }
    var scenario: Scenario
    do throws(LanguageError) {
      scenario = try whole.scenario()
      for text in definition.texts.dropFirst() { try Self.replaceLines(of: &scenario, by: text) }
    } catch {
      return warnings.append("the part \(quoted(definition.title)) is left out: \(error.message)")
    }
    scenario.title = definition.title
    var part = Lecture.Part(
      scenario, source: definition.source, comments: Comments(in: whole.lines))
    part.commentsInLecture = definition.comments

    var entry = PartList.Entry(id: definition.id, key: definition.key, part: part)
    entry.isFromLecture = definition.isFromLecture
    entry.verdict = definition.verdict
    entry.earlierVersions = definition.earlierVersions
    entry.exportPaths = definition.exportPaths
    entry.followedID = definition.followedID
    entry.authorship = definition.authorship ?? authorshipInFormat4(of: entry)
    list.allEntries.append(entry)
  }

  private static func replaceLines(of scenario: inout Scenario, by text: Text) throws(LanguageError)
  {
    guard let range = text.replaced, range.upperBound <= scenario.lines.count else {
      throw LanguageError(line: 1, column: 1, problem: "`list replaces` names lines that it lacks")
    }
    let new: Scenario = try text.scenario(after: "world \(scenario.configuration.text)\n")
    LineEdit(replacing: range, with: new.lines).apply(to: &scenario)
  }

  /// Format 4 says only that some part was edited, so any part may have been renamed then.
  private func authorshipInFormat4(of entry: PartList.Entry) -> PartListLine.Authorship {
    let hasNotes: Bool = entry.part.scenario.key != entry.key
    return entry.isFromLecture && !hasNotes && !list.isEdited ? .read : .unsaved
  }
}

extension PartListLine {
  /// The ID of an entry or a note, which must not be given out again.
  fileprivate var mentionedID: Int? {
    switch self {
    case .entry(let id, _, _, _), .follows(let id), .shown(let id, _), .bookmark(let id, _, _): id
    case .note(let note, _), .unassignedNote(let note, _), .wrote(let note, _): note.id
    default: nil
    }
  }
}
