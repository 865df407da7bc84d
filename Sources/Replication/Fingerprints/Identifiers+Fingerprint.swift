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
  /// Combines only the digest's first eight bytes, since a fingerprint holds no more.
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(firstWord) }
}

extension Signature: Fingerprintable {
  /// Combines the verified signer, if any, and the MAC entries; the signature's bytes are not
  /// stored.
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(Int(normalisedBits))
    if !storedAuthenticator.isEmpty { fingerprint.combine(storedAuthenticator) }
  }
}

extension Authenticator: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(bits) }
}

extension SplitMix64: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(state) }
}
