extension CellBuffer {
  /// The buffer as plain text: one line for each row, without trailing spaces.
  package var text: String {
    var bytes: [UInt8] = []
    for y in 0..<size.rows {
      if y > 0 { bytes.append(UInt8(ascii: "\n")) }
      for cell in row(y) { cell.write(to: &bytes) }
      while bytes.last == UInt8(ascii: " ") { bytes.removeLast() }
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
