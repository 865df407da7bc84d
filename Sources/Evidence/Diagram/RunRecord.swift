package import PBFT
package import Simulation

/// Every message and event in a range of steps, from which diagrams of the whole range are drawn.
package struct RunRecord: Sendable {
  /// Whether a replica is crashed or faulty, from one step on.
  package struct Health: Hashable, Sendable {
    package let step: Int
    package let time: Instant
    package let isCrashed: Bool
    package let isFaulty: Bool
  }

  package private(set) var log: MessageLog = .complete
  package private(set) var rows: SequenceDiagramChunk
  private var changes: [[Health]]
  /// The step of the followed history that was recorded last.
  private var recorded: Int

  /// Starts at the present moment of a history, which gets the number `step`.
  package init(_ history: History, at step: Int) {
    rows = SequenceDiagramChunk(from: step + 1)
    changes = history.world.machines.map { _ in [] }
    recorded = history.step
    follow(history, at: step)
  }

  /// Records what has happened since the last call, all under one step number.
  ///
  /// This lets a mirrored simulation use the step numbers of the history that it follows.
  package mutating func follow(_ history: History, at step: Int) {
    let world: World = history.world
    if recorded < history.step {
      history.visit(recorded + 1...history.step) { own in
        let events: [TraceEvent] = own.map { TraceEvent(step: step, time: $0.time, kind: $0.kind) }
        log.append(events, at: step, in: world.settings.protocol)
        rows.append(events)
      }
    }
    recorded = history.step
    for id in world.machines {
      let health: Health = Health(
        step: step, time: world.now, isCrashed: world.isCrashed(id), isFaulty: world.isFaulty(id))
      let last: Health? = changes[id.index].last
      if last?.isCrashed != health.isCrashed || last?.isFaulty != health.isFaulty {
        changes[id.index].append(health)
      }
    }
  }

  /// A replica's health at the start, and each change of it.
  package func health(of id: ReplicaID) -> [Health] { changes[id.index] }

  package func health(of id: ReplicaID, at step: Int) -> Health {
    changes[id.index].last { $0.step <= step } ?? changes[id.index][0]
  }
}
