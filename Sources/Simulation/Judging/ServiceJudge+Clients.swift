internal import PBFT

/// What clients are promised.
extension ServiceInvariantChecker {
  /// A client sends a request.
  mutating func requested(_ request: Request) {
    requestLogs[request.client.index].asked(request)
  }

  /// A replica executed a request, which it had not skipped.
  mutating func executed(
    _ n: SequenceNumber, _ index: Int, _ request: Request, _ result: String, _ replica: ReplicaID
  ) -> [Violation] {
    let bit = UInt16(1) << UInt16(replica.index)
    let isCorrect = faulty & bit == 0
    let client = request.client.index
    var found: [Violation] = []
    guard client < requestLogs.count else {
      if isCorrect { report(invented(n, request, replica, result), &found) }
      return found
    }
    guard let place = requestLogs[client].executed(request, n, index, result, bit), isCorrect else {
      return []
    }
    // What a faulty client has signed it may have asked for, by whatever way.
    if !requestLogs[client].entries[place].isAsked,
      needsSignatures
        ? !request.isOfAuthor || !isFaulty(request.client) : !hasAsked(request, client)
    {
      report(invented(n, request, replica, result), &found)
    }
    guard requestLogs[client].isIrregular else { return found }
    for other in requestLogs[client].places(of: request.timestamp) where other != place {
      compare(client, place, other, replica, &found)
    }
    return found
  }

  /// Whether a client has asked for this, whatever has become of its signature on the way, or may have.
  private func hasAsked(_ request: Request, _ client: Int) -> Bool {
    isFaulty(request.client)
      || requestLogs[client].places(of: request.timestamp).contains { place in
        let entry = requestLogs[client].entries[place]
        return entry.isAsked && entry.request.digest == request.digest
      }
  }

  /// The same request at another place, or with another result.
  @inline(__always)
  private mutating func compare(
    _ client: Int, _ place: Int, _ other: Int, _ replica: ReplicaID, _ found: inout [Violation]
  ) {
    guard requestLogs[client].entries[other].sequence > .zero,
      requestLogs[client].entries[other].request == requestLogs[client].entries[place].request
    else { return }
    let (own, held) = (requestLogs[client].entries[place], requestLogs[client].entries[other])
    let bit = UInt16(1) << UInt16(replica.index)
    func witness(_ replica: ReplicaID, _ entry: ClientRequestLog.Entry) -> Violation.Witness {
      .init(replica, entry.request.digest, result: entry.result, at: entry.sequence)
    }
    // A request whose timestamp has been executed is not executed again (§4.1).
    if held.replicas & bit != 0, held.sequence != own.sequence || held.index != own.index {
      report(
        Violation(
          .exactlyOnce, own.sequence, View(0), [witness(replica, held), witness(replica, own)],
          request: RequestName(own.request)), &found)
    }
    // Replicas are deterministic and start in the same state: equal order, equal results (§3).
    if held.result != own.result, let holder = replicas(held.replicas & ~faulty).first {
      report(
        Violation(
          .oneResult, own.sequence, View(0), [witness(holder, held), witness(replica, own)],
          request: RequestName(own.request)), &found)
    }
  }

  private func invented(
    _ n: SequenceNumber, _ request: Request, _ replica: ReplicaID, _ result: String
  ) -> Violation {
    Violation(
      .onlyRequested, n, View(0), [.init(replica, request.digest, result: result, at: n)],
      request: RequestName(request))
  }

  /// A client accepted a result: a correct replica must have executed the request with it (§4.1).
  mutating func accepted(
    _ timestamp: Timestamp, _ result: String, _ client: ClientID
  ) -> [Violation] {
    let place = client.index
    guard !isFaulty(client), timestamp > requestLogs[place].forgotten else { return [] }
    var said: [Violation.Witness] = []
    for index in requestLogs[place].places(of: timestamp) {
      let entry = requestLogs[place].entries[index]
      let holders = entry.replicas & ~faulty
      if holders == 0 { continue }
      if entry.result == result { return [] }
      guard let replica = replicas(holders).first else { continue }
      said.append(.init(replica, entry.request.digest, result: entry.result, at: entry.sequence))
    }
    var found: [Violation] = []
    report(
      Violation(
        .clientAgrees, said.first?.sequence ?? .zero, View(0), said,
        request: RequestName(client, timestamp), accepted: result), &found)
    return found
  }
}
