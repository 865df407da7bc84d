internal import Language
internal import Platform

/// An append-only file, locked against other instances of the program.
///
/// The lock is released when the process ends for any reason.
final class JournalFile {
  private(set) var path: String
  /// The file's length in bytes after the last complete write.
  private(set) var length: Int
  private let descriptor: Int32
  private var hasLock: Bool = false
  /// Whether the file ends in the middle of a line.
  ///
  /// If so, the next `append` writes a line break before its text.
  var endsMidLine: Bool = false

  /// Creates and locks a new file that only its owner can access.
  init(creating path: String) throws(FileError) {
    self.path = path
    length = 0
    descriptor = open(path, O_RDWR | O_APPEND | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
    guard descriptor >= 0 else { throw FileError("\(path) cannot be created: \(lastSystemError)") }
    try lock()
  }

  /// Opens and locks an existing file.
  init(appendingTo path: String) throws(FileError) {
    self.path = path
    length = 0
    // Refuse a symbolic link, because it may have been redirected to another file. If the user
    // supplied the path, the caller has already resolved its links.
    descriptor = open(path, O_RDWR | O_APPEND | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK)
    guard descriptor >= 0 else { throw FileError("\(path) cannot be opened: \(lastSystemError)") }
    try lock()
    var status = stat()
    guard fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == S_IFREG else {
      throw FileError("\(path) is not a regular file")
    }
    length = Int(status.st_size)
  }

  deinit {
    guard descriptor >= 0 else { return }
    // A child process that is just starting shares the lock, and closing would not release it.
    flock(descriptor, LOCK_UN)
    close(descriptor)
  }

  /// Goes on without a lock if the file system has none, as on some NFS mounts.
  private func lock() throws(FileError) {
    hasLock = flock(descriptor, LOCK_EX | LOCK_NB) == 0
    if !hasLock, errno == EWOULDBLOCK { throw FileError("\(path) is open in a running pbftscope") }
  }

  /// Whether a running instance of the program has locked the file.
  static func isLocked(_ path: String) -> Bool {
    let descriptor = open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { return false }
    defer { close(descriptor) }
    return flock(descriptor, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK
  }

  /// Appends text; if writing fails, any partly written text is removed.
  func append(_ text: String) throws(FileError) {
    let bytes = Array(((endsMidLine ? "\n" : "") + text).utf8)
    guard length + bytes.count <= TextLimits.maxFileSize else {
      throw FileError("\(path) is full: a journal holds at most 64 MB")
    }
    if let problem = StandardStreams.write(bytes, to: descriptor) {
      _ = ftruncate(descriptor, off_t(length))
      throw FileError("\(path) cannot be written: \(problem)")
    }
    length += bytes.count
    endsMidLine = false
  }

  /// Flushes the file to disk, so that its contents survive a power cut.
  func sync() throws(FileError) {
    guard flushToDisk(descriptor) else {
      throw FileError("\(path) cannot be flushed to disk: \(lastSystemError)")
    }
  }

  /// Whether the file has been deleted, or another program has written to it, while it was open.
  var isTakenAway: Bool {
    var status = stat()
    guard fstat(descriptor, &status) == 0 else { return false }
    return status.st_nlink == 0 || !hasLock && Int(status.st_size) != length
  }

  /// Sets the modification time to now.
  ///
  /// The time that a write sets is too coarse to order two sessions that one key has touched.
  func touch() {
    var now: timespec = timespec()
    timespec_get(&now, TIME_UTC)
    futimens(descriptor, [now, now])
  }

  func move(to newPath: String) throws(FileError) {
    guard rename(path, newPath) == 0 else {
      throw FileError("\(path) cannot be renamed: \(lastSystemError)")
    }
    path = newPath
  }

  /// Deletes the file.
  func remove() { unlink(path) }
}
