/// A zip file with uncompressed entries, as PKWARE's APPNOTE.TXT defines it.
///
/// Every entry has the same date, so the same files give the same bytes. There is no Zip64, which
/// limits an archive to 65,535 entries and 4 GB.
package struct ZipArchive: Sendable {
  private var entries: [UInt8] = []
  private var directory: [UInt8] = []
  private var count: Int = 0

  /// Version 2.0 of the format, which every reader supports.
  private static let version: Int = 20
  /// The flag that says that names are in UTF-8.
  private static let utf8Flag: Int = 1 << 11
  /// 1 January 1980, the earliest date of the format.
  private static let date: Int = 1 << 5 | 1
  /// The "version made by" field, which names Unix as the creating system so that unzip tools apply
  /// `fileMode`.
  private static let creator: Int = 3 << 8 | version
  /// The Unix mode of every entry: a regular file with the permissions `rw-r--r--`.
  private static let fileMode: Int = 0o100644

  package init() {}

  /// Adds a file.
  package mutating func add(_ name: String, contents: [UInt8]) {
    // The fields that the local header and the central directory share.
    var shared: [UInt8] = Self.fields16(Self.version, Self.utf8Flag, 0, 0, Self.date)
    shared += Self.fields32(Int(Self.crc32(contents)), contents.count, contents.count)
    shared += Self.fields16(name.utf8.count, 0)

    directory += Self.fields32(0x0201_4b50) + Self.fields16(Self.creator) + shared
    directory += Self.fields16(0, 0, 0) + Self.fields32(Self.fileMode << 16, entries.count)
    directory += name.utf8

    entries += Self.fields32(0x0403_4b50) + shared
    entries += name.utf8
    entries += contents
    count += 1
  }

  /// The bytes of the complete archive.
  package var bytes: [UInt8] {
    var end: [UInt8] = Self.fields32(0x0605_4b50) + Self.fields16(0, 0, count, count)
    end += Self.fields32(directory.count, entries.count) + Self.fields16(0)
    return entries + directory + end
  }

  private static func fields16(_ values: Int...) -> [UInt8] {
    values.flatMap { withUnsafeBytes(of: UInt16($0).littleEndian, Array.init) }
  }

  private static func fields32(_ values: Int...) -> [UInt8] {
    values.flatMap { withUnsafeBytes(of: UInt32($0).littleEndian, Array.init) }
  }

  private static func crc32(_ bytes: [UInt8]) -> UInt32 {
    ~bytes.reduce(UInt32.max) { crcTable[Int(UInt8(truncatingIfNeeded: $0) ^ $1)] ^ ($0 >> 8) }
  }

  /// The remainder of each byte under the reflected CRC-32 polynomial.
  private static let crcTable: [UInt32] = (0..<256).map { (byte: UInt32) -> UInt32 in
    var remainder: UInt32 = byte
    for _ in 0..<8 { remainder = (remainder >> 1) ^ (remainder & 1 == 1 ? 0xedb8_8320 : 0) }
    return remainder
  }
}
