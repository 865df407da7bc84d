public import PBFT

extension ActiveFault: Equatable, Fingerprintable {
  /// Two faults are equal if they have the same behaviour and the same internal state.
  public static func == (lhs: ActiveFault, rhs: ActiveFault) -> Bool {
    lhs.behaviour == rhs.behaviour && lhs.adversary.isEqual(to: rhs.adversary)
  }

  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(behaviour)
    adversary.hashState(into: &fingerprint)
  }
}

extension ActiveFault.Behaviour: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    switch self {
    case .silence: fingerprint.combine(0)
    case .equivocation(let plan):
      fingerprint.combine(1, plan.shares, plan.votes)
      if let colludingReplica = plan.colludingPrimary { fingerprint.combine(colludingReplica) }
      if let deceived = plan.deceivedReplica { fingerprint.combine("against", deceived) }
    case .misconduct(let fault): fingerprint.combine(2, fault)
    }
  }
}

extension Equivocation.GroupProposal: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(request, replicas)
  }
}

extension RequestName: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(client, timestamp)
  }
}

extension FaultSpecification: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(kind.keyword, parameter, target)
  }
}

extension FaultSpecification.Parameter: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    switch self {
    case .message(let kind): fingerprint.combine(0, kind.rawValue)
    case .client(let client): fingerprint.combine(1, client)
    case .time(let duration): fingerprint.combine(2, duration)
    case .count(let count): fingerprint.combine(3, count)
    case .view(let view): fingerprint.combine(4, view)
    case .replica(let replica): fingerprint.combine(5, replica)
    case .word(let keyword): fingerprint.combine(6, keyword)
    }
  }
}

extension FaultTarget: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(recipients)
    fingerprint.combine(sequences?.lowerBound, sequences?.upperBound)
    fingerprint.combine(views?.lowerBound, views?.upperBound)
  }
}

extension ClientFault: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(keyword)
    switch self {
    case .onlyTo(let replica): fingerprint.combine(replica)
    case .slow(let duration): fingerprint.combine(duration)
    case .badMAC(let receivers): fingerprint.combine(receivers)
    case .mute, .oldTimestamps, .twoOperations, .hugeTimestamp, .impatient, .unsigned,
      .badMACToBackups, .writeAsRead:
      break
    }
  }
}
