internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The highlighted item to which keyboard commands apply.
///
/// Each tab decides which item is selected.
enum SelectedItem: Hashable, Sendable {
  case replica(ReplicaID)
  case client(ClientID)
  /// Both directions of a link.
  case link(NodePair)
  /// One recipient's copy of a message, such as the PREPARE from R1 to R3.
  case messageCopy(MessageCopy)
  /// A message together with all its recipients, as shown in one row of the sequence diagram.
  case message([MessageCopy])
  /// Any other item, such as a sequence number; the user cannot inject a fault into it.
  case other(name: String)

  /// The item's name for use in a sentence, such as `R1` or `the NEW-VIEW from R1 to R3`.
  var name: String {
    switch self {
    case .replica(let id): "\(id)"
    case .client(let id): "\(id)"
    case .link(let pair): "the link between \(pair.first) and \(pair.second)"
    case .messageCopy(let copy): "the \(copy.kind.rawValue) from \(copy.from) to \(copy.to)"
    case .message(let copies): "the \(copies[0].kind.rawValue) from \(copies[0].from)"
    case .other(let name): name
    }
  }

  /// The replica associated with the item, if any.
  ///
  /// For a message, the sender is preferred to the recipient. For a link, `first` is preferred to
  /// `second`. Clients are skipped.
  var replica: ReplicaID? {
    let endpoints: [Principal] =
      switch self {
      case .replica(let id): [.replica(id)]
      case .link(let pair): [pair.first, pair.second]
      case .messageCopy, .message: copies.flatMap { [$0.from, $0.to] }
      case .client, .other: []
      }
    for case .replica(let id) in endpoints { return id }
    return nil
  }

  var copies: [MessageCopy] {
    switch self {
    case .messageCopy(let copy): [copy]
    case .message(let copies): copies
    case .replica, .client, .link, .other: []
    }
  }

  /// Whether the item is a replica or a client.
  var isNode: Bool {
    switch self {
    case .replica, .client: true
    case .link, .messageCopy, .message, .other: false
    }
  }

  /// Whether the item is a link or a message.
  var isTraffic: Bool { if case .link = self { true } else { !copies.isEmpty } }
}

/// One recipient's copy of a message, whether or not it is still in flight.
struct MessageCopy: Hashable, Sendable {
  /// The ID that the network gave the message; nil if it is unknown or the message has not been
  /// sent.
  let id: Int?
  let kind: Message.Kind
  let from, to: Principal
}

extension MessageCopy {
  init(_ envelope: Envelope) {
    self.init(id: envelope.id, kind: envelope.message.kind, from: envelope.from, to: envelope.to)
  }
}

extension SharedState {
  /// The selected in-flight message if there is one, and otherwise the selected client or replica.
  var selectedReplicaOrMessage: SelectedItem {
    selectedInFlightMessage.map { .messageCopy(MessageCopy($0)) } ?? cursor.client.map(
      SelectedItem.client) ?? .replica(replica)
  }

  /// The message selected in the in-flight list; nil if the list is empty or does not have the
  /// focus.
  ///
  /// If the selected message is no longer in flight, this is the first message in the list.
  var selectedInFlightMessage: Envelope? {
    guard cursor.focus == .messages else { return nil }
    let inFlight: [Envelope] = world.inFlight
    return inFlight.first { $0.id == cursor.selectedMessageID } ?? inFlight.first
  }

  func envelopes(of selection: SelectedItem) -> [Envelope] {
    let ids: [Int] = selection.copies.compactMap(\.id)
    return ids.isEmpty ? [] : world.inFlight.filter { ids.contains($0.id) }
  }

  func notInFlightReason(_ copy: MessageCopy) -> String {
    guard let id = copy.id else { return "\(SelectedItem.messageCopy(copy).name) is not in flight" }
    guard let deliveryRecord = history.sentMessage(of: id)?.copy(id) else {
      return "#\(id) has not been sent yet"
    }
    guard let time = deliveryRecord.finalStatusTime?.roundedSecondsText else {
      return "#\(id) is no longer in flight"
    }
    guard case .lost(let lossReason) = deliveryRecord.status else {
      return "#\(id) already arrived at \(time) s; ← steps back"
    }
    return
      "#\(id) was lost at \(time) s (\(EventFormatter(world, usesRoundedTimes: true).lossExplanation(lossReason, copy.from, copy.to)))"
  }
}
