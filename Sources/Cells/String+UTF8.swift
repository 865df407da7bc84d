extension String {
  /// The text that these bytes encode, or nil if they are not valid UTF-8.
  ///
  /// The standard library's validating initialiser needs macOS 15.
  package init?(validUTF8 bytes: [UInt8]) {
    self.init(decoding: bytes, as: UTF8.self)
    // Decoding replaces invalid bytes with U+FFFD, so the input was valid only if the bytes are
    // unchanged.
    guard utf8.elementsEqual(bytes) else { return nil }
  }
}
