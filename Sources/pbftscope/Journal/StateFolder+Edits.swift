internal import Language
internal import Platform
internal import Scenarios

/// Finds the edits of a lecture in the journals.
extension StateFolder {
  /// Reading a list takes time, so edits from before this many runs of the program are not offered.
  private static let maxRunsWithEdits: Int = 10

  /// Returns the newest journal with edits of a lecture that were never exported, and its list.
  ///
  /// Edits do not count if `openList` or a newer journal has them, or has changed them further.
  func unexportedEdits(ofLectureAt path: String, missingFrom openList: PartList)
    -> (journal: Entry, list: PartList)?
  {
    var newerLists: [PartList] = [openList]
    // The list goes from session to session, so the newest journal of each run is enough.
    var runs: Set<Substring> = []
    for journal in journals
    where !runs.contains(journal.processID) && runs.count < Self.maxRunsWithEdits {
      guard let text = JournalText(at: journal.path), text.editsList,
        text.namesLecture(at: pathFromHome(path)) || text.namesLecture(at: path),
        let session = try? Scenario(parsing: readText(journal.path).text).session,
        let list = JournalledPartList(session)?.list, list.lecturePath == path
      else { continue }
      if list.hasUnexportedEdits(missingFrom: newerLists) { return (journal, list) }
      newerLists.append(list)
      runs.insert(journal.processID)
    }
    return nil
  }
}

extension StateFolder.Entry {
  /// It follows the date and the time in the file's name.
  fileprivate var processID: Substring {
    path.split(separator: "/").last?.split(whereSeparator: "-.".contains)[4] ?? ""
  }

  func isOlder(thanFileAt path: String) -> Bool {
    var status: stat = stat()
    guard stat(path, &status) == 0 else { return false }
    let other: timespec = status.modificationTime
    return (modificationTime.tv_sec, modificationTime.tv_nsec) < (other.tv_sec, other.tv_nsec)
  }
}
