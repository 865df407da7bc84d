internal import Language
internal import Platform

/// A file that is only ever appended to, and that no other running program takes meanwhile.
///
/// The lock ends with the process, whatever ends it.
final class JournalFile {
  let path: String
  /// How long it is: as far as everything in it is whole.
  private(set) var length: Int
  private let descriptor: Int32
  /// Whether the last line of the file lacks its line break, which the next append adds.
  var lacksLineBreak: Bool = false

  /// A new file, which only its owner may read.
  init(creating path: String) throws(FileError) {
    self.path = path
    length = 0
    descriptor = open(path, O_RDWR | O_APPEND | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
    guard descriptor >= 0 else { throw FileError("\(path) cannot be created: \(lastSystemError)") }
    try lock()
  }

  /// A file that is there.
  init(appendingTo path: String) throws(FileError) {
    self.path = path
    length = 0
    // A link could lead anywhere by now; who names one has it followed before.
    descriptor = open(path, O_RDWR | O_APPEND | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK)
    guard descriptor >= 0 else { throw FileError("\(path) cannot be opened: \(lastSystemError)") }
    try lock()
    var status = stat()
    guard fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == S_IFREG else {
      throw FileError("\(path) is not a regular file")
    }
    length = Int(status.st_size)
  }

  deinit { if descriptor >= 0 { close(descriptor) } }

  private func lock() throws(FileError) {
    guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 else {
      throw errno == EWOULDBLOCK
        ? FileError("\(path) is open in a running pbftscope")
        : FileError("\(path) cannot be locked: \(lastSystemError)")
    }
  }

  /// Whether a running program has a file open.
  static func isHeld(_ path: String) -> Bool {
    let descriptor = open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { return false }
    defer { close(descriptor) }
    return flock(descriptor, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK
  }

  /// What is in it, up to so many bytes or a few more.
  func contents(most: Int) throws(FileError) -> [UInt8] {
    var bytes: [UInt8] = []
    var piece = [UInt8](repeating: 0, count: 1 << 16)
    while true {
      if bytes.count >= most { return bytes }
      let count = pread(descriptor, &piece, piece.count, off_t(bytes.count))
      if count < 0, errno == EINTR { continue }
      guard count >= 0 else { throw FileError("\(path) cannot be read: \(lastSystemError)") }
      if count == 0 { return bytes }
      bytes += piece[..<count]
    }
  }

  /// Appends in one write; what could be written only in part is taken back.
  func append(_ text: String) throws(FileError) {
    let bytes = Array(((lacksLineBreak ? "\n" : "") + text).utf8)
    guard length + bytes.count <= TextLimits.fileSize else {
      throw FileError("\(path) is full: a journal holds at most 64 MB")
    }
    if let problem = StandardStreams.write(bytes, to: descriptor) {
      _ = ftruncate(descriptor, off_t(length))
      throw FileError("\(path) cannot be written: \(problem)")
    }
    length += bytes.count
    lacksLineBreak = false
  }

  /// Waits until what was written would survive a power cut.
  func sync() throws(FileError) {
    guard Self.sync(descriptor) else {
      throw FileError("\(path) cannot be flushed to disk: \(lastSystemError)")
    }
  }

  /// Waits until what was written to a file would survive a power cut; false where it may not.
  static func sync(_ descriptor: Int32) -> Bool {
    #if canImport(Darwin)
      let result = fsync(descriptor)
    #else
      let result = fdatasync(descriptor)
    #endif
    // Some file systems cannot be asked; then nothing more can be done.
    return result == 0 || errno == EINVAL || errno == ENOTSUP
  }

  /// Waits until the names of the files in a folder would survive a power cut, where that can be asked for.
  static func syncFolder(_ path: String) {
    let descriptor = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
    guard descriptor >= 0 else { return }
    fsync(descriptor)
    close(descriptor)
  }

  /// Whether nobody can find it any more.
  var isGone: Bool {
    var status = stat()
    return fstat(descriptor, &status) == 0 && status.st_nlink == 0
  }

  /// Deletes the file.
  func remove() { unlink(path) }
}
