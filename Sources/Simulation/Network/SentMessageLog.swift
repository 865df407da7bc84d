internal import PBFT

/// A record of every message copy ever sent, so that conditions can count them.
struct SentMessageLog: Equatable, Sendable {
  /// What is asked of a copy, in sixteen bytes.
  private struct Row: Equatable, Sendable {
    /// The words of principals; the highest bit marks the second copy of a replica.
    let from: UInt16
    let to: UInt16
    let kind: Message.Kind
    /// The epoch in the upper eight bits; −1 where the message names none.
    let view: Int32
    let sequence: Int32

    init(_ message: Message, on link: Link) {
      from = Self.number(link.from, link.fromTwin)
      to = Self.number(link.to, link.toTwin)
      kind = message.kind
      view = message.view.map(Self.number) ?? -1
      sequence = Int32(clamping: message.sequence?.number ?? -1)
    }

    private static func number(_ view: View) -> Int32 {
      Int32(min(view.epoch, 0x7F) << 24 | min(max(view.place, 0), 0xFF_FFFF))
    }

    private static func number(_ principal: Principal, _ isTwin: Bool) -> UInt16 {
      UInt16(principal.word) | (isTwin ? 0x8000 : 0)
    }

    private static func principal(_ number: UInt16) -> Principal {
      Principal(word: Int(number & 0x7FFF))
    }

    private var link: Link {
      Link(
        Self.principal(from), Self.principal(to), fromTwin: from & 0x8000 != 0,
        toTwin: to & 0x8000 != 0)
    }

    func matches(_ pattern: LinkPattern) -> Bool {
      pattern.only.matches(
        kind, view < 0 ? nil : View(Int(view & 0xFF_FFFF), in: Int(view >> 24)),
        sequence < 0 ? nil : SequenceNumber(Int(sequence)))
        && pattern.matches(link)
    }
  }

  /// In order.
  private var rows = ChunkedList<Row>()

  mutating func add(_ message: Message, on link: Link) { rows.append(Row(message, on: link)) }

  /// How many of the copies belong to a pattern.
  struct Count: Sendable {
    let pattern: LinkPattern
    private(set) var number = 0
    /// How many copies have been looked at.
    private var seen = 0

    init(of pattern: LinkPattern) { self.pattern = pattern }

    /// Looks at those that have been sent since it did so last.
    mutating func goOn(through copies: SentMessageLog) {
      while seen < copies.rows.count {
        if copies.rows[seen].matches(pattern) { number += 1 }
        seen += 1
      }
    }
  }
}

/// Running counts of sent messages, for conditions that are evaluated after every step.
///
/// Each evaluation counts only the copies sent since the last one. The counts are valid for one
/// forward run: going back in time needs a new value.
struct SentMessageCounts: Sendable {
  private var ofSent: [SentMessageLog.Count] = []

  /// How many of the copies sent belong to a pattern.
  mutating func count(_ pattern: LinkPattern, in copies: SentMessageLog) -> Int {
    let place = ofSent.firstIndex { $0.pattern == pattern } ?? ofSent.count
    if place == ofSent.count { ofSent.append(SentMessageLog.Count(of: pattern)) }
    ofSent[place].goOn(through: copies)
    return ofSent[place].number
  }
}

extension World {
  /// How many copies of messages have been sent; the last has this number.
  public var copiesSent: Int { lastMessageID }

  /// How many of them belong to a pattern, lost ones included.
  public func copiesSent(like pattern: LinkPattern) -> Int {
    var counts = SentMessageCounts()
    return counts.count(pattern, in: runRecord.sent)
  }
}
