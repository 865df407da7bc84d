package import Language
package import Simulation

/// What a session file records beside the history.
package struct SessionContext: Sendable {
  package var screen: ShownScreen?
  package var parts: PartList
  package var shownEntry: PartList.ShownEntry?
  /// The notes that the user has written in this session, the latest last.
  package var writtenNotes: [WrittenNotes.Record]
  package var savedFile: Session.SavedFile?

  package init(
    screen: ShownScreen? = nil, parts: PartList = PartList(),
    shownEntry: PartList.ShownEntry? = nil, writtenNotes: [WrittenNotes.Record] = []
  ) {
    self.screen = screen
    self.parts = parts
    self.shownEntry = shownEntry
    self.writtenNotes = writtenNotes
  }

  /// Returns the lines that record the changes since an earlier context.
  package func entries(since earlier: SessionContext) -> [Session.Entry] {
    var entries: [Session.Entry] = parts.journalLines(since: earlier.parts).map { .partList($0) }
    if let shownEntry, shownEntry != earlier.shownEntry {
      entries.append(.partList(.shown(shownEntry.id, continues: shownEntry.continues)))
    }
    entries += writtenNotes.dropFirst(earlier.writtenNotes.count).map {
      .partList(.wrote($0.identity, on: $0.screen))
    }
    if let savedFile, savedFile != earlier.savedFile { entries.append(.saved(savedFile)) }
    if let screen, screen != earlier.screen { entries.append(.screen(screen)) }
    return entries
  }
}
