internal import PBFT

/// Checks that the results accepted by correct clients are linearizable (§3).
///
/// The checker sees only what clients send and accept, not the replicas' state. A key-value store
/// is linearizable if the operations on each key are, so each key has its own ``KeyLinearizabilityChecker``.
struct LinearizabilityChecker: Equatable, Sendable {
  /// The history of operations on each key of the store, in the order in which the keys were first
  /// used.
  private var histories: ChunkedList<KeyLinearizabilityChecker> = ChunkedList()
  private var historyIndexByKey: [String: Int] = [:]
  /// Maps each pending request to the index in `histories` of the key that the request accesses.
  private var historyIndexByPendingRequest: [RequestName: Int] = [:]
  /// The digests of the faulty clients' requests recorded so far, so that a resent request is not
  /// recorded twice.
  private var faultyRequestDigests: DigestList = DigestList()
  /// The key under which the key-value store holds the clock value that the replicas agree on; nil
  /// if that feature is off.
  ///
  /// Operations on this key are not checked.
  private let clockKey: String?

  init(_ settings: Settings) {
    clockKey = settings.maxClockDifference == nil ? nil : Replica.timeKey
  }

  var uncheckedResults: LinearizabilityBacklog {
    LinearizabilityBacklog(
      abandonedKeys: histories.filter { $0.status == .abandoned }.map(\.key),
      uncheckedResultCount: histories.reduce(0) { $0 + $1.uncheckedResultCount })
  }

  /// The largest number of events stored for any key.
  var longestHistoryLength: Int { histories.map(\.eventCount).max() ?? 0 }

  /// Records that a correct client has sent a request.
  mutating func recordRequest(_ request: Request) {
    let name: RequestName = RequestName(request)
    guard historyIndexByPendingRequest[name] == nil,
      let index = indexOfHistory(of: request.operation)
    else { return }
    historyIndexByPendingRequest[name] = index
    histories[index].recordInvocation(request.operation, as: name)
  }

  /// Records a faulty client's request, which may take effect at any later time, or never.
  ///
  /// Reads are ignored.
  mutating func recordFaultyRequest(_ request: Request) {
    if case .get = request.operation { return }
    guard faultyRequestDigests.insert(request.digest),
      let index = indexOfHistory(of: request.operation)
    else {
      return
    }
    histories[index].recordInvocationWithoutResult(request.operation, as: RequestName(request))
  }

  /// Records the result that a client accepted, and returns any violation.
  ///
  /// The `result` argument is nil if the client has become faulty.
  mutating func recordResult(_ result: String?, for name: RequestName) -> Violation? {
    guard let index = historyIndexByPendingRequest.removeValue(forKey: name),
      let nonLinearizableCall = histories[index].recordResult(result, for: name)
    else { return nil }
    return Violation(
      unexplained: Violation.Call(
        request: nonLinearizableCall.name, operation: nonLinearizableCall.operation,
        result: nonLinearizableCall.result ?? ""),
      after: nonLinearizableCall.previousCompletedCall)
  }

  /// Returns the index of the history for the operation's key, creating the history if needed.
  ///
  /// Returns nil for the operations that are not checked: membership changes and operations on
  /// `clockKey`.
  private mutating func indexOfHistory(of operation: Operation) -> Int? {
    if case .members = operation { return nil }
    let key: String = operation.key
    guard key != clockKey else { return nil }
    if let index = historyIndexByKey[key] { return index }
    historyIndexByKey[key] = histories.count
    histories.append(KeyLinearizabilityChecker(key: key))
    return histories.count - 1
  }
}

/// The accepted results for which ``Invariant/linearizable`` has not been checked.
public struct LinearizabilityBacklog: Hashable, Sendable {
  /// The keys that are no longer checked, because their operations had too many possible orders.
  public let abandonedKeys: [String]
  /// The number of results whose check is waiting for concurrent operations to complete.
  public let uncheckedResultCount: Int
}

extension World {
  /// The client results that have not been checked for linearizability; nil if
  /// ``Invariant/linearizable`` does not apply.
  public var linearizabilityBacklog: LinearizabilityBacklog? {
    invariants.contains(.linearizable)
      ? invariantChecker.linearizabilityChecker?.uncheckedResults : nil
  }
}
