package import Language
internal import PBFT
internal import Simulation

/// Records the list in a journal, and restores it from there.
extension PartList {
  /// Returns the lines that turn an earlier state of the list into this one.
  func journalLines(since earlier: PartList) -> [PartListLine] {
    var lines: [PartListLine] = []
    if allEntries != earlier.allEntries {
      let known: [Int: Entry] = Dictionary(
        uniqueKeysWithValues: earlier.entries.map { ($0.id, $0) })
      lines += entries.filter { known[$0.id] != $0 }.flatMap(\.journalLines)
      if let lecturePath {
        let heading: Scenario = Scenario(title: lectureTitle, metadata: metadata, lines: [])
        lines.append(.lecture(path: lecturePath, heading: heading.text))
      }
      lines.append(.order(entries.map(\.id), isEdited: isEdited))
    }
    if let bookmark, bookmark != earlier.bookmark {
      let place: LessonPlace = bookmark.inLesson
      lines.append(.bookmark(bookmark.id, stopsReached: place.stopsReached, round: place.round))
    }
    return lines
  }
}

extension PartList.Entry {
  fileprivate var journalLines: [PartListLine] {
    var lines: [PartListLine] = [
      .entry(id, key: key, title: part.title, isFromLecture: isFromLecture)
    ]
    if let verdict { lines.append(.verdict(verdict)) }
    if case .file(let path) = part.source { lines.append(.file(path)) }
    if case .builtIn(let name) = part.source {
      lines.append(.builtIn(name))
      let hasNoNotes: Bool = part.scenario.key == key
      if hasNoNotes { return lines }
    }
    return lines + TextLines(part.scenario.text).map(PartListLine.line)
  }
}

/// The list as a journal has recorded it.
package struct JournalledPartList: Sendable {
  private struct Definition {
    var entry: PartList.Entry
    var text: String = ""
  }

  package private(set) var list: PartList = PartList()
  package private(set) var shownEntry: PartList.ShownEntry?
  /// A warning for each entry that cannot be read.
  package private(set) var warnings: [String] = []

  /// Returns nil if the session has no list; `builtInText` returns the lesson with a name.
  package init?(_ session: Session, builtInText: (String) -> String?) {
    var definitions: [Int: Definition] = [:]
    // A definition counts from the next `order` line on, because a write may have been cut off.
    var pending: [Int: Definition] = [:]
    var id: Int = 0
    var order: [Int]?
    for case .partList(let line) in session.lines.lazy.map(\.entry) {
      switch line {
      case .entry(let newID, let key, let title, let isFromLecture):
        id = newID
        list.nextID = max(list.nextID, id + 1)
        let part: Lecture.Part = Lecture.Part(Scenario(title: title, lines: []))
        pending[id] = Definition(
          entry: PartList.Entry(id: id, key: key, part: part, isFromLecture: isFromLecture))
      case .builtIn(let name): pending[id]?.entry.part.source = .builtIn(name: name)
      case .file(let path): pending[id]?.entry.part.source = .file(path: path)
      case .verdict(let text): pending[id]?.entry.verdict = text
      case .line(let text): pending[id]?.text += text + "\n"
      case .order(let ids, let isEdited):
        definitions.merge(pending) { $1 }
        pending = [:]
        order = ids.uniqued()
        list.isEdited = isEdited
      case .lecture(let path, let text):
        let heading: Scenario? = try? Scenario(parsing: text)
        list.lecturePath = path
        list.lectureTitle = heading?.title
        list.metadata = heading?.metadata ?? Scenario.Metadata()
      case .shown(let id, let continues): shownEntry = PartList.ShownEntry(id, continues: continues)
      case .bookmark(let id, let stops, let round):
        list.bookmark = PartList.Place(id, at: LessonPlace(stopsReached: stops, round: round))
      }
    }
    guard let order else { return nil }
    for definition in order.prefix(LectureFile.maxPartCount).compactMap({ definitions[$0] }) {
      add(definition, builtInText)
    }
  }

  private mutating func add(_ definition: Definition, _ builtInText: (String) -> String?) {
    var entry: PartList.Entry = definition.entry
    var text: String = definition.text
    if text.isEmpty, case .builtIn(let name) = entry.part.source { text = builtInText(name) ?? "" }
    do throws(LanguageError) {
      entry.part.scenario = try Scenario(parsing: text)
      entry.part.scenario.title = definition.entry.part.title
      list.allEntries.append(entry)
    } catch {
      warnings.append("the part \(quoted(entry.part.title)) is left out: \(error.message)")
    }
  }
}
