internal import PBFT
internal import Simulation

/// The moments that the field "When" offers besides "now", in the order in which they come.
struct MomentOffer: Sendable {
  /// The replica that the moments are about.
  let replica: ReplicaID
  let moments: [FoundMoment]

  /// With "now", the field has 15 values.
  private static let maxCount: Int = 14

  /// The moments before an event are about `actor`, which usually is the replica that has the fault.
  init(
    about replica: ReplicaID, before actor: ReplicaID, waiting delay: Duration,
    in context: QuestionContext
  ) {
    self.replica = replica
    let world = context.world
    let finder = MomentFinder(world, in: context)
    var coming: [FoundMoment] = []
    var passed: [FaultMoment] = []
    let wanted =
      [FaultMoment(.timePassed(delay))]
      + Self.events(before: actor, in: world).map { FaultMoment($0, isBefore: true) }
      + Self.events(about: replica, in: world).map { FaultMoment($0) }
    for moment in wanted.map(finder.withTopic) where coming.count < Self.maxCount {
      if Self.hasPassed(moment, in: world) {
        passed.append(moment)
      } else if let found = try? finder.find(moment) {
        coming.append(found)
      }
    }
    // In the middle of a request, its earlier phases are offered for the next one.
    for moment in passed where coming.count < Self.maxCount {
      guard let topic = world.topic(after: moment.topic) else { continue }
      let next = moment.with(topic: topic)
      guard !Self.hasPassed(next, in: world), let found = try? finder.find(next) else { continue }
      coming.append(found)
    }
    moments = Self.inOrder(coming)
  }

  /// A fault that begins before one of these events keeps its messages from being sent.
  private static func events(before id: ReplicaID, in world: World) -> [FaultMoment.Event] {
    let name = world.settings.protocol
    let kinds = [world.newViewKind, name == .pbft ? .prepare : nil, name.commitVoteKind]
    return kinds.compactMap(\.self).map { .sent($0, by: id) } + [.reached(.executed, by: .one(id))]
  }

  /// The events that questions are about most often come first.
  private static func events(about id: ReplicaID, in world: World) -> [FaultMoment.Event] {
    let name = world.settings.protocol
    let phases = Milestone.all(in: name)
    let voted: Milestone = phases.contains(.prepared) ? .prepared : phases[0]
    // In Multi-Paxos, one replica's timeout starts a ballot, and no message announces it.
    let viewChange: [FaultMoment.Event] =
      world.newViewKind.map { [.backupsAskedForView, .sent($0, by: nil)] }
      ?? [.sent(name.viewChangeKinds[0], by: nil), .enteredView(.any)]
    let others: [FaultMoment.Event] = [
      .sent(name.viewChangeKinds[0], by: id), .sent(name.proposalKind, by: nil),
      .reached(voted, by: .one(id)), .reached(.executed, by: .one(id)), .stableCheckpoint(at: .any),
      .enteredView(.all), .requestResent, .reached(voted, by: .all), .result,
      .reached(voted, by: .only(id)),
      .enteredView(.one(id)), .reached(phases[0], by: .one(id)), .reached(.executed, by: .only(id)),
      .reached(phases[phases.count - 2], by: .one(id)),
    ]
    return (viewChange + others).uniqued()
  }

  private static func hasPassed(_ moment: FaultMoment, in world: World) -> Bool {
    world.condition(for: moment.withoutArranging).map(world.holds) ?? false
  }

  /// An arranged moment follows the one that comes by itself, and the wait comes last.
  private static func inOrder(_ moments: [FoundMoment]) -> [FoundMoment] {
    func time(of found: FoundMoment) -> Instant {
      let unarranged = moments.first { $0.moment == found.moment.withoutArranging }
      return (unarranged ?? found).world.now
    }
    func position(inStep found: FoundMoment) -> Int {
      if found.moment.isBefore { return -1 }
      guard case .reached(let phase, _) = found.moment.event else { return .max }
      return (phase == .executed ? 2 : 0) + (found.moment.isArranged ? 1 : 0)
    }
    let events = moments.filter { $0.moment.delay == nil }.sorted {
      (time(of: $0), position(inStep: $0)) < (time(of: $1), position(inStep: $1))
    }
    let words = events.map(\.words)
    let distinct = events.indices.filter { words.firstIndex(of: words[$0]) == $0 }
    return distinct.map { events[$0] } + moments.filter { $0.moment.delay != nil }
  }
}

extension FaultMoment {
  fileprivate var withoutArranging: FaultMoment {
    guard case .reached(let phase, .only(let id)) = event else { return self }
    return with(.reached(phase, by: .one(id)))
  }

  /// Returns the same moment at another replica, if it names one.
  func about(_ id: ReplicaID) -> FaultMoment {
    let moved: Event =
      switch event {
      case .reached(let phase, .one): .reached(phase, by: .one(id))
      case .reached(let phase, .only): .reached(phase, by: .only(id))
      case .sent(let kind, .some): .sent(kind, by: id)
      case .enteredView(.one): .enteredView(.one(id))
      case .stableCheckpoint(.one): .stableCheckpoint(at: .one(id))
      default: event
      }
    return with(moved)
  }
}
