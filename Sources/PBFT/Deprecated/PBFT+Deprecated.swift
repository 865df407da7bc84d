// Names from earlier releases, forwarded to their replacements.

extension Signed {
  @available(*, deprecated, renamed: "isFromClaimedSender")
  public var isAuthentic: Bool { isFromClaimedSender }
}

extension Message {
  @available(*, deprecated, renamed: "isFromClaimedSender")
  public var isAuthentic: Bool { isFromClaimedSender }
}

extension Log {
  @available(*, deprecated, renamed: "slots")
  public var used: [Slot] { slots }
}

extension Replica {
  @available(*, deprecated, message: "the back-off counts consecutiveTimeouts")
  public var progressView: View { lastExecutionView }
}

extension StableStorage {
  @available(*, deprecated, message: "the back-off counts Replica.consecutiveTimeouts")
  public var progressView: View { lastExecutionView }
}

extension Coverage {
  @available(*, deprecated, message: "use heldBack instead of refused")
  @_disfavoredOverload
  public subscript(rule: Rule) -> (accepted: Int, refused: Int) {
    (self[rule].accepted, self[rule].heldBack)
  }
}

extension Settings {
  @available(*, deprecated, message: "use the label assignAhead instead of window")
  public init(
    cluster: Cluster = .four, checkpointInterval: Int = 5, logSize: Int = 10, window: Int,
    batchSize: Int = 1, viewChangeTimeout: Duration = .seconds(2),
    clientTimeout: Duration = .seconds(1), rulesOff: RuleSet = [],
    primaries: PrimaryRotation = .inTurn,
    idleInterval: Duration? = nil
  ) {
    self.init(
      cluster: cluster, checkpointInterval: checkpointInterval, logSize: logSize,
      assignAhead: window, batchSize: batchSize, viewChangeTimeout: viewChangeTimeout,
      clientTimeout: clientTimeout, rulesOff: rulesOff, primaries: primaries,
      idleInterval: idleInterval)
  }

  @available(*, deprecated, renamed: "assignAhead")
  public var window: Int {
    get { assignAhead }
    set { assignAhead = newValue }
  }

  @available(*, deprecated, renamed: "logWindow")
  public var windowSize: Int { logWindow }
}

extension Rule {
  @available(*, deprecated, message: "use the properties of Rule")
  public struct Entry: Hashable, Sendable {
    public let title: String
    public let section: String
    public let sentence: String
    public let protects: ProtectedProperty
  }

  @available(*, deprecated, message: "use title, section, sentence and protectedProperty")
  public var entry: Entry {
    Entry(title: title, section: section, sentence: sentence, protects: protectedProperty)
  }
}
