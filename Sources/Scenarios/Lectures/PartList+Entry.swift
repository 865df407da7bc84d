package import Language
internal import PBFT
package import Simulation

extension PartList {
  /// A part in the list.
  ///
  /// It keeps its ID through all edits, and when a lecture that has an export of it is opened.
  package struct Entry: Hashable, Sendable {
    package let id: Int
    /// Finds the entry of a question that is asked again, whatever its title and notes.
    package internal(set) var key: StateHash
    package private(set) var part: Lecture.Part
    /// What the screen said of a question's outcome, which a replay must repeat.
    package internal(set) var verdict: String?
    package internal(set) var isFromLecture: Bool = false
    /// A deleted entry keeps its position, so that its part still has neighbours while it plays.
    var isDeleted: Bool = false
    var authorship: PartListLine.Authorship = .unsaved
    /// The entry whose question this one continues.
    var followedID: Int?
    /// The user's notes in the part, in the order of its lines.
    package private(set) var notes: [NoteIdentity] = []
    /// Whether the part is work in free play that has no `outcome` line.
    package private(set) var isRecording: Bool = false
    /// The part's version before `lineEdits`.
    private(set) var baseVersion: StateHash
    /// How often the part was edited as a whole, which empties `lineEdits`.
    private(set) var rewriteCount: Int = 0
    /// For each edit of only a few lines, how many lines before and after it have stayed.
    private(set) var lineEdits: [KeptLines] = []
    /// The part's version before each edit, by which an older export of it is recognised.
    var earlierVersions: [StateHash] = []
    /// The files to which the part has been exported since it was last edited or moved.
    var exportPaths: [String] = []

    init(id: Int, key: StateHash, part: Lecture.Part) {
      self.id = id
      self.key = key
      self.part = part
      baseVersion = part.version
      summariseNotes()
    }

    /// Hashing takes time, so it waits until an edit of a few lines is compared with a file.
    var version: StateHash { lineEdits.isEmpty ? baseVersion : part.version }

    /// Returns a copy for another list, which has other IDs and another lecture.
    func copy(withID id: Int) -> Entry {
      var copy = Entry(id: id, key: key, part: part)
      copy.verdict = verdict
      copy.earlierVersions = earlierVersions
      copy.exportPaths = exportPaths
      return copy
    }

    func hasHad(_ other: StateHash) -> Bool { other == version || earlierVersions.contains(other) }

    mutating func editScenario(_ edit: (inout Scenario) -> Void) {
      let before: StateHash = version
      edit(&part.scenario)
      baseVersion = part.version
      rewriteCount += 1
      lineEdits = []
      summariseNotes()
      if baseVersion != before { markAsEdited(from: before) }
    }

    /// Changes a few lines, in a time that hardly depends on the length of the part.
    ///
    /// The version before the edit is remembered on request, or if a lecture's file has it.
    mutating func apply(_ edit: LineEdit, remembersVersion: Bool) {
      let isInFile: Bool = authorship != .unsaved || !exportPaths.isEmpty
      markAsEdited(from: remembersVersion || isInFile ? version : nil)
      let isAppended: Bool = part.scenario.lines[edit.range.lowerBound...].allSatisfy {
        $0.note == nil
      }
      lineEdits.append(
        KeptLines(
          before: edit.range.lowerBound, after: part.scenario.lines.count - edit.range.upperBound))
      edit.apply(to: &part.scenario)
      notes =
        isAppended ? notes + edit.lines.compactMap(\.note).uniqued() : part.scenario.noteIdentities
      if edit.lines.contains(where: { $0.note == nil && $0.statement.isLessonStop }) {
        isRecording = false
      }
    }

    /// Gives a recording that has grown the title for its faults.
    mutating func nameAfterFaults() { part.scenario.title = part.scenario.titleFromFaults }

    private mutating func markAsEdited(from before: StateHash?) {
      authorship = .unsaved
      exportPaths = []
      if let before, !earlierVersions.contains(before) { earlierVersions.append(before) }
    }

    private mutating func summariseNotes() {
      notes = part.scenario.noteIdentities
      isRecording =
        !notes.isEmpty && part.scenario.stopsAtNotes
        && !part.scenario.lines.contains(where: \.statement.isAnswer)
    }
  }

  /// The numbers of lines at the start and at the end of a part that an edit has not changed.
  struct KeptLines: Hashable, Sendable {
    let before: Int
    let after: Int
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
}
