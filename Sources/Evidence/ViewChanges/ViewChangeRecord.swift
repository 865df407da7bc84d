package import PBFT
package import Simulation

/// The record of the change to one view: which replicas asked for it, which messages arrived where,
/// and which replicas entered it.
package struct ViewChangeRecord: Sendable {
  package let view: View
  /// Every VIEW-CHANGE for the view, sorted by sender; a Byzantine replica may have sent several
  /// versions.
  package private(set) var viewChanges: [TrackedMessage<ViewChange>] = []
  /// Every NEW-VIEW for the view in order of sending, followed by those that a Byzantine replica
  /// withheld.
  package private(set) var newViews: [TrackedMessage<NewView>] = []
  /// The messages of the view change in VR or Multi-Paxos.
  private(set) var crashTolerant: CrashTolerantViewChange
  /// When and why each replica started changing to the view, indexed by replica.
  package private(set) var asked: [Initiation?]
  /// When each replica entered the view, and with which set O, indexed by replica.
  package private(set) var entered: [Entry?]
  /// The crash time of each replica that is down, indexed by replica.
  package private(set) var crashed: [Instant?]
  /// When each replica first left for, or entered, a higher view.
  package private(set) var movedOn: [Departure?]

  /// When and why a replica asked for the view.
  package struct Initiation: Hashable, Sendable {
    package let time: Instant
    package let step: Int
    package let cause: Cause

    package enum Cause: Hashable, Sendable {
      case timeout
      /// The replica joined after f + 1 others had requested a later view.
      case joining
      /// The replica rejected the NEW-VIEW of the given view.
      case rejection(View)
    }
  }

  package struct Entry: Hashable, Sendable {
    package let time: Instant
    package let step: Int
    package let selection: Selection?
  }

  package struct Departure: Hashable, Sendable {
    package let view: View
    package let time: Instant
  }

  /// The batches that replicas fetched because they knew only the digest, with the step of each
  /// FETCH.
  package private(set) var fetched: [(step: Int, by: ReplicaID, digest: Digest)] = []
  /// The VIEW-CHANGE-ACKs that the new primary has counted.
  private(set) var acknowledgements: [ViewChangeAck] = []
  /// The tentative executions that replicas undid when they left their view for this one.
  package private(set) var rollbacks:
    [(replica: ReplicaID, undone: TentativeExecution, step: Int)] = []
  /// The most recent rollback, kept until the following view event shows which view change caused
  /// it.
  private var lastRollback: (replica: ReplicaID, undone: TentativeExecution, step: Int)?
  /// The VIEW-CHANGEs as the replicas created them, before any Byzantine tampering, whether or not
  /// they were sent.
  private(set) var genuine: [ViewChange] = []
  /// The replicas whose twin (second instance) has requested the view.
  private(set) var askedByTwin: Set<ReplicaID> = []
  private let usesMACs: Bool
  private let primary: ReplicaID
  /// The steps at which rules were enabled or disabled.
  private var switches: [(step: Int, rule: Rule, isOn: Bool)] = []
  private let count: Int
  /// The delivery state of each message copy, keyed by ID.
  private var copies: [Int: DeliveryState] = [:]
  /// Each replica's latest timeout or NEW-VIEW rejection, either of which can make it leave its
  /// view.
  private var triggers: [(step: Int, cause: Initiation.Cause)?]

  /// Builds the record from the events up to the current step and the replicas' current state.
  package init(of view: View, _ past: some Sequence<TraceEvent>, in world: World) {
    self.view = view
    count = world.settings.machineCount
    usesMACs = world.settings.usesMACs
    primary = world.settings(of: view).primary(of: view)
    asked = Array(repeating: nil, count: count)
    entered = Array(repeating: nil, count: count)
    crashed = Array(repeating: nil, count: count)
    movedOn = Array(repeating: nil, count: count)
    triggers = Array(repeating: nil, count: count)
    crashTolerant = CrashTolerantViewChange(view: view, count: count)
    for traceEvent in past where traceEvent.step <= world.step { take(traceEvent) }
    addUntravelled(world)
    if usesMACs { removeUnusedVersions() }
    newViews = newViews.filter { !$0.isKeptBack } + newViews.filter(\.isKeptBack)
    viewChanges.sort { ($0.sender, $0.number) < ($1.sender, $1.number) }
  }

  private mutating func take(_ traceEvent: TraceEvent) {
    if let event = DeliveryEvent(traceEvent), case .replica(let to) = event.to {
      take(event, at: to)
    }
    switch traceEvent.kind {
    case .receive(_, .viewChangeAck(let ack), _, .replica(primary), let result):
      if ack.view == view, result.verdict == .accepted { acknowledgements.append(ack) }
    case .observed(.replica(let replica), .rolledBack(let undone)):
      lastRollback = (replica, undone, traceEvent.step)
    case .receive(_, .newView(let wrong), _, .replica(let to), let result)
    where result.verdict == .refused:
      triggers[to.index] = (traceEvent.step, .rejection(wrong.view))
    case .timerFired(.replica(let replica), .viewChange):
      triggers[replica.index] = (traceEvent.step, .timeout)
    case .observed(.replica(let replica), .view(let view, let isActive, let entrance)):
      note(view, isActive, entrance?.selection, replica, traceEvent)
    case .write(_, .viewChange(let content)) where content.view == view: genuine.append(content)
    case .ofTwin(.observed(.replica(let replica), .view(view, _, _))): askedByTwin.insert(replica)
    case .crash(let replica): crashed[replica.index] = traceEvent.time
    case .restart(let replica):
      crashed[replica.index] = nil
      if replica == primary, entered[replica.index] == nil { acknowledgements = [] }
      for place in viewChanges.indices where viewChanges[place].sender != replica {
        viewChanges[place].restarted(replica, traceEvent.time, traceEvent.step)
      }
    case .fault(.rule(let rule, let isOn)): switches.append((traceEvent.step, rule, isOn))
    default: break
    }
  }

  /// The rules that were off at a step.
  package func rulesOff(at step: Int, in world: World) -> RuleSet {
    var rules = world.rulesOff
    for later in switches.reversed() where later.step > step {
      if later.isOn { rules.insert(later.rule) } else { rules.remove(later.rule) }
    }
    return rules
  }

  /// Whether a backup that accepted a NEW-VIEW at `step` verified it by recomputing O (§4.4).
  package func isChecked(at step: Int, in world: World) -> Bool {
    !rulesOff(at: step, in: world).contains(.newViewComputed)
  }

  private mutating func note(
    _ view: View, _ isActive: Bool, _ selection: Selection?, _ replica: ReplicaID,
    _ traceEvent: TraceEvent
  ) {
    let (time, step) = (traceEvent.time, traceEvent.step)
    if let rollback = lastRollback, rollback.replica == replica, rollback.step == step {
      if view == self.view { rollbacks.append(rollback) }
      lastRollback = nil
    }
    if view > self.view {
      if movedOn[replica.index] == nil {
        movedOn[replica.index] = Departure(view: view, time: time)
      }
    } else if view == self.view, isActive {
      entered[replica.index] = Entry(time: time, step: step, selection: selection)
    } else if view == self.view, asked[replica.index] == nil {
      let cause: Initiation.Cause? = triggers[replica.index].flatMap {
        $0.step == step ? $0.cause : nil
      }
      asked[replica.index] = Initiation(time: time, step: step, cause: cause ?? .joining)
    }
  }

  private mutating func take(_ event: DeliveryEvent, at to: ReplicaID) {
    if let id = event.copy?.id { copies[id, default: DeliveryState()].apply(event) }
    guard let status = event.status ?? event.copy.flatMap({ copies[$0.id]?.status }) else { return }
    switch event.change {
    case .altered:
      for place in viewChanges.indices { viewChanges[place].take(.gone, from: event, at: to) }
      for place in newViews.indices { newViews[place].take(.gone, from: event, at: to) }
    // Among view-change messages, only a NEW-VIEW with MACs can be buffered and decided later.
    case .judgedLater where !usesMACs || event.message.kind != .newView || event.isAtTwin: return
    default: break
    }
    switch event.message {
    case .benign(let message): crashTolerant.take(event, about: message, at: to)
    case .viewChange(let content) where isOfThisView(content.view, content.replica):
      viewChanges[place(of: content, event.time, event.step)].take(status, from: event, at: to)
    case .newView(let content) where isOfThisView(content.view, content.replica):
      newViews[place(of: content, event.time, event.step)].take(status, from: event, at: to)
    case .fetch(let fetch) where status.isPending:
      if case .batch(_, let digest) = fetch.item {
        fetched.append((event.step, fetch.replica, digest))
      }
    default: break
    }
  }

  private func isOfThisView(_ view: View, _ sender: ReplicaID) -> Bool {
    view == self.view && sender.index < count
  }

  /// Returns the index of a VIEW-CHANGE in `viewChanges`, appending the message if it is new.
  private mutating func place(of content: ViewChange, _ time: Instant, _ step: Int) -> Int {
    // Compare digests first, because they tell most messages apart.
    let known = viewChanges.firstIndex {
      $0.content.digest == content.digest
        && (usesMACs ? $0.content.isOfAuthor == content.isOfAuthor : $0.content == content)
    }
    if let known { return known }
    let number = viewChanges.count { $0.sender == content.replica }
    viewChanges.append(
      TrackedMessage(
        content, from: content.replica, number: number, time, step, count, isRenewable: usesMACs))
    return viewChanges.count - 1
  }

  private mutating func place(of content: NewView, _ time: Instant, _ step: Int) -> Int {
    let known: Int? = newViews.firstIndex {
      usesMACs ? $0.content.differsOnlyInMACs(from: content) : $0.content == content
    }
    if let known { return known }
    let number = newViews.count { $0.sender == content.replica }
    newViews.append(
      TrackedMessage(
        content, from: content.replica, number: number, time, step, count, isRenewable: usesMACs))
    return newViews.count - 1
  }

  /// Adds the VIEW-CHANGEs that were never sent directly, and marks each replica's own VIEW-CHANGE.
  ///
  /// The unsent ones are those that a Byzantine replica kept to itself, and those that appear only
  /// inside a NEW-VIEW.
  private mutating func addUntravelled(_ world: World) {
    for replica in world.pbftReplicas {
      guard let asking = asked[replica.id.index] else { continue }
      // Both disk writes and the log are needed: the log drops a VIEW-CHANGE on entering the view,
      // and there are no writes without a disk.
      genuine += replica.viewChanges.filter { $0.replica == replica.id && $0.view == view }
      var places: [Int] = []
      for own in genuine where own.replica == replica.id {
        places.append(place(of: own, asking.time, asking.step))
      }
      if places.isEmpty,
        let sent = viewChanges.firstIndex(where: {
          $0.sender == replica.id && $0.content.isOfAuthor && $0.step >= asking.step
        })
      {
        places = [sent]
      }
      for place in places { viewChanges[place].becameOwn(asking.time, asking.step) }
    }
    for newView in newViews {
      for member in newView.content.viewChanges where isOfThisView(member.view, member.replica) {
        _ = place(of: member, newView.time, newView.step)
      }
    }
  }

  /// Removes the VIEW-CHANGE that a Byzantine backup keeps to itself while it sends another.
  ///
  /// Listing both would suggest equivocation. The new primary's own version stays, because it goes into V.
  private mutating func removeUnusedVersions() {
    let used: [Digest] = newViews.flatMap { $0.content.viewChanges.map(\.digest) }
    for unsent in viewChanges
    where unsent.isOnlyAtSender && unsent.sender != primary && !used.contains(unsent.content.digest)
    {
      let sender: ReplicaID = unsent.sender
      let hasSentAnother: Bool = viewChanges.contains {
        $0.sender == sender && $0.number != unsent.number && $0.content.isOfAuthor && !$0.isKeptBack
      }
      guard hasSentAnother else { continue }
      viewChanges.removeAll { $0.sender == sender && $0.number == unsent.number }
      for place in viewChanges.indices
      where viewChanges[place].sender == sender && viewChanges[place].number > unsent.number {
        viewChanges[place].number -= 1
      }
    }
  }
}

extension NewView {
  fileprivate func differsOnlyInMACs(from other: NewView) -> Bool {
    replica == other.replica && isOfAuthor == other.isOfAuthor
      && viewChanges.map(\.digest) == other.viewChanges.map(\.digest)
      && prePrepares.elementsEqual(other.prePrepares) {
        $0.view == $1.view && $0.sequence == $1.sequence && $0.digest == $1.digest
      }
  }
}

extension ViewChangeRecord {
  /// Returns, in order, all views that a replica requested or entered or that a message names.
  ///
  /// `latest` is the highest view that a replica requested or entered, in preference to a view that
  /// only a forged message names.
  package static func views(in past: some Sequence<TraceEvent>) -> (all: [View], latest: View?) {
    var named: Set<View> = []
    var begun: View?
    for traceEvent in past {
      switch traceEvent.kind.ofEither {
      case .observed(_, .view(let view, _, _)):
        named.insert(view)
        begun = max(begun ?? view, view)
      case .send(_, let message, _, _, _), .receive(_, let message, _, _, _),
        .drop(_, let message, _, _, _), .alter(_, let message, _, _, _):
        if let view = message.view { named.insert(view) }
      default: break
      }
    }
    let all = named.sorted()
    return (all, begun ?? all.last)
  }
}
