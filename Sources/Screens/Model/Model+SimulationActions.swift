internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// What keys do to the world.
extension Model {
  /// Performs a command on the simulation and shows the result as the notice.
  @discardableResult
  mutating func performCommand(_ command: Command, explaining explanation: String? = nil) -> Bool {
    finish(PendingWork(command, explaining: explanation, in: history))
  }

  /// Reports a command, and its branch in the tree.
  mutating func reportCommand(_ command: Command, _ explanation: String?, _ work: PendingWork) {
    var said = command.text
    if history.branches.count > work.branches {
      said += " (on a new branch, keeping the old one; \(hint(.otherBranches)))"
    } else if work.isPast, history.stepCount == work.steps {
      said += " (already on branch \(history.branches[history.branch].name))"
    }
    notice = Notice(said + (explanation.map { ": \($0)" } ?? ""))
    reportBreakpoint()
  }

  mutating func actOnReplica(_ action: Action) {
    let name = Principal.replica(replica)
    switch action {
    case .crash where !world.isCrashed(replica):
      performCommand(
        .crash(replica), explaining: "\(replica) sends and receives nothing (press c to restart it)"
      )
    case .crash, .restart:
      performCommand(
        .restart(replica),
        explaining: "\(replica) reloads its disk and catches up from the other replicas")
    case .silence:
      guard world.misbehaviour(of: replica) == nil else {
        performCommand(.honest(replica))
        return
      }
      performCommand(
        .silence(replica), explaining: "\(replica) receives but sends nothing (press u to stop)")
    case .equivocate:
      guard world.misbehaviour(of: replica) == nil else {
        performCommand(.honest(replica))
        return
      }
      equivocate()
    case .delay:
      let links = LinkPattern(from: name, to: nil)
      let isDelayed = world.linkFaults.contains { $0.from == name && $0.state.delay > .seconds(0) }
      performCommand(isDelayed ? .heal(links) : .delay(links, by: .milliseconds(500)))
    case .fire: performCommand(.fire(name, .viewChange))
    case .members:
      guard let administrator = world.administrator else {
        notice = Notice(
          refusal: "this cluster cannot be reconfigured; `world spare=2` starts one with two "
            + "spare replicas")
        return
      }
      let change = world.likelyChange(of: replica)
      performCommand(
        .request(administrator, .members(change)), explaining: world.numbers(after: change))
    default: break
    }
  }

  mutating func actOnMessage(_ action: Action) {
    if let obstacle = inspectedObstacle {
      notice = Notice(refusal: obstacle)
      return
    }
    guard let envelope = selected else {
      notice = Notice(refusal: "no message is in flight; \(hint(.request))")
      return
    }
    let name = MessageReference.number(envelope.id)
    let inFlight = world.inFlight
    let place = inFlight.firstIndex { $0.id == envelope.id } ?? 0
    let after = place + 1 < inFlight.count ? inFlight[place + 1].id : nil
    switch action {
    case .drop: if performCommand(.drop(name)) { message = after }
    case .deliver: if performCommand(.deliver(name)) { message = after }
    case .hold: performCommand(envelope.isHeld ? .release(name) : .hold(name))
    default: break
    }
  }

  // MARK: Requests

  /// The next client that waits for nothing asks for something new.
  mutating func request() {
    let clients = world.clients
    guard let first = clients.first else { return }
    let client =
      clients.min { one, other in
        (one.queue.count, one.outstanding == nil ? 0 : 1, one.lastTimestamp.number)
          < (other.queue.count, other.outstanding == nil ? 0 : 1, other.lastTimestamp.number)
      } ?? first
    performCommand(newRequest(of: client.id))
  }

  /// A request that differs from all earlier ones.
  func newRequest(of client: ClientID) -> Command {
    let number: Int = world.clients.reduce(0) { $0 + $1.lastTimestamp.number + $1.queue.count }
    return .request(client, .append(key: "x", value: "\(number + 1)"))
  }

  mutating func toggleLoad() {
    performCommand(.load(every: world.loadInterval == nil ? .milliseconds(300) : nil))
  }
}

/// The key that makes a replica equivocate.
extension Model {
  /// A primary cannot invent requests, so clients are made to send the two that it needs.
  mutating func equivocate() {
    let clients: [Client] = Array(world.clients.filter { !$0.id.isAdministrator }.prefix(2))
    guard world.leads(replica) else {
      performCommand(
        .equivocate(replica, Equivocation()),
        explaining: "\(replica) sends conflicting votes to two halves of the cluster")
      return
    }
    // An exercise counts every command, so there the key gives only one.
    guard clients.count == 2, lesson?.attempt?.attempt.assignment.isTask != true else {
      performCommand(
        .equivocate(replica, Equivocation()),
        explaining: "\(replica) needs requests from two clients; "
          + (clients.count == 2 ? hint(.request) : "`world clients=2` starts a cluster with two"))
      return
    }
    guard performCommand(.equivocate(replica, plan(for: clients))) else { return }
    var echoes: [String] = [notice?.text ?? ""]
    for client in clients where unproposed(of: client) == nil && client.queue.isEmpty {
      let request: Command = newRequest(of: client.id)
      guard performCommand(request) else { return }
      echoes.append(request.text)
    }
    notice = Notice(echoes.joined(separator: "; "))
  }

  /// The plain command takes the first two waiting requests; if one has been proposed already, the plan names others.
  private func plan(for clients: [Client]) -> Equivocation {
    let isBusy: Bool = world.summary(of: replica).lastUsed > world.lastExecuted(of: replica)
    let backups: [ReplicaID] = world.members.replicas.filter { $0 != replica }
    guard isBusy, backups.count > 1 else { return Equivocation() }
    let half: Int = (backups.count + 1) / 2
    return Equivocation(
      shares: zip(clients, [backups[..<half], backups[half...]]).map { client, recipients in
        let timestamp: Timestamp = unproposed(of: client)?.timestamp ?? client.lastTimestamp.next
        return Equivocation.Share(RequestName(client.id, timestamp), Array(recipients))
      })
  }

  private func unproposed(of client: Client) -> Request? {
    client.outstanding.flatMap { world.proposal(of: $0) == nil ? $0 : nil }
  }
}
