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
  /// An invalid signature adds a constant instead. Each MAC, if there are any, adds its receiver
  /// and the number of its session key.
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
