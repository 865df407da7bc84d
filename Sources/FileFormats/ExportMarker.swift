internal import PBFT
internal import Simulation

/// The text placed near the start of exported images, diagrams, recordings and web pages, so that
/// the program can recognise files that it wrote.
package let exportMarker: String = "Exported by PBFTScope"

/// The number of bytes that the hash adds to an export: a space, `~` and 16 hexadecimal digits.
package let exportHashLength: Int = 18

/// Lets an export show whether it has been edited, by a hash of its text after its marker.
extension String {
  /// The text with its hash; unchanged if it has no marker.
  package var withExportHash: String {
    guard let end = endOfExportMarker else { return self }
    var fingerprint: Fingerprint = Fingerprint()
    fingerprint.combine(self)
    return self[..<end] + " \(StateHash(bits: fingerprint.bits))" + self[end...]
  }

  package var isUneditedExport: Bool {
    guard let start = endOfExportMarker,
      let end = utf8.index(start, offsetBy: exportHashLength, limitedBy: endIndex)
    else { return false }
    return String(self[..<start] + self[end...]).withExportHash == self
  }

  private var endOfExportMarker: Index? {
    utf8.prefix(1_000).firstRange(of: exportMarker.utf8)?.upperBound
  }
}
