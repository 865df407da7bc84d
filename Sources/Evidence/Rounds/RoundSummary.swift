package import PBFT
package import Simulation

/// The events of a round in groups, with the messages and replicas that are exceptions at its end.
package struct RoundSummary: Sendable {
  /// Events of one kind, in which each node did the same for each request.
  package struct Group: Sendable {
    package fileprivate(set) var events: [RoundEvent]
    /// Whether the round is about these events.
    package fileprivate(set) var isMain: Bool

    package var first: RoundEvent { events[0] }
    package var nodes: [Principal] { events.compactMap(\.node).uniqued().sorted() }

    package var recipients: [Principal] { events.compactMap(\.source.kind.recipient).uniqued() }

    /// Returns those of the kinds that every node sent in the step of one of its events.
    package func kindsSent(among kinds: [Message.Kind]) -> [Message.Kind] {
      kinds.filter { kind in
        nodes.allSatisfy { node in
          events.contains { event in
            event.node == node
              && event.trace.contains {
                if case .send(_, let sent, node, _, _) = $0.kind {
                  sent.kind == kind
                } else {
                  false
                }
              }
          }
        }
      }
    }
  }

  package enum Fate: Sendable { case lost, held, delayed }

  /// Messages of one kind that were sent in the round, and that the network does not deliver on time.
  package struct AffectedMessages: Sendable {
    package let kind: Message.Kind
    package let fate: Fate
    package fileprivate(set) var links: [Link]
  }

  /// The way in which a replica has not done what the round is about.
  package enum Exception: Hashable, Sendable {
    case holds(Digest), lacksProposal, lacks(Milestone), staysIn(View)
    case crashedPrimary(View)
  }

  package let round: Round
  package private(set) var groups: [Group] = []
  /// What must not go unmentioned from the rounds that were folded into this one.
  package private(set) var earlierGroups: [Group] = []
  package private(set) var affectedMessages: [AffectedMessages] = []
  package private(set) var exceptions: [(state: Exception, nodes: [Principal])] = []

  /// Summarises a round; `world` is the state at its last step.
  package init(_ round: Round, in world: World) {
    self.round = round
    groups = groups(of: round.events.filter(isMentioned), isMain: isMain)
    let notable: [RoundEvent.Kind] = [
      .command, .timeout, .regularViewChange, .newView, .rejection, .unusualMessage,
      .retransmission, .fetch, .transfer,
      .epoch, .result,
    ]
    earlierGroups = groups(of: round.earlierEvents.filter { notable.contains($0.kind) }) { _ in
      false
    }
    var steps: Set<Int> = []
    for event in round.events
    where (event.roundKind == round.kind || round.kind == .failedViews) && event.kind != .command
      && steps.insert(event.step).inserted
    {
      for traced in event.trace { addIfAffected(traced, world.configuration) }
    }
    for id in world.members.replicas {
      guard let state = exception(at: id, in: world) else { continue }
      if let index = exceptions.firstIndex(where: { $0.state == state }) {
        exceptions[index].nodes.append(.replica(id))
      } else {
        exceptions.append((state, [.replica(id)]))
      }
    }
  }

  private struct GroupKey: Hashable {
    let kind: RoundEvent.Kind
    let view: View?
    let messageKind: Message.Kind?
    var sequence: SequenceNumber?
    var digest: Digest?
    var request: RequestName?
    var step: Int?
    var rule: Rule?
    var recipient: Principal?
    /// A faulty replica may reach a phase without voting.
    var sendsVote: Bool = false
    var nodes: [Principal] = []

    init(_ event: RoundEvent) {
      (kind, view, messageKind) = (event.kind, event.view, event.message?.kind)
      if kind == .acceptance || kind == .prepared {
        let phase: Phase = kind == .prepared ? .prepared : .prePrepared
        sendsVote = event.trace.contains {
          if case .send(_, let sent, _, _, _) = $0.kind {
            sent.phaseOfVoter == phase
          } else {
            false
          }
        }
      }
      if kind == .fetch, let node = event.node { nodes = [node] }
      if kind == .command || kind == .requestArrival { step = event.step }
      if kind == .rejection, case .receive(_, _, let from, _, let result) = event.source.kind {
        (rule, nodes) = (result.rule, [from])
      }
    }
  }

  /// Groups the events by request, and then joins the requests for which the same nodes acted.
  private func groups(of events: [RoundEvent], isMain: (RoundEvent) -> Bool) -> [Group] {
    let byRequest: [[RoundEvent]] = events.grouped { event in
      var key: GroupKey = GroupKey(event)
      if event.kind != .result, event.kind != .request {
        (key.sequence, key.digest, key.request) = (event.sequence, event.digest, event.request)
      }
      if event.kind == .unusualMessage { key.recipient = event.source.kind.recipient }
      return key
    }
    return byRequest.grouped { events in
      var key: GroupKey = GroupKey(events[0])
      key.nodes += events.compactMap(\.node).uniqued().sorted()
      return key
    }.map { lists in
      let events: [RoundEvent] = lists.flatMap(\.self)
      return Group(events: events, isMain: events.contains(where: isMain))
    }
  }

  private func isMain(_ event: RoundEvent) -> Bool {
    event.roundKind == round.kind
      && (!event.kind.isPhase || event.sequence == round.sequence ?? event.sequence)
  }

  private func isMentioned(_ event: RoundEvent) -> Bool {
    func isImplied(by kind: RoundEvent.Kind) -> Bool {
      round.events.contains {
        $0.kind == kind && $0.node == event.node && $0.sequence == event.sequence ?? $0.sequence
      }
    }
    switch event.kind {
    case .committed:
      return round.kind == .execution && !isImplied(by: .executed) && !isImplied(by: .skipped)
    case .repeatedResend:
      return round.opening.trace[0].kind.messageWithID?.message.author == event.node
    case .withholding where event.roundKind == nil: return round.lacksMessages(withheldIn: event)
    case .withholding: return event.roundKind != .proposal || !isImplied(by: .proposal)

    case .viewChangeVote:
      return event.roundKind == round.kind || event.message?.kind != .viewChangeAck
    case .tentativeExecution, .relay, .request, .requestArrival:
      return event.roundKind == round.kind
    default: return true
    }
  }

  private mutating func addIfAffected(_ event: TraceEvent, _ configuration: Configuration) {
    guard let (fate, kind, link) = event.networkFault(under: configuration) else { return }
    if let index = affectedMessages.firstIndex(where: { $0.kind == kind && $0.fate == fate }) {
      affectedMessages[index].links.append(link)
    } else {
      affectedMessages.append(AffectedMessages(kind: kind, fate: fate, links: [link]))
    }
  }

  private func exception(at id: ReplicaID, in world: World) -> Exception? {
    let opening: RoundEvent = round.opening
    if world.isCrashed(id) {
      guard round.kind == .viewChange, let view = opening.view else { return nil }
      return world.settings(of: view).primary(of: view) == id ? .crashedPrimary(view) : nil
    }
    if world.isFaulty(id) { return nil }
    guard !groups.contains(where: { $0.isMain && $0.nodes.contains(.replica(id)) }) else {
      return nil
    }
    if round.kind == .viewChange, let view = opening.view, let status = world.viewStatus(of: id) {
      return status.isActive && status.view < view ? .staysIn(status.view) : nil
    }
    guard [.acceptance, .prepared, .execution].contains(round.kind), let n = round.sequence,
      world.lastExecuted(of: id) < n
    else { return nil }
    guard let digest = world.digest(at: n, of: id) else { return .lacksProposal }
    if digest != opening.digest { return .holds(digest) }
    if opening.kind == .executed {
      guard world.settings.executesTentatively else { return .lacks(.executed) }
      return world.hasReached(.committed, n, at: id) ? nil : .lacks(.committed)
    }
    return round.kind == .prepared && !world.hasReached(.prepared, n, at: id)
      ? .lacks(.prepared) : nil
  }
}

extension TraceEvent {
  /// Returns what a link does to a message as it is sent; nil if the message is on time.
  func networkFault(under configuration: Configuration) -> (RoundSummary.Fate, Message.Kind, Link)?
  {
    switch kind {
    case .drop(_, let message, let from, let to, let loss) where loss == .cut || loss == .lossy:
      (.lost, message.kind, Link(from, to))
    case .hold(_, let message, let from, let to): (.held, message.kind, Link(from, to))
    case .send(_, let message, let from, let to, let arrival?)
    where arrival > time + configuration.shortestWait:
      (.delayed, message.kind, Link(from, to))
    default: nil
    }
  }
}
