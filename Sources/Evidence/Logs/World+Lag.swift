internal import PBFT
internal import Simulation

/// Tells a replica that lags from one that happens to be the last.
extension World {
  /// Returns whether the replica lacks only messages that are in flight with a normal latency.
  ///
  /// `missing` are the sequence numbers that it has yet to execute, and `entries` is its log.
  func isMerelyLast(
    _ id: ReplicaID, for missing: ClosedRange<SequenceNumber>, entries: [SequenceNumber: LogCell]
  ) -> Bool {
    guard missing.upperBound < missing.lowerBound + settings.logSize else { return false }
    let arriving: [Message] = inFlight.filter { $0.to == .replica(id) && isPunctual($0) }
      .map(\.message)
    // In VR and Multi-Paxos, one message from the leader commits all earlier entries too.
    let commitsEarlierEntries: Bool =
      !supports(.certificates) && arriving.contains { $0.kind.role(in: settings.protocol) != .ask }
    return (missing.lowerBound.number...missing.upperBound.number).allSatisfy { number in
      let n: SequenceNumber = SequenceNumber(number)
      let about: [Message] = arriving.filter { $0.sequence == n }
      guard let entry = entries[n] else {
        return about.contains { $0.kind.role(in: settings.protocol) == .propose }
      }
      return entry.state == .reached(.committed) || commitsEarlierEntries || !about.isEmpty
    }
  }

  private func isPunctual(_ envelope: Envelope) -> Bool {
    guard let due = envelope.due else { return false }
    return now <= due && due <= envelope.sent + configuration.mostLatency
  }
}
