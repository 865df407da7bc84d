internal import Platform

/// The files that the `save` command may overwrite.
///
/// These are the files that this session was saved to, and the file that it was loaded from if
/// overwriting would lose nothing. A file no longer qualifies once another program changes it.
struct OverwritableFiles {
  private struct FileVersion: Equatable {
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

  private var recordedVersions: [String: FileVersion] = [:]

  init(_ paths: [String] = []) { paths.forEach { record($0) } }

  /// Records a file's current inode, size and modification time.
  mutating func record(_ path: String) { recordedVersions[path] = FileVersion(of: path) }

  /// Whether `record(_:)` was called for the file, and the file has not changed since.
  func contains(_ path: String) -> Bool {
    guard let recordedVersion = recordedVersions[path] else { return false }
    return FileVersion(of: path) == recordedVersion
  }
}
