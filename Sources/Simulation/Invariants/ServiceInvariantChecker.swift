internal import PBFT

/// Checks the invariants of any replicated service, whatever its protocol: one execution order,
/// equal states, and correct results for clients.
///
/// It considers correct replicas only; see ``FaultIntervals``.
struct ServiceInvariantChecker: Equatable, Sendable {
  /// The number of replica machines, including spares.
  private let machines: Int
  /// The executed batches and checkpoint digests, by sequence number.
  private(set) var executionRecords: SequenceTable<ServiceRecord>
  /// The requests of each client and their executions, by client index.
  var requestLogs: [ClientRequestLog]
  /// A bit mask of the clients that have ever been faulty.
  private(set) var faultyClients: UInt64 = 0
  private(set) var faultIntervals: FaultIntervals
  private(set) var violations: [Violation] = []
  /// Tentative results and answers to reads; nil if the settings allow neither.
  var uncommitted: UncommittedResults?

  /// Whether a request is genuine only if it carries its client's signature.
  ///
  /// Crash-tolerant protocols trust the client ID in a request. With MACs, a request that other
  /// replicas vouch for may have any authenticator.
  let needsSignatures: Bool

  init(settings: Settings, clients: Int, forgetful: Bool) {
    machines = settings.machineCount
    needsSignatures = settings.protocol.signsMessages && !settings.requestsUseMACs
    requestLogs = Array(
      repeating: ClientRequestLog(comparesDigests: settings.requestsUseMACs), count: clients)
    if settings.executesTentatively || settings.hasFastReads {
      uncommitted = UncommittedResults(clients: clients)
    }
    executionRecords = SequenceTable(forgetful: forgetful)
    faultIntervals = FaultIntervals(replicas: machines)
  }

  /// A bit mask of the replicas that have ever been Byzantine.
  var faulty: UInt16 {
    @inline(__always) get { faultIntervals.mask }
  }

  func isFaulty(_ replica: ReplicaID) -> Bool { faulty & (1 << UInt16(replica.index)) != 0 }

  mutating func crashed(_ replica: ReplicaID, at now: Instant) {
    faultIntervals.crash(replica, at: now)
  }
  mutating func restarted(_ replica: ReplicaID, at now: Instant) {
    faultIntervals.restart(replica, at: now)
  }

  /// Bit i is set if replica i has lost the record of what it sent, and no other replica restores
  /// it.
  private(set) var amnesiaMask: UInt16 = 0

  /// Marks a replica as Byzantine, because it misbehaves or has lost its stable storage and may
  /// contradict itself.
  mutating func markFaulty(_ replica: ReplicaID, at now: Instant, forgetting: Bool = false) {
    if forgetting { amnesiaMask |= 1 << UInt16(replica.index) }
    faultIntervals.begin(replica, at: now)
  }

  /// Marks a client as faulty, after which it may sign requests that it never submitted, and accept
  /// any result.
  mutating func markFaulty(_ client: ClientID) { faultyClients |= 1 << UInt64(client.index) }

  func isFaulty(_ client: ClientID) -> Bool { faultyClients & (1 << UInt64(client.index)) != 0 }

  /// Allows the checker to discard its records up to sequence number n.
  mutating func forget(upTo n: Int) {
    let before = executionRecords.forgotten
    executionRecords.forget(upTo: n)
    guard executionRecords.forgotten > before else { return }
    for index in requestLogs.indices { requestLogs[index].forget(upTo: executionRecords.forgotten) }
  }

  /// Records that a replica executed a batch, and checks that all correct replicas agree on it.
  mutating func executed(
    _ n: SequenceNumber, _ digest: Digest, _ replica: ReplicaID
  ) -> [Violation] {
    let bit = UInt16(1) << UInt16(replica.index)
    guard let place = executionRecords.place(of: n.number) else { return [] }
    let others = executionRecords[place].execute(digest, by: bit)
    guard faulty & bit == 0, !others.isEmpty || awaitsCommits else { return [] }
    var found: [Violation] = []
    for other in others {
      if let witness = replicas(other.replicas & ~faulty).first {
        report(
          Violation(
            .agreement, n, View(0), [.init(replica, digest), .init(witness, other.digest)]),
          &found)
      }
    }
    checkAcceptedResults(&found)
    return found
  }

  /// Whether a client has accepted a result that has not committed yet.
  private var awaitsCommits: Bool {
    @inline(__always) get { uncommitted?.accepted.isEmpty == false }
  }

  /// Records a replica's checkpoint, and checks that it equals those of the other correct replicas
  /// (§4.3).
  mutating func took(
    _ n: SequenceNumber, _ digest: Digest, _ replica: ReplicaID
  ) -> [Violation] {
    guard !isFaulty(replica), let place = executionRecords.place(of: n.number) else { return [] }
    let others = executionRecords[place].take(digest, by: UInt16(1) << UInt16(replica.index))
    var found: [Violation] = []
    for other in others {
      if let witness = replicas(other.replicas & ~faulty).first {
        report(
          Violation(
            .checkpointsEqual, n, View(0), [.init(witness, other.digest), .init(replica, digest)]),
          &found)
      }
    }
    return found
  }

  /// Records a violation, unless the same invariant was already reported for its sequence number
  /// and request.
  mutating func report(_ violation: Violation, _ found: inout [Violation]) {
    let isKnown = violations.contains {
      $0.invariant == violation.invariant && $0.sequence == violation.sequence
        && $0.request == violation.request
    }
    guard !isKnown else { return }
    violations.append(violation)
    found.append(violation)
  }

  /// Completes a violation that was just reported with the view in which it was detected.
  mutating func detected(_ violation: Violation, in view: View) -> Violation {
    guard violation.takesViewOfDetection, let index = violations.lastIndex(of: violation) else {
      return violation
    }
    violations[index].view = view
    return violations[index]
  }

  func replicas(_ mask: UInt16) -> [ReplicaID] {
    (0..<machines).filter { mask & (1 << UInt16($0)) != 0 }.map { ReplicaID($0) }
  }
}

/// The invariants on client requests and their results.
extension ServiceInvariantChecker {
  /// Records that a client has sent a request.
  mutating func requested(_ request: Request) {
    requestLogs[request.client.index].asked(request)
    uncommitted?.requested(request)
  }

  /// Records that a replica executed a request rather than skipping it, and returns any violations.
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
    if isCorrect, awaitsCommits {
      checkAcceptedResult(
        of: request, against: .init(replica, request.digest, result: result, at: n), &found)
    }
    guard let place = requestLogs[client].executed(request, n, index, result, bit), isCorrect else {
      return found
    }
    // A request signed by a faulty client counts as requested, however it reached the replica.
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

  /// Whether the client sent a request with this digest, regardless of its authenticator.
  ///
  /// A faulty client may have sent anything.
  private func hasAsked(_ request: Request, _ client: Int) -> Bool {
    isFaulty(request.client)
      || requestLogs[client].places(of: request.timestamp).contains { place in
        let entry = requestLogs[client].entries[place]
        return entry.isAsked && entry.request.digest == request.digest
      }
  }

  /// Compares two executions of a request, and reports a repeated execution or differing results.
  @inline(__always)
  private mutating func compare(
    _ client: Int, _ place: Int, _ other: Int, _ replica: ReplicaID, _ found: inout [Violation]
  ) {
    guard requestLogs[client].entries[other].sequence > .zero,
      requestLogs[client].areSame(
        requestLogs[client].entries[other].request, requestLogs[client].entries[place].request)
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
    // Replicas are deterministic and start in the same state, so the same order must give the same
    // results (§4).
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

  /// Checks that a correct replica computed the result that a client has accepted (§4.1).
  ///
  /// The result may come from a tentative execution or a read-only request (§5.1).
  mutating func accepted(
    _ timestamp: Timestamp, _ result: String, _ client: ClientID
  ) -> [Violation] {
    let place = client.index
    let entry: UncommittedResults.Entry? = uncommitted?.remove(RequestName(client, timestamp))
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
    if let entry {
      guard let witnesses = contradiction(of: result, entry, committed: said) else { return [] }
      said = witnesses
    }
    var found: [Violation] = []
    report(
      Violation(
        .clientAgrees, said.first?.sequence ?? .zero, View(0), said,
        request: RequestName(client, timestamp), accepted: result), &found)
    return found
  }
}
