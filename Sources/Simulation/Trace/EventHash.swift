internal import PBFT

/// The version number of the simulation's observable behaviour.
///
/// Each saved session stores this number. Increment it whenever a code change makes the same
/// commands lead to different messages, executions or views.
package let engineRevision: Int = 6

/// A running hash of the observable events of a run: messages, executions, views and the results
/// that clients accept.
///
/// The hashed fields are listed explicitly, because changing them would break saved sessions (file
/// format version 2). The hash leaves out internal state, timers, disk writes and the outcomes of
/// protocol checks.
struct EventHash {
  private var fingerprint: Fingerprint = Fingerprint()

  /// Returns the previous hash extended with the events of one step.
  static func extendedHash(_ previousHash: UInt64, with events: [TraceEvent]) -> UInt64 {
    var hash: EventHash = EventHash()
    hash.fingerprint.combine(previousHash)
    for index in events.indices { hash.add(events[index].kind, at: events[index].time) }
    return hash.fingerprint.bits
  }

  private mutating func add(_ event: TraceEvent.Kind, at time: Instant) {
    switch event {
    case .send(let id, let message, let from, let to, _):
      fingerprint.combine(1, time, id, from, to)
      add(message)
    // The content was hashed when the message was sent.
    case .receive(let id, _, _, let to, _): fingerprint.combine(2, time, id, to)
    case .observed(let replica, .executed(let n, _, let request, let result, skipped: false)):
      fingerprint.combine(3, replica, n, request.digest, result)
    case .observed(let replica, .executedBatch(let n, let digest)):
      fingerprint.combine(4, replica, n, digest)
    case .observed(let replica, .view(let view, let isActive, _)):
      fingerprint.combine(5, replica, view, isActive)
    case .observed(let client, .accepted(let timestamp, let result, _)):
      fingerprint.combine(6, client, timestamp, result)
    case .ofTwin(let event): add(event, at: time)
    default: break
    }
  }

  private mutating func add(_ message: Message) {
    fingerprint.combine(message.kind.rawValue, message.author, message.view, message.sequence)
    switch message {
    case .reply(let reply):
      fingerprint.combine(reply.timestamp, reply.result)
      if reply.kind != .committed { fingerprint.combine(Int(reply.kind.rawValue)) }
    case .viewChange(let viewChange):
      for claim in viewChange.claims?.prepared ?? [] {
        fingerprint.combine(claim.view, claim.sequence, claim.digest)
      }
      for proof in viewChange.prepared {
        fingerprint.combine(proof.view, proof.sequence, proof.digest)
      }
    case .newView(let newView):
      for proposal in newView.prePrepares {
        fingerprint.combine(proposal.sequence, proposal.digest)
      }
    default: fingerprint.combine(message.digest)
    }
  }
}

extension History {
  /// Returns the hash of all observable events from step 0 up to the given branch and step.
  package func eventHash(at moment: Moment) -> UInt64 {
    guard moment.step > 0 else { return 0 }
    let owningBranch: Int = indexOfBranch(storing: moment)
    return branches[owningBranch].eventHashes[moment.step - branches[owningBranch].forkStep - 1]
  }
}
