package import Language

/// What a session file records beside the history.
package struct SessionContext: Sendable {
  package var screen: SavedScreen?
  package var parts: PartList
  package var shownEntry: PartList.ShownEntry?

  package init(
    screen: SavedScreen? = nil, parts: PartList = PartList(), shownEntry: PartList.ShownEntry? = nil
  ) {
    self.screen = screen
    self.parts = parts
    self.shownEntry = shownEntry
  }

  /// Returns the lines that record the changes since an earlier context.
  package func entries(since earlier: SessionContext) -> [Session.Entry] {
    var entries: [Session.Entry] = parts.journalLines(since: earlier.parts).map { .partList($0) }
    if let shownEntry, shownEntry != earlier.shownEntry {
      entries.append(.partList(.shown(shownEntry.id, continues: shownEntry.continues)))
    }
    if let screen, screen != earlier.screen { entries.append(.screen(screen)) }
    return entries
  }
}
