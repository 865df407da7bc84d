internal import PBFT

/// A log of sent messages, with one row per recipient, so that conditions such as `sent PREPARE <=
/// 9` can count them.
struct SentMessageLog: Equatable, Sendable {
  /// The fields of a sent message that a pattern can match, packed into sixteen bytes.
  private struct Row: Equatable, Sendable {
    /// The sender, encoded as a number.
    ///
    /// In both `from` and `to`, the highest bit marks a twin: a second instance of a Byzantine
    /// replica.
    let from: UInt16
    let to: UInt16
    let kind: Message.Kind
    /// The message's packed view, or −1 if it has none.
    let view: Int32
    let sequence: Int32

    init(_ message: Message, on link: Link) {
      from = Self.encode(link.from, link.fromTwin)
      to = Self.encode(link.to, link.toTwin)
      kind = message.kind
      view = message.view?.packed ?? -1
      sequence = Int32(clamping: message.sequence?.number ?? -1)
    }

    private static func encode(_ principal: Principal, _ isTwin: Bool) -> UInt16 {
      UInt16(principal.encodedID) | (isTwin ? 0x8000 : 0)
    }

    private static func principal(_ encodedID: UInt16) -> Principal {
      Principal(encodedID: Int(encodedID & 0x7FFF))
    }

    private var link: Link {
      Link(
        Self.principal(from), Self.principal(to), fromTwin: from & 0x8000 != 0,
        toTwin: to & 0x8000 != 0)
    }

    func matches(_ pattern: LinkPattern) -> Bool {
      pattern.filter.matches(
        kind, view < 0 ? nil : View(Int(view & 0xFF_FFFF), in: Int(view >> 24)),
        sequence < 0 ? nil : SequenceNumber(Int(sequence)))
        && pattern.matches(link)
    }
  }

  /// The messages in the order sent; a broadcast has one row for each recipient.
  private var rows = ChunkedList<Row>()

  mutating func add(_ message: Message, on link: Link) { rows.append(Row(message, on: link)) }

  /// A running count of the sent messages that match a pattern.
  struct Counter: Sendable {
    let pattern: LinkPattern
    private(set) var matchCount = 0
    /// The number of log rows examined so far.
    private var scannedRowCount = 0

    init(of pattern: LinkPattern) { self.pattern = pattern }

    /// Adds the matching messages that were sent since the last update.
    mutating func update(from log: SentMessageLog) {
      while scannedRowCount < log.rows.count {
        if log.rows[scannedRowCount].matches(pattern) { matchCount += 1 }
        scannedRowCount += 1
      }
    }
  }
}

/// Running counts of sent messages, for conditions that are evaluated after every step.
///
/// Each evaluation examines only the newly sent messages. The counts are valid for one forward run,
/// so create a new instance after going back in time.
struct SentMessageCounts: Sendable {
  private var counters: [SentMessageLog.Counter] = []

  /// Returns the number of sent messages that match a pattern.
  mutating func count(_ pattern: LinkPattern, in log: SentMessageLog) -> Int {
    let index = counters.firstIndex { $0.pattern == pattern } ?? counters.count
    if index == counters.count { counters.append(SentMessageLog.Counter(of: pattern)) }
    counters[index].update(from: log)
    return counters[index].matchCount
  }
}

extension World {
  /// The number of messages sent, counting a broadcast once per recipient.
  ///
  /// The count includes duplicates made by the network, and messages that a faulty sender withheld.
  public var copiesSent: Int { lastMessageID }

  /// Returns the number of sent messages that match a pattern, including lost ones.
  ///
  /// Messages are counted only while the simulation records its full history (`.fullHistory`).
  public func copiesSent(like pattern: LinkPattern) -> Int {
    var counts = SentMessageCounts()
    return counts.count(pattern, in: runRecord.sentMessages)
  }
}

extension View {
  /// The view number in the low 24 bits, and the epoch in the high bits.
  var packed: Int32 { Int32(min(epoch, 0x7F) << 24 | min(max(numberInEpoch, 0), 0xFF_FFFF)) }
}
