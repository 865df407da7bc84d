internal import PBFT

/// Looking up the message that a command refers to.
extension World {
  /// Returns the referenced in-flight message, or else a recently delivered one, which the network
  /// can deliver again.
  func findInFlightOrDelivered(_ reference: MessageReference) throws(CommandError) -> Envelope {
    do throws(CommandError) {
      return try findInFlight(reference).envelope
    } catch {
      guard let delivered = recentDeliveries.envelopes.last(where: { Self.matches($0, reference) })
      else {
        throw error
      }
      return delivered
    }
  }

  private static func matches(_ envelope: Envelope, _ reference: MessageReference) -> Bool {
    switch reference {
    case .number(let id): envelope.id == id
    case .described(let pattern): pattern.matches(envelope)
    }
  }

  /// Returns the event-queue slot of the referenced message.
  ///
  /// Lookup by ID has a fast path, because a state-space search does millions of such lookups.
  func eventQueueSlot(of reference: MessageReference) throws(CommandError) -> Int {
    if case .number(let id) = reference, let slot = eventQueue.slot(of: id) { return slot }
    return try findInFlight(reference).slot
  }

  /// Returns the oldest in-flight message that matches the reference.
  ///
  /// - Throws: `CommandError` if no message matches.
  public func envelope(_ reference: MessageReference) throws(CommandError) -> Envelope {
    try findInFlight(reference).envelope
  }

  /// Returns the oldest in-flight message that matches the reference, with its event-queue slot.
  ///
  /// If `isHeld` is true, held-back messages take priority. If it is false, messages that are not
  /// held back take priority.
  func findInFlight(
    _ reference: MessageReference, isHeld: Bool? = nil
  ) throws(CommandError) -> (slot: Int, envelope: Envelope) {
    if case .described(let pattern) = reference { try check(pattern) }
    let matching = eventQueue.deliveries { Self.matches($0, reference) }
    if let oldest = matching.first(where: { $0.envelope.isHeld == isHeld }) ?? matching.first {
      return oldest
    }
    let messages: [Envelope] = inFlight
    switch reference {
    case .number(let id):
      throw CommandError(
        id > lastMessageID || id < 1
          ? "there is no message #\(id)" : "message #\(id) is no longer in flight",
        help: messages.isEmpty
          ? "no messages are in flight"
          : "messages in flight include \(messages.prefix(6).map { "#\($0.id)" }.joined(separator: ", "))"
      )
    case .described(let pattern):
      if let builtInProtocol = `protocol`, builtInProtocol.toleratesOnlyCrashes,
        let kind = pattern.filter.kind,
        !Message.Kind.all(in: builtInProtocol).contains(kind)
      {
        throw CommandError(
          "\(protocolName) sends no \(kind.rawValue)",
          help: "its messages are "
            + Message.Kind.all(in: builtInProtocol).map(\.rawValue).joined(separator: ", "))
      }
      let senderText = pattern.from.map { " from \($0)" } ?? ""
      let recipientText = pattern.to.map { " to \($0)" } ?? ""
      throw CommandError(
        "no matching \(pattern.filter.kind?.rawValue ?? "message") is in flight\(senderText)\(recipientText)",
        help: "use `step` or `run` until it is sent, or end the line with `if any`")
    }
  }

  // MARK: Commands with `if any`

  /// Validates a command that ends in `if any`, such as `drop COMMIT if any`.
  ///
  /// The command's message pattern must be valid, but need not match any message. The rest of the
  /// command is checked only if a message matches.
  func validateConditionalCommand(_ command: Command) throws(CommandError) {
    guard let reference = command.reference else {
      throw CommandError(
        "`if any` applies only to commands that act on messages in flight",
        help: "write `drop COMMIT R1>R2 if any`")
    }
    if case .described(let pattern) = reference { try check(pattern) }
    if hasMatchingMessage(for: command) { try check(command) }
  }

  /// Whether there is a message that the command can act on.
  func hasMatchingMessage(for command: Command) -> Bool {
    switch command {
    case .each(let action, let pattern): !inFlightMessages(matching: pattern, for: action).isEmpty
    case .duplicate(let reference): (try? findInFlightOrDelivered(reference)) != nil
    case .hold(let reference):
      (try? findInFlight(reference, isHeld: false))?.envelope.isHeld == false
    case .release(let reference):
      (try? findInFlight(reference, isHeld: true))?.envelope.isHeld == true
    default: command.reference.map { (try? findInFlight($0)) != nil } ?? false
    }
  }
}

extension Command {
  /// The ID or pattern of the messages that this command acts on; nil for other kinds of command.
  public var reference: MessageReference? {
    switch self {
    case .deliver(let reference), .drop(let reference), .duplicate(let reference),
      .hold(let reference), .release(let reference), .alter(let reference, _):
      reference
    case .each(_, let pattern): .described(pattern)
    case .among(_, let wrappedCommand): wrappedCommand.reference
    default: nil
    }
  }
}
