internal import Language
internal import PBFT
internal import Simulation

/// Records the list in a journal, from which `JournalledPartList` restores it.
extension PartList {
  /// Returns the lines that turn an earlier state of the list into this one.
  func journalLines(since earlier: PartList) -> [PartListLine] {
    var lines: [PartListLine] = []
    if allEntries != earlier.allEntries || openLecture != earlier.openLecture {
      let known: [Int: Entry] = Dictionary(
        uniqueKeysWithValues: earlier.entries.map { ($0.id, $0) })
      lines += entries.filter { known[$0.id] != $0 }.flatMap {
        $0.journalLines(since: known[$0.id])
      }
      if let openLecture {
        // The heading is read back as a scenario, which needs a `world` line.
        let heading: [String] =
          openLecture.heading.lines + ["world n=4"] + openLecture.heading.comments.closingLines
        lines.append(.lecture(path: openLecture.path, heading: heading.joined(separator: "\n")))
      }
      lines.append(
        .order(entries.map(\.id), isEdited: isEdited, isLectureRearranged: isLectureRearranged))
    }
    if let bookmark, bookmark != earlier.bookmark {
      let place: LessonPlace = bookmark.inLesson
      lines.append(.bookmark(bookmark.id, stopsReached: place.stopsReached, round: place.round))
    }
    return lines
  }
}

extension PartList.Entry {
  fileprivate func journalLines(since earlier: PartList.Entry?) -> [PartListLine] {
    var lines: [PartListLine] = [
      .entry(id, key: key, title: part.title, isFromLecture: isFromLecture),
      .authorship(authorship),
    ]
    lines += earlierVersions.map(PartListLine.earlierVersion)
    lines += exportPaths.map(PartListLine.exported)
    lines += part.commentsInLecture.map(PartListLine.comment)
    if let followedID { lines.append(.follows(followedID)) }
    if let verdict { lines.append(.verdict(verdict)) }
    if case .file(let path) = part.source { lines.append(.file(path)) }
    if case .builtIn(let name) = part.source { lines.append(.builtIn(name)) }
    return lines + (earlier.flatMap(changedLines) ?? allLines)
  }

  private var allLines: [PartListLine] {
    let scenario: Scenario = part.scenario
    if case .builtIn = part.source, scenario.key == key { return [] }
    let text: [String] =
      part.comments.inserted(intoHeading: scenario.headingLines, body: scenario.lines)
      + part.comments.closingLines
    return text.map(PartListLine.line) + Self.noteLines(of: scenario.lines[...])
  }

  /// Returns nil unless only a few lines have been edited since the journal got the part's text.
  private func changedLines(since earlier: PartList.Entry) -> [PartListLine]? {
    let edits: ArraySlice<PartList.KeptLines> = lineEdits.dropFirst(earlier.lineEdits.count)
    // A built-in lesson without notes is in the journal by its name alone.
    guard earlier.baseVersion == baseVersion, earlier.rewriteCount == rewriteCount,
      !earlier.notes.isEmpty,
      let before = edits.map(\.before).min(), let after = edits.map(\.after).min()
    else { return nil }
    let changed: ArraySlice<Scenario.Line> = part.scenario.lines.dropFirst(before).dropLast(after)
    let replacedCount: Int = earlier.part.scenario.lines.count - before - after
    return [.replaces(first: before, count: replacedCount)]
      + changed.map { .line($0.statement.text) } + Self.noteLines(of: changed)
  }

  private static func noteLines(of lines: ArraySlice<Scenario.Line>) -> [PartListLine] {
    lines.enumerated().compactMap { index, line in
      line.note.map { .note($0, statementIndex: index) }
    }
  }
}
