internal import PBFT

/// Conditions on what messages contain and what is on a disk.
extension World {
  /// Whether a set of the last VIEW-CHANGE of a replica, or of the NEW-VIEW that it went by, has this element; nil:
  /// whether there is such a message, and nothing in the set.
  func contains(
    _ set: ViewChangeSet, _ entry: ViewChangeSet.Entry?, _ name: DigestName?,
    _ replica: ReplicaID
  ) -> Bool {
    let message =
      switch set.kind {
      case .viewChange: runRecord.lastViewChanges[replica.index].map { Message.viewChange($0) }
      default: replicas[replica.index].newView.map { Message.newView($0) }
      }
    guard let elements = message?.elements(of: set) else { return false }
    guard let entry else { return elements.isEmpty }
    let wanted = name.map { digest(of: $0) }
    return elements.contains { $0.entry == entry && (wanted == nil || wanted == $0.digest) }
  }

  /// Whether a condition on a phase, a view or a checkpoint is true of disks rather than of replicas.
  func isOnDisk(_ condition: Condition) -> Bool {
    switch condition {
    case .phase(let phase, let n, let name, let scope):
      let wanted = name.map { digest(of: $0) }
      return isTrue(scope) { replica in
        let entry = disks[replica.index][n]
        let written: Digest?
        switch phase {
        case .empty: return entry == nil
        case .prePrepared: written = entry?.accepted?.digest
        case .prepared: written = entry?.prepared?.digest
        case .committed: written = entry?.committed?.batch.digest
        case .logged, .accepted, .chosen: written = nil
        }
        return written != nil && (wanted == nil || wanted == written)
      }
    case .view(let view, let scope):
      return isTrue(scope) { disks[$0.index].isActive && disks[$0.index].view >= view }
    case .changing(let view, let scope):
      return isTrue(scope) { !disks[$0.index].isActive && disks[$0.index].view >= view }
    case .stable(let n, let scope):
      return isTrue(scope) { disks[$0.index].stable.sequence >= n }
    default: return false
    }
  }
}
