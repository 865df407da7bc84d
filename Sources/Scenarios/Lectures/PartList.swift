package import Language
package import Simulation

/// A stop of a lesson, or a round of the answer that the stop plays.
package struct LessonPlace: Hashable, Sendable {
  /// The number of the stop, from 1; it is 0 before the first.
  package var stopsReached: Int
  package var round: Int

  package static let start: LessonPlace = LessonPlace(stopsReached: 0)
  package static let end: LessonPlace = LessonPlace(stopsReached: .max, round: .max)

  package init(stopsReached: Int, round: Int = 0) {
    self.stopsReached = stopsReached
    self.round = round
  }
}

/// The parts of the open lecture, and the lessons and questions since the program started.
package struct PartList: Sendable {
  package struct Entry: Hashable, Sendable {
    package let id: Int
    /// Identifies the lesson or question, whatever its title and notes.
    package internal(set) var key: StateHash
    package internal(set) var part: Lecture.Part
    /// What the screen said of a question's outcome, which a replay must repeat.
    package internal(set) var verdict: String?
    package internal(set) var isFromLecture: Bool = false
    /// A deleted entry keeps its position, so that its part still has neighbours while it plays.
    var isDeleted: Bool = false
  }

  package struct Place: Hashable, Sendable {
    package let id: Int
    package let inLesson: LessonPlace

    package init(_ id: Int, at inLesson: LessonPlace) {
      self.id = id
      self.inLesson = inLesson
    }
  }

  /// The entry that a session shows.
  package struct ShownEntry: Hashable, Sendable {
    package let id: Int
    /// Whether it was opened from the list, so that the keys go on to its neighbours.
    package let continues: Bool

    package init(_ id: Int, continues: Bool) {
      self.id = id
      self.continues = continues
    }
  }

  var allEntries: [Entry] = []
  /// The title of the open lecture, and the path from which it can be read again.
  package internal(set) var lectureTitle: String?
  package internal(set) var lecturePath: String?
  /// The place in the open lecture that a digression returns to.
  package var bookmark: Place?
  package internal(set) var isEdited: Bool = false
  var nextID: Int = 1
  /// The entries as they were before each edit, with their indices in `allEntries`.
  private var undoStack: [(index: Int, entry: Entry)] = []
  var metadata: Scenario.Metadata = Scenario.Metadata()

  package init() {}

  package var entries: [Entry] { allEntries.filter { !$0.isDeleted } }
  package var isFull: Bool { entries.count >= LectureFile.maxPartCount }

  package var lecture: Lecture {
    Lecture(
      title: lectureTitle ?? Lecture.defaultTitle, metadata: metadata, parts: entries.map(\.part))
  }

  package subscript(id id: Int) -> Entry? { allEntries.first { $0.id == id } }
  package subscript(key key: StateHash) -> Entry? { entries.first { $0.key == key } }

  /// Returns an entry's number, from 1; nil if it is deleted.
  package func number(of id: Int) -> Int? { entries.firstIndex { $0.id == id }.map { $0 + 1 } }

  /// Returns the number of the last entry that Space leads to from the entry with this number.
  package func lastNumber(from number: Int) -> Int {
    let endOfLecture: Int = (entries.lastIndex(where: \.isFromLecture) ?? -1) + 1
    return number <= endOfLecture ? endOfLecture : entries.count
  }

  /// Returns the next (1) or previous (-1) entry; a lecture ends before the digressions after it.
  package func neighbour(_ direction: Int, of id: Int) -> Entry? {
    guard let index = index(of: id) else { return nil }
    guard direction > 0 else { return allEntries[..<index].last { !$0.isDeleted } }
    let later: LazyFilterSequence<ArraySlice<Entry>> = allEntries[(index + 1)...].lazy.filter {
      !$0.isDeleted
    }
    let endsLecture: Bool =
      allEntries[index].isFromLecture && !later.contains(where: \.isFromLecture)
    return endsLecture ? nil : later.first
  }

  /// Returns what an entry has become after its lecture was edited and read again.
  ///
  /// That is the nearest part with the same lines, or else with the same title, or else at its position.
  package func counterpart(of id: Int, in earlier: PartList) -> Entry {
    if let kept = self[id: id] { return kept }
    let position: Int = earlier.index(of: id) ?? 0
    let old: Entry? = earlier[id: id]
    let nearest: [Entry] = entries.filter(\.isFromLecture).enumerated()
      .sorted { abs($0.offset - position) < abs($1.offset - position) }.map(\.element)
    return nearest.first { $0.key == old?.key } ?? nearest.first {
      $0.part.title == old?.part.title
    } ?? nearest[0]
  }

  private func index(of id: Int) -> Int? { allEntries.firstIndex { $0.id == id } }

  // MARK: Adding

  /// Puts a lecture first, in place of the previous one and of the entries that it was exported from.
  package mutating func open(_ lecture: Lecture, at path: String) {
    let runs: Set<Scenario> = Set(lecture.parts.map(\.scenario.runAlone))
    let others: [Entry] = entries.filter {
      !$0.isFromLecture && !runs.contains($0.part.scenario.runAlone)
    }
    allEntries = lecture.parts.enumerated().map {
      Entry(id: nextID + $0, key: $1.scenario.key, part: $1, isFromLecture: true)
    }
    allEntries += others.prefix(LectureFile.maxPartCount - allEntries.count)
    nextID += lecture.parts.count
    lectureTitle = lecture.title
    lecturePath = path
    metadata = lecture.metadata
    undoStack = []
  }

  /// Lists a lesson once, in its latest version, and returns its ID unless the list is full.
  package mutating func add(lesson part: Lecture.Part) -> Int? {
    let key: StateHash = part.scenario.key
    if let same = self[key: key] { return same.id }
    guard let source = part.source,
      let index = allEntries.firstIndex(where: { !$0.isDeleted && $0.part.source == source })
    else { return add(part, key: key, verdict: nil) }
    allEntries[index].key = key
    allEntries[index].part = part
    return allEntries[index].id
  }

  @discardableResult
  package mutating func add(_ part: Lecture.Part, key: StateHash, verdict: String?) -> Int? {
    guard !isFull else { return nil }
    allEntries.append(Entry(id: nextID, key: key, part: part, verdict: verdict))
    nextID += 1
    return nextID - 1
  }

  package mutating func editScenario(of id: Int, _ edit: (inout Scenario) -> Void) {
    if let index = index(of: id) { edit(&allEntries[index].part.scenario) }
  }

  // MARK: Edits that can be undone

  package mutating func rename(_ id: Int, to title: String) {
    if let index = beginEdit(of: id) { allEntries[index].part.scenario.title = title }
  }

  package mutating func delete(_ id: Int) {
    if let index = beginEdit(of: id) { allEntries[index].isDeleted = true }
  }

  package mutating func move(_ id: Int, toPositionOf otherID: Int) {
    guard let target = index(of: otherID), let index = beginEdit(of: id) else { return }
    allEntries.insert(allEntries.remove(at: index), at: target)
  }

  /// Reverses the latest edit, and returns the ID of its entry.
  package mutating func undo() -> Int? {
    guard let earlier = undoStack.popLast(), let index = index(of: earlier.entry.id) else {
      return nil
    }
    var entry: Entry = allEntries.remove(at: index)
    entry.isDeleted = false
    entry.part.scenario.title = earlier.entry.part.scenario.title
    allEntries.insert(entry, at: earlier.index)
    return entry.id
  }

  private mutating func beginEdit(of id: Int) -> Int? {
    guard let index = index(of: id) else { return nil }
    undoStack.append((index, allEntries[index]))
    isEdited = true
    return index
  }
}

extension Scenario {
  /// A hash of the cluster and the lines, without the title.
  package var key: StateHash {
    var checksum: TextChecksum = TextChecksum()
    checksum.add(configuration.text)
    for line in lines { checksum.add(line.statement.text) }
    return checksum.finishBlock()
  }

  /// The cluster and its commands, without any text.
  fileprivate var runAlone: Scenario {
    let shorter: Scenario = withoutShortWaits
    let commands: [Int] = shorter.lines.indices.filter(shorter.isCommand)
    return Scenario(
      configuration: configuration, statements: commands.map { shorter.lines[$0].statement })
  }
}
