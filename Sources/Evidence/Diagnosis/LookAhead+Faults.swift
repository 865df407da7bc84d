internal import PBFT
internal import Simulation

/// Finds the faults in force that make a client's wait stall or need a view change, by repairing the others.
extension LookAhead {
  private enum Fault: Hashable {
    case crashes
    case byzantine(ReplicaID)
    case link(NetworkFault)
  }

  private var faultsInForce: [Fault] {
    (restarts.isEmpty ? [] : [.crashes])
      + world.machines.filter { world.firstActiveFault(of: $0) != nil }.map(Fault.byzantine)
      + world.networkFaults.filter { !$0.links.isEmpty }.map(Fault.link)
  }

  /// Drops the causes that make no difference to how the wait ends, and adds the link faults that do.
  mutating func keepingDecisiveCauses(of wait: Wait) throws(Unfinished) -> Wait {
    guard case .result = wait.goal, !wait.isUnderWay, let forecast = wait.forecast else {
      return wait
    }
    if case .ends(let ending) = forecast, ending.timeout == nil { return wait }
    let faults: [Fault] = faultsInForce
    let unnamed: [Fault] = faults.filter { fault in
      !wait.causes.contains { stems($0.fact, from: fault) }
    }
    guard faults.count > 1 || !unnamed.isEmpty, faults.count <= 8 else { return wait }
    var spare: [Fault] = []
    for fault in (unnamed + faults).uniqued() where try endsAlike(wait, without: spare + [fault]) {
      spare.append(fault)
    }
    let decisive: [Fault] = faults.filter { !spare.contains($0) }
    guard !decisive.isEmpty else { return wait }
    var wait: Wait = wait
    var causes: [Reason] = wait.causes
    for case .link(let fault) in decisive where unnamed.contains(.link(fault)) {
      wait.furtherFaults.append(fault.command)
      // An earlier loss on the same link adds nothing.
      causes.removeAll { fault.covers($0.fact) }
    }
    if spare.contains(where: { !unnamed.contains($0) }), try !endsAlike(wait, without: decisive) {
      causes.removeAll { cause in
        spare.contains { stems(cause.fact, from: $0) }
          && !decisive.contains { stems(cause.fact, from: $0) }
      }
    }
    if !causes.isEmpty || !wait.furtherFaults.isEmpty { wait.causes = causes }
    return wait
  }

  private mutating func endsAlike(_ wait: Wait, without faults: [Fault]) throws(Unfinished) -> Bool
  {
    var (commands, linkFaults): ([Command], [Command]) = ([], [])
    for fault in faults {
      switch fault {
      case .crashes: commands += restarts
      case .byzantine(let id): commands.append(.honest(id))
      case .link(let fault): linkFaults.append(fault.command)
      }
    }
    let result: TrialRun.Result = try run(
      towards: .goal(wait.goal), after: commands, healing: linkFaults)
    guard case .ends(let ending) = wait.forecast else {
      return result.ending == .idle || result.ending == .outOfTime
    }
    return result.ending == .reachedTarget && result.view >= ending.view
  }

  private func stems(_ fact: Reason.Fact, from fault: Fault) -> Bool {
    switch (fault, fact) {
    case (.crashes, .down), (.crashes, .primary(_, _, .crashed)): true
    case (.byzantine(let id), .misbehaves(let other, _)),
      (.byzantine(let id), .primary(let other, _, .misbehaves)):
      id == other
    case (.link(let fault), .message(_, _, _, let problem)) where fault.covers(fact):
      switch (fault.command, problem) {
      case (.cut, .cut), (.partition, .cut), (.lose, .lossy), (.holdLink, .heldOnLink),
        (.delay, .copy(.onItsWay, _)), (.jitter, .copy(.onItsWay, _)):
        true
      default: false
      }
    default: false
    }
  }
}

extension NetworkFault {
  /// Returns whether a fact is about a kind of message and a link that this fault affects.
  fileprivate func covers(_ fact: Reason.Fact) -> Bool {
    guard case .message(let kind, let from, let to, _) = fact else { return false }
    return links.contains(Link(from, to)) && command.linkPattern?.filter.kind ?? kind == kind
  }
}
