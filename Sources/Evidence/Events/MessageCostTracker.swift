public import PBFT
public import Simulation

/// Counts the message copies sent for each request, by kind, up to any step.
///
/// A copy is one message to one recipient. The count covers the copies of the REQUEST or READ itself,
/// including relayed ones; the PRE-PREPAREs, PREPAREs and COMMITs for the digest of a batch that
/// contains it, in any view and at any sequence number; and the REPLYs to it. CHECKPOINTs, view
/// changes and catch-up messages belong to no single request, and duplicates made by the network do
/// not count as sent.
public struct MessageCostTracker: Sendable {
  private var ledger: CostLedger = CostLedger()
  private var trail = HistoryCursor()

  public init() {}

  /// Catches up with the history, by at most `parts` strides if that is given.
  ///
  /// A stride takes as long as a jump to one moment, so a screen can catch up on a long line between its frames.
  public mutating func follow(_ history: History, atMost parts: Int? = nil) {
    ledger.forget(after: trail.common(with: history))
    var trail = trail
    trail.follow(history, atMost: parts) { ledger.add($0) }
    self.trail = trail
  }

  /// The last step of the present line that has been visited, even after the present moment.
  public func known(of history: History) -> Int { trail.common(with: history) }

  /// The messages sent for a request up to a step of the line that has been followed.
  public func cost(of request: RequestName, upTo step: Int) -> Cost {
    fullCost(of: request, upTo: step).messages
  }

  /// The same, with the message delays and the signatures and MACs.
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
  /// How many requests the proposals and votes were for at once.
  public internal(set) var sharers = 1

  public var total: Int { reads + requests + prePrepares + prepares + commits + replies }

  init() {}

  /// What one request costs if nothing goes wrong: it reaches the primary, which proposes it to all others; each
  /// backup sends a PREPARE and every replica a COMMIT to all others (§4.2), and every replica answers (§4.1).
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
