internal import PBFT

/// Validation of the commands that inject Byzantine faults.
extension World {
  func checkFaultCommand(_ command: Command) throws(CommandError) {
    switch command {
    case .silence(let replica): try checkIsUp(replica)
    case .equivocate(let replica, let plan): try check(replica, plan)
    case .misbehave(let replica, let misconduct): try check(replica, misconduct)
    case .honest(let replica):
      try check(.replica(replica))
      guard misbehaves(replica) || twins[replica.index] != nil else {
        throw CommandError(
          "\(replica) is not misbehaving", help: "use `misbehave \(replica) …` to make it Byzantine"
        )
      }
    case .forge(let forgery):
      try checkIsUp(forgery.from)
      try check(forgery.to)
      // The claimed sender may be a non-member, whom no replica will recognise.
      if let claim = forgery.claim, claim.index >= Forgery.nameCount {
        try check(.replica(claim))
      }
      if case .failure(let refusal) = forged(forgery) { throw refusal }
    default: break
    }
  }

  func checkIsUp(_ replica: ReplicaID) throws(CommandError) {
    try check(.replica(replica))
    guard !isCrashed(replica) else {
      throw CommandError(
        "\(replica) has crashed", help: "run `restart \(replica)` first")
    }
  }

  private func check(_ replica: ReplicaID, _ plan: Equivocation) throws(CommandError) {
    try checkIsUp(replica)
    if let partner = plan.partner { try checkCollusion(of: replica, with: partner) }
    for share in plan.shares {
      try check(.client(share.request.client))
      for other in share.replicas { try check(.replica(other)) }
    }
    if let refusal = adversaryHost(replica).obstacle(to: plan) { throw refusal }
  }

  private func check(_ replica: ReplicaID, _ misconduct: FaultSpecification) throws(CommandError) {
    try check(.replica(replica))
    let kind = misconduct.kind
    guard kind.isOf(settings.protocol) else {
      throw CommandError(
        "\(kind.word) is not available in \(protocolName)",
        help: "choose from "
          + FaultKind.all(under: settings).map(\.word).joined(separator: ", "))
    }
    switch (kind.form, misconduct.parameter) {
    case (.message, .message), (.time, .time), (.count, .count), (.view, .view), (.none, nil),
      (.words, nil):
      break
    case (.client, .client(let client)): try check(.client(client))
    case (.replica, .replica(let other)): try check(.replica(other))
    case (.words(let words), .word(let word)) where words.contains(word): break
    case (.none, _):
      throw CommandError(
        "\(kind.word) takes no parameter", help: "write `misbehave \(replica) \(kind.word)`")
    default:
      throw CommandError("\(kind.word) needs a parameter", help: "give \(kind.parameterHelp)")
    }
    for recipient in misconduct.target.recipients ?? [] {
      try check(recipient)
      guard recipient != .replica(replica) else {
        throw CommandError(
          "\(replica) does not send messages to itself", help: "name other recipients")
      }
    }
    if misconduct.target.recipients?.isEmpty ?? false {
      throw CommandError(
        "`to` needs at least one recipient", help: "omit `to` to affect all recipients")
    }
    if let refusal = misconduct.obstacle(for: replica, in: self) { throw refusal }
  }
}

extension Equivocation {
  /// Returns an error if a PBFT replica cannot make the planned proposals, because it is a backup
  /// or has already executed one of the requests.
  func obstacle(for own: Replica) -> CommandError? {
    for share in shares {
      guard own.isPrimary else {
        return CommandError(
          "\(own.id) is a backup in view \(own.view.name) and cannot propose \(share.request)",
          help: "use the primary, \(own.primary), or run `equivocate \(own.id)` alone for "
            + "conflicting votes")
      }
      if let last = own.state.replies[share.request.client],
        last.timestamp >= share.request.timestamp
      {
        return CommandError(
          "\(share.request) has already been executed and will not be proposed again",
          help: "the client's next request would be "
            + "\(share.request.client)/\(last.timestamp.number + 1)")
      }
    }
    return nil
  }
}
