// Members under their names from earlier releases, forwarded to their replacements.

extension Cluster {
  @available(*, deprecated, renamed: "supportedSizes")
  public static var sizes: [Int] { supportedSizes }

  @available(*, deprecated, renamed: "prepareQuorum")
  public var prepares: Int { prepareQuorum }

  @available(*, deprecated, renamed: "byzantineFaultsTolerated")
  public var liarsTolerated: Int { byzantineFaultsTolerated }

  @available(*, deprecated, renamed: "minimumReplicaCount")
  public var leastCount: Int { minimumReplicaCount }

  @available(*, deprecated, renamed: "hasEnoughReplicas")
  public var hasRightSize: Bool { hasEnoughReplicas }

  @available(*, deprecated, renamed: "hasMinimumSize")
  public var isOfPaper: Bool { hasMinimumSize }

  @available(*, deprecated, renamed: "blockingSetSize")
  public var blocking: Int { blockingSetSize }

  @available(*, deprecated, renamed: "toleratedFaults(byzantineCount:)")
  public func tolerated(liars: Int) -> Int { toleratedFaults(byzantineCount: liars) }

  @available(*, deprecated, renamed: "weakQuorum")
  public var weak: Int { weakQuorum }
}

extension CrashTolerantDisk {
  @available(*, deprecated, renamed: "hasLostData")
  public var isEmpty: Bool { hasLostData }

  @available(*, deprecated, renamed: "lastNormalView")
  public var lastNormal: View { lastNormalView }

  @available(*, deprecated, renamed: "lastExecuted")
  public var executed: SequenceNumber { lastExecuted }

  @available(*, deprecated, renamed: "afterDataLoss(keepingView:)")
  public func lost(keepingView: Bool) -> CrashTolerantDisk {
    afterDataLoss(keepingView: keepingView)
  }
}

extension CrashTolerantRecord {
  @available(*, deprecated, renamed: "kindName")
  public var word: String { kindName }
}

extension KeyValueStore {
  @available(*, deprecated, renamed: "missingKeyResult")
  public static var missing: String { missingKeyResult }

  @available(*, deprecated, renamed: "maxValueLength")
  public static var longestValue: Int { maxValueLength }
}

extension Membership {
  @available(*, deprecated, renamed: "intersectsEveryQuorum(_:)")
  public func meetsEveryQuorum(_ set: ReplicaSet) -> Bool { intersectsEveryQuorum(set) }

  @available(*, deprecated, renamed: "primaryOrder")
  public var leaders: [ReplicaID] { primaryOrder }

  @available(*, deprecated, renamed: "includesCorrectReplica(_:)")
  public func hasCorrect(_ senders: ReplicaSet) -> Bool { includesCorrectReplica(senders) }
}

extension Operation {
  @available(*, deprecated, renamed: "maxTextLength")
  public static var longestText: Int { maxTextLength }
}

extension ReplyTable.Entry {
  @available(*, deprecated, renamed: "otherReplies")
  public var others: [ReplyTable.StoredReply] { otherReplies }
}

extension Request {
  @available(*, deprecated, renamed: "signedContent(_:_:_:)")
  public static func content(_ operation: Operation, _ timestamp: Timestamp, _ client: ClientID)
    -> Encoder
  { signedContent(operation, timestamp, client) }

  @available(*, deprecated, renamed: "isFromClaimedSender")
  public var isOfAuthor: Bool { isFromClaimedSender }
}

extension Signer {
  @available(*, deprecated, renamed: "isValidSignature(_:over:)")
  public func verifies(_ bytes: [UInt8], over content: Encoder) -> Bool {
    isValidSignature(bytes, over: content)
  }

  @available(*, deprecated, renamed: "placeholderSignature")
  public var mark: Signature { placeholderSignature }
}

extension View {
  @available(*, deprecated, renamed: "numberInEpoch")
  public var place: Int { numberInEpoch }
}

extension Digest {
  @available(*, deprecated, renamed: "firstWord")
  public var first: UInt64 { firstWord }
}

extension Instant {
  @available(*, deprecated, renamed: "roundedSecondsText")
  public var rounded: String { roundedSecondsText }
}

extension ReplicationProtocol {
  @available(*, deprecated, renamed: "supportedSizes")
  public var sizes: ClosedRange<Int> { supportedSizes }
}

extension ReplyTable {
  @available(*, deprecated, renamed: "entriesByClient")
  public var all: [(client: ClientID, entry: Entry)] { entriesByClient }

  @available(*, deprecated, renamed: "StoredReply")
  public typealias Answer = StoredReply
}

extension Snapshot {
  @available(*, deprecated, renamed: "memberships")
  public var epochs: [Membership] {
    get { memberships }
    set { memberships = newValue }
  }
}
