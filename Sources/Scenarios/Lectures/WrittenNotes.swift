package import Language
package import Simulation

/// Ties the notes in a session's history to the lines that were made from them in the list of parts.
package struct WrittenNotes: Sendable {
  /// What a journal keeps of a note, in order to find it again in its replay.
  package struct Record: Hashable, Sendable {
    package let identity: NoteIdentity
    package fileprivate(set) var screen: ShownScreen?

    package init(_ identity: NoteIdentity, on screen: ShownScreen?) {
      self.identity = identity
      self.screen = screen?.withoutRoute
    }
  }

  /// A screen of a step.
  private struct Place: Hashable, Sendable {
    let position: HistoryPosition
    let screen: ShownScreen?

    init(of note: Note, in history: History) {
      position = history.storedPosition(ofStep: note.step)
      screen = note.screen?.withoutRoute
    }
  }

  /// The notes that the user has written in this session, the latest last.
  package private(set) var records: [Record] = []
  private var identities: [Place: NoteIdentity] = [:]
  private var places: [NoteIdentity: Place] = [:]
  /// The notes that were written on an outcome.
  package private(set) var onOutcomes: [NoteIdentity] = []

  package init() {}

  /// Ties a journal's records to the notes of its history.
  ///
  /// Before format 7, a step has one note, and its record has no screen.
  package init(_ records: [Record], in history: History, haveScreens: Bool = true) {
    self.records = records
    let indices: [StateHash: [Int]] = Dictionary(grouping: records.indices) {
      records[$0].identity.position
    }
    var copy: History = history
    for (index, branch) in history.branches.enumerated() where !branch.notes.isEmpty {
      copy.go(to: index, step: branch.forkStep)
      for note in branch.notes {
        let match: Int? = indices[copy.position(ofStep: note.step)]?.last {
          !haveScreens || note.isOn(records[$0].screen)
        }
        guard let match else { continue }
        self.records[match].screen = note.screen?.withoutRoute
        tie(records[match].identity, to: note, in: copy)
      }
    }
  }

  package func contains(_ identity: NoteIdentity) -> Bool { places[identity] != nil }

  /// Returns the identity of the latest note on the same screen, even if that was removed since.
  package func identity(of note: Note, in history: History) -> NoteIdentity? {
    identities[Place(of: note, in: history)]
  }

  /// Returns nil unless the note is on the current branch.
  package func note(_ identity: NoteIdentity, in history: History) -> ListedNote? {
    guard let place = places[identity], history.isOnCurrentBranch(place.position) else {
      return nil
    }
    return history.note(at: place.position.step, on: place.screen).map { ListedNote(identity, $0) }
  }

  /// Adds a note of the current branch.
  package mutating func add(_ identity: NoteIdentity, of note: Note, in history: History) {
    records.append(Record(identity, on: note.screen))
    tie(identity, to: note, in: history)
  }

  /// Lets the note of a part that was listed earlier stand for a copy of it.
  package mutating func replace(_ copy: NoteIdentity, with original: NoteIdentity) {
    guard let place = places.removeValue(forKey: copy) else { return }
    records.append(Record(original, on: place.screen))
    identities[place] = original
    places[original] = place
    if onOutcomes.contains(copy) { onOutcomes.append(original) }
  }

  private mutating func tie(_ identity: NoteIdentity, to note: Note, in history: History) {
    let place = Place(of: note, in: history)
    if let earlier = identities.updateValue(identity, forKey: place) { places[earlier] = nil }
    places[identity] = place
    if note.screen?.details[.outcome] != nil { onOutcomes.append(identity) }
  }
}
