package import PBFT
package import Simulation

/// A fault of a run, with the events that show what it did.
package struct RunFault: Sendable {
  /// What a fault did to a message.
  package enum Act: Hashable, Sendable {
    case lost, held, delayed, repeated, withheld, altered, added, deliveredByHand
    /// The message arrived at the crashed replica.
    case missed
  }

  /// What a correct node did with a message that the fault had altered, added or repeated.
  package enum Reception: Hashable, Sendable {
    case rejected(Rule)
    /// The vote does not match the proposal, and so does not count (§4.2).
    case mismatched
    case ignoredAsRepeat
    /// The request has been executed before, so the replica sends the stored reply (§4.1).
    case answeredAgain
    /// The message counts, although it is signed in another's name.
    case acceptedForgery
  }

  /// How far a replica had got with the outcome's request when it crashed.
  package enum CrashPoint: Hashable, Sendable {
    /// The digest is nil if the request is never proposed.
    case beforeProposing(Digest?)
    case afterSending(Sending)
  }

  /// The last thing that a replica has sent for the outcome's request, or for a view change.
  package struct Sending: Hashable, Sendable {
    package let kind: Message.Kind
    /// Nil for a message of a view change.
    package let digest: Digest?
    package let isMulticast: Bool
  }

  /// For the commands that `end-view` stands for, this is `end-view`.
  package let command: Command
  /// The events of its commands, such as a crash and its restart; none for a rule that the settings disable.
  package internal(set) var commandEvents: [TraceEvent]
  /// The command that ended the fault.
  package internal(set) var repair: TraceEvent?
  /// In the order of their first messages.
  package internal(set) var acts: [MessageGroup<Act>] = []
  package internal(set) var receptions: [MessageGroup<Reception>] = []
  /// The copies of the proposals that it has made up for one sequence number.
  var proposals: [TracedMessage] = []
  /// Whether its replica was the primary when the fault began, or when the question did.
  package internal(set) var isAtPrimary: Bool = false
  /// Whether its replica should have led the first new view, and the view had to change again.
  package internal(set) var isAtNextPrimary: Bool = false
  /// Whether the violation needs none of its acts, but only that the invariants disregard its replica.
  package internal(set) var onlyCountsAsFaulty: Bool = false
  /// Whether it only creates the situation for another fault, or for a setting.
  package internal(set) var isSetUp: Bool = false
  package internal(set) var crashPoint: CrashPoint?
  /// Whether it has been neither repaired nor replaced; false for a fault that acts only once.
  var isInForce: Bool = true

  package subscript(act: Act) -> MessageGroup<Act>? { acts.first { $0.label == act } }

  /// The node that has the fault; nil for a fault of the network or a disabled rule.
  package var node: Principal? {
    switch command {
    case .crash(let id), .corruptState(let id), .timeout(let id, _), .silence(let id),
      .equivocate(let id, _), .misbehave(let id, _), .twin(let id, _):
      .replica(id)
    case .misbehaveClient(let id, _): .client(id)
    case .fire(let node, _): node
    case .forge(let forgery): .replica(forgery.from)
    default: nil
    }
  }

  /// The replica whose messages the fault changes or makes up.
  var byzantineReplica: ReplicaID? {
    switch command {
    case .silence(let id), .equivocate(let id, _), .misbehave(let id, _): id
    case .forge(let forgery): forgery.from
    default: nil
    }
  }

  package var disabledRule: Rule? { if case .rule(let rule, _) = command { rule } else { nil } }

  /// Whether it is a rule that has been disabled from the start.
  var isFromSettings: Bool { commandEvents.isEmpty }

  package var isCrash: Bool { if case .crash = command { true } else { false } }

  /// Whether chance decides which messages it stops.
  var losesAtRandom: Bool { if case .lose(_, ..<100) = command { true } else { false } }

  /// The node that it keeps from both sending and receiving.
  package var cutOffNode: Principal? {
    guard case .cut(let links) = command, links.bothWays, links.filter == .everything else {
      return nil
    }
    let ends: [Principal] = [links.from, links.to].compactMap(\.self)
    return ends.count == 1 ? ends[0] : nil
  }

  /// The two ends of a link that it cuts in both directions; empty for any other fault.
  package var separatedNodes: [Principal] {
    guard case .cut(let links) = command, links.bothWays, links.filter == .everything,
      let from = links.from, let to = links.to
    else { return [] }
    return [from, to]
  }

  func isAt(_ replica: ReplicaID?) -> Bool {
    guard let replica else { return false }
    return (node ?? cutOffNode) == .replica(replica)
  }

  var falsifiesViewChange: Bool {
    affectedKinds(by: [.altered]).contains {
      [.viewChange, .newView, .doViewChange, .startView, .promise].contains($0)
    }
  }

  /// Which replicas get which request in its first equivocation.
  package var shares: [(digest: Digest, recipients: [Principal])] {
    proposals.grouped(by: \.message.digest).compactMap { copies in
      copies[0].message.digest.map { ($0, copies.map(\.to)) }
    }
  }

  package var hasActed: Bool { firstActStep != nil }

  package var losesDisk: Bool { if case .restartEmpty? = repair?.command { true } else { false } }

  /// The step at which it first changed a message or a node; nil if it never did.
  package var firstActStep: Int? {
    switch command {
    case .crash, .corruptState, .fire, .spreadTimers, .timeout, .rule, .twin, .endView:
      commandEvents.first?.step ?? 0
    default: acts.map(\.firstStep).min()
    }
  }

  /// The step from which another node could notice it; nil for a rule, or if other faults hide its acts.
  var firstNoticeableStep: Int? {
    if case .rule = command { return nil }
    if case .crash = command { return firstActStep }
    return acts.isEmpty
      ? firstActStep : acts.filter(\.hasReachableRecipient).map(\.example.step).min()
  }

  /// Forgets the kinds of act that began after a step, and so cannot have caused it.
  mutating func removeActs(after step: Int) {
    guard acts.contains(where: { $0.firstStep <= step }) else { return }
    acts.removeAll { $0.firstStep > step }
    receptions.removeAll { reception in
      !acts.contains { $0.label != .withheld && $0.kinds.contains(reception.kinds[0]) }
    }
  }

  /// Returns whether it has ended, and did everything that it did by a step.
  func isOver(by step: Int) -> Bool {
    guard !isInForce, let firstActStep else { return false }
    return firstActStep <= step && acts.allSatisfy { $0.lastStep <= step }
  }

  /// Returns whether it was in force, or acted, after a step.
  func lasts(beyond step: Int) -> Bool {
    let isGivenLater: Bool = commandEvents.contains { $0.step > step }
    let actsLater: Bool = acts.contains { $0.lastStep > step }
    let isLastingState: Bool = isInForce && acts.isEmpty && hasActed
    return isGivenLater || actsLater || isLastingState
  }
}
