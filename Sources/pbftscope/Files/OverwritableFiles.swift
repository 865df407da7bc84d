internal import Platform

/// The files that a session was loaded from or saved to, as they were then; only these may be
/// overwritten.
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

  /// Remembers a file as it is now.
  mutating func note(_ place: String) { stamps[place] = Stamp(of: place) }

  /// Whether it is one of them, and nobody has written to it since.
  func contains(_ place: String) -> Bool {
    guard let stamp = stamps[place] else { return false }
    return Stamp(of: place) == stamp
  }
}
