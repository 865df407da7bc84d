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
  /// Adds the signature to the fingerprint, without its cryptographic bytes.
  ///
  /// The fingerprint covers the verified signer, if any. For each MAC, it covers the receiver and
  /// which session key was used.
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
