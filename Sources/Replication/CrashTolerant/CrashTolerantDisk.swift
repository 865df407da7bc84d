/// One write to the disk of a replica in a crash-fault-tolerant protocol (VR or Multi-Paxos).
///
/// A record must be durable before the replica sends any message that depends on the record.
public enum CrashTolerantRecord: Hashable, Sendable {
  /// The replica has accepted a log entry in a view or ballot.
  case entry(AcceptedEntry)
  /// The log now ends at this sequence number; any later entries are removed.
  case end(SequenceNumber)
  /// The replica has changed its view or status (VR), or promised a ballot (Multi-Paxos).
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
  /// Whether the replica's last recorded status is "normal"; true for a new disk.
  public private(set) var isNormal = true
  /// The last view in which the replica's status was "normal".
  public private(set) var lastNormalView = View(0)
  /// The last sequence number executed.
  public private(set) var lastExecuted = SequenceNumber.zero
  /// The log entries, sorted by sequence number.
  package private(set) var log: SharedList<AcceptedEntry> = SharedList()
  /// The log entries, copied into an array.
  public var entries: [AcceptedEntry] { Array(log) }
  /// The number of recoveries that the replica has started.
  ///
  /// This counter is kept even when the disk's other data is lost.
  public private(set) var nonce = 0
  /// Whether the disk's contents were lost and the replica has not yet returned to normal status.
  public private(set) var hasLostData = false

  public init() {}

  public mutating func write(_ record: CrashTolerantRecord) {
    switch record {
    case .entry(let entry):
      log.insertOrReplace(entry)
    case .end(let n): log.truncate(to: log.firstIndex(from: n.next))
    case .view(let view, let isNormal, let lastNormal):
      (self.view, self.isNormal, self.lastNormalView) = (view, isNormal, lastNormal)
      if isNormal { hasLostData = false }
    case .executed(let n): lastExecuted = n
    case .recovery(let nonce): self.nonce = nonce
    }
  }

  /// Returns the disk as it is after losing its data.
  ///
  /// The recovery count survives, as in VR Revisited §4.3. If `keepingView` is true, the view
  /// number survives too, as in the 1988 VR paper. A real system could store these two numbers
  /// separately, in eight bytes each.
  public func afterDataLoss(keepingView: Bool) -> CrashTolerantDisk {
    var wipedDisk = CrashTolerantDisk()
    wipedDisk.hasLostData = true
    wipedDisk.nonce = nonce
    if keepingView { wipedDisk.view = view }
    return wipedDisk
  }
}
