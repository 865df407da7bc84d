extension ReplicaID: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(index) }
}

extension ClientID: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(index) }
}

extension Principal: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(encodedID) }
}

extension View: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(number) }
}

extension SequenceNumber: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(number) }
}

extension Timestamp: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(number) }
}

extension Duration: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(microseconds) }
}

extension Digest: Fingerprintable {
  /// Adds only the digest's first eight bytes to the fingerprint, which is itself only eight bytes
  /// long.
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(firstWord) }
}

extension Signature: Fingerprintable {
  /// Adds the signer's identity to the fingerprint, rather than the signature's bytes.
  ///
  /// All invalid signatures add the same constant instead. With MACs, the fingerprint also covers
  /// each MAC's receiver and session key number.
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(Int(bitsForComparison))
    if !storedAuthenticator.isEmpty { fingerprint.combine(storedAuthenticator) }
  }
}

extension Authenticator: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(bits) }
}

extension SplitMix64: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(state) }
}
