internal import PBFT

/// Long runs under a closed-loop workload, for benchmarks and searches; no trace events are kept.
extension World {
  /// Runs a closed-loop workload, in which each client sends a request as soon as its previous one
  /// is answered.
  ///
  /// The run ends when `requests` requests have been answered and only timers are pending.
  ///
  /// - Returns: The number of messages delivered.
  public mutating func runLoad(requests: Int) -> Int {
    var traceEvents: [TraceEvent] = []
    var submitted = 0
    while submitted < min(requests, clients.count) {
      submit(Self.loadOperation(submitted), by: clients[submitted].id, &traceEvents)
      submitted += 1
    }
    var deliveries = 0
    while let (due, index) = eventQueue.next() {
      now = max(now, due)
      step += 1
      guard eventQueue.isMessage(index) else {
        if clients.allSatisfy({ $0.outstanding == nil }) { break }
        process(eventQueue.takeNextTimer(at: index), &traceEvents)
        continue
      }
      let envelope = eventQueue.takeNextMessage(at: index)
      let recipient = envelope.to
      deliver(envelope, &traceEvents)
      deliveries += 1
      if case .client(let client) = recipient, submitted < requests,
        clients[client.index].outstanding == nil
      {
        submit(Self.loadOperation(submitted), by: client, &traceEvents)
        submitted += 1
      }
      if !traceEvents.isEmpty { traceEvents.removeAll(keepingCapacity: true) }
    }
    return deliveries
  }

  private static func loadOperation(_ index: Int) -> Operation {
    .add(key: index % 2 == 0 ? "even" : "odd", amount: 1)
  }
}
