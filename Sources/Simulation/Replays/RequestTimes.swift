package import PBFT

/// Measures how long requests wait for their results.
package struct RequestTimes: Sendable {
  package struct Cost: Hashable, Sendable {
    package let latency: Duration
    /// The messages that anyone sent, or the network duplicated, while the request waited.
    package let messageCount: Int
  }

  package struct Answer: Sendable {
    package let name: RequestName
    package let cost: Cost
    package let requestStep: Int
    /// The event in which the client accepts the result.
    package let acceptance: TraceEvent
    package let result: String
    package let repliers: [ReplicaID]
  }

  package private(set) var answered: [Answer] = []
  /// The event in which the latest followed request was sent.
  package private(set) var lastRequest: TraceEvent?
  /// The requests to measure; nil for all that are sent within `period`.
  package var followed: Set<RequestName>?
  let period: ClosedRange<Instant>
  private var starts: [RequestName: (step: Int, time: Instant, messageCount: Int)] = [:]
  private var sentAfterPeriod: Set<RequestName> = []
  private var messageCount: Int = 0

  init(within period: ClosedRange<Instant>) { self.period = period }

  package var waiting: [RequestName] {
    starts.keys.sorted { ($0.client, $0.timestamp) < ($1.client, $1.timestamp) }
  }

  package var slowest: Answer? { answered.max { $0.cost.latency < $1.cost.latency } }

  package var isComplete: Bool { followed.map { answered.count >= $0.count } ?? starts.isEmpty }

  package func follows(_ name: RequestName) -> Bool {
    followed?.contains(name) ?? !sentAfterPeriod.contains(name)
  }

  /// Also measures the requests that are already waiting, and counts their messages from now on.
  package mutating func includeOpenRequests(of world: World) {
    for request in world.runRecord.openRequests {
      starts[request.name] = (request.sendStep, request.sendTime, messageCount)
    }
  }

  mutating func add(_ event: TraceEvent) {
    switch event.kind {
    case .send, .duplicate: messageCount += 1
    case .observed(_, .requested(let request)):
      let name: RequestName = RequestName(request)
      guard starts[name] == nil else { return }
      if event.time > period.upperBound { sentAfterPeriod.insert(name) }
      if follows(name) {
        (starts[name], lastRequest) = ((event.step, event.time, messageCount), event)
      }
    case .observed(.client(let client), .accepted(let timestamp, let result, let repliers)):
      let name: RequestName = RequestName(client, timestamp)
      guard let start = starts.removeValue(forKey: name), start.time >= period.lowerBound else {
        return
      }
      let cost: Cost = Cost(
        latency: Duration(microseconds: event.time.microseconds - start.time.microseconds),
        messageCount: messageCount - start.messageCount)
      answered.append(
        Answer(
          name: name, cost: cost, requestStep: start.step, acceptance: event, result: result,
          repliers: repliers))
    default: break
    }
  }
}
