internal import Language
internal import PBFT
internal import Platform
internal import Scenarios
internal import Simulation

/// The files that the `save` command may overwrite.
///
/// These are the files that this session was saved to, and the file that it was loaded from if
/// overwriting would lose nothing. A file no longer qualifies once another program changes it.
struct SavedFiles {
  /// What the program knows of a file's contents.
  struct Contents {
    /// All that the file has, or more; nil if that is not known.
    var work: SessionWork?
    /// The list of parts, if the file has that too, as a journal does.
    var list: PartList?

    /// Returns whether a session and its list have all this work and all these words.
    func isPart(of history: History, _ parts: PartList) -> Bool {
      guard let work, work.isPart(of: history) else { return false }
      return list.map { $0.words.isSubset(of: parts.words) } ?? true
    }
  }

  /// A file's state at one time.
  struct FileVersion: Equatable {
    let inode, size, seconds, nanoseconds: Int

    init?(of path: String) {
      var status = stat()
      guard stat(path, &status) == 0 else { return nil }
      inode = Int(truncatingIfNeeded: status.st_ino)
      size = Int(status.st_size)
      seconds = Int(status.modificationTime.tv_sec)
      nanoseconds = Int(status.modificationTime.tv_nsec)
    }
  }

  private var files: [String: (version: FileVersion?, contents: Contents)] = [:]
  /// The file that was saved or loaded last, as the journal records it.
  private(set) var latest: Session.SavedFile?

  init() {}

  /// Has the file from which a session was loaded, unless saving to it would lose something.
  ///
  /// `version` is from before the file was read, so that a change since then is not overwritten.
  init(loading run: SessionFile.LoadedRun, from path: String, _ version: FileVersion?) {
    guard run.isSafeToOverwrite, let text = Self.text(of: path) else { return }
    record(path, text: text, Contents(work: SessionWork(run.history), reading: run.journalledParts))
    files[path]?.version = version
  }

  /// Has the file that a resumed session was saved to, if that has not changed since.
  init(resuming session: Session, _ history: History) {
    guard let saved = session.savedFile else { return }
    let path: String = expandingHome(saved.path)
    guard let text = Self.text(of: path), Self.hash(of: text) == saved.hash else { return }
    let inFile: Session? = (try? Scenario(parsing: text))?.session
    let work: SessionWork? = session.mayHaveLostSavedWork ? nil : SessionWork(history)
    record(
      path, text: text, Contents(work: work, reading: inFile.flatMap { JournalledPartList($0) }))
  }

  /// Records a file that has just been written with this text.
  mutating func record(_ path: String, text: String, _ contents: Contents) {
    files[path] = (FileVersion(of: path), contents)
    latest = Session.SavedFile(path: path, hash: Self.hash(of: text))
  }

  /// Notes that the session has been saved to its own journal since.
  mutating func forgetLatest() { latest = nil }

  /// Returns nil unless the file was recorded, and has not changed since.
  func contents(of path: String) -> Contents? {
    guard let file = files[path], let version = file.version, FileVersion(of: path) == version
    else {
      return nil
    }
    return file.contents
  }

  private static func text(of path: String) -> String? {
    guard let size = sizeOfRegularFile(path), size <= TextLimits.maxFileSize else { return nil }
    return readBytes(of: path, from: 0, count: size).map { String(decoding: $0, as: UTF8.self) }
  }

  private static func hash(of text: String) -> StateHash {
    var checksum: TextChecksum = TextChecksum()
    checksum.add(text)
    return checksum.finishBlock()
  }
}

extension SavedFiles.Contents {
  /// A part that could not be read is in the file alone, so not all its contents are known then.
  fileprivate init(work: SessionWork?, reading journalled: JournalledPartList?) {
    let isWhole: Bool = journalled?.warnings.isEmpty ?? true
    self.init(work: isWhole ? work : nil, list: journalled?.list)
  }
}

extension PartList {
  /// The titles and captions of the parts, among which are the user's notes.
  fileprivate var words: Set<String> {
    Set(entries.flatMap { [$0.part.title] + $0.part.scenario.noteTexts })
  }
}

extension Session {
  /// Whether a branch was deleted or a note was written since the journal's session was last saved.
  fileprivate var mayHaveLostSavedWork: Bool {
    for line in lines.reversed() {
      switch line.entry {
      case .saved: return false
      case .note, .historyCommand(.note), .historyCommand(.forget): return true
      default: continue
      }
    }
    return true
  }
}
