package import PBFT

/// A request that a client has sent, and for which it has no result yet.
package struct OpenRequest: Hashable, Sendable {
  package let name: RequestName
  package let sendStep: Int
  package let sendTime: Instant
}

extension World {
  /// The request that has waited longest; known only if the recording option `.fullHistory` is on.
  package var oldestOpenRequest: OpenRequest? { runRecord.openRequests.first }

  mutating func recordSending(of name: RequestName) {
    runRecord.openRequests.append(OpenRequest(name: name, sendStep: step, sendTime: now))
  }

  mutating func recordResult(of name: RequestName) {
    runRecord.openRequests.removeAll { $0.name == name }
  }
}
