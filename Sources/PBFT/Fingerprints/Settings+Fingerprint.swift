extension TimerName: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(Int(rawValue)) }
}

extension RuleSet: Fingerprintable {
  /// Hashes the rules by name rather than by raw value.
  ///
  /// Adding a rule shifts the raw values of later rules, but existing fingerprints must not change.
  public func combine(into fingerprint: inout Fingerprint) {
    var rulesToHash: RuleSet = self
    if fingerprint.usesLegacyHashing { rulesToHash.remove(.reconnect) }
    fingerprint.combine(!rulesToHash.isEmpty)
    if rulesToHash.isEmpty { return }
    for rule in Rule.allCases where rulesToHash.contains(rule) {
      fingerprint.combine(Self.nameHashes[Int(rule.rawValue)])
    }
  }

  /// The fingerprint of each rule's name.
  private static let nameHashes = Rule.allCases.map { rule in
    var fingerprint = Fingerprint()
    fingerprint.combine(rule.name)
    return fingerprint.bits
  }
}

extension Settings: Fingerprintable {
  /// Hashes the settings, except for the vote thresholds, which are derived from other settings.
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(cluster, checkpointInterval, logSize, assignAhead, batchSize)
    fingerprint.combine(viewChangeTimeout, clientTimeout, rulesOff, primaries, idleInterval)
    // Hash `emulatedRelease` only if it is release 0.1 (`.first`). Sessions saved by release 0.2
    // were hashed without this setting, and their fingerprints must still match.
    if emulatedRelease == .first, !fingerprint.usesLegacyHashing {
      fingerprint.combine(Release.first.commitHash)
    }
    if spare > 0 { fingerprint.combine(spare) }
    if maxOutstanding > 1 { fingerprint.combine(maxOutstanding, executesInTimestampOrder) }
    if let maxClockDifference { fingerprint.combine(maxClockDifference) }
    if let rotationInterval { fingerprint.combine("rotate", rotationInterval) }
    if hasOptimisations {
      // The read-only optimisation implies the option `.replyQuorum` (clients wait for a quorum of
      // replies). The hash must be the same whether or not the user also set that option.
      let effectiveOptimisations: Optimisations = optimisations.union(
        hasFastReads ? .replyQuorum : [])
      fingerprint.combine(
        "optimisations", Int(effectiveOptimisations.rawValue), usesMACs ? keyRefresh : nil)
    }
    if `protocol` != .pbft { fingerprint.combine(`protocol`.rawValue) }
  }
}
