package import PBFT
package import Simulation

/// Measures how long requests wait for their results.
package struct RequestTimes: Sendable {
  package struct Cost: Hashable, Sendable {
    package let latency: Duration
    /// The messages that anyone sent, or the network duplicated, while the request waited.
    package let messageCount: Int
  }

  package private(set) var answered: [(name: RequestName, cost: Cost)] = []
  private var starts: [RequestName: (time: Instant, messageCount: Int)] = [:]
  private var messageCount: Int = 0
  /// The requests to measure; nil for all.
  var followed: Set<RequestName>?

  init(following followed: Set<RequestName>?) { self.followed = followed }

  package var waiting: [RequestName] {
    starts.keys.sorted { ($0.client, $0.timestamp) < ($1.client, $1.timestamp) }
  }

  package var slowest: Cost? { answered.map(\.cost).max { $0.latency < $1.latency } }

  var isComplete: Bool { followed.map { answered.count >= $0.count } ?? starts.isEmpty }

  func follows(_ name: RequestName) -> Bool { followed?.contains(name) ?? true }

  mutating func add(_ event: TraceEvent) {
    switch event.kind {
    case .send, .duplicate: messageCount += 1
    case .observed(_, .requested(let request)) where follows(RequestName(request)):
      starts[RequestName(request)] = starts[RequestName(request)] ?? (event.time, messageCount)
    case .observed(.client(let client), .accepted(let timestamp, _, _)):
      let name: RequestName = RequestName(client, timestamp)
      guard let start = starts.removeValue(forKey: name) else { return }
      let latency: Duration = Duration(
        microseconds: event.time.microseconds - start.time.microseconds)
      answered.append(
        (name, Cost(latency: latency, messageCount: messageCount - start.messageCount)))
    default: break
    }
  }
}
