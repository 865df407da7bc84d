internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The tentative executions that a view change undoes (section 5.1).
extension ViewChangeFormatter {
  /// Descriptions of the batches that were rolled back.
  ///
  /// Each batch has several wordings, most detailed first.
  var rollbackTexts: [[String]] {
    let rolledBackBatches: [Claims.Entry] = viewChangeRecord.rollbacks.map {
      Self.batchIdentity($0.execution)
    }
    return rolledBackBatches.uniqued().map { entry in
      let matchingRollbacks = viewChangeRecord.rollbacks.filter {
        Self.batchIdentity($0.execution) == entry
      }
      let replicas: [ReplicaID] = matchingRollbacks.map(\.replica).sorted()
      let batchText: String = "\(formatter.name(of: entry.digest)) at \(entry.sequence.label)"
      return [
        "\(replicas.joinedAsList()) rolled back the tentative execution of \(batchText) on leaving view \(entry.view.name)",
        "\(replicas.joinedAsList()) rolled back the tentative execution of \(batchText)",
        "\(spaceSeparatedNames(replicas)) rolled back \(batchText)",
        "\(replicas.count) replicas rolled back \(batchText)",
      ]
    }
  }

  private static func batchIdentity(_ execution: TentativeExecution) -> Claims.Entry {
    Claims.Entry(execution.sequence, execution.batch.digest, in: execution.view)
  }
}
