package import PBFT

/// Adds and removes Byzantine faults, and applies them to a replica's messages.
///
/// Each fault is implemented by an adversary, which can alter or create messages.
extension World {
  /// Whether the replica currently has a Byzantine fault.
  @inline(__always)
  func misbehaves(_ replica: ReplicaID) -> Bool {
    byzantineMask & (1 << UInt16(replica.index)) != 0
  }

  /// Adds a Byzantine fault to a replica.
  ///
  /// The `silence` fault replaces all existing faults, and is itself replaced by any new fault.
  /// Most faults also replace an earlier fault of the same kind.
  mutating func addFault(_ replica: ReplicaID, _ behaviour: ActiveFault.Behaviour) {
    let replicaIndex = replica.index
    byzantineMask |= 1 << UInt16(replicaIndex)
    activeFaults[replicaIndex].removeAll { existingFault in
      switch (behaviour, existingFault.behaviour) {
      case (.silence, _), (_, .silence), (.equivocation, .equivocation): true
      case (.misconduct(let newFault), .misconduct(let oldFault)):
        newFault.kind == oldFault.kind
          && (!newFault.kind.allowsMultipleInstances
            || newFault.parameter == oldFault.parameter)
      default: false
      }
    }
    activeFaults[replicaIndex].append(ActiveFault(behaviour))
  }

  /// Ends all Byzantine faults of a replica.
  mutating func removeFaults(_ replica: ReplicaID) {
    byzantineMask &= ~(1 << UInt16(replica.index))
    activeFaults[replica.index] = []
  }

  /// Applies a Byzantine replica's faults to an outgoing message, and sends any resulting messages.
  ///
  /// If one of the faults created the message, `author` is that fault's index, and that fault is
  /// skipped.
  mutating func sendThroughAdversaries(
    _ message: Message, of replica: ReplicaID, to: Principal, author: Int?,
    _ traceEvents: inout [TraceEvent]
  ) {
    let replicaIndex = replica.index
    let faultyReplica: any CorruptibleReplica = corruptibleReplica(replica)
    var messagesToSend = [OutgoingMessage(message)]
    var actingFaults: [Command] = []
    if deviations != nil, let author {
      actingFaults = [activeFaults[replicaIndex][author].command(for: replica)]
    }
    for index in activeFaults[replicaIndex].indices where index != author {
      var transformedMessages: [OutgoingMessage] = []
      for outgoing in messagesToSend {
        let replacements = activeFaults[replicaIndex][index].replacementMessages(
          for: outgoing.message, to: to, from: faultyReplica, at: now)
        for replacement in replacements {
          let delay = outgoing.delay.microseconds + replacement.delay.microseconds
          transformedMessages.append(
            OutgoingMessage(replacement.message, after: Duration(microseconds: delay)))
        }
      }
      if deviations != nil, transformedMessages != messagesToSend {
        actingFaults.append(activeFaults[replicaIndex][index].command(for: replica))
      }
      messagesToSend = transformedMessages
    }
    let from = Principal.replica(replica)
    for (index, outgoing) in messagesToSend.enumerated() {
      let previousID: Int = lastMessageID
      transmit(outgoing.message, from: from, to: to, after: outgoing.delay, &traceEvents)
      guard !actingFaults.isEmpty else { continue }
      recordDeviation(
        author == nil ? messagesToSend.deviation(at: index, from: message) : .added,
        by: actingFaults, after: previousID)
    }
    if messagesToSend.isEmpty {
      lastMessageID += 1
      let id = lastMessageID
      emit(.drop(id: id, message, from: from, to: to, .withheld), &traceEvents)
      recordDeviation(.withheld, by: actingFaults.suffix(1), after: id - 1)
    }
  }

  /// Sends the extra messages that a Byzantine replica makes up on its own initiative, such as
  /// conflicting proposals.
  mutating func sendUnsolicitedMessages(of replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    let replicaIndex = replica.index
    let faultyReplica: any CorruptibleReplica = corruptibleReplica(replica)
    for index in activeFaults[replicaIndex].indices {
      for (message, to) in activeFaults[replicaIndex][index].unpromptedMessages(
        of: faultyReplica, at: now)
      {
        sendThroughAdversaries(message, of: replica, to: to, author: index, &traceEvents)
      }
    }
  }

  /// Sends the extra messages that a replica's Byzantine faults create in response to a received
  /// message.
  mutating func sendByzantineResponses(
    to message: Message, _ replica: ReplicaID, _ traceEvents: inout [TraceEvent]
  ) {
    let replicaIndex = replica.index
    let faultyReplica: any CorruptibleReplica = corruptibleReplica(replica)
    for index in activeFaults[replicaIndex].indices {
      for (answer, to) in activeFaults[replicaIndex][index].extraResponses(
        to: message, at: faultyReplica)
      {
        sendThroughAdversaries(answer, of: replica, to: to, author: index, &traceEvents)
      }
    }
  }
}

/// The different requests that an equivocating primary has proposed at one sequence number.
package struct ConflictingProposals: Hashable, Sendable {
  package let sequence: SequenceNumber
  /// The digest proposed to each replica, by index; nil for a replica that was sent no proposal.
  package let digests: [Digest?]
}

extension World {
  /// Returns the conflicting proposals that a replica sent in its current view; nil if it sent none
  /// or no longer has the equivocation fault.
  package func conflictingProposals(of replica: ReplicaID) -> ConflictingProposals? {
    for fault in activeFaults(of: replica) {
      guard let proposals = (fault.adversary as? Equivocator)?.sentProposals,
        proposals.view == viewStatus(of: replica)?.view
      else { continue }
      return ConflictingProposals(sequence: proposals.sequence, digests: proposals.digests)
    }
    return nil
  }
}
