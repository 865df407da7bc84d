internal import Platform

/// The files that `save` may overwrite: those that the session was loaded from or saved to, if
/// unchanged since.
struct OverwritableFiles {
  private struct Stamp: Equatable {
    let number, size, seconds, nanoseconds: Int

    init?(of path: String) {
      var status = stat()
      guard stat(path, &status) == 0 else { return nil }
      number = Int(truncatingIfNeeded: status.st_ino)
      size = Int(status.st_size)
      seconds = Int(status.modificationTime.tv_sec)
      nanoseconds = Int(status.modificationTime.tv_nsec)
    }
  }

  private var stamps: [String: Stamp] = [:]

  init(_ places: [String] = []) { places.forEach { note($0) } }

  /// Records a file's current inode, size and modification time.
  mutating func note(_ place: String) { stamps[place] = Stamp(of: place) }

  /// Whether the file was recorded and has not changed since.
  func contains(_ place: String) -> Bool {
    guard let stamp = stamps[place] else { return false }
    return Stamp(of: place) == stamp
  }
}
