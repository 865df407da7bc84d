/// One write to the disk of a VR or Multi-Paxos replica.
///
/// It holds state that must be durable before the replica sends a message that depends on it.
public enum CrashTolerantRecord: Hashable, Sendable {
  /// It holds this at n, by a view or in a ballot.
  case entry(AcceptedEntry)
  /// Its log ends here: what followed is gone.
  case end(SequenceNumber)
  /// It has gone to this view, or promised this ballot; the log is as new as `lastNormal` says (VRR 4.2).
  case view(View, isNormal: Bool, lastNormal: View)
  /// It has executed up to here.
  case executed(SequenceNumber)
  /// It has begun to recover for the so-manieth time.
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

  /// One word for it.
  public var word: String {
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
  public private(set) var isNormal = true
  public private(set) var lastNormal = View(0)
  public private(set) var executed = SequenceNumber.zero
  /// In order of the numbers.
  package private(set) var log: SharedList<AcceptedEntry> = SharedList()
  /// A copy of the whole log.
  public var entries: [AcceptedEntry] { Array(log) }
  /// How often it has begun to recover: this number survives the loss of the rest.
  public private(set) var nonce = 0
  /// Everything else is lost.
  public private(set) var isEmpty = false

  public init() {}

  public mutating func write(_ record: CrashTolerantRecord) {
    switch record {
    case .entry(let entry):
      log.put(entry)
    case .end(let n): log.truncate(to: log.firstIndex(from: n.next))
    case .view(let view, let isNormal, let lastNormal):
      (self.view, self.isNormal, self.lastNormal) = (view, isNormal, lastNormal)
      if isNormal { isEmpty = false }
    case .executed(let n): executed = n
    case .recovery(let nonce): self.nonce = nonce
    }
  }

  /// What is left of it when it is lost: two numbers of eight bytes, the highest view that its replica has ever entered
  /// and how often it has recovered (VRR 4.3 keeps the second, the paper of 1988 the first).
  public func lost(keepingView: Bool) -> CrashTolerantDisk {
    var rest = CrashTolerantDisk()
    rest.isEmpty = true
    rest.nonce = nonce
    if keepingView { rest.view = view }
    return rest
  }
}
