internal import Evidence
internal import PBFT
internal import Simulation

/// The tentative executions that a view change undoes (section 5.1).
extension ViewChangeFormatter {
  /// A line for each batch that was rolled back, in several lengths.
  var rollbacks: [[String]] {
    let entries: [Claims.Entry] = viewChangeRecord.rollbacks.map { Self.entry($0.undone) }
    return entries.uniqued().map { entry in
      let all = viewChangeRecord.rollbacks.filter { Self.entry($0.undone) == entry }
      let who: [ReplicaID] = all.map(\.replica).sorted()
      let what: String = "\(formatter.name(of: entry.digest)) at \(entry.sequence.label)"
      return [
        "\(list(who)) rolled back the tentative execution of \(what) on leaving view \(entry.view.name)",
        "\(list(who)) rolled back the tentative execution of \(what)",
        "\(names(who)) rolled back \(what)", "\(who.count) replicas rolled back \(what)",
      ]
    }
  }

  private static func entry(_ undone: TentativeExecution) -> Claims.Entry {
    Claims.Entry(undone.sequence, undone.batch.digest, in: undone.view)
  }
}
