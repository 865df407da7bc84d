internal import Language
internal import PBFT
internal import Simulation

/// Reads a lecture into the list, without losing a part that the user has made or edited.
extension PartList {
  /// Puts a lecture first, in place of the previous one.
  ///
  /// If it is the open lecture, the parts that the user has moved or deleted stay so.
  package mutating func open(_ lecture: Lecture, at path: String) {
    if path != lecturePath {
      allEntries = entries
      undoStack = []
    }
    guard path == lecturePath, isLectureRearranged else { return read(lecture, at: path) }
    let arranged: [Entry] = allEntries
    for index in allEntries.indices where allEntries[index].isFromLecture {
      allEntries[index].isDeleted = false
    }
    read(lecture, at: path)
    arrange(like: arranged)
  }

  /// Gives the entries their earlier positions; a new part follows the one before it in the file.
  private mutating func arrange(like earlier: [Entry]) {
    let ids = Set(allEntries.map(\.id))
    var position: Int = -1
    let placed: [(position: Int, entry: Entry)] = allEntries.map { entry in
      let same: Int? = earlier.firstIndex { $0.id == entry.id }
      let replaced: Int? = earlier.firstIndex {
        !ids.contains($0.id) && $0.part.title == entry.part.title
      }
      position = same ?? replaced ?? position
      var entry: Entry = entry
      if let same { entry.isDeleted = earlier[same].isDeleted }
      return (position, entry)
    }
    // A lecture cannot open without a part.
    guard placed.contains(where: { $0.entry.isFromLecture && !$0.entry.isDeleted }) else { return }
    allEntries = placed.sorted { $0.position < $1.position }.map(\.entry)
    openLecture?.isRearranged = true
  }

  /// Returns what an entry has become after its lecture was read again.
  ///
  /// That is the nearest part with the same lines, or else with the same title, or else at its position.
  package func counterpart(of id: Int, in earlier: PartList) -> Entry? {
    let old: Entry? = earlier[id: id]
    // The user's version of a part leaves the lecture if the file has changed that part too.
    if let kept = self[id: id], kept.isFromLecture || kept.isFromLecture == old?.isFromLecture {
      return kept
    }
    let position: Int = earlier.index(of: id) ?? 0
    let nearest: [Entry] = entries.filter(\.isFromLecture).enumerated()
      .sorted { abs($0.offset - position) < abs($1.offset - position) }.map(\.element)
    let withSameLines: Entry? = nearest.first { $0.key == old?.key }
    return withSameLines ?? nearest.first { $0.part.title == old?.part.title } ?? nearest.first
  }

  /// Puts the file's parts first, followed by the other parts that the user has made or edited.
  ///
  /// A part that was edited only in the list or only in the file is listed once, as edited. If it
  /// was edited in both places, both versions are listed.
  private mutating func read(_ lecture: Lecture, at path: String) {
    var others: [Entry] = allEntries
    func take(where isMatch: (Entry) -> Bool) -> Entry? {
      others.firstIndex { !$0.isDeleted && isMatch($0) }.map { others.remove(at: $0) }
    }
    let listed: [Entry?] = lecture.parts.map(\.version).map { version in
      take { $0.hasHad(version) }
    }
    var parts: [Entry] = []
    for (part, same) in zip(lecture.parts, listed) {
      var entry: Entry
      if var edited = same, edited.version != part.version, !wasSaved(edited, inFileAt: path) {
        edited.authorship = .unsaved
        entry = edited
      } else {
        let replaced: Entry? = same ?? take { $0.wasEdited(into: part, inFileAt: path) }
        entry = self.entry(for: part, replacing: replaced)
      }
      entry.isFromLecture = true
      let followed: Entry? = parts.last { part.scenario.isFollowUp(of: $0.part.scenario) }
      entry.followedID = followed?.id ?? entry.followedID
      parts.append(entry)
    }
    // If the open lecture no longer has one of its parts, the user has changed that in the file.
    let kept: [Entry] = others.filter { $0.authorship != .read && !wasRead($0, fromFileAt: path) }
    allEntries = parts + kept.map(\.outsideLecture)
    openLecture = OpenLecture(path: path, heading: lecture.heading)
  }

  /// Returns whether the entry is an unedited part of the open lecture, which has this path.
  private func wasRead(_ entry: Entry, fromFileAt path: String) -> Bool {
    path == lecturePath && entry.isFromLecture && entry.authorship != .unsaved
  }

  /// Returns whether the file has had the entry as it is now, so that any difference was made there.
  private func wasSaved(_ entry: Entry, inFileAt path: String) -> Bool {
    entry.exportPaths.contains(path) || wasRead(entry, fromFileAt: path)
  }

  /// Returns the entry for a part of the file, which inherits the identity of the one that it replaces.
  private mutating func entry(for part: Lecture.Part, replacing listed: Entry?) -> Entry {
    var entry = Entry(id: listed?.id ?? takeID(), key: part.scenario.key, part: part)
    let isUsersOwn: Bool = (listed?.authorship ?? .read) != .read
    entry.authorship = isUsersOwn ? .saved : .read
    entry.earlierVersions = listed?.earlierVersions ?? []
    if let listed, listed.version == entry.version { entry.exportPaths = listed.exportPaths }
    return entry
  }
}

extension PartList.Entry {
  /// Returns whether a part of a file is this one's export, which the user has since changed there.
  fileprivate func wasEdited(into other: Lecture.Part, inFileAt path: String) -> Bool {
    guard exportPaths.contains(path) else { return false }
    return other.title == part.title || other.scenario.hasSameFaults(as: part.scenario)
  }

  fileprivate var outsideLecture: Self {
    var copy: Self = self
    copy.isFromLecture = false
    return copy
  }
}
