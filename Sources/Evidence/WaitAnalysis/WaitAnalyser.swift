internal import PBFT
internal import Simulation

/// Explains why a request or a sequence number is not progressing in one cluster state.
///
/// For each missing message, the analyser finds the expected sender, and the delivery status or the
/// reason for not sending. Each question is answered at most once, so every chain of reasons
/// terminates.
struct WaitAnalyser {
  let world: World
  let inFlight: [Envelope]
  let pendingTimers: [PendingTimer]
  /// The PBFT replicas that are currently members.
  let members: [Replica]
  /// The members that are not down.
  let running: [Replica]
  var asked: Set<Question> = []
  /// The request whose wait is being explained; nil when explaining a sequence number.
  var request: Request?

  /// A question that the analyser answers at most once, to avoid cycles.
  enum Question: Hashable {
    case milestone(Milestone, SequenceNumber, ReplicaID)
    case checkpoint(ReplicaID)
    case view(View)
    case inactive(ReplicaID)
    case viewChanges(ReplicaID)
  }

  init(_ world: World) {
    self.world = world
    inFlight = world.inFlight
    pendingTimers = world.pendingTimers
    members = world.pbftReplicas.filter { world.members.contains($0.id) }
    running = members.filter { !world.isCrashed($0.id) }
  }

  /// Returns a PBFT replica, and traps under other protocols.
  ///
  /// `World.progress` and `World.whyNot` use the PBFT explanations only for PBFT clusters.
  func replica(_ id: ReplicaID) -> Replica {
    guard let replica = world.pbft(id) else { preconditionFailure("\(id) is not a PBFT replica") }
    return replica
  }

  // MARK: Messages

  /// Explains why an expected message has not arrived.
  ///
  /// `unsent` supplies the reason if the message was not sent, although its sender is running and
  /// has no relevant fault.
  mutating func missing(
    _ kind: Message.Kind, from: Principal, to: Principal, isSent: Bool, _ message: Message? = nil,
    where fits: (Message) -> Bool, unsent: (inout Self) -> Reason
  ) -> Reason {
    var doomed: Reason?
    for copy in inFlight
    where copy.to == to && copy.message.kind == kind && copy.message.author == from
      && fits(copy.message)
    {
      guard let reason = unusable(copy.message, from: copy.from, to: to) else {
        return travelling(copy)
      }
      doomed = doomed ?? reason
    }
    if let doomed { return doomed }
    if case .replica(let sender) = from {
      if world.isCrashed(sender) { return down(sender) }
      if let blame = misbehaving(sender, in: kind, to: to).first { return blame }
    }
    guard isSent else { return unsent(&self) }
    if let fault = fault(kind, from, to, message) { return fault }
    if let message, let reason = unusable(message, from: from, to: to) { return reason }
    if let message, let finding = refusal(of: message, from, to) {
      return Reason(
        .message(kind, from: from, to: to, .copy(.judged(finding), id: nil)), [repair(to, from)])
    }
    return Reason(.message(kind, from: from, to: to, .copy(.gone, id: nil)), [repair(to, from)])
  }

  func off(_ rule: Rule) -> Reason { Reason(.ruleOff(rule), remedy: .rule(rule, isOn: true)) }

  func down(_ replica: ReplicaID) -> Reason {
    Reason(.down(replica), remedy: .restart(replica))
  }

  /// The first copy of a request that is on its way to a replica.
  func copy(of request: Request, to id: ReplicaID) -> Envelope? {
    inFlight.first {
      guard $0.to == .replica(id), case .request(let sent) = $0.message else { return false }
      return isSame(sent, request) && (sent.isAuthentic(for: id) || !world.settings.requestsUseMACs)
    }
  }

  /// Returns the reason for a message that is in flight or held, with the command that gets it
  /// delivered.
  func travelling(_ copy: Envelope) -> Reason {
    let link = LinkPattern(from: copy.from, to: copy.to)
    func told(_ fate: DeliveryStatus, _ remedy: Command) -> Reason {
      Reason(
        .message(
          copy.message.kind, from: copy.message.author, to: copy.to, .copy(fate, id: copy.id)),
        remedy: remedy)
    }
    if let due = copy.due { return told(.onItsWay(arrives: due), run(until: due)) }
    return copy.heldByLink
      ? Reason(
        .message(copy.message.kind, from: copy.from, to: copy.to, .heldOnLink(id: copy.id)),
        remedy: .heal(link))
      : told(.held, .release(.number(copy.id)))
  }

  /// Returns the reason why the link currently blocks or loses messages of `kind`, or nil if it
  /// does not.
  func fault(
    _ kind: Message.Kind, _ from: Principal, _ to: Principal, _ message: Message? = nil
  ) -> Reason? {
    let link =
      message.map { world.links.treatment(of: $0, on: Link(from, to)) }
      ?? world.links.treatment(of: kind, on: Link(from, to))
    if let apart = apart(from, to) { return apart }
    let all = world.links.state(of: Link(from, to))
    let trace: Reason.DeliveryProblem
    if link.isCut {
      trace = .cut(ofSome: !all.isCut)
    } else if link.lossPercent > 0 {
      trace = .lossy(percent: link.lossPercent, ofSome: all.lossPercent != link.lossPercent)
    } else {
      return nil
    }
    return Reason(
      .message(kind, from: from, to: to, trace), remedy: .heal(LinkPattern(from: from, to: to)))
  }

  /// Returns a reason if one end runs as two copies and the other end is connected only to the
  /// second copy.
  ///
  /// All explanations refer to the first copy.
  private func apart(_ one: Principal, _ other: Principal) -> Reason? {
    for (end, peer) in [(one, other), (other, one)] {
      guard case .replica(let replica) = end, !world.talks(peer, to: replica, isTwin: false) else {
        continue
      }
      return Reason(.apart(replica, peer), remedy: .twin(replica, []))
    }
    return nil
  }

  /// Returns the result with which the recipient would reject `message`, by delivering it to a copy
  /// of the recipient.
  private func refusal(of message: Message, _ from: Principal, _ to: Principal) -> RuleResult? {
    guard case .replica(let recipient) = to, var copy = world.pbft(recipient) else { return nil }
    var effects: [Effect] = []
    let finding = copy.receive(message, over: from, into: &effects)
    return finding.verdict == .refused ? finding : nil
  }

  /// Explains what the resend of a lost message is waiting for: the STATUS or retry from
  /// `requester`, or its timer.
  func repair(_ asker: Principal, _ asked: Principal) -> Reason {
    let name: TimerName = if case .client = asker { .retry } else { .resend }
    let kind: Message.Kind = if case .client = asker { .request } else { .status }
    if case .replica(let replica) = asker, world.isCrashed(replica) { return down(replica) }
    // Only PBFT has STATUS.
    if kind == .request || world.supports(.certificates), let fault = fault(kind, asker, asked) {
      return fault
    }
    if let held = inFlight.first(where: {
      $0.from == asker && $0.to == asked && $0.message.kind == kind
    }) {
      return travelling(held)
    }
    return timer(asker, name)
      ?? Reason(.noTimer(asker, name, .unaware), remedy: .fire(asker, name))
  }

  // MARK: Timers

  func timer(_ owner: Principal, _ name: TimerName) -> Reason? {
    guard
      let alarm = pendingTimers.first(where: {
        $0.owner == owner && $0.name == name && !$0.isTwin
      })
    else {
      return nil
    }
    return Reason(.timer(owner, name, due: alarm.due), remedy: run(until: alarm.due))
  }

  func run(until instant: Instant) -> Command {
    .run(Duration(microseconds: max(0, instant.microseconds - world.now.microseconds)))
  }

  /// Returns the reason for a replica's running view-change timer, or explains why that timer is
  /// not running.
  mutating func suspicion(of id: ReplicaID) -> Reason {
    let owner = Principal.replica(id)
    let own = replica(id)
    if world.isCrashed(id) { return down(id) }
    if let reason = whyInEarlierEpoch(own) { return reason }
    if world.rulesOff.contains(.timeout) { return off(.timeout) }
    if let timer = timer(owner, .viewChange) { return timer }
    var rest = TimerState.InactiveReason.unset
    if case .rests(let why) = own.timerState { rest = why }
    let why = Reason.TimerIdleReason.rests(rest)
    if case .fewViewChanges = rest {
      // Suggest resending the VIEW-CHANGE, because firing the view-change timer would only move the
      // replica further ahead.
      let again =
        timer(owner, .resend)
        ?? Reason(.noTimer(owner, .resend, .unaware), remedy: .fire(owner, .resend))
      return Reason(.noTimer(owner, .viewChange, why), whyFewViewChanges(own) + [again])
    }
    let causes = rest == .nothingWaits ? request.map { arrival(of: $0, at: id) } ?? [] : []
    // Firing the timer manually does not help while a link is faulty.
    return Reason(
      .noTimer(owner, .viewChange, why),
      remedy: causes.contains(where: \.hasLinkFault) ? nil : .fire(owner, .viewChange), causes)
  }

  /// Explains why a replica lacks a request: it is in flight, blocked by a fault, or not yet
  /// broadcast by the client (§4.1).
  func arrival(of request: Request, at id: ReplicaID) -> [Reason] {
    let (client, to) = (Principal.client(request.client), Principal.replica(id))
    if let copy = copy(of: request, to: id) { return [travelling(copy)] }
    let timer = isHeard(client) ? timer(client, .retry).map { [$0] } ?? [] : []
    return (fault(.request, client, to).map { [$0] } ?? []) + invalidMACs(of: request, at: [id])
      + timer
  }

  /// Returns `reason` with a fallback cause, normally the next event, if it has no remedy.
  func completed(_ reason: Reason) -> Reason {
    guard reason.remedies.isEmpty else { return reason }
    if let due = world.next?.due {
      let next = Reason(.next(due), remedy: run(until: due))
      return Reason(reason.fact, remedy: reason.remedy, reason.causes + [next])
    }
    let asker = running.first?.id ?? ReplicaID(0)
    return Reason(
      reason.fact, remedy: reason.remedy,
      reason.causes + [
        world.isCrashed(asker)
          ? down(asker)
          : Reason(
            .noTimer(.replica(asker), .resend, .unaware),
            remedy: .fire(.replica(asker), .resend))
      ])
  }
}
