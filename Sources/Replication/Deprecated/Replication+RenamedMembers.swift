// Members under their names from earlier releases, forwarded to their replacements.

extension Cluster {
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
  @available(*, deprecated, renamed: "maxValueLength")
  public static var longestValue: Int { maxValueLength }
}

extension Membership {
  @available(*, deprecated, renamed: "includesCorrectReplica(_:)")
  public func hasCorrect(_ senders: ReplicaSet) -> Bool { includesCorrectReplica(senders) }
}

extension Operation {
  @available(*, deprecated, renamed: "maxTextLength")
  public static var longestText: Int { maxTextLength }
}

extension ReplyTable.Entry {
  @available(*, deprecated, renamed: "otherReplies")
  public var others: [ReplyTable.Answer] { otherReplies }
}

extension Request {
  @available(*, deprecated, renamed: "isFromClaimedSender")
  public var isOfAuthor: Bool { isFromClaimedSender }
}

extension Signer {
  @available(*, deprecated, renamed: "placeholderSignature")
  public var mark: Signature { placeholderSignature }
}

extension View {
  @available(*, deprecated, renamed: "numberInEpoch")
  public var place: Int { numberInEpoch }
}
