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

  /// Gives a file the second name `NAME.~N~`, and returns that path; on failure, sets `errno`.
  ///
  /// The file keeps its own name until another replaces it, so that name is never missing.
  static func keep(_ path: String) -> String? {
    var number: Int = highestNumber(ofCopiesOf: path)
    while true {
      number += 1
      let backup: String = "\(path).~\(number)~"
      if link(path, backup) == 0 { return backup }
      // Another program has just taken this number.
      if errno == EEXIST { continue }
      // Some file systems, such as FAT, have no hard links.
      guard (try? FileManager.default.copyItem(atPath: path, toPath: backup)) != nil else {
        return nil
      }
      return backup
    }
  }

  /// The newest copy has the highest number, as with `cp --backup=numbered`.
  private static func highestNumber(ofCopiesOf path: String) -> Int {
    let prefix: String = (path.split(separator: "/").last ?? "") + ".~"
    let names = (try? FileManager.default.contentsOfDirectory(atPath: folder(of: path))) ?? []
    let numbers: [Int32] = names.filter { $0.hasPrefix(prefix) && $0.hasSuffix("~") }.compactMap {
      Int32($0.dropFirst(prefix.count).dropLast())
    }
    return Int(numbers.reduce(0, max))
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
