internal import PBFT
internal import Simulation

/// A lasting fault that has not been repaired.
struct FaultInForce: Hashable, Sendable {
  /// The command that has caused the fault.
  let command: Command
  /// The links that a fault of the network still affects.
  var links: [Link] = []

  /// Returns whether some of the fault's links have been healed, or have got a later fault instead.
  func isPartial(in world: World) -> Bool {
    guard !links.isEmpty else { return false }
    var copy = world.unobservedCopy
    _ = try? copy.perform(command)
    return !copy.networkFaults.contains { $0.command == command && $0.links == links }
  }

  /// Returns the commands that bring the fault back as it is in `world`.
  func commandsToRestore(in world: World) -> [Command] {
    guard isPartial(in: world) else { return [command] }
    return links.filter { !$0.fromTwin && !$0.toTwin }.map { link in
      let filter = command.linkPattern?.filter ?? .everything
      return command.onLinks(LinkPattern(from: link.from, to: link.to, only: filter))
    }
  }
}

extension World {
  /// The faults of the replicas, then those of the clients, the network and the rules.
  var faultsInForce: [FaultInForce] {
    var commands = machines.filter(isCrashed).map(Command.crash)
    commands += machines.flatMap { id in activeFaults(of: id).map { $0.command(for: id) } }
    commands += machines.filter(hasTwin).map { .twin($0, groupsOfTwin($0)) }
    commands += clients.compactMap { client in
      fault(of: client.id).map { .misbehaveClient(client.id, $0) }
    }
    let rules = settings.rulesDisabledByUser.filter {
      validationError(for: .rule($0, isOn: true)) == nil
    }
    return commands.map { FaultInForce(command: $0) }
      + networkFaults.map { FaultInForce(command: $0.command, links: $0.links) }
      + rules.map { FaultInForce(command: .rule($0, isOn: false)) }
  }

  /// Returns the command that ends a fault; it may end others at the same replica or link too.
  func repair(of fault: Command) -> Command? {
    switch fault {
    case .twin(let id, _): .honest(id)
    case .timeout(let id, _): .timeout(id, settings.viewChangeTimeout)
    default: fault.repair
    }
  }

  private func groupsOfTwin(_ id: ReplicaID) -> [[Principal]] {
    let nodes = machines.filter { $0 != id }.map(Principal.replica) + clients.map { .client($0.id) }
    return [false, true].map { isTwin in
      nodes.filter { !isConnected($0, to: id, isTwin: !isTwin) }
    }
  }
}

extension Command {
  /// Returns the same fault of the network on other links; a partition cuts them.
  fileprivate func onLinks(_ links: LinkPattern) -> Command {
    switch self {
    case .delay(_, let time): .delay(links, by: time)
    case .jitter(_, let time): .jitter(links, upTo: time)
    case .holdLink: .holdLink(links)
    case .lose(_, let percent): .lose(links, percent: percent)
    case .duplicateLink(_, let percent): .duplicateLink(links, percent: percent)
    default: .cut(links)
    }
  }

  /// The command with one spelling for both `R1<>R2` and `R2<>R1`.
  var withEndsInOrder: Command {
    guard let links = linkPattern, links.bothWays, let from = links.from, let to = links.to,
      to < from
    else { return self }
    return onLinks(LinkPattern(from: to, to: from, bothWays: true, only: links.filter))
  }

  /// The replica that the fault is at, or whose messages it affects.
  var faultyReplica: ReplicaID? {
    switch self {
    case .crash(let id), .restart(let id), .restartEmpty(let id), .silence(let id),
      .equivocate(let id, _), .misbehave(let id, _), .corruptState(let id), .twin(let id, _),
      .fire(.replica(let id), _):
      return id
    default:
      guard let links = linkPattern, case .replica(let id)? = links.from,
        links.to == nil || !links.bothWays
      else { return nil }
      return id
    }
  }
}
