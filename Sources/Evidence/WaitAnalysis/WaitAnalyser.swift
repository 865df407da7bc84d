internal import PBFT
internal import Simulation

/// Finds out why a request or a sequence number is waiting in one cluster state.
///
/// For each missing message it asks who should have sent it, what became of it, and why it was not
/// sent. Each question is answered once in a chain of reasons, so every chain ends.
struct WaitAnalyser {
  let world: World
  let inFlight: [Envelope]
  let pendingTimers: [PendingTimer]
  /// The replicas that decide now.
  let members: [Replica]
  /// The members that are not down.
  let running: [Replica]
  var asked: Set<Question> = []
  /// The request whose waiting is explained, if it is one.
  var request: Request?

  /// What has been explained already.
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

  /// For the PBFT explanations only, which `progress` and `whyNot` choose by protocol.
  func replica(_ id: ReplicaID) -> Replica {
    guard let replica = world.pbft(id) else { preconditionFailure("\(id) is not a PBFT replica") }
    return replica
  }

  // MARK: Messages

  /// What became of a message that a principal has sent, or would have.
  ///
  /// Where it has not been sent, and its sender is not down and has no fault that affects it, `unsent` says why.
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

  /// A copy on its way.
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

  /// What a link does to such a message now, or nil where it lets it through.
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

  /// Of a replica that runs as two copies each talks to some only; whatever is explained here is about the first.
  private func apart(_ one: Principal, _ other: Principal) -> Reason? {
    for (end, peer) in [(one, other), (other, one)] {
      guard case .replica(let replica) = end, !world.talks(peer, to: replica, isTwin: false) else {
        continue
      }
      return Reason(.apart(replica, peer), remedy: .twin(replica, []))
    }
    return nil
  }

  /// What the recipient would say against the message, found out by giving it to a copy.
  private func refusal(of message: Message, _ from: Principal, _ to: Principal) -> RuleResult? {
    guard case .replica(let recipient) = to, var copy = world.pbft(recipient) else { return nil }
    var effects: [Effect] = []
    let finding = copy.receive(message, over: from, into: &effects)
    return finding.verdict == .refused ? finding : nil
  }

  /// How a loss is repaired: its recipient asks again, or is asked to.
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

  /// Why a replica's view-change timer does not run, or when it fires.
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
      // Its own VIEW-CHANGE goes out again; a timer by hand would only carry it further away.
      let again =
        timer(owner, .resend)
        ?? Reason(.noTimer(owner, .resend, .unaware), remedy: .fire(owner, .resend))
      return Reason(.noTimer(owner, .viewChange, why), whyFewViewChanges(own) + [again])
    }
    let causes = rest == .nothingWaits ? request.map { arrival(of: $0, at: id) } ?? [] : []
    // A timer by hand makes up for no link.
    return Reason(
      .noTimer(owner, .viewChange, why),
      remedy: causes.contains(where: \.hasLinkFault) ? nil : .fire(owner, .viewChange), causes)
  }

  /// Where a request is that a replica has not received: on its way, on a link that loses it, or yet to be
  /// sent to all (§4.1).
  func arrival(of request: Request, at id: ReplicaID) -> [Reason] {
    let (client, to) = (Principal.client(request.client), Principal.replica(id))
    if let copy = copy(of: request, to: id) { return [travelling(copy)] }
    let timer = isHeard(client) ? timer(client, .retry).map { [$0] } ?? [] : []
    return (fault(.request, client, to).map { [$0] } ?? []) + invalidMACs(of: request, at: [id])
      + timer
  }

  /// A chain that has nothing changeable at its end gets what happens next there.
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
