internal import PBFT
package import Simulation

/// A running checksum that detects edits to a saved session file.
///
/// If a replay differs from the saved run, this shows whether the file or the simulator changed.
///
/// In the file, each block of lines ends with a `checksum` line, and the checksums form a hash
/// chain. Line endings, blank lines, comment lines and whitespace around a line are ignored.
package struct TextChecksum: Hashable, Sendable {
  private var fingerprint: Fingerprint = Fingerprint()
  /// The line number of the last `checksum` line read; 0 if there was none.
  package private(set) var lastChecksumLine: Int = 0
  /// Whether lines were added after the last `checksum` line.
  package private(set) var hasLinesAfterLastChecksum: Bool = false
  /// The line numbers of the first block of lines that did not match its checksum; nil if all
  /// blocks matched.
  package private(set) var mismatchedLines: ClosedRange<Int>?

  package init() {}

  package var isIntact: Bool { mismatchedLines == nil && !hasLinesAfterLastChecksum }

  package mutating func add(_ line: String) {
    let whitespaceBytes: [UInt8] = [UInt8(ascii: " "), UInt8(ascii: "\t")]
    var bytes: Substring.UTF8View = line.utf8.drop(while: whitespaceBytes.contains)
    while let last = bytes.last, whitespaceBytes.contains(last) { bytes.removeLast() }
    fingerprint.combine(String(decoding: bytes, as: UTF8.self))
    hasLinesAfterLastChecksum = true
  }

  /// Returns the checksum of the lines added so far, and starts a new block of lines.
  package mutating func finishBlock() -> StateHash {
    let value: StateHash = StateHash(bits: fingerprint.bits)
    restart(from: value)
    return value
  }

  /// Compares the checksum of the lines added so far with the checksum saved in the file.
  mutating func verify(_ savedChecksum: StateHash, line: Int) {
    if savedChecksum.bits != fingerprint.bits, mismatchedLines == nil {
      mismatchedLines = (lastChecksumLine + 1)...line
    }
    lastChecksumLine = line
    restart(from: savedChecksum)
  }

  private mutating func restart(from previous: StateHash) {
    fingerprint = Fingerprint()
    fingerprint.combine(previous.bits)
    hasLinesAfterLastChecksum = false
  }
}
