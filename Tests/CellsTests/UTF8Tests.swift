import Cells
import Testing

@Suite struct `Validating UTF-8` {
  @Test(arguments: ["", "a\0b", "三 é 🙂", "\u{FEFF}x", "\u{FFFD}"])
  func `decoding valid UTF-8 preserves every byte`(text: String) {
    #expect(String(validUTF8: Array(text.utf8)).map { Array($0.utf8) } == Array(text.utf8))
  }

  @Test(arguments: [[0xFF], [0xC0, 0x80], [0xED, 0xA0, 0x80], [0xF0, 0x9F, 0x99]] as [[UInt8]])
  func `decoding invalid UTF-8 returns nil`(bytes: [UInt8]) {
    #expect(String(validUTF8: bytes) == nil)
  }
}
