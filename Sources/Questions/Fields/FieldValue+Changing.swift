internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// What digits mean in a field.
package enum DigitMeaning: Sendable { case replica, time, number }

/// The values that the arrows and the digits give a field.
extension FieldValue {
  /// `faulty` is the replica that the sentence is about, which cannot be its own recipient.
  func moved(by distance: Int, faulty: ReplicaID?, in world: World) -> FieldValue {
    guard case .messages(let field, var fault) = self else {
      return choices(faulty: faulty, in: world).element(distance, after: self)
    }
    fault.change(field, by: distance, in: world)
    return .messages(field, fault)
  }

  /// Nil if the field takes no digits.
  var digitMeaning: DigitMeaning? {
    switch self {
    case .target(_, let isForClients): isForClients ? nil : .replica
    case .replica, .backup, .peer, .groups, .audience, .parameter(.replica, _): .replica
    case .time, .parameter(.time, _): .time
    case .parameter(.count, _), .parameter(.view, _): .number
    case .client, .parameter, .direction: nil
    case .setting(let setting, _): setting.digitMeaning
    case .messages(let field, _): field.digitMeaning
    }
  }

  /// Returns the value for what has been typed so far; nil if this kind of value cannot be typed.
  func entering(_ entry: FieldEntry, in world: World) throws(CommandError) -> FieldValue? {
    switch self {
    case .replica: return .replica(try entry.replica(in: world))
    case .peer: return .peer(try entry.replica(in: world))
    case .backup:
      let id = try entry.replica(in: world)
      guard id != world.currentPrimary else {
        let terms = world.settings.protocol.terms
        throw CommandError("\(id) is the \(terms.primary), and this entry needs a \(terms.backup)")
      }
      return .backup(id)
    case .target: return .target(FaultTarget(to: [.replica(try entry.replica(in: world))]))
    case .groups(let groups): return .groups(try Self.moving(entry.replica(in: world), in: groups))
    case .audience(let index, let groups):
      let id = try entry.replica(in: world)
      guard !world.isLeading(id) else { throw CommandError("\(id) sends these proposals") }
      let moved = try Self.moving(id, in: groups.map { $0.map(Principal.replica) })
      return .audience(index, of: moved.map { $0.compactMap(\.replicaID) })
    case .setting(let setting, _):
      let isTime = setting.digitMeaning == .time
      let unit = setting == .timerJitter ? "%" : ""
      return .setting(setting, try isTime ? entry.delay().text : "\(entry.number())\(unit)")
    case .time: return .time(try entry.delay())
    case .parameter(.replica, let kind):
      return .parameter(.replica(try entry.replica(in: world)), of: kind)
    case .parameter(.time, let kind):
      return .parameter(.time(try entry.delay()), of: kind)
    case .parameter(.count, let kind): return .parameter(.count(try entry.number()), of: kind)
    case .parameter(.view, let kind):
      return .parameter(.view(View(try entry.number(), in: world.members.epoch)), of: kind)
    case .client, .parameter, .direction: return nil
    case .messages(let field, var fault):
      try fault.enter(entry, into: field, in: world)
      return .messages(field, fault)
    }
  }

  private func choices(faulty: ReplicaID?, in world: World) -> [FieldValue] {
    let others = world.machines.filter { $0 != faulty }
    let clients = world.clients.map(\.id)
    switch self {
    case .replica: return world.machines.map(FieldValue.replica)
    case .backup: return world.machines.filter { $0 != world.currentPrimary }.map(FieldValue.backup)
    case .peer: return others.map(FieldValue.peer)
    case .client: return clients.map(FieldValue.client)
    case .time(let time): return Duration.delays(with: time).map(FieldValue.time)
    case .parameter(let parameter, let kind):
      return Self.choices(like: parameter, of: kind, others: others, in: world).map {
        .parameter($0, of: kind)
      }
    case .target(_, let isForClients):
      let nodes =
        (isForClients ? [] : others.map(Principal.replica)) + clients.map(Principal.client)
      let targets = [.everything] + nodes.map { FaultTarget(to: [$0]) }
      return targets.map { .target($0, isForClients: isForClients) }
    case .groups: return world.splitsInHalf.map(FieldValue.groups)
    case .audience(let index, _):
      let backups = world.members.replicas.filter { $0 != faulty }
      let half = (backups.count + 1) / 2
      let halves = [Array(backups[..<half]), Array(backups[half...])]
      let againstOne = backups.reversed().map { id in [backups.filter { $0 != id }, [id]] }
      let splits = ([halves] + againstOne).uniqued()
      return (splits + splits.map { $0.reversed() }).uniqued().map { .audience(index, of: $0) }
    case .direction: return LinkDirection.allCases.map(FieldValue.direction)
    case .setting(let setting, _):
      let values = setting.menuValues(in: world).map(\.text)
      return values.filter { $0 != setting.text(in: world.configuration) }.map {
        .setting(setting, $0)
      }
    case .messages: return [self]
    }
  }

  private static func choices(
    like parameter: FaultSpecification.Parameter, of kind: FaultKind, others: [ReplicaID],
    in world: World
  ) -> [FaultSpecification.Parameter] {
    switch parameter {
    case .message: return world.messageKinds.map { .message($0) }
    case .client: return world.clients.map { .client($0.id) }
    case .time(let time): return Duration.delays(with: time).map { .time($0) }
    case .count: return FaultKind.repeatCountRange.map { .count($0) }
    case .view: return (1...10).map { .view(View(world.clusterView.view.number + $0)) }
    case .replica: return others.map { .replica($0) }
    case .word:
      guard case .words(let words) = kind.parameterForm else { return [parameter] }
      return words.map { .word($0) }
    }
  }

  /// Moves a replica to the next side; one that no side lists belongs to the first.
  private static func moving(_ id: ReplicaID, in groups: [[Principal]]) throws(CommandError)
    -> [[Principal]]
  {
    let node = Principal.replica(id)
    let side = groups.firstIndex { $0.contains(node) } ?? 0
    var moved = groups.map { $0.filter { $0 != node } }
    guard moved[side].contains(where: { $0.replicaID != nil }) else {
      throw CommandError("\(id) is the only replica on its side")
    }
    let next = (side + 1) % groups.count
    let position = moved[next].firstIndex { $0.replicaID.map { $0 > id } ?? true }
    moved[next].insert(node, at: position ?? moved[next].count)
    return moved
  }
}

extension Setting {
  /// Nil if the values are not numbers or times.
  var digitMeaning: DigitMeaning? {
    let values = suggestedValues.map(\.text)
    if values.contains(where: { TimeLiteral.microseconds($0) != nil }) { return .time }
    return values.allSatisfy { Int($0.replacing("%", with: "")) != nil } ? .number : nil
  }
}

extension Duration {
  /// The delays that the arrows offer, in order, with the present one.
  static func delays(with present: Duration) -> [Duration] {
    let usual = [100, 200, 300, 500, 1_000, 2_000, 3_000, 5_000, 10_000].map(Duration.milliseconds)
    return (usual + [present]).uniqued().sorted()
  }

  /// The lengths of a temporary fault that the arrows offer, in order, with any present one.
  static func periods(with present: Duration?) -> [Duration] {
    let usual = [500, 1_000, 2_000, 3_000, 5_000, 10_000, 20_000, 60_000].map(Duration.milliseconds)
    return (usual + [present].compactMap(\.self)).uniqued().sorted()
  }
}

extension Array where Element: Equatable {
  /// Returns a neighbour of `present`, going round at the ends; without `present`, an end.
  func element(_ distance: Int, after present: Element) -> Element {
    guard let index = firstIndex(of: present) else {
      return (distance < 0 ? last : first) ?? present
    }
    return self[(index + distance + count) % count]
  }
}
