internal import PBFT

/// Validation of the commands that inject Byzantine faults.
extension World {
  func checkFaultCommand(_ command: Command) throws(CommandError) {
    switch command {
    case .silence(let replica): try checkIsUp(replica)
    case .equivocate(let replica, let equivocation): try checkEquivocation(replica, equivocation)
    case .misbehave(let replica, let fault): try checkFault(replica, fault)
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
      // A forged message may name a replica outside the cluster as its sender; recipients treat
      // that sender as unknown. Reject only IDs that are too large for any supported cluster.
      if let claimedSender = forgery.claim, claimedSender.index >= Forgery.claimableIDCount {
        try check(.replica(claimedSender))
      }
      if case .failure(let error) = forgedMessage(forgery) { throw error }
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

  private func checkEquivocation(_ replica: ReplicaID, _ equivocation: Equivocation)
    throws(CommandError)
  {
    try checkIsUp(replica)
    if let colludingReplica = equivocation.colludingPrimary {
      try checkCollusion(of: replica, with: colludingReplica)
    }
    if let deceived = equivocation.deceivedReplica {
      try check(.replica(deceived))
      guard supports(.certificates) else {
        throw CommandError(pbftOnlyMessage, help: "omit `against \(deceived)`")
      }
    }
    for share in equivocation.shares {
      try check(.client(share.request.client))
      for recipient in share.replicas { try check(.replica(recipient)) }
    }
    if let error = corruptibleReplica(replica).validationError(for: equivocation) { throw error }
  }

  private func checkFault(_ replica: ReplicaID, _ fault: FaultSpecification) throws(CommandError) {
    try check(.replica(replica))
    let kind = fault.kind
    guard kind.applies(to: settings.protocol) else {
      throw CommandError(
        "\(kind.keyword) is not available in \(protocolName)",
        help: "choose from "
          + FaultKind.all(under: settings).map(\.keyword).joined(separator: ", "))
    }
    switch (kind.parameterForm, fault.parameter) {
    case (.message, .message), (.time, .time), (.count, .count), (.view, .view), (.none, nil),
      (.words, nil):
      break
    case (.client, .client(let client)): try check(.client(client))
    case (.replica, .replica(let namedReplica)): try check(.replica(namedReplica))
    case (.words(let words), .word(let word)) where words.contains(word): break
    case (.none, _):
      throw CommandError(
        "\(kind.keyword) takes no parameter", help: "write `misbehave \(replica) \(kind.keyword)`")
    default:
      throw CommandError("\(kind.keyword) needs a parameter", help: "give \(kind.parameterHelp)")
    }
    for recipient in fault.target.recipients ?? [] {
      try check(recipient)
      guard recipient != .replica(replica) else {
        throw CommandError(
          "\(replica) does not send messages to itself", help: "name other recipients")
      }
    }
    if fault.target.recipients?.isEmpty ?? false {
      throw CommandError(
        "`to` needs at least one recipient", help: "omit `to` to affect all recipients")
    }
    if let error = fault.validationError(for: replica, in: self) { throw error }
  }
}

extension Equivocation {
  /// Returns an error if `replica` cannot propose the conflicting requests that the user specified.
  ///
  /// The replica must be the primary, and must not have executed any of those requests.
  func validationError(for replica: Replica) -> CommandError? {
    for share in shares {
      guard replica.isPrimary else {
        return CommandError(
          "\(replica.id) is a backup in view \(replica.view.name) and cannot propose \(share.request)",
          help: "use the primary, \(replica.primary), or run `equivocate \(replica.id)` alone for "
            + "conflicting votes")
      }
      if let lastReply = replica.state.replies[share.request.client],
        lastReply.timestamp >= share.request.timestamp
      {
        return CommandError(
          "\(share.request) has already been executed and will not be proposed again",
          help: "the client's next request would be "
            + "\(share.request.client)/\(lastReply.timestamp.number + 1)")
      }
    }
    return nil
  }
}
