internal import Evidence
internal import Language
internal import PBFT
package import Simulation

/// The content of one protocol's column in the Compare tab.
package struct ComparisonColumn: Sendable {
  package enum RemarkKind: Sendable { case safety, inapplicableCommand, client, guarantee }

  /// The column's full content as a table, for the line-based `--plain` mode.
  package let table: TextTable
  package let remarks: [(kind: RemarkKind, text: String)]
}

/// Formats one simulation as a column of the Compare tab.
extension EventFormatter {
  /// Returns the Compare tab's column for one simulation.
  ///
  /// The column shows the leader, each replica's progress on the last `count` sequence numbers, the
  /// message count and the most serious violation. Request labels (A, B, …) come from this
  /// formatter, not from `world`, so that they match in every column.
  package func column(
    of world: World, inapplicableCommand: MirroredSimulation.InapplicableCommand?, last count: Int
  ) -> ComparisonColumn {
    let rows = (0..<world.lastSequence.number).suffix(count).map { index in
      ["\(index + 1)"] + world.machines.map { cell(SequenceNumber(index + 1), $0, in: world) }
    }
    let names = world.machines.map { world.isCrashed($0) ? "\($0) (crashed)" : "\($0)" }
    let viewLabels = world.viewLabels(arrow: ">")
    let clientRemarks = world.clients.compactMap { client -> String? in
      let waiting: [String] = client.unansweredRequests.map(\.description)
      if !waiting.isEmpty {
        return "\(waiting.joinedAsList()) \(agreeing("are", with: waiting.count)) waiting"
      }
      return client.lastAcceptedReply.map {
        "\(client.id)/\($0.timestamp.number) returned \(quotedIfNeeded($0.result))"
      }
    }
    let safetyRemark =
      world.gravestViolation.map { violation in
        let replicaAndRequestTexts = violation.witnesses.map {
          "\($0.replica) \($0.digest.map(name) ?? "nothing")"
        }
        return
          "VIOLATED \(name(of: violation.invariant)) at seq \(violation.sequence.number): \(replicaAndRequestTexts.joinedAsList())"
      } ?? "safe: nothing violated"
    var remarks: [(kind: ComparisonColumn.RemarkKind, text: String)] = [(.safety, safetyRemark)]
    if let inapplicableCommand {
      remarks.append(
        (.inapplicableCommand, "not in this cluster: \(inapplicableCommand.command.text)"))
    }
    remarks += clientRemarks.map { (.client, $0) }
    remarks.append((.guarantee, faultSummaryText(world.guarantee)))
    let table: TextTable = TextTable(
      "\(world.protocolName), \(viewLabels.primaryLabel)", ["seq"] + names, rows: rows,
      remarks: remarks.map(\.text) + ["messages so far: \(world.copiesSent)"])
    return ComparisonColumn(table: table, remarks: remarks)
  }

  /// Summarises the faults, as in `1 faulty, 1 tolerated` or `1 Byzantine, 0 tolerated: no
  /// guarantee`.
  private func faultSummaryText(_ guarantee: Guarantee) -> String {
    let toleratedCount = guarantee.faultsTolerated ?? 0
    let countText =
      guarantee.countsByzantineSeparately && guarantee.byzantineCount > 0
      ? "\(guarantee.byzantineCount) Byzantine, 0 tolerated"
      : "\(guarantee.faultyReplicaCount) faulty, \(toleratedCount) tolerated"
    return countText + (guarantee.exceedsTolerance ? ": " + phrase(guarantee.status) : "")
  }

  /// Returns a table cell with the request's letter and its phase at the replica, such as `A
  /// prepared`.
  ///
  /// The cell is empty if `n` has reached no phase there.
  private func cell(_ n: SequenceNumber, _ replica: ReplicaID, in world: World) -> String {
    let progress: SequenceProgress = world.progress(of: n, at: replica)
    guard progress.phase != nil else { return "" }
    let words: [String?] = [
      progress.digest.map { name(of: $0) }, shortPhaseName(progress),
      progress.earlierView.map { inViewPhrase($0) },
    ]
    return words.compactMap { $0 }.joined(separator: " ")
  }
}
