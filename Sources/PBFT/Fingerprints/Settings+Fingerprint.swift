extension TimerName: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(Int(rawValue)) }
}

extension RuleSet: Fingerprintable {
  /// By name: a rule more in the catalogue changes the number of every rule after it, and no world.
  public func combine(into fingerprint: inout Fingerprint) {
    var hashed: RuleSet = self
    if fingerprint.usesFirstLayout { hashed.remove(.reconnect) }
    fingerprint.combine(!hashed.isEmpty)
    if hashed.isEmpty { return }
    for rule in Rule.allCases where hashed.contains(rule) {
      fingerprint.combine(Self.names[Int(rule.rawValue)])
    }
  }

  /// The fingerprint of each rule's name.
  private static let names = Rule.allCases.map { rule in
    var fingerprint = Fingerprint()
    fingerprint.combine(rule.name)
    return fingerprint.bits
  }
}

extension Settings: Fingerprintable {
  /// What was chosen; how many votes each step takes follows from it.
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(cluster, checkpointInterval, logSize, assignAhead, batchSize)
    fingerprint.combine(viewChangeTimeout, clientTimeout, rulesOff, primaries, idleInterval)
    // Release 0.2 hashed nothing here, and its sessions are checked against this hash.
    if compatibility == .first, !fingerprint.usesFirstLayout {
      fingerprint.combine(Release.first.commit)
    }
    if spare > 0 { fingerprint.combine(spare) }
    if outstanding > 1 { fingerprint.combine(outstanding, keepsOrder) }
    if let clockBound { fingerprint.combine(clockBound) }
    if hasOptimisations {
      // Fast reads imply the reply quorum, whether or not it is set as well.
      let inForce: Optimisations = optimisations.union(hasFastReads ? .replyQuorum : [])
      fingerprint.combine("optimisations", Int(inForce.rawValue), usesMACs ? keyRefresh : nil)
    }
    if `protocol` != .pbft { fingerprint.combine(`protocol`.rawValue) }
  }
}
