internal import PBFT
internal import Simulation

/// Turns a moment into a condition for `run until`.
extension World {
  /// Returns nil if the moment's topic does not fit its event, or if it is not a condition.
  func condition(for moment: FaultMoment) -> Condition? {
    switch (moment.event, moment.topic) {
    case (.reached(_, .only), _): return nil
    case (.reached(let phase, let replicas), .sequence(let n)):
      return Condition(phase, n, Scope(replicas))
    case (.sent(let kind, let sender), .sequence(let n)):
      return Condition(sent: MessageFilter(kind, numbers: n...n), by: sender)
    case (.sent(let kind, let sender), .view(let view)):
      return Condition(sent: MessageFilter(kind, views: views(from: view)), by: sender)
    case (.backupsAskedForView, .view(let view)):
      let conditions = backupsThatMustAsk.map { timeout(at: $0, views: views(from: view)) }
      return conditions.first.map { conditions.dropFirst().reduce($0, Condition.and) }
    case (.enteredView(let replicas), .view(let view)): return .view(view, Scope(replicas))
    case (.stableCheckpoint(let replicas), .sequence(let n)):
      // The condition would also hold for a later checkpoint, although there is none at n (§4.3).
      return n.number.isMultiple(of: settings.checkpointInterval)
        ? .stable(n, Scope(replicas)) : nil
    case (.result, .request(let name)): return .accepted(name, result: nil)
    case (.requestResent, .request(let name)): return conditionForResending(of: name)
    default: return nil
    }
  }

  /// Returns a moment that has just been reached with the sender and the view that it has here.
  func exactForm(of moment: FaultMoment) -> FaultMoment {
    switch (moment.event, moment.topic) {
    case (.sent(let kind, let named), .sequence):
      let candidates = (named.map { [$0] } ?? machines).map { moment.with(.sent(kind, by: $0)) }
      return candidates.first { condition(for: $0).map(holds) ?? false } ?? moment
    case (.sent(let kind, let named), .view(let first)):
      for sender in named.map({ [$0] }) ?? machines {
        guard let view = viewStatus(of: sender)?.view, view >= first,
          holds(Condition(sent: MessageFilter(kind, views: view...view), by: sender))
        else { continue }
        return moment.with(.sent(kind, by: sender)).with(topic: .view(view))
      }
      return moment
    case (.enteredView(let replicas), _):
      let view = replicas.named.flatMap(viewStatus)?.view ?? highestViews.entered
      return moment.with(topic: view.map(FaultMoment.Topic.view) ?? moment.topic)
    default: return moment
    }
  }

  /// Returns a condition that first holds in this state too, and is easier to read than the general one.
  ///
  /// The moment is in its exact form, and `start` is the state from which it was sought.
  func shortCondition(for moment: FaultMoment, since start: World) -> Condition? {
    switch (moment.event, moment.topic) {
    case (.sent(let kind, let sender), .view(let view)):
      let short = Condition(sent: MessageFilter(kind, views: view...view), by: sender)
      return holds(short) ? short : nil
    case (.sent, .sequence): return condition(for: moment)
    case (.backupsAskedForView, .view(let view)):
      // The backup that has asked last is the one that had not asked a step earlier.
      var before = start.copyForTrialRun(for: .idle)
      _ = before.processEvents(dueBy: now, orUntil: nil, maxEvents: max(step - start.step - 1, 0))
      return start.backupsThatMustAsk.map { timeout(at: $0, views: view...view) }.first {
        holds($0) && !before.holds($0)
      }
    default: return nil
    }
  }

  /// A view may fail, so a moment also counts in the views of the next primaries.
  private func views(from first: View) -> ClosedRange<View> {
    let count = settings.machineCount * settings.machineCount
    // Each attempt in Multi-Paxos may have a new round, which a ballot stores as its epoch.
    let last =
      settings.protocol.hasBallots ? View(0, in: first.epoch + count) : View(first.number + count)
    return first...last
  }

  /// A client that waits sends a further REQUEST only when its timer expires (§4.1).
  private func conditionForResending(of name: RequestName) -> Condition? {
    let client = clients[name.client.index]
    guard client.outstandingRequest.map(RequestName.init) == name else { return nil }
    let requests = LinkPattern(from: .client(name.client), to: nil, only: MessageFilter(.request))
    let sentAgain = Condition.sent(requests, .atLeast, sentCount(of: requests) + 1)
    return .and(sentAgain, .not(.accepted(name, result: nil)))
  }

  /// A condition can only compare the number of sent messages, so this finds it by bisection.
  private func sentCount(of messages: LinkPattern) -> Int {
    var range = 0...copiesSent
    while range.count > 1 {
      let middle = (range.lowerBound + range.upperBound + 1) / 2
      range =
        holds(.sent(messages, .atLeast, middle))
        ? middle...range.upperBound : range.lowerBound...middle - 1
    }
    return range.lowerBound
  }

  private var backupsThatMustAsk: [ReplicaID] {
    let lastPrimary = clusterView.enteredView.map(settings.primary)
    return correctReplicas.filter { $0 != lastPrimary }
  }

  private func timeout(at id: ReplicaID, views: ClosedRange<View>) -> Condition {
    Condition(sent: MessageFilter(settings.protocol.viewChangeKinds[0], views: views), by: id)
  }
}

extension Condition {
  init(_ milestone: Milestone, _ n: SequenceNumber, _ scope: Scope) {
    let phase: Phase? =
      switch milestone {
      case .prePrepared: .prePrepared
      case .prepared: .prepared
      case .committed: .committed
      case .logged: .logged
      case .accepted: .accepted
      case .chosen: .chosen
      case .executed: nil
      }
    self = phase.map { .phase($0, n, nil, scope) } ?? .executed(n, nil, scope)
  }

  fileprivate init(sent filter: MessageFilter, by sender: ReplicaID?) {
    self = .sent(
      LinkPattern(from: sender.map(Principal.replica), to: nil, only: filter), .atLeast, 1)
  }
}

extension Scope {
  fileprivate init(_ replicas: FaultMoment.Replicas) {
    self =
      switch replicas {
      case .one(let id), .only(let id): .replica(id)
      case .any: .anyCorrect
      case .all: .allCorrect
      }
  }
}
