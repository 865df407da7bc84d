internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The entries for the faults that are in force, with their present values.
extension MenuCatalogue {
  package static func activeItems(in context: QuestionContext) -> [MenuItem] {
    let world = context.world
    return world.faultsInForce.map { fault in
      let item =
        entry(for: fault.command, in: context) ?? generalEntry(for: fault.command, in: world)
        ?? MenuItem(
          title: world.formatter.clause(for: fault.command), tag: "", explanation: "",
          effect: .commands([fault.command]))
      let active = MenuItem.Active(
        fault: fault.command, values: item.sentence(in: world).values,
        isPartial: fault.isPartial(in: world))
      return item.activated(as: active)
    }
  }

  /// Returns the entry with fields whose only lasting fault is this one, if there is one.
  static func entry(for fault: Command, in context: QuestionContext) -> MenuItem? {
    let catalogue = MenuCatalogue(Subject(of: fault, or: context.replica), in: context)
    let sections: [Section] = [.common, .faults, .byzantine, .clients, .combined]
    return sections.lazy.flatMap(catalogue.items(in:)).first { item in
      let faults = item.commands.filter(\.isLastingFault)
      let hasFurtherSteps = item.isCombined && item.situation != nil
      let hasFields = item.wording != nil
      let givesOnlyThisFault = faults.count == 1 && faults[0].isSameFault(as: fault)
      return hasFields && !hasFurtherSteps && givesOnlyThisFault
    }
  }

  static func generalEntry(for fault: Command, in world: World) -> MenuItem? {
    MessageFault(fault, in: world).map(MenuItem.general)
  }
}

extension MenuItem {
  /// Returns the entry as the line of a fault in force, which needs no set-up.
  func activated(as active: Active) -> MenuItem {
    var item = self
    item.active = active
    item.situation = nil
    item.hasTiming = false
    item.lateStartReason = nil
    return item
  }
}

extension Command {
  /// The entries work out the details of these two faults anew, so those need not match.
  fileprivate func isSameFault(as other: Command) -> Bool {
    switch (self, other) {
    case (.equivocate(let own, _), .equivocate(let id, _)), (.twin(let own, _), .twin(let id, _)):
      own == id
    default: withEndsInOrder == other.withEndsInOrder
    }
  }
}

extension MenuCatalogue.Subject {
  /// Creates the subject for which an entry would give this fault.
  fileprivate init(of fault: Command, or selected: ReplicaID) {
    self.init(replica: selected)
    switch fault {
    case .crash(let id), .silence(let id), .twin(let id, _): set(.replica(id))
    case .equivocate(let id, let equivocation):
      set(.replica(id))
      peer = equivocation.deceivedReplica
      if equivocation.shares.count == 2 { audiences = equivocation.shares.map(\.replicas) }
    case .misbehave(let id, let specification):
      set(.replica(id))
      parameters[specification.kind] = specification.parameter
      target = specification.target
    case .misbehaveClient(let id, let behaviour):
      client = id
      if case .slow(let time) = behaviour { self.time = time }
      if case .onlyTo(let recipient) = behaviour { peer = recipient }
    case .partition(let groups): self.groups = groups
    case .delay(_, let time), .jitter(_, let time): self.time = time
    default: break
    }
    let ends = [fault.linkPattern?.from, fault.linkPattern?.to].compactMap(\.self)
    let replicas = ends.compactMap(\.replicaID)
    if let first = replicas.first { set(.replica(first)) }
    if replicas.count == 2 { peer = replicas[1] }
    if let links = fault.linkPattern, !links.bothWays { direction = .from }
    for case .client(let id) in ends { client = id }
  }
}
