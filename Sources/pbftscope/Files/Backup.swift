internal import FileFormats
internal import Platform

/// Keeps a file that is about to be replaced.
enum Backup {
  private static let chunkSize: Int = 1 << 20

  /// Returns whether replacing a file with another could lose anything of the user's.
  static func isNeeded(of path: String, before replacement: String) -> Bool {
    guard let size = sizeOfRegularFile(path), size > 0 else { return false }
    return !isUneditedExport(path, size: size) && !hasSameBytes(path, replacement, size: size)
  }

  /// Moves a file to the first free `NAME.~N~`, and returns that path; on failure, sets `errno`.
  static func moveAside(_ path: String) -> String? {
    var number: Int = 1
    // Reserving the name keeps two programs from choosing the same one.
    while !createEmptyFile("\(path).~\(number)~") {
      guard errno == EEXIST else { return nil }
      number += 1
    }
    let backup: String = "\(path).~\(number)~"
    if rename(path, backup) == 0 { return backup }
    let errorCode: Int32 = errno
    unlink(backup)
    errno = errorCode
    return nil
  }

  private static func isUneditedExport(_ path: String, size: Int) -> Bool {
    guard isExport(readBytes(of: path, from: 0, count: 1_000) ?? []),
      let bytes = readBytes(of: path, from: 0, count: size)
    else { return false }
    return String(decoding: bytes, as: UTF8.self).isUneditedExport
  }

  private static func hasSameBytes(_ path: String, _ other: String, size: Int) -> Bool {
    sizeOfRegularFile(other) == size
      && stride(from: 0, to: size, by: chunkSize).allSatisfy { start in
        guard let old = readBytes(of: path, from: start, count: chunkSize),
          let new = readBytes(of: other, from: start, count: chunkSize), old.count == new.count
        else { return false }
        return memcmp(old, new, old.count) == 0
      }
  }
}
