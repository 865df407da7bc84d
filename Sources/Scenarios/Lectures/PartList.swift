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

/// The parts of the open lecture, and the lessons, questions and recordings since the program started.
package struct PartList: Sendable {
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

  struct OpenLecture: Hashable, Sendable {
    /// The path from which it can be read again.
    let path: String
    let heading: Lecture.Heading
    /// Whether the user has moved or deleted one of its parts.
    var isRearranged: Bool = false
  }

  var allEntries: [Entry] = []
  var openLecture: OpenLecture?
  /// The place in the open lecture that a digression returns to.
  package var bookmark: Place?
  package internal(set) var isEdited: Bool = false
  /// The ID for the next entry or note.
  var nextID: Int = 1
  var undoStack: [Edit] = []
  /// The versions of parts that a saved session has; a journal does not record them.
  var savedVersions: Set<StateHash> = []
  /// The IDs of the entries when the whole list was last saved with a session.
  var savedOrder: [Int] = []

  package init() {}

  package var entries: [Entry] { allEntries.filter { !$0.isDeleted } }
  package var isFull: Bool { entries.count >= LectureFile.maxPartCount }
  package var lectureTitle: String? { openLecture?.heading.title }
  package var lecturePath: String? { openLecture?.path }
  var isLectureRearranged: Bool { openLecture?.isRearranged ?? false }

  package var lecture: Lecture {
    Lecture(heading: openLecture?.heading ?? Lecture.Heading(), parts: entries.map(partToPlay))
  }

  package subscript(id id: Int) -> Entry? { allEntries.first { $0.id == id } }
  package subscript(key key: StateHash) -> Entry? { entries.last { $0.key == key } }

  /// Returns an entry's part; a follow-up also plays its question, if that has left the list.
  package func partToPlay(_ entry: Entry) -> Lecture.Part {
    guard let followedID = entry.followedID, number(of: followedID) == nil else {
      return entry.part
    }
    var whole: Lecture.Part = entry.part
    whole.scenario.playFollowUpFromStart()
    return whole
  }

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

  func index(of id: Int) -> Int? { allEntries.firstIndex { $0.id == id } }

  mutating func takeID() -> Int {
    nextID += 1
    return nextID - 1
  }

  // MARK: Adding

  /// Lists a lesson, and returns its ID unless the list is full.
  ///
  /// A lesson whose file has changed replaces its entry, unless the user has edited that.
  package mutating func add(lesson part: Lecture.Part) -> Int? {
    let version: StateHash = part.version
    if let same = entries.first(where: { $0.hasHad(version) }) { return same.id }
    let outdated: Entry? = entries.first {
      let isUnchangedLesson = !$0.isFromLecture && $0.earlierVersions.isEmpty
      return isUnchangedLesson && part.source != nil && $0.part.source == part.source
    }
    guard let outdated, let index = index(of: outdated.id) else {
      return add(part, key: part.scenario.key)
    }
    allEntries[index] = Entry(id: outdated.id, key: part.scenario.key, part: part)
    return outdated.id
  }

  /// Lists a question or a recording, unless the list is full.
  ///
  /// If it takes the place of an entry, that keeps any title that it did not get as a recording.
  package mutating func list(
    _ newScenario: Scenario, key: StateHash, verdict: String?, replacing id: Int?
  ) {
    var scenario: Scenario = newScenario
    // A part with notes must stay as it was recorded, whatever becomes of the other parts.
    let hasNotes: Bool = !scenario.noteIdentities.isEmpty
    let followed: Entry? = allEntries.last {
      !hasNotes && scenario.isFollowUp(of: $0.part.scenario)
    }
    if followed == nil, !hasNotes { scenario.playFollowUpFromStart() }
    guard let id = id ?? add(Lecture.Part(scenario), key: key), let index = index(of: id) else {
      return
    }
    let old: Lecture.Part = allEntries[index].part
    if old.title != old.scenario.titleFromFaults { scenario.title = old.title }
    allEntries[index].editScenario { $0 = scenario }
    allEntries[index].isDeleted = false
    allEntries[index].key = key
    allEntries[index].verdict = hasNotes ? nil : verdict
    allEntries[index].followedID = followed?.id
  }

  /// Lists a part, and returns its ID unless the list is full.
  package mutating func add(_ part: Lecture.Part, key: StateHash) -> Int? {
    guard !isFull else { return nil }
    let entry = Entry(id: takeID(), key: key, part: part)
    allEntries.append(entry)
    return entry.id
  }

  package mutating func editScenario(of id: Int, _ edit: (inout Scenario) -> Void) {
    if let index = index(of: id) { allEntries[index].editScenario(edit) }
  }
}
