package import PBFT
package import Simulation

/// Every message and event in a range of steps, from which diagrams of the whole range are drawn.
package struct DiagramSource: Sendable {
  /// Whether a node is crashed, faulty or running as two copies, from one step on.
  package struct Health: Hashable, Sendable {
    package let step: Int
    package let isCrashed: Bool
    package let isFaulty: Bool
    package let hasTwin: Bool

    init(of node: Principal, in world: World, at step: Int) {
      let replica: ReplicaID? = if case .replica(let id) = node { id } else { nil }
      (self.step, isFaulty) = (step, world.isFaultySender(node))
      (isCrashed, hasTwin) = (
        replica.map(world.isCrashed) ?? false, replica.map(world.hasTwin) ?? false
      )
    }
  }

  package private(set) var log: MessageLog = .complete
  package private(set) var rows: SequenceDiagramChunk
  /// The highest view that a replica had entered at the start.
  package let firstView: View
  private let principals: [Principal]
  /// For each of `principals`.
  private var changes: [[Health]]
  /// The step of the followed history that was recorded last.
  private var recorded: Int

  /// Starts at the present moment of a history, which gets the number `step`.
  package init(_ history: History, at step: Int) {
    let world: World = history.world
    rows = SequenceDiagramChunk(from: step + 1)
    firstView =
      world.machines.compactMap(world.viewStatus).filter(\.isActive).map(\.view).max() ?? View(0)
    principals = world.machines.map(Principal.replica) + world.clients.map { .client($0.id) }
    changes = principals.map { [Health(of: $0, in: world, at: step)] }
    recorded = history.step
  }

  /// Records what has happened since the last call, all under one step number.
  ///
  /// This lets a mirrored simulation use the step numbers of the history that it follows.
  package mutating func follow(_ history: History, at step: Int) {
    guard recorded < history.step else { return }
    let world: World = history.world
    history.visit(recorded + 1...history.step) { own in
      let events: [TraceEvent] = own.map { TraceEvent(step: step, time: $0.time, kind: $0.kind) }
      log.append(events, at: step, in: world.settings.protocol)
      rows.append(events)
    }
    recorded = history.step
    for (index, node) in principals.enumerated() {
      let last: Health = changes[index][changes[index].count - 1]
      if Health(of: node, in: world, at: last.step) != last {
        changes[index].append(Health(of: node, in: world, at: step))
      }
    }
  }

  /// A node's health at the start, and each change of it.
  package func health(of node: Principal) -> [Health] {
    principals.firstIndex(of: node).map { changes[$0] } ?? []
  }

  /// Nil for a node that the cluster does not have.
  package func health(of node: Principal, at step: Int) -> Health? {
    let all: [Health] = health(of: node)
    return all.last { $0.step <= step } ?? all.first
  }
}
