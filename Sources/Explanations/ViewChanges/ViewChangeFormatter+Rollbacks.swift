internal import Evidence
internal import PBFT
internal import Simulation

/// The tentative executions that a view change undoes (section 5.1).
extension ViewChangeFormatter {
  /// A description of each batch that was rolled back, as alternative texts from longest to
  /// shortest.
  var rollbacks: [[String]] {
    let entries: [Claims.Entry] = viewChangeRecord.rollbacks.map { Self.entry($0.execution) }
    return entries.uniqued().map { entry in
      let matching = viewChangeRecord.rollbacks.filter { Self.entry($0.execution) == entry }
      let replicas: [ReplicaID] = matching.map(\.replica).sorted()
      let batch: String = "\(formatter.name(of: entry.digest)) at \(entry.sequence.label)"
      return [
        "\(list(replicas)) rolled back the tentative execution of \(batch) on leaving view \(entry.view.name)",
        "\(list(replicas)) rolled back the tentative execution of \(batch)",
        "\(names(replicas)) rolled back \(batch)",
        "\(replicas.count) replicas rolled back \(batch)",
      ]
    }
  }

  private static func entry(_ undone: TentativeExecution) -> Claims.Entry {
    Claims.Entry(undone.sequence, undone.batch.digest, in: undone.view)
  }
}
