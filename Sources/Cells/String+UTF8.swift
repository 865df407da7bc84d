extension String {
  /// The text that these bytes encode, or nil if they are not valid UTF-8.
  ///
  /// The standard library's validating initialiser needs macOS 15.
  package init?(validUTF8 bytes: [UInt8]) {
    self.init(decoding: bytes, as: UTF8.self)
    // Decoding replaces each invalid sequence, which changes the bytes.
    guard utf8.elementsEqual(bytes) else { return nil }
  }
}
