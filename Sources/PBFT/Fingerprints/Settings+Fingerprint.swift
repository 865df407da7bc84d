extension TimerName: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(Int(rawValue)) }
}

extension RuleSet: Fingerprintable {
  /// Hashes the rules by name, because adding a rule shifts later raw values and must not change
  /// any fingerprint.
  public func combine(into fingerprint: inout Fingerprint) {
    var hashed: RuleSet = self
    if fingerprint.usesLegacyLayout { hashed.remove(.reconnect) }
    fingerprint.combine(!hashed.isEmpty)
    if hashed.isEmpty { return }
    for rule in Rule.allCases where hashed.contains(rule) {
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
  /// Combines the configured values but not the vote thresholds, which are derived from them.
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(cluster, checkpointInterval, logSize, assignAhead, batchSize)
    fingerprint.combine(viewChangeTimeout, clientTimeout, rulesOff, primaries, idleInterval)
    // Only compatibility with release 0.1 is hashed: release 0.2 hashed nothing here, and its saved
    // sessions must still verify.
    if compatibility == .first, !fingerprint.usesLegacyLayout {
      fingerprint.combine(Release.first.commit)
    }
    if spare > 0 { fingerprint.combine(spare) }
    if outstanding > 1 { fingerprint.combine(outstanding, keepsOrder) }
    if let clockBound { fingerprint.combine(clockBound) }
    if hasOptimisations {
      // Fast reads imply the reply quorum, whether or not it is set as well.
      let effective: Optimisations = optimisations.union(hasFastReads ? .replyQuorum : [])
      fingerprint.combine("optimisations", Int(effective.rawValue), usesMACs ? keyRefresh : nil)
    }
    if `protocol` != .pbft { fingerprint.combine(`protocol`.rawValue) }
  }
}
