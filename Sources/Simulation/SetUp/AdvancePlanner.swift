internal import PBFT

/// Works back from a phase to the messages that it needs, and delivers them on a copy (§4.2).
///
/// The copy's replicas decide whether a message counts, so faults and disabled rules apply as usual.
/// A message that is held back is never delivered.
final class AdvancePlanner {
  var plan: AdvancePlan

  init(_ world: World) {
    plan = AdvancePlan(world: world, lastExecutedBefore: world.machines.map(world.lastExecuted))
    plan.world.useSignatureScheme(.ideal)
  }

  subscript(id: ReplicaID) -> Replica { plan.world.replicas[id.index] }

  func hasReached(_ phase: Milestone, _ n: SequenceNumber, at id: ReplicaID) -> Bool {
    if phase == .executed || n <= self[id].lowWatermark { return n <= self[id].lastExecuted }
    return phase.isReached(n, at: self[id])
      && (plan.world.isCrashed(id) || plan.world.isActiveInLatestView(id))
  }

  func reach(_ phase: Milestone, _ n: SequenceNumber, at id: ReplicaID) throws(CommandError) {
    guard !hasReached(phase, n, at: id) else { return }
    try enterView(id)
    try moveWindow(to: n, at: id)
    switch phase {
    case .prePrepared where self[id].isPrimary && self[id].log[n]?.prePrepare == nil:
      try propose(upTo: n, at: id)
    case .prePrepared: try acceptProposal(n, at: id)
    case .prepared: try collect(.prepare, for: n, at: id)
    case .committed: try collect(.commit, for: n, at: id)
    default: try execute(upTo: n, at: id)
    }
    plan.moves.append(AdvancePlan.Move(replica: id, phase: phase, sequence: n))
  }

  /// A replica accepts proposals and votes only in a view that it has entered (§4.4).
  private func enterView(_ id: ReplicaID) throws(CommandError) {
    try plan.world.checkIsUp(id)
    guard self[id].isMember else { throw CommandError("\(id) is not a member of the cluster") }
    guard !plan.world.isActiveInLatestView(id) else { return }
    let view: View = self[id].enteredView
    deliver(messages(.newView, to: .replica(id))) { plan.world.isActiveInLatestView(id) }
    guard self[id].isActive else {
      throw CommandError(
        "\(id) has left view \(view.name), and needs a NEW-VIEW with "
          + "\(self[id].settings.voteThresholds.newView) VIEW-CHANGEs from \(self[id].settings.primary(of: self[id].view))",
        help: "finish the view change first")
    }
    if self[id].enteredView > view { plan.enteringReplicas.append(id) }
  }

  /// A replica accepts only h < n ≤ H, and a stable checkpoint moves both watermarks (§4.3).
  private func moveWindow(to n: SequenceNumber, at id: ReplicaID) throws(CommandError) {
    let isBelowTop: () -> Bool = {
      n <= self[id].highWatermark || self[id].settings.ignoresHighWatermark
    }
    guard deliver(messages(.checkpoint, to: .replica(id)), until: isBelowTop) else {
      throw CommandError(
        "seq \(n.number) is above \(id)'s high watermark \(self[id].highWatermark.number), which "
          + "moves only with \(self[id].settings.voteThresholds.quorum) matching CHECKPOINTs")
    }
  }

  private func acceptProposal(_ n: SequenceNumber, at id: ReplicaID) throws(CommandError) {
    let primary: ReplicaID = self[id].primary
    let proposals: () -> [Envelope] = { self.messages(.prePrepare, for: n, to: id) }
    if self[id].log[n]?.prePrepare == nil, proposals().isEmpty, self[primary].view == self[id].view
    {
      try reach(.prePrepared, n, at: primary)
      // A primary that equivocates sends its proposals only once it has two requests.
      if plan.world.equivocation(of: primary) != nil {
        deliver(messages(.request, to: .replica(primary))) { !proposals().isEmpty }
      }
    }
    let wasInFlight: Bool = !proposals().isEmpty
    let isDone: () -> Bool = { self.hasReached(.prePrepared, n, at: id) }
    if deliver(proposals(), until: isDone) { return }
    guard self[id].log[n]?.prePrepare != nil else {
      throw CommandError(
        "\(id) needs \(primary)'s PRE-PREPARE for seq \(n.number), which "
          + (wasInFlight
            ? "it does not accept"
            : isHeld(.prePrepare, n, from: primary, to: id) ? "is held back" : "is not in flight"))
    }
    // A NEW-VIEW has only digests, so the replica may have to fetch the request (§4.4).
    let fetches: [Envelope] = plan.world.inFlight.filter {
      $0.from == .replica(id) && $0.message.kind == .fetch && $0.message.sequence == n && !$0.isHeld
    }
    let answers: () -> [Envelope] = {
      self.messages(.data, to: .replica(id)).filter { $0.message.sequence == n }
    }
    guard deliver(fetches, until: { deliver(answers(), until: isDone) }) else {
      throw CommandError(
        "\(id) has only the digest for seq \(n.number), and cannot fetch the request now")
    }
  }

  /// Prepared needs 2f PREPAREs from backups, and committed-local 2f + 1 COMMITs (§4.2).
  private func collect(_ kind: Message.Kind, for n: SequenceNumber, at id: ReplicaID)
    throws(CommandError)
  {
    let (voterPhase, goal): (Milestone, Milestone) =
      kind == .prepare ? (.prePrepared, .prepared) : (.prepared, .committed)
    try reach(voterPhase, n, at: id)
    var missing: [ReplicaID] = []
    for voter in remainingVoters(kind, n, at: id) where !hasReached(goal, n, at: id) {
      let (before, count): (AdvancePlan, Int) = (plan, voteCount(kind, n, at: id))
      let votes: () -> [Envelope] = {
        self.messages(kind, for: n, to: id).filter { $0.message.author == .replica(voter) }
      }
      if votes().isEmpty { try? reach(voterPhase, n, at: voter) }
      let counts: Bool = deliver(votes()) {
        hasReached(goal, n, at: id) || voteCount(kind, n, at: id) > count
      }
      if !counts { (plan, missing) = (before, missing + [voter]) }
    }
    guard hasReached(goal, n, at: id) else {
      throw missingQuorum(kind, n, at: id, without: missing)
    }
  }

  /// Returns the replicas whose matching vote `id` lacks, starting with those that have least to do.
  private func remainingVoters(_ kind: Message.Kind, _ n: SequenceNumber, at id: ReplicaID)
    -> [ReplicaID]
  {
    guard let slot = self[id].log[n] else { return [] }
    let logged: [(ReplicaID, Digest)] =
      kind == .prepare
      ? slot.prepares.map { ($0.replica, $0.digest) } : slot.commits.map { ($0.replica, $0.digest) }
    let voted: [Principal] = messages(kind, for: n, to: id).map(\.message.author)
    func effort(_ voter: ReplicaID) -> Int {
      voted.contains(.replica(voter)) ? 0 : hasReached(.prePrepared, n, at: voter) ? 1 : 2
    }
    return self[id].settings.members.replicas.filter { voter in
      voter != id && (kind == .commit || voter != self[id].primary)
        && !logged.contains { $0 == voter && $1 == slot.prePrepare?.digest }
    }.map { (effort($0), $0) }.sorted(by: <).map(\.1)
  }

  func voteCount(_ kind: Message.Kind, _ n: SequenceNumber, at id: ReplicaID) -> Int {
    guard let slot = self[id].log[n] else { return 0 }
    return kind == .prepare
      ? slot.matchingPrepareCount(in: self[id].settings) : slot.matchingCommitCount()
  }

  /// A replica executes committed requests in sequence order (§4.2).
  private func execute(upTo n: SequenceNumber, at id: ReplicaID) throws(CommandError) {
    while self[id].lastExecuted < n {
      let next: SequenceNumber = self[id].lastExecuted.next
      guard self[id].transfer == nil else {
        throw CommandError("\(id) executes nothing until it has fetched the state of a checkpoint")
      }
      try reach(.committed, next, at: id)
      guard self[id].lastExecuted >= next else {
        throw CommandError("\(id) does not execute seq \(next.number) when it commits")
      }
    }
  }
}

/// Finds and delivers messages.
extension AdvancePlanner {
  func messages(_ kind: Message.Kind, to recipient: Principal) -> [Envelope] {
    let links: LinkPattern = LinkPattern(from: nil, to: recipient, only: MessageFilter(kind))
    return plan.world.inFlightMessages(matching: links, for: .hold).filter { !$0.toTwin }
  }

  private func messages(_ kind: Message.Kind, for n: SequenceNumber, to id: ReplicaID) -> [Envelope]
  {
    let view: View = self[id].view
    return messages(kind, to: .replica(id)).filter {
      $0.message.sequence == n && $0.message.view == view
    }
  }

  /// Delivers messages in turn until a condition holds, and returns whether it does.
  @discardableResult
  func deliver(_ envelopes: [Envelope], until isDone: () -> Bool) -> Bool {
    for envelope in envelopes where !isDone() {
      assumingValidated(try add(.deliver(plan.world.reference(to: envelope))))
    }
    return isDone()
  }

  func add(_ command: Command) throws(CommandError) {
    _ = try plan.world.perform(command)
    plan.commands.append(command)
  }
}

extension World {
  /// Describes a message, as in `PREPARE R1>R2 v0 n1`, unless only its ID tells it from another.
  package func reference(to message: Envelope) -> MessageReference {
    let described: MessageReference = .described(
      message.message.kind, from: message.from, to: message.to, view: message.message.view,
      sequence: message.message.sequence)
    return (try? envelope(described))?.id == message.id ? described : .number(message.id)
  }
}
