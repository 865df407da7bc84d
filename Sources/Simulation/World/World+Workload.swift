internal import PBFT

/// Runs benchmark workloads without keeping trace events.
extension World {
  /// Runs a closed-loop workload, in which each client sends a request as soon as its previous one
  /// is answered.
  ///
  /// The clients send up to `requests` requests in total. Once all are answered, the run stops
  /// before the next timer would fire. It also stops if no events remain.
  ///
  /// - Returns: The number of messages delivered.
  public mutating func runLoad(requests: Int) -> Int {
    var traceEvents: [TraceEvent] = []
    var submittedCount = 0
    while submittedCount < min(requests, clients.count) {
      submit(Self.workloadOperation(submittedCount), by: clients[submittedCount].id, &traceEvents)
      submittedCount += 1
    }
    var deliveryCount = 0
    while let (due, slot) = eventQueue.next() {
      now = max(now, due)
      step += 1
      guard eventQueue.isMessageSlot(slot) else {
        if clients.allSatisfy({ $0.outstandingRequest == nil }) { break }
        process(eventQueue.takeNextTimer(at: slot), &traceEvents)
        continue
      }
      let envelope = eventQueue.takeNextMessage(at: slot)
      let recipient = envelope.to
      deliver(envelope, &traceEvents)
      deliveryCount += 1
      if case .client(let client) = recipient, submittedCount < requests,
        clients[client.index].outstandingRequest == nil
      {
        submit(Self.workloadOperation(submittedCount), by: client, &traceEvents)
        submittedCount += 1
      }
      if !traceEvents.isEmpty { traceEvents.removeAll(keepingCapacity: true) }
    }
    return deliveryCount
  }

  private static func workloadOperation(_ index: Int) -> Operation {
    .add(key: index % 2 == 0 ? "even" : "odd", amount: 1)
  }
}

/// The inner loops of benchmarks are in this module because the executable is not optimised.
extension World {
  /// Delivers each message in its own copy of the simulation, `rounds` times over.
  ///
  /// - Returns: The number of different search keys of the copies; 0 unless `computingKeys` is set.
  package func deliverInCopies(_ messageIDs: [Int], rounds: Int, computingKeys: Bool)
    throws(CommandError) -> Int
  {
    var searchKeys: Set<SearchKey> = []
    for _ in 0..<rounds {
      for id in messageIDs {
        var copy: World = self
        _ = try copy.perform(.deliver(.number(id)))
        if computingKeys { searchKeys.insert(copy.searchKey()) }
      }
    }
    return searchKeys.count
  }
}

extension History {
  /// Steps forward to `lastStep`, and returns the number of messages delivered.
  package mutating func countDeliveries(steppingTo lastStep: Int) throws -> Int {
    var deliveryCount: Int = 0
    while step < lastStep {
      if case .receive = try perform(.step).first?.kind { deliveryCount += 1 }
    }
    return deliveryCount
  }
}
