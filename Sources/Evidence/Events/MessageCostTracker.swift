public import PBFT
public import Simulation

/// Counts the messages sent for each request, by kind, up to any step.
///
/// A multicast counts once per recipient. The count covers the REQUEST or READ itself (also when
/// relayed) and its REPLYs. It also covers the PRE-PREPAREs, PREPAREs and COMMITs for any batch
/// that contains the request, in any view and at any sequence number.
///
/// CHECKPOINTs, view changes and catch-up messages belong to no single request. Duplicates made by
/// the network do not count as sent.
public struct MessageCostTracker: Sendable {
  private var ledger: CostLedger = CostLedger()
  private var cursor = HistoryCursor()

  public init() {}

  /// Updates the counts by scanning `history` up to its current step.
  ///
  /// To spread a long scan over several calls, pass `maxIntervals`. Each call then scans at most
  /// that many intervals of `History.snapshotInterval` steps. One interval takes about as long as a
  /// call to `History.seek`.
  public mutating func follow(_ history: History, atMost maxIntervals: Int? = nil) {
    ledger.discardEntries(after: cursor.lastCommonStep(with: history))
    var cursor = cursor
    cursor.processNewSteps(of: history, atMost: maxIntervals) { ledger.add($0) }
    self.cursor = cursor
  }

  /// Returns the last step on the current branch of `history` whose messages have been counted.
  ///
  /// If the user has rewound the simulation, the result may be later than `history.step`.
  public func lastVisitedStep(of history: History) -> Int { cursor.lastCommonStep(with: history) }

  /// Returns the number of messages of each kind that were sent for a request up to `step`.
  public func cost(of request: RequestName, upTo step: Int) -> Cost {
    fullCost(of: request, upTo: step).messages
  }

  /// Returns the numbers of messages, message delays, signatures and MACs that a request has needed
  /// up to `step`.
  public func fullCost(of request: RequestName, upTo step: Int) -> RequestCost {
    ledger.cost(of: request, upTo: step)
  }
}

/// The number of messages sent for a request, by kind.
public struct Cost: Hashable, Sendable {
  public private(set) var reads: Int = 0
  public private(set) var requests = 0
  public private(set) var prePrepares = 0
  public private(set) var prepares = 0
  public private(set) var commits = 0
  public private(set) var replies = 0
  /// The number of requests in this request's batch.
  ///
  /// Batched requests share their PRE-PREPAREs, PREPAREs and COMMITs. If the request was proposed
  /// in several batches, this is the size of the largest.
  public internal(set) var batchSize = 1

  public var total: Int { reads + requests + prePrepares + prepares + commits + replies }

  init() {}

  /// Creates the message counts of one request in a run without faults.
  ///
  /// The client sends the request to the primary, which proposes it to all backups. Each backup
  /// multicasts a PREPARE and every replica a COMMIT (§4.2), and every replica replies (§4.1).
  public init(ofOneRequestIn cluster: Cluster) {
    let n = cluster.replicaCount
    (requests, prePrepares, prepares) = (1, n - 1, (n - 1) * (n - 1))
    (commits, replies) = (n * (n - 1), n)
  }

  mutating func add(_ kind: Message.Kind) {
    switch kind {
    case .read: reads += 1
    case .request: requests += 1
    case .prePrepare: prePrepares += 1
    case .prepare: prepares += 1
    case .commit: commits += 1
    case .reply: replies += 1
    default: break
    }
  }
}
