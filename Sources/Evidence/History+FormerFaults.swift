package import PBFT
package import Simulation

extension History {
  /// Returns whether a running replica follows the protocol again, and counts as faulty only for its past.
  package func hasStoppedBeingByzantine(_ id: ReplicaID) -> Bool {
    guard world.isFaulty(id), !world.isCrashed(id), !world.hasTwin(id),
      world.activeFaults(of: id).isEmpty
    else { return false }
    return recordedCommands(upTo: step).contains { $0.command == .honest(id) }
  }
}
