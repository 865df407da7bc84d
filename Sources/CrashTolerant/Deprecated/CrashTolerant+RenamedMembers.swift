// Members under their names from earlier releases, forwarded to their replacements.

public import PBFT

extension PaxosReplica {
  @available(*, deprecated, renamed: "promisedBallot")
  public var promised: View { promisedBallot }

  @available(*, deprecated, renamed: "acceptedEntries")
  public var accepted: [AcceptedEntry] { acceptedEntries }

  @available(*, deprecated, renamed: "nextSequence")
  public var next: SequenceNumber { nextSequence }

  @available(*, deprecated, renamed: "isLeader")
  public var leads: Bool { isLeader }

  @available(*, deprecated, renamed: "electionTimeout")
  public var wait: Duration { electionTimeout }

  @available(*, deprecated, renamed: "entryFromPromises(at:)")
  public func report(at n: SequenceNumber) -> AcceptedEntry? { entryFromPromises(at: n) }
}

extension StableStorage {
  @available(*, deprecated, renamed: "forgottenPromises(of:)")
  public func forgotten(by replica: PaxosReplica) -> [RuleResult] { forgottenPromises(of: replica) }
}

extension ViewstampedReplica {
  @available(*, deprecated, renamed: "bestDoViewChange")
  public var choice: DoViewChange? { bestDoViewChange }

  @available(*, deprecated, renamed: "electionTimeout")
  public var wait: Duration { electionTimeout }

  @available(*, deprecated, renamed: "lastNormalView")
  public var lastNormal: View { lastNormalView }

  @available(*, deprecated, renamed: "viewChangeSenders")
  public var callers: ReplicaSet { viewChangeSenders }

  @available(*, deprecated, renamed: "doViewChanges")
  public var offers: [DoViewChange] { doViewChanges }

  @available(*, deprecated, renamed: "logEnd")
  public var end: SequenceNumber { logEnd }

  @available(*, deprecated, renamed: "isLeader")
  public var leads: Bool { isLeader }

  @available(*, deprecated, renamed: "acknowledgementCount(for:)")
  public func holders(of n: SequenceNumber) -> Int { acknowledgementCount(for: n) }
}

extension ViewstampedReplica.DoViewChange {
  @available(*, deprecated, renamed: "lastNormalView")
  public var lastNormal: View { lastNormalView }
}

extension ViewstampedReplica.Status {
  @available(*, deprecated, renamed: "name")
  public var word: String { name }
}

extension PaxosReplica.Promise {
  @available(*, deprecated, renamed: "acceptedEntries")
  public var accepted: [AcceptedEntry] { acceptedEntries }
}

extension PaxosReplica.Role {
  @available(*, deprecated, renamed: "name")
  public var word: String { name }
}
