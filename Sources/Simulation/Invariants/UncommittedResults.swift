internal import PBFT

/// The results that replicas have sent before or without a commit: tentative results and answers to
/// read-only requests (§5.1).
///
/// A client may accept such a result. An accepted tentative result is kept until its request
/// commits or other batches commit in its place.
struct UncommittedResults: Equatable, Sendable {
  /// The read results and tentative results that replicas have computed for one request.
  struct Entry: Equatable, Sendable {
    let name: RequestName
    var readOnlyResults: [Violation.Witness] = []
    var tentativeResults: [Violation.Witness] = []
  }

  /// The requests that each client is waiting for.
  private var pendingRequests: [[Entry]]
  /// The uncommitted requests whose clients have already accepted a tentative result.
  var requestsAwaitingCommit: [Entry] = []

  init(clients: Int) { pendingRequests = Array(repeating: [], count: clients) }

  mutating func recordRequest(_ request: Request) {
    let name: RequestName = RequestName(request)
    guard !pendingRequests[name.client.index].contains(where: { $0.name == name }) else { return }
    pendingRequests[name.client.index].append(Entry(name: name))
  }

  /// Records a replica's result for a request, if its client is still waiting.
  mutating func add(_ witness: Violation.Witness, for request: Request) {
    let clientIndex: Int = request.client.index
    guard clientIndex < pendingRequests.count,
      let index = pendingRequests[clientIndex].firstIndex(where: {
        $0.name.timestamp == request.timestamp
      })
    else { return }
    let resultsKeyPath: WritableKeyPath<Entry, [Violation.Witness]> =
      witness.isTentative ? \.tentativeResults : \.readOnlyResults
    if !pendingRequests[clientIndex][index][keyPath: resultsKeyPath].contains(witness) {
      pendingRequests[clientIndex][index][keyPath: resultsKeyPath].append(witness)
    }
  }

  /// Removes and returns the entry of a request that its client no longer waits for.
  mutating func remove(_ name: RequestName) -> Entry? {
    pendingRequests[name.client.index].firstIndex { $0.name == name }
      .map { pendingRequests[name.client.index].remove(at: $0) }
  }
}

/// Checks of the `client-agrees` invariant for uncommitted requests.
///
/// A client may accept a result before its request commits. That result must match what the correct
/// replicas compute.
extension ServiceInvariantChecker {
  mutating func recordTentativeExecution(_ execution: TentativeExecution, by replica: ReplicaID) {
    for outcome in execution.outcomes where !outcome.isSkipped {
      guard let result = outcome.result else { continue }
      uncommittedResults?.add(
        Violation.Witness(
          tentative: replica, outcome.request.digest, result: result, at: execution.sequence),
        for: outcome.request)
    }
  }

  mutating func recordReadResult(_ request: Request, _ result: String, by replica: ReplicaID) {
    uncommittedResults?.add(
      Violation.Witness(replica, request.digest, result: result), for: request)
  }

  /// Checks an uncommitted result that a client has accepted.
  ///
  /// If the result is invalid, returns the executions to cite as evidence; the array may be empty.
  /// Otherwise returns nil. A valid tentative result is saved and checked again when the request
  /// commits.
  mutating func contradictingExecutions(
    of result: String, _ entry: UncommittedResults.Entry, committed: [Violation.Witness]
  ) -> [Violation.Witness]? {
    let readOnlyResults: [Violation.Witness] = entry.readOnlyResults.filter {
      !isFaulty($0.replica)
    }
    if readOnlyResults.contains(where: { $0.result == result }) { return nil }
    guard committed.isEmpty else { return committed }
    let tentativeResults: [Violation.Witness] = entry.tentativeResults.filter {
      !isFaulty($0.replica)
    }
    let matchingResults: [Violation.Witness] = tentativeResults.filter { $0.result == result }
    guard !matchingResults.isEmpty else {
      return Array((tentativeResults + readOnlyResults).prefix(1))
    }
    guard !areSequenceNumbersCommitted(of: matchingResults) else { return matchingResults }
    uncommittedResults?.requestsAwaitingCommit.append(
      UncommittedResults.Entry(name: entry.name, tentativeResults: matchingResults))
    return nil
  }

  /// Checks a newly committed result against the tentative result that the client accepted, if any.
  mutating func checkAcceptedResult(
    of request: Request, against committedExecution: Violation.Witness,
    _ newViolations: inout [Violation]
  ) {
    let name: RequestName = RequestName(request)
    guard
      let index = uncommittedResults?.requestsAwaitingCommit.firstIndex(where: { $0.name == name }),
      let entry = uncommittedResults?.requestsAwaitingCommit.remove(at: index),
      entry.tentativeResults[0].result != committedExecution.result
    else { return }
    reportWrongAcceptedResult(entry, against: [committedExecution], &newViolations)
  }

  /// Reports a violation if a correct client accepted a tentative result, but a different batch
  /// then committed at that sequence number.
  mutating func reportLostTentativeResults(_ newViolations: inout [Violation]) {
    for entry in uncommittedResults?.requestsAwaitingCommit ?? []
    where areSequenceNumbersCommitted(of: entry.tentativeResults) {
      uncommittedResults?.requestsAwaitingCommit.removeAll { $0.name == entry.name }
      reportWrongAcceptedResult(entry, against: entry.tentativeResults, &newViolations)
    }
  }

  /// Returns whether some batch has committed at the sequence number of each tentative execution.
  ///
  /// Only commits executed by a correct replica count. A sequence number that is too old to look up
  /// is assumed to be committed.
  ///
  /// The batches' contents are not checked, so call this method only for a request that has not
  /// committed.
  private func areSequenceNumbersCommitted(of executions: [Violation.Witness]) -> Bool {
    executions.compactMap(\.sequence).allSatisfy { n in
      n.number <= executionRecords.discardedUpTo
        || executionRecords.record(of: n.number)?.executions.contains {
          $0.replicaMask & ~faultyMask != 0
        }
          == true
    }
  }

  private mutating func reportWrongAcceptedResult(
    _ entry: UncommittedResults.Entry, against witnesses: [Violation.Witness],
    _ newViolations: inout [Violation]
  ) {
    guard !isFaulty(entry.name.client) else { return }
    report(
      Violation(
        .clientAgrees, witnesses[0].sequence ?? .zero, View(0), witnesses, request: entry.name,
        accepted: entry.tentativeResults[0].result), &newViolations)
  }
}
