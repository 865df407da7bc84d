/// One write to the disk of a VR or Multi-Paxos replica.
///
/// It holds state that must be durable before the replica sends a message that depends on it.
public enum CrashTolerantRecord: Hashable, Sendable {
  /// The replica has accepted a log entry in a view or ballot.
  case entry(AcceptedEntry)
  /// The log is truncated after this sequence number.
  case end(SequenceNumber)
  /// The replica has entered a view (VR) or promised a ballot (Multi-Paxos).
  ///
  /// `lastNormal` is the last view in which the replica was in normal operation, and shows how
  /// recent its log is (VR Revisited §4.2).
  case view(View, isNormal: Bool, lastNormal: View)
  /// The replica has executed up to this sequence number.
  case executed(SequenceNumber)
  /// The replica has started a recovery; `nonce` counts its recoveries.
  case recovery(nonce: Int)

  public var sequence: SequenceNumber? {
    switch self {
    case .entry(let entry): entry.sequence
    case .end(let n), .executed(let n): n
    case .view, .recovery: nil
    }
  }

  public var view: View? {
    switch self {
    case .entry(let entry): entry.ballot
    case .view(let view, _, _): view
    case .end, .executed, .recovery: nil
    }
  }

  /// A one-word name for the kind of record.
  public var kindName: String {
    switch self {
    case .entry: "entry"
    case .end: "end"
    case .view: "view"
    case .executed: "executed"
    case .recovery: "recovery"
    }
  }
}

/// The stable storage of a VR or Multi-Paxos replica: the result of applying every
/// ``CrashTolerantRecord`` written to it.
public struct CrashTolerantDisk: Hashable, Sendable {
  public private(set) var view = View(0)
  /// Whether the replica is in normal operation in `view`, rather than changing view or recovering.
  public private(set) var isNormal = true
  /// The last view in which the replica's status was "normal".
  public private(set) var lastNormalView = View(0)
  /// The last sequence number executed.
  public private(set) var lastExecuted = SequenceNumber.zero
  /// The log entries, sorted by sequence number.
  package private(set) var log: SharedList<AcceptedEntry> = SharedList()
  /// A copy of the whole log.
  public var entries: [AcceptedEntry] { Array(log) }
  /// The number of recoveries that the replica has started, which survives a disk loss.
  public private(set) var nonce = 0
  /// Whether the disk's contents were lost and the replica has not yet returned to normal status.
  public private(set) var isEmpty = false

  public init() {}

  public mutating func write(_ record: CrashTolerantRecord) {
    switch record {
    case .entry(let entry):
      log.put(entry)
    case .end(let n): log.truncate(to: log.firstIndex(from: n.next))
    case .view(let view, let isNormal, let lastNormal):
      (self.view, self.isNormal, self.lastNormalView) = (view, isNormal, lastNormal)
      if isNormal { isEmpty = false }
    case .executed(let n): lastExecuted = n
    case .recovery(let nonce): self.nonce = nonce
    }
  }

  /// Returns what survives a disk loss: the recovery count and, if `keepingView` is set, the
  /// highest view entered.
  ///
  /// Each of the two values needs only eight bytes of storage. VR Revisited §4.3 keeps the count,
  /// and the 1988 VR paper keeps the view.
  public func afterDataLoss(keepingView: Bool) -> CrashTolerantDisk {
    var wipedDisk = CrashTolerantDisk()
    wipedDisk.isEmpty = true
    wipedDisk.nonce = nonce
    if keepingView { wipedDisk.view = view }
    return wipedDisk
  }
}
