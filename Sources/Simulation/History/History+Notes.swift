internal import PBFT

/// Reads and writes the notes of a step.
extension History {
  /// Returns the note attached to a step of the current branch.
  ///
  /// If the user has written notes on several screens of that step, their texts are joined.
  public func note(at step: Int) -> String? {
    let texts: [String] = notes(at: step).map(\.text)
    return texts.isEmpty ? nil : texts.joined(separator: " ")
  }

  /// Returns the notes of a step of the current branch, in the order in which they were written.
  package func notes(at step: Int) -> [Note] {
    let owner: Int = indexOfBranch(storing: step)
    return Array(branches[owner].notes[branches[owner].indicesOfNotes(at: step)])
  }

  /// Returns the note on one screen of a step; nil stands for the note that has no screen.
  package func note(at step: Int, on screen: ShownScreen?) -> Note? {
    notes(at: step).first { $0.isOn(screen) }
  }

  /// Replaces the note on one screen of the current step; an empty text removes it.
  package mutating func setNote(_ text: String, on screen: ShownScreen? = nil) throws(CommandError)
  {
    guard text.utf8.count <= Note.maxTextLength else {
      throw CommandError(
        "a note of \(text.utf8.count) bytes is too long",
        help: "the limit is \(Note.maxTextLength) bytes")
    }
    let owner: Int = indexOfBranch(storing: step)
    let ofStep: Range<Int> = branches[owner].indicesOfNotes(at: step)
    let old: Int? = ofStep.first { branches[owner].notes[$0].isOn(screen) }
    let new: [Note] = text.isEmpty ? [] : [Note(step: step, text: text, on: screen)]
    let replaced: Range<Int> = old.map { $0..<$0 + 1 } ?? ofStep.upperBound..<ofStep.upperBound
    branches[owner].replaceNotes(at: replaced, with: new)
  }

  /// Moves the only note of a step to another screen.
  package mutating func moveNote(at moment: Moment, to screen: ShownScreen?) {
    let owner: Int = indexOfBranch(storing: moment)
    guard let index = branches[owner].indicesOfNotes(at: moment.step).first else { return }
    let moved = Note(step: moment.step, text: branches[owner].notes[index].text, on: screen)
    branches[owner].replaceNotes(at: index..<index + 1, with: [moved])
  }
}

extension Branch {
  fileprivate func indicesOfNotes(at step: Int) -> Range<Int> {
    notes.partitionPoint { $0.step >= step }..<notes.partitionPoint { $0.step > step }
  }

  /// Returns the notes that have left this branch since an earlier state, and the new or changed ones.
  package func changesOfNotes(since earlier: [Note]) -> (removed: [Note], written: [Note]) {
    if earlier == notes { return ([], []) }
    var old: ArraySlice<Note> = earlier[...]
    var new: ArraySlice<Note> = notes[...]
    let commonCount: Int = zip(old, new).prefix { $0 == $1 }.count
    old.removeFirst(commonCount)
    new.removeFirst(commonCount)
    let oldByStep: [Int: [Note]] = Dictionary(grouping: old, by: \.step)
    let removed: [Note] = old.filter { note in
      !notes[indicesOfNotes(at: note.step)].contains { $0.isOn(note.screen) }
    }
    return (removed, new.filter { !oldByStep[$0.step, default: []].contains($0) })
  }
}
