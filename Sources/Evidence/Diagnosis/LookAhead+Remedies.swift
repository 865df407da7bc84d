package import PBFT
package import Simulation

/// Commands that have ended a wait in a trial run.
package struct Remedy: Sendable {
  package let commands: [Command]
  /// The clients that were still waiting at the end of that run.
  package let unhelpedClients: [ClientID]
}

/// Finds commands that end a stalled wait, by trying them.
extension LookAhead {
  var restarts: [Command] { world.machines.filter(world.isCrashed).map(Command.restart) }

  var allRepairs: [Command] {
    world.settings.rulesDisabledByUser.map { .rule($0, isOn: true) } + faultRepairs
  }

  /// The commands that end every fault in force.
  var faultRepairs: [Command] {
    let heldKinds: [Message.Kind] = world.inFlight.filter { $0.isHeld && !$0.isHeldByLinkFault }
      .map(\.message.kind).uniqued()
    var commands: [Command] = world.machines.filter {
      world.firstActiveFault(of: $0) != nil || world.hasTwin($0)
    }
    .map(Command.honest)
    commands += world.clients.map(\.id).filter { world.fault(of: $0) != nil }.map(
      Command.honestClient)
    commands += world.networkFaults.isEmpty ? [] : [.heal(nil)]
    commands += heldKinds.map {
      .each(.release, LinkPattern(from: nil, to: nil, only: MessageFilter($0)))
    }
    return commands + restarts
  }

  /// Tries the repair of each cause, then all repairs, and then a request or a timer besides.
  mutating func remedy(for wait: Wait, reaching target: TrialRun.Target) throws(Unfinished)
    -> [Command]
  {
    var (repairs, prompts): ([Command], [Command]) = ([], [])
    for command in (Reason(wait.reason.fact, wait.causes).remedies + wait.reason.remedies).uniqued()
    {
      switch command {
      case .run, .runUntil: break
      case .fire, .request: prompts.append(command)
      case .heal where repairs.contains(.heal(nil)): break
      case .heal(.some): repairs += [command, .heal(nil)]
      default: repairs.append(command)
      }
    }
    for command in repairs.prefix(4) {
      if try reaches(target, after: [command]) { return [command] }
    }
    prompts = Array(prompts.prefix(3))
    if case .phase(_, let n, _) = wait.goal, n > world.lastSequence,
      let request = WaitAnalyser(world).noClientRequestReason.remedy, case .request = request
    {
      prompts.append(request)
    }
    for prompt in [[]] + prompts.map({ [$0] }) {
      var commands: [Command] = allRepairs + prompt
      guard try reaches(target, after: commands) else { continue }
      for command in commands.reversed() {
        let fewer: [Command] = commands.filter { $0 != command }
        if try reaches(target, after: fewer) { commands = fewer }
      }
      return commands
    }
    return []
  }

  private mutating func reaches(_ target: TrialRun.Target, after commands: [Command])
    throws(Unfinished) -> Bool
  {
    try run(towards: target, after: commands).ending == .reachedTarget
  }

  /// Finds commands that give every pending request its result, or else those of some client.
  mutating func remedy(forClientsOf waits: [Wait]) throws(Unfinished) -> Remedy? {
    let pending: [RequestName] = world.pendingRequests
    let clients: [ClientID] = pending.map(\.client).uniqued()
    func results(of client: ClientID) -> TrialRun.Target {
      .allResults(pending.filter { $0.client == client })
    }
    guard let first = waits.first else { return nil }
    let commands: [Command] = try remedy(for: first, reaching: .allResults(pending))
    guard commands.isEmpty else { return Remedy(commands: commands, unhelpedClients: []) }
    for wait in waits {
      guard case .result(let name) = wait.goal else { continue }
      let commands: [Command] = try remedy(for: wait, reaching: results(of: name.client))
      guard !commands.isEmpty else { continue }
      var unhelped: [ClientID] = []
      for client in clients where try !reaches(results(of: client), after: commands) {
        unhelped.append(client)
      }
      return Remedy(commands: commands, unhelpedClients: unhelped)
    }
    return nil
  }

  /// Puts first the causes that the remedy removes, and adds any rule or crash that it needs.
  func causes(of wait: Wait) -> [Reason] {
    let disabledRules: [Reason] = wait.remedy.compactMap {
      if case .rule(let rule, _) = $0 { Reason(.ruleOff(rule), remedy: $0) } else { nil }
    }
    let removed: [Reason] = wait.causes.filter {
      $0.remedy.map(wait.remedy.contains) == true
        || $0.hasLinkFault && wait.remedy.contains(.heal(nil))
    }
    let crashes: [Reason] = world.machines.map { Reason(.down($0), remedy: .restart($0)) }.filter {
      crash in
      wait.remedy.contains { $0 == crash.remedy } && !removed.contains { $0.remedy == crash.remedy }
    }
    return (disabledRules + removed + crashes + wait.causes).uniqued()
  }
}
