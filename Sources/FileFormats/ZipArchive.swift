/// A zip file with uncompressed entries, as PKWARE's APPNOTE.TXT defines it.
///
/// Every entry has the same date, so the same files give the same bytes. Zip64 is not supported, so
/// an archive is limited to 65,535 entries and 4 GB.
package struct ZipArchive: Sendable {
  private var entryBytes: [UInt8] = []
  private var centralDirectory: [UInt8] = []
  private var entryCount: Int = 0

  /// Version 2.0 of the zip format, which is widely supported.
  private static let formatVersion: Int = 20
  /// The flag that says that names are in UTF-8.
  private static let utf8Flag: Int = 1 << 11
  /// 1 January 1980, the earliest date that a zip file can store.
  private static let entryDate: Int = 1 << 5 | 1
  /// The "version made by" field, which names Unix as the creating system so that unzip tools apply
  /// `fileMode`.
  private static let creatorSystemAndVersion: Int = 3 << 8 | formatVersion
  /// The Unix mode of every entry: a regular file with the permissions `rw-r--r--`.
  private static let fileMode: Int = 0o100644

  package init() {}

  package mutating func add(_ name: String, contents: [UInt8]) {
    // The fields that the local header and the central directory share.
    var sharedFields: [UInt8] = Self.littleEndian16(
      Self.formatVersion, Self.utf8Flag, 0, 0, Self.entryDate)
    sharedFields += Self.littleEndian32(Int(Self.crc32(contents)), contents.count, contents.count)
    sharedFields += Self.littleEndian16(name.utf8.count, 0)

    centralDirectory +=
      Self.littleEndian32(0x0201_4b50) + Self.littleEndian16(Self.creatorSystemAndVersion)
      + sharedFields
    centralDirectory +=
      Self.littleEndian16(0, 0, 0) + Self.littleEndian32(Self.fileMode << 16, entryBytes.count)
    centralDirectory += name.utf8

    entryBytes += Self.littleEndian32(0x0403_4b50) + sharedFields
    entryBytes += name.utf8
    entryBytes += contents
    entryCount += 1
  }

  /// The bytes of the complete archive.
  package var bytes: [UInt8] {
    var endRecord: [UInt8] =
      Self.littleEndian32(0x0605_4b50) + Self.littleEndian16(0, 0, entryCount, entryCount)
    endRecord +=
      Self.littleEndian32(centralDirectory.count, entryBytes.count) + Self.littleEndian16(0)
    return entryBytes + centralDirectory + endRecord
  }

  private static func littleEndian16(_ values: Int...) -> [UInt8] {
    values.flatMap { withUnsafeBytes(of: UInt16($0).littleEndian, Array.init) }
  }

  private static func littleEndian32(_ values: Int...) -> [UInt8] {
    values.flatMap { withUnsafeBytes(of: UInt32($0).littleEndian, Array.init) }
  }

  private static func crc32(_ bytes: [UInt8]) -> UInt32 {
    ~bytes.reduce(UInt32.max) { crcTable[Int(UInt8(truncatingIfNeeded: $0) ^ $1)] ^ ($0 >> 8) }
  }

  /// The CRC-32 lookup table, with one entry for each byte value.
  private static let crcTable: [UInt32] = (0..<256).map { (byte: UInt32) -> UInt32 in
    var remainder: UInt32 = byte
    for _ in 0..<8 { remainder = (remainder >> 1) ^ (remainder & 1 == 1 ? 0xedb8_8320 : 0) }
    return remainder
  }
}
