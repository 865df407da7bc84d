// Names from earlier releases, forwarded to their replacements.

@available(*, deprecated, renamed: "AcceptedEntry")
public typealias Accepted = AcceptedEntry

@available(*, deprecated, renamed: "CrashTolerantDisk")
public typealias BenignDisk = CrashTolerantDisk

@available(*, deprecated, renamed: "CrashTolerantMessage")
public typealias BenignMessage = CrashTolerantMessage

@available(*, deprecated, renamed: "CrashTolerantRecord")
public typealias BenignRecord = CrashTolerantRecord

@available(*, deprecated, renamed: "MembershipChange")
public typealias MembersChange = MembershipChange

@available(*, deprecated, renamed: "PrimaryRotation")
public typealias Primaries = PrimaryRotation

extension ReplicationProtocol {
  @available(*, deprecated, renamed: "toleratesOnlyCrashes")
  public var isBenign: Bool { toleratesOnlyCrashes }
}

extension Signature {
  @available(*, deprecated, renamed: "isSignedBy(_:)")
  public func isOf(_ replica: ReplicaID) -> Bool { isSignedBy(replica) }

  @available(*, deprecated, renamed: "isSignedBy(_:for:)")
  public func isOf(_ replica: ReplicaID, for receiver: ReplicaID) -> Bool {
    isSignedBy(replica, for: receiver)
  }
}
