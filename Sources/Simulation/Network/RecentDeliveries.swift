internal import PBFT

/// The most recently delivered messages, which the network can duplicate and a Byzantine replica
/// can replay.
///
/// The buffer is bounded, so that a simulation does not grow as it runs.
struct RecentDeliveries: Sendable {
  /// The maximum number of messages kept.
  static let size = 128

  private var ring: [Envelope] = []
  private var oldest = 0

  mutating func keep(_ envelope: Envelope) {
    if ring.count < Self.size {
      ring.append(envelope)
    } else {
      ring[oldest] = envelope
      oldest = (oldest + 1) % Self.size
    }
  }

  /// The stored messages, in order of delivery.
  var envelopes: [Envelope] { Array(ring[oldest...] + ring[..<oldest]) }
}

extension RecentDeliveries: Equatable {
  /// Two buffers are equal if they hold the same messages in the same order, wherever their rings
  /// start.
  static func == (lhs: RecentDeliveries, rhs: RecentDeliveries) -> Bool {
    lhs.oldest == rhs.oldest ? lhs.ring == rhs.ring : lhs.envelopes == rhs.envelopes
  }
}

extension RecentDeliveries: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(ring.count)
    for index in ring.indices {
      ring[(oldest + index) % ring.count].combine(into: &fingerprint)
    }
  }
}
