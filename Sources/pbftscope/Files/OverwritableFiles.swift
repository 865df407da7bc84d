internal import Platform

/// The files that the `save` command may overwrite.
///
/// A file qualifies if this session was loaded from it or saved to it, and the file has not changed
/// since.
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

  /// Whether the file was recorded and has not changed since.
  func contains(_ path: String) -> Bool {
    guard let recordedVersion = recordedVersions[path] else { return false }
    return FileVersion(of: path) == recordedVersion
  }
}
