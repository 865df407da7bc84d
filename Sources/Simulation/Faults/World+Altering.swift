internal import PBFT

/// The `alter` command, which changes one in-flight message.
extension World {
  /// Throws if the alteration cannot be applied to the referenced message.
  func check(_ alteration: Alteration, of reference: MessageReference) throws(CommandError) {
    let envelope = try findInFlight(reference).envelope
    // The network can corrupt any message, so the sender need not be faulty.
    if alteration == .corrupt { return }
    try checkSenderIsFaulty(envelope)
    if alteration == .repeatedSigner { throw Self.noCertificateError }
    if case .repeated(let delay) = alteration {
      guard delay <= .seconds(3_600) else {
        throw CommandError(
          "the repeat cannot be more than one hour later", help: "use a shorter delay")
      }
    }
    if case .sender(let claimedSender) = alteration { try check(.replica(claimedSender)) }
    if alteration == .stale, olderMessageToReplay(for: envelope) == nil {
      throw CommandError(
        "\(envelope.from) sent no other \(envelope.message.kind.rawValue) to "
          + "\(envelope.to) before #\(envelope.id)",
        help: "only the last \(RecentDeliveries.capacity) delivered messages are remembered")
    }
    if let field = alteration.field, !envelope.message.kind.alterableFields.contains(field) {
      throw Self.missingFieldError(field, envelope.message.kind)
    }
    if case .digest(let name) = alteration {
      _ = try resolve(name)
      if envelope.message.kind == .decided { _ = try batchForDecidedMessage(name) }
    }
    if case .entry(let set, let entry, let entryAlteration) = alteration {
      try check(set, entry, entryAlteration, in: envelope.message)
    }
  }

  private static var noCertificateError: CommandError {
    CommandError(
      "there are no signers to repeat here", help: "use an entry of V or, without MACs, of C or P")
  }

  private func checkSenderIsFaulty(_ envelope: Envelope) throws(CommandError) {
    switch envelope.from {
    case .replica(let replica) where !isFaulty(replica):
      throw CommandError(
        "\(replica) is correct, so its messages cannot be altered",
        help: "make it faulty with `silence \(replica)`, `equivocate \(replica)` or `forge`, "
          + "or use `corrupt`, which works on any message")
    case .client(let client) where !isFaulty(client):
      throw CommandError(
        "\(client) is correct, so its requests cannot be altered",
        help: "make it faulty with `misbehave \(client) mute`, or use `corrupt`, which works "
          + "on any message")
    default: break
    }
  }

  /// Returns an error such as `CHECKPOINT has no view field to alter; you can alter n, digest and
  /// sender`.
  private static func missingFieldError(_ field: Message.Field, _ kind: Message.Kind)
    -> CommandError
  {
    let fieldNames = kind.alterableFields.map(\.rawValue)
    let leadingFieldsText =
      fieldNames.count > 1 ? fieldNames.dropLast().joined(separator: ", ") + " and " : ""
    return CommandError(
      "\(kind.rawValue) has no \(field.rawValue) field to alter",
      help: fieldNames.last.map { "you can alter \(leadingFieldsText)\($0)" }
        ?? "use drop, repeat, stale or corrupt")
  }

  /// Applies a validated alteration to an in-flight message.
  mutating func alter(
    _ reference: MessageReference, _ alteration: Alteration, _ traceEvents: inout [TraceEvent]
  ) {
    let (slot, envelope) = assumingValidated(try findInFlight(reference))
    switch alteration {
    case .withheld:
      eventQueue.removeMessage(at: slot)
      emit(envelope.makeDropEvent(.withheld), &traceEvents)
    case .repeated(let delay):
      scheduleDuplicate(envelope, due: (envelope.due ?? now) + delay, &traceEvents)
    case .stale:
      guard let message = olderMessageToReplay(for: envelope) else {
        preconditionFailure("nothing earlier is known than \(envelope), which was checked")
      }
      replaceInFlightMessage(slot, envelope, message, alteration, &traceEvents)
    case .corrupt:
      let corruptingSigner: Signer = configuration.signer(of: envelope.from).withCorruptSignatures
        .withAuthenticator(envelope.message.authenticator)
      replaceInFlightMessage(
        slot, envelope, envelope.message.altered(nil, by: corruptingSigner), alteration,
        &traceEvents)
    case .entry(let set, let entry, let entryAlteration):
      let alteredMessage = message(
        envelope.message, with: set, entry, entryAlteration, by: signer(of: envelope))
      replaceInFlightMessage(slot, envelope, alteredMessage, alteration, &traceEvents)
    case .view, .sequence, .digest, .sender, .result, .repeatedSigner:
      guard let change = fieldChange(alteration) else {
        preconditionFailure("\(alteration) changes no field")
      }
      let alteredMessage = envelope.message.altered(change, by: signer(of: envelope))
      replaceInFlightMessage(slot, envelope, alteredMessage, alteration, &traceEvents)
    }
  }

  /// Returns the signer of the replica that sent a message.
  ///
  /// It traps for a client's message, which has no alterable fields.
  private func signer(of envelope: Envelope) -> Signer {
    guard case .replica(let sender) = envelope.from else {
      preconditionFailure("\(envelope.message.kind.rawValue) of \(envelope.from) has no fields")
    }
    // Authenticate the altered message like the original. If the original has MACs, use the same
    // receivers and session keys.
    return (allReplicas.epochSigner(of: sender) ?? configuration.signer(of: .replica(sender)))
      .withAuthenticator(envelope.message.authenticator)
  }

  /// Converts an alteration of one top-level field, such as the view, to a `Message.Change`;
  /// returns nil for any other alteration.
  func fieldChange(_ alteration: Alteration) -> Message.Change? {
    switch alteration {
    case .view(let view): return .view(view)
    case .sequence(let n): return .sequence(n)
    case .digest(let name):
      let (digest, batch) = assumingValidated(try resolve(name))
      return .digest(digest, batch)
    case .sender(let replica): return .sender(replica)
    case .result(let result): return .result(result)
    case .withheld, .repeated, .stale, .corrupt, .entry, .repeatedSigner: return nil
    }
  }

  /// Replaces an in-flight message, keeping its ID and delivery time.
  private mutating func replaceInFlightMessage(
    _ slot: Int, _ envelope: Envelope, _ message: Message, _ alteration: Alteration,
    _ traceEvents: inout [TraceEvent]
  ) {
    eventQueue.replaceMessage(at: slot, with: envelope.copy(message: message))
    assignRequestLabel(message)
    emit(
      .alter(id: envelope.id, message, from: envelope.from, to: envelope.to, alteration),
      &traceEvents)
  }

  /// Returns an older message that can be replayed in place of this one.
  ///
  /// It has the same kind, sender and recipient, but different contents. The newest match among the
  /// in-flight and recently delivered messages is chosen.
  private func olderMessageToReplay(for envelope: Envelope) -> Message? {
    var latestMatch: Envelope?
    for candidate in recentDeliveries.envelopes + inFlight
    where candidate.id < envelope.id && candidate.id > latestMatch?.id ?? 0
      && candidate.from == envelope.from
      && candidate.to == envelope.to && candidate.message.kind == envelope.message.kind
      && candidate.message != envelope.message
    {
      latestMatch = candidate
    }
    return latestMatch?.message
  }
}

/// Alters one element inside a VIEW-CHANGE or a NEW-VIEW.
///
/// As in the paper, a VIEW-CHANGE contains the sets C and P, and a NEW-VIEW contains V and O.
extension World {
  func check(
    _ set: ViewChangeSet, _ entry: ViewChangeSet.Entry, _ entryAlteration: Alteration,
    in message: Message
  ) throws(CommandError) {
    guard message.kind == set.kind else {
      throw CommandError(
        "\(message.kind.rawValue) has no set \(set.rawValue)",
        help: "C and P belong to a VIEW-CHANGE, and V and O belong to a NEW-VIEW")
    }
    if set == .c, settings.usesMACs {
      throw CommandError(
        "with MACs, C contains no CHECKPOINT messages to alter",
        help: "use `invent-checkpoint`, or forge a VIEW-CHANGE with `stable n5 bogus`")
    }
    let hasSigners: Bool = set == .v || set != .o && !settings.usesMACs
    if entryAlteration == .repeatedSigner, !hasSigners { throw Self.noCertificateError }
    guard [.withheld, .repeatedSigner].contains(entryAlteration) || entryAlteration.field != nil
    else {
      throw CommandError(
        "this alteration does not apply to an entry of \(set.rawValue)",
        help: "drop the entry or alter one of its fields")
    }
    if let field = entryAlteration.field, !set.alterableFields.contains(field) {
      let fieldNames = set.alterableFields.map(\.rawValue).joined(separator: ", ")
      throw CommandError(
        "an entry of \(set.rawValue) has no \(field.rawValue) field to alter",
        help: "use \(fieldNames) or drop")
    }
    if case .sender(let claimedSender) = entryAlteration { try check(.replica(claimedSender)) }
    if case .digest(let name) = entryAlteration { _ = try resolve(name) }
    let entries = message.entries(of: set)
    guard entries.contains(entry) else {
      throw CommandError(
        "\(set.rawValue) has no entry for \(entry.name) in this message",
        help: entries.isEmpty
          ? "the set is empty" : "its entries are \(entries.map(\.name).joined(separator: ", "))")
    }
  }

  /// Returns a copy of a VIEW-CHANGE or NEW-VIEW in which `entry` of `set` is altered or removed.
  ///
  /// The changed parts are signed with `key`.
  func message(
    _ message: Message, with set: ViewChangeSet, _ entry: ViewChangeSet.Entry,
    _ entryAlteration: Alteration, by key: Signer
  ) -> Message {
    let change = fieldChange(entryAlteration)
    /// Returns `elements` with `entry` altered or removed.
    ///
    /// The elements are unchanged unless `containingSet` is the set being altered.
    func altered<Element: ViewChangeElement>(
      _ elements: [Element], in containingSet: ViewChangeSet
    ) -> [Element] {
      guard set == containingSet else { return elements }
      if entryAlteration == .repeatedSigner {
        return Element.repeatingSigner(of: entry, in: elements)
      }
      return elements.compactMap { element in
        element.entryID == entry ? change.map { element.altered($0, by: key) } : element
      }
    }
    switch message {
    case .viewChange(let viewChange):
      if let reportedSets = viewChange.claims {
        return .viewChange(
          viewChange.replacingClaims(
            reportedSets.with(prepared: altered(reportedSets.prepared, in: .p)), by: key))
      }
      let stableProof = StableProof(
        sequence: viewChange.stableProof.sequence, digest: viewChange.stableProof.digest,
        checkpoints: altered(viewChange.stableProof.checkpoints, in: .c))
      return .viewChange(
        ViewChange(
          view: viewChange.view, stable: stableProof,
          prepared: altered(viewChange.prepared, in: .p),
          replica: viewChange.replica,
          by: key))
    case .newView(let newView):
      return .newView(
        NewView(
          view: newView.view, viewChanges: altered(newView.viewChanges, in: .v),
          prePrepares: altered(newView.prePrepares, in: .o), replica: newView.replica, by: key))
    default: preconditionFailure("a \(message.kind.rawValue) has no \(set.rawValue)")
    }
  }
}

extension ViewChangeSet {
  /// The fields that can be altered in an element of this set.
  fileprivate var alterableFields: [Message.Field] {
    switch self {
    case .c: Message.Kind.checkpoint.alterableFields
    case .p: [.view, .sequence, .digest]
    case .v: Message.Kind.viewChange.alterableFields
    case .o: Message.Kind.prePrepare.alterableFields
    }
  }
}

extension ViewChangeSet.Entry {
  /// The entry's name in error messages, such as `n2` or `R3`.
  fileprivate var name: String {
    switch self {
    case .number(let n): "n\(n.number)"
    case .replica(let replica): replica.description
    }
  }
}
