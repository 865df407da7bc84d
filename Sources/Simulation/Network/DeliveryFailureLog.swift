package import PBFT

/// Why a message that was sent did not count at its recipient.
package enum DeliveryFailure: Hashable, Sendable {
  case lost(TraceEvent.Loss)
  /// The recipient refused the message, or discarded it as too early.
  indirect case rejected(RuleResult)
  /// The simulation keeps no log, or the log is too long to search in a frame.
  case unknown
}

/// Identifies the copies of a message on one link; a nil field matches any value.
package struct ExpectedMessage {
  package let kind: Message.Kind
  package let from: Principal
  package let to: Principal
  fileprivate let view: View?
  fileprivate let sequence: SequenceNumber?
  fileprivate let request: RequestName?

  package init(
    _ kind: Message.Kind, from: Principal, to: Principal, view: View? = nil,
    sequence: SequenceNumber? = nil, request: RequestName? = nil
  ) {
    (self.kind, self.from, self.to) = (kind, from, to)
    (self.view, self.sequence, self.request) = (view, sequence, request)
  }

  package init(_ message: Message, from: Principal, to: Principal) {
    let request: RequestName? =
      switch message {
      case .request(let request): RequestName(request)
      case .read(let read): RequestName(read.request)
      case .reply(let reply): RequestName(reply.client, reply.timestamp)
      default: nil
      }
    self.init(
      message.kind, from: from, to: to, view: message.view, sequence: message.sequence,
      request: request)
  }
}

/// The messages that were lost or rejected, so that a diagnosis need not guess what happened to one.
struct DeliveryFailureLog: Equatable, Sendable {
  /// An `ExpectedMessage` in sixteen bytes, because a crashed replica loses a message every few steps.
  private struct Key: Equatable, Sendable {
    let kind: Message.Kind
    let from: UInt16
    let to: UInt16
    /// The client of a request or reply, or the view of another message; −1 if there is none.
    let scope: Int32
    /// The timestamp of a request or reply, or the sequence number; −1 if there is none.
    let number: Int32

    init(_ message: ExpectedMessage) {
      (kind, from, to) = (
        message.kind, UInt16(message.from.encodedID), UInt16(message.to.encodedID)
      )
      if kind == .request || kind == .read || kind == .reply {
        scope = Int32(message.request?.client.index ?? -1)
        number = Int32(clamping: message.request?.timestamp.number ?? -1)
      } else {
        scope = message.view?.packed ?? -1
        number = Int32(clamping: message.sequence?.number ?? -1)
      }
    }

    func matches(_ pattern: Key) -> Bool {
      kind == pattern.kind && from == pattern.from && to == pattern.to
        && (pattern.scope < 0 || scope == pattern.scope)
        && (pattern.number < 0 || number == pattern.number)
    }
  }

  private struct Row: Equatable, Sendable {
    let key: Key
    let failure: DeliveryFailure
  }

  /// Beyond this many failures, a diagnosis assumes that a faulty link lost the message.
  private static let maxSearchedRows: Int = 10_000

  private var rows: ChunkedList<Row> = ChunkedList()

  mutating func add(_ failure: DeliveryFailure, of message: ExpectedMessage) {
    rows.append(Row(key: Key(message), failure: failure))
  }

  func lastFailure(of message: ExpectedMessage) -> DeliveryFailure? {
    let (pattern, start): (Key, Int) = (Key(message), max(rows.count - Self.maxSearchedRows, 0))
    let index: Int? = (start..<rows.count).last { rows[$0].key.matches(pattern) }
    return index.map { rows[$0].failure } ?? (start > 0 ? .unknown : nil)
  }
}

extension World {
  /// Returns the last loss or rejection of a copy of the message; nil if there was none.
  package func lastFailure(of message: ExpectedMessage) -> DeliveryFailure? {
    recordingOptions.isSuperset(of: [.fullHistory, .traceEvents])
      ? runRecord.deliveryFailures.lastFailure(of: message) : .unknown
  }

  @inline(never)
  mutating func recordDeliveryFailure(in event: TraceEvent.Kind) {
    guard recordingOptions.contains(.fullHistory) else { return }
    switch event {
    case .drop(_, let message, let from, let to, let loss):
      runRecord.deliveryFailures.add(.lost(loss), of: ExpectedMessage(message, from: from, to: to))
    // A VR backup does not buffer a PREPARE that arrives too early.
    case .receive(_, let message, let from, let to, let result)
    where result.verdict == .refused
      || result.verdict == .kept && settings.protocol == .vr && message.kind == .prepare:
      runRecord.deliveryFailures.add(
        .rejected(result), of: ExpectedMessage(message, from: from, to: to))
    case .observed(let to, .judgedLater(let message, let result)) where result.verdict == .refused:
      runRecord.deliveryFailures.add(
        .rejected(result), of: ExpectedMessage(message, from: message.author, to: to))
    default: break
    }
  }
}
