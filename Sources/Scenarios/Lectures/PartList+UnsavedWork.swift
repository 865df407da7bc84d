internal import Language
internal import PBFT
internal import Simulation

/// Finds the user's work that no file has, apart from a journal.
extension PartList {
  /// Notes that the list has been written to a lecture, in which the user may go on editing it.
  package mutating func recordExport(to path: String) {
    for index in allEntries.indices where !allEntries[index].isDeleted {
      allEntries[index].exportPaths = (allEntries[index].exportPaths + [path]).uniqued()
    }
  }

  /// Notes that a saved session has some of the parts.
  package mutating func recordSave(of saved: [Entry]) {
    // A session does not have the titles that the user gave in the list.
    if !isEdited { savedVersions.formUnion(saved.map(\.version)) }
  }

  /// Notes that a saved session has the whole list.
  package mutating func recordSaveOfList() {
    savedVersions.formUnion(entries.map(\.version))
    savedOrder = entries.map(\.id)
  }

  /// What the user has neither saved nor exported, such as "2 parts"; nil if nothing.
  ///
  /// Questions count only once the user has written a note or edited the list.
  package var unsavedWork: String? {
    guard hasUsersWords else { return nil }
    let partCount: Int = unsavedEntries.count
    var items: [String] = []
    if partCount > 0 { items.append(pluralised(partCount, "part")) }
    if hasUnexportedOrder, savedOrder != entries.map(\.id) {
      items.append("the order of the parts")
    }
    return items.isEmpty ? nil : items.joinedAsList()
  }

  /// The titles of those parts, each followed by its notes.
  package var unsavedWords: [String] {
    unsavedEntries.flatMap { entry in
      [entry.part.title] + entry.notes.compactMap(entry.part.scenario.text).map { "- " + $0 }
    }
  }

  private var unsavedEntries: [Entry] {
    entries.filter { $0.isOwnWork && $0.exportPaths.isEmpty && !savedVersions.contains($0.version) }
  }

  /// Returns whether the open lecture has edits that were never exported, and that later lists lack.
  package func hasUnexportedEdits(missingFrom later: [PartList]) -> Bool {
    if hasUnexportedOrder, !later.contains(where: \.isLectureRearranged) { return true }
    return entries.contains { entry in
      entry.isFromLecture && entry.authorship == .unsaved && entry.exportPaths.isEmpty
        && !later.contains { $0.supersedes(entry) }
    }
  }

  /// Returns whether this list has the edits of another's entry, or the user has deleted that part here.
  private func supersedes(_ entry: Entry) -> Bool {
    let isDeleted: Bool = isLectureRearranged && !entries.contains { $0.key == entry.key }
    return isDeleted || entries.contains { $0.hasHad(entry.version) }
  }

  /// Appends the parts that the user has made in another list.
  package mutating func addOwnWork(of other: PartList) {
    for entry in other.entries where entry.isOwnWork {
      if entries.contains(where: { $0.hasHad(entry.version) }) { continue }
      allEntries.append(entry.copy(withID: takeID()))
    }
  }

  private var hasUnexportedOrder: Bool {
    isLectureRearranged && entries.contains { $0.isFromLecture && $0.exportPaths.isEmpty }
  }
}

extension PartList.Entry {
  /// Whether the user has asked, annotated or renamed the part, and the open lecture's file lacks that.
  fileprivate var isOwnWork: Bool {
    authorship == .unsaved && (verdict != nil || !notes.isEmpty || !earlierVersions.isEmpty)
  }
}
