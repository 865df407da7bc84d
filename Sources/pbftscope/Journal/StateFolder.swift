internal import Language
internal import Platform

/// The folder that holds the autosave journals: `$XDG_STATE_HOME/pbftscope`, or
/// `~/.local/state/pbftscope`.
struct StateFolder {
  let path: String

  /// How many journals with the user's commands are kept, and how many that were only viewed.
  ///
  /// Journals with the user's words are all kept, and do not count.
  static let maxJournals = 20
  private static let viewedEnding: String = "-viewed.pbft"

  /// Creates the folder if it is missing.
  ///
  /// Only the owner can access the new folder.
  func create() throws(FileError) {
    var folder = ""
    for part in path.split(separator: "/") {
      folder += "/\(part)"
      // Missing parent folders also get mode 0700, as the XDG specification requires.
      guard mkdir(folder, 0o700) != 0, errno != EEXIST else { continue }
      let errorCode = errno
      var status = stat()
      // `mkdir` can fail for lack of permission even though the folder already exists.
      guard stat(folder, &status) == 0 else {
        throw FileError("\(folder) cannot be created: \(String(cString: strerror(errorCode)))")
      }
    }
  }

  /// Throws if the folder exists but cannot be read.
  ///
  /// Without this check, an unreadable folder would look like an empty one.
  func checkReadable() throws(FileError) {
    if access(path, R_OK | X_OK) != 0, errno != ENOENT {
      throw FileError("\(path) cannot be read: \(lastSystemError)")
    }
  }

  /// A journal file in the state folder.
  struct Entry {
    let path: String
    let modificationTime: timespec
    let byteCount: Int

    /// The modification time, formatted in the local time zone.
    var formattedTime: String {
      StateFolder.formatTime(modificationTime.tv_sec, "%Y-%m-%d %H:%M:%S")
    }
  }

  /// The path of everything in the folder, which is quicker to list than the journals.
  var allPaths: [String] {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
    return names.sorted().map { "\(path)/\($0)" }
  }

  /// All journals, most recently modified first.
  var journals: [Entry] {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
    return names.filter(Self.isJournal).sorted().compactMap { name in
      var status = stat()
      // Skip links and other special files, because the program creates journals only as regular
      // files.
      guard lstat("\(path)/\(name)", &status) == 0, status.st_mode & S_IFMT == S_IFREG else {
        return nil
      }
      return Entry(
        path: "\(path)/\(name)", modificationTime: status.modificationTime,
        byteCount: Int(status.st_size))
    }
    .sorted { lhs, rhs in
      (lhs.modificationTime.tv_sec, lhs.modificationTime.tv_nsec, lhs.path) > (
        rhs.modificationTime.tv_sec, rhs.modificationTime.tv_nsec, rhs.path
      )
    }
  }

  /// The journals, newest first, except that one that was only viewed follows all with the user's words.
  var journalsToResume: [Entry] {
    let all: [Entry] = journals
    let count: Int = all.lastIndex { Self.hasUsersWords($0.path) }.map { $0 + 1 } ?? 0
    let postponed: [Entry] = all[..<count].filter { Self.isDisposable($0.path) }
    let postponedPaths = Set(postponed.map(\.path))
    return all[..<count].filter { !postponedPaths.contains($0.path) } + postponed + all[count...]
  }

  static func hasUsersWords(_ path: String) -> Bool {
    JournalText(at: path)?.hasUsersWords ?? false
  }

  /// Returns whether a journal was only viewed, and has none of the user's words from earlier sessions.
  static func isDisposable(_ path: String) -> Bool { isOnlyViewed(path) && !hasUsersWords(path) }

  /// Returns whether `name` is a journal's file name, such as `2026-03-09-141502-4711.pbft`,
  /// optionally with a counter and `-viewed` before the extension.
  ///
  /// Files with other names are never listed or pruned.
  private static func isJournal(_ name: String) -> Bool {
    name.wholeMatch(of: #/\d{4}-\d\d-\d\d-\d{6}-\d+(?:-\d+)?(?:-viewed)?\.pbft/#) != nil
  }

  /// Returns whether a journal is of a run that the user has only stepped through.
  static func isOnlyViewed(_ path: String) -> Bool {
    path.hasSuffix(viewedEnding) && isJournal(String(path.split(separator: "/").last ?? ""))
  }

  /// Creates a journal named after the current time and process ID.
  func newJournal(isOwnWork: Bool) throws(FileError) -> JournalFile {
    let basePath = "\(path)/\(Self.formatTime(time(nil), "%Y-%m-%d-%H%M%S"))-\(getpid())"
    // Add a counter if needed, because one process can start several journals within a second.
    var (counter, stem): (Int, String) = (1, basePath)
    while [".pbft", Self.viewedEnding].contains(where: { access(stem + $0, F_OK) == 0 }) {
      counter += 1
      stem = "\(basePath)-\(counter)"
    }
    let file = try JournalFile(creating: stem + (isOwnWork ? ".pbft" : Self.viewedEnding))
    flushFolderToDisk(path)
    return file
  }

  func contains(_ file: JournalFile) -> Bool { contains(path: file.path) }

  func contains(path other: String) -> Bool {
    other.hasPrefix(path + "/") || other.hasPrefix(SessionFile.absolutePath(of: path) + "/")
  }

  /// Renames the journal of a run that was only viewed, unless the user keeps it in another folder.
  func markAsOwnWork(_ file: JournalFile) throws(FileError) {
    guard Self.isOnlyViewed(file.path), contains(file)
    else { return }
    try file.move(to: file.path.dropLast(Self.viewedEnding.count) + ".pbft")
    flushFolderToDisk(path)
  }

  /// Deletes all but the newest `maxJournals` journals of each kind.
  ///
  /// A journal with the user's words is kept, and so is one that a running program has locked.
  func prune() {
    let prunable: [Entry] = journals.filter { !Self.hasUsersWords($0.path) }
    let byKind: [Bool: [Entry]] = Dictionary(grouping: prunable) {
      $0.path.hasSuffix(Self.viewedEnding)
    }
    for entry in byKind.values.flatMap({ $0.dropFirst(Self.maxJournals) }) {
      guard let file = try? JournalFile(appendingTo: entry.path) else { continue }
      file.remove()
    }
  }

  /// The current UTC time in ISO 8601 format, such as `2026-12-23T09:30:00Z`.
  static var utcTimestamp: String { formatTime(time(nil), "%Y-%m-%dT%H:%M:%SZ", isUniversal: true) }

  private static func formatTime(
    _ time: time_t, _ format: String, isUniversal: Bool = false
  ) -> String {
    var (time, calendarTime) = (time, tm())
    _ = isUniversal ? gmtime_r(&time, &calendarTime) : localtime_r(&time, &calendarTime)
    var buffer = [CChar](repeating: 0, count: 64)
    let count = strftime(&buffer, buffer.count, format, &calendarTime)
    return String(decoding: buffer[..<count].map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }
}

extension StateFolder {
  /// Locates the folder; returns nil if neither `XDG_STATE_HOME` nor `HOME` is an absolute path.
  init?(_ environment: [String: String] = ProcessInfo.processInfo.environment) {
    guard let path = xdgFolder("XDG_STATE_HOME", ".local/state", environment) else { return nil }
    self.path = path
  }
}

/// The output of `resume --list`.
extension StateFolder {
  /// One line for each journal, in the order in which `resume` tries them.
  var listingLines: [String] {
    journalsToResume.map { "\($0.formattedTime)  \($0.summary)  \($0.path)" }
  }
}

extension StateFolder.Entry {
  /// The number of bytes read from each end of a journal to summarise it.
  private static let bytesToReadPerEnd = 1 << 16

  /// A summary such as `step 57 "The primary crashes"`, or the reason why the journal cannot be
  /// resumed.
  var summary: String {
    guard byteCount <= TextLimits.maxFileSize else { return "unreadable: longer than 64 MB" }
    guard let head = readBytes(of: path, from: 0, count: Self.bytesToReadPerEnd),
      let tail = readBytes(
        of: path, from: max(0, byteCount - Self.bytesToReadPerEnd), count: Self.bytesToReadPerEnd)
    else { return "unreadable: permission denied" }
    // The last element is the unfinished line, which is empty if `head` ends with a line break.
    let lines = Array(TextLines(String(decoding: head, as: UTF8.self) + "\n"))
    // A journal starts with a scenario, which ends at the `session` line. Check that the scenario
    // parses, unless it is too long to fit in `head`.
    if let sessionLineIndex = lines.dropLast().firstIndex(where: { $0.hasPrefix("session ") }) {
      do throws(LanguageError) {
        _ = try Scenario(parsing: lines[...sessionLineIndex].joined(separator: "\n"))
      } catch {
        return "unreadable: \(error)"
      }
    } else if byteCount <= Self.bytesToReadPerEnd {
      return "empty session"
    }
    let step =
      Array(TextLines(String(decoding: tail, as: UTF8.self)))
      .last { $0.hasPrefix("check ") || $0.hasPrefix("state ") }?.split(separator: " ").dropFirst()
      .first ?? "0"
    let title = lines.first { $0.hasPrefix("title ") }?.dropFirst(6) ?? "untitled"
    let inUseSuffix = JournalFile.isLocked(path) ? "  open now" : ""
    let wordsSuffix = StateFolder.hasUsersWords(path) ? "  has your notes or edits" : ""
    return "step \(step)\(inUseSuffix)\(wordsSuffix)  \(title)"
  }
}

extension StateFolder {
  /// Returns whether this is the program's first run, and records the run in a marker file.
  ///
  /// If the marker cannot be written, the result is false, so that the introductory tour does not
  /// open at every start.
  func checkAndRecordFirstRun() -> Bool {
    let markerPath = "\(path)/toured"
    guard access(markerPath, F_OK) != 0, (try? create()) != nil else { return false }
    return createEmptyFile(markerPath)
  }
}
