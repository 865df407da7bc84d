internal import PBFT

/// The most recently delivered messages, which the network can duplicate and a Byzantine replica
/// can replay.
///
/// The buffer holds at most `capacity` messages, however long the simulation runs.
struct RecentDeliveries: Sendable {
  /// The maximum number of messages kept.
  static let capacity = 128

  private var ring: [Envelope] = []
  private var oldestIndex = 0

  mutating func append(_ envelope: Envelope) {
    if ring.count < Self.capacity {
      ring.append(envelope)
    } else {
      ring[oldestIndex] = envelope
      oldestIndex = (oldestIndex + 1) % Self.capacity
    }
  }

  /// The stored messages, in order of delivery.
  var envelopes: [Envelope] { Array(ring[oldestIndex...] + ring[..<oldestIndex]) }
}

extension RecentDeliveries: Equatable {
  /// Two buffers are equal if they hold the same messages in the same order, regardless of
  /// `oldestIndex`.
  static func == (lhs: RecentDeliveries, rhs: RecentDeliveries) -> Bool {
    lhs.oldestIndex == rhs.oldestIndex ? lhs.ring == rhs.ring : lhs.envelopes == rhs.envelopes
  }
}

extension RecentDeliveries: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(ring.count)
    for index in ring.indices {
      ring[(oldestIndex + index) % ring.count].combine(into: &fingerprint)
    }
  }
}
