internal import CrashTolerant
internal import Language
internal import PBFT
package import Simulation

/// Formats the view changes of VR and the leader elections of Multi-Paxos.
extension EventFormatter {
  /// Returns tables that show a leader change in VR or Multi-Paxos, including the logs or promises
  /// that the new leader has received.
  package func leaderChangeTables(in world: World) -> [TextTable] {
    let acceptors: [PaxosReplica] = world.machines.compactMap(world.paxosReplica)
    guard acceptors.isEmpty else { return electionTables(among: acceptors, in: world) }
    return viewChangeTables(among: world.machines.compactMap(world.viewstampedReplica), in: world)
  }

  // MARK: Viewstamped Replication

  private func viewChangeTables(among replicas: [ViewstampedReplica], in world: World)
    -> [TextTable]
  {
    let rows = replicas.map { replica in
      [
        "\(replica.id)", replica.view.name,
        world.isCrashed(replica.id) ? "crashed" : replica.status.name,
        replica.lastNormalView.name, "\(replica.logEnd.number)", "\(replica.executed.number)",
        replica.status == .viewChange ? names(replica.viewChangeSenders) : "",
      ]
    }
    let statusTable = TextTable(
      "View change in VR",
      ["replica", "view", "status", "last normal view", "log end", "executed", "heard from"],
      rows: rows,
      remarks: [
        "One timeout starts a view change. A replica sends its log to the new primary once it has heard from "
          + "\(pluralised(cluster.prepareQuorum, "other replica")) in the new view (VR Revisited, section 4.2)."
      ])
    return [statusTable] + replicas.filter { !$0.doViewChanges.isEmpty }.map(receivedLogsTable)
  }

  private func names(_ replicas: ReplicaSet) -> String {
    replicas.replicas.map(\.description).joined(separator: " ")
  }

  /// Returns a table of the logs that a new primary has received, marking the one that it selects.
  private func receivedLogsTable(at replica: ViewstampedReplica) -> TextTable {
    let chosenDoViewChange = replica.bestDoViewChange
    let rows = replica.doViewChanges.map { doViewChange in
      [
        "\(doViewChange.replica)", doViewChange.lastNormalView.name,
        "\(doViewChange.log.end.number)",
        "\(doViewChange.log.committed.number)", shortLabel(doViewChange.log),
        doViewChange.replica == chosenDoViewChange?.replica ? "selected" : "",
      ]
    }
    let quorumSize = cluster.quorum
    let hasQuorum = replica.doViewChanges.count >= quorumSize
    return TextTable(
      "Logs received by \(replica.id) for view \(replica.view.name) (\(replica.doViewChanges.count) of \(quorumSize) needed)",
      ["from", "last normal", "log end", "executed", "log", ""], rows: rows,
      remarks: [
        hasQuorum
          ? "The new primary selects the log with the latest normal view, and the longest if several tie (VR Revisited, section 4.2)."
          : "The new primary waits for \(quorumSize) logs, so that at least one contains every committed request."
      ])
  }

  // MARK: Multi-Paxos

  private func electionTables(among replicas: [PaxosReplica], in world: World) -> [TextTable] {
    let rows = replicas.map { replica in
      [
        "\(replica.id)", world.isCrashed(replica.id) ? "crashed" : replica.role.name,
        replica.promisedBallot.name,
        "\(replica.leader)", "\(replica.executed.number)",
      ]
    }
    let statusTable = TextTable(
      "Leader election in Multi-Paxos",
      ["replica", "role", "promised ballot", "follows", "executed"], rows: rows,
      remarks: [
        "Multi-Paxos has no shared view. Each replica follows the owner of the highest ballot "
          + "it has promised (Paxos Made Simple, section 2.2)."
      ])
    return [statusTable] + replicas.filter { !$0.promises.isEmpty }.flatMap(promiseTables)
  }

  /// Returns tables of the promises that a candidate has received and, once it leads, the values
  /// that it re-proposes.
  private func promiseTables(at replica: PaxosReplica) -> [TextTable] {
    let quorumSize = cluster.quorum
    let rows = replica.promises.map { promise in
      let acceptedValues = promise.acceptedEntries.map {
        "\($0.sequence.label) \(name(of: $0.batch.digest)) in ballot \($0.ballot.name)\($0.isChosen ? ", chosen" : "")"
      }
      return [
        "\(promise.replica)",
        acceptedValues.isEmpty ? "nothing" : acceptedValues.joined(separator: "; "),
      ]
    }
    let promisesTable = TextTable(
      "Promises received by \(replica.id) for ballot \(replica.promisedBallot.name) (\(replica.promises.count) of \(quorumSize) needed)",
      ["from", "accepted values"], rows: rows)
    let sequences = replica.promises.flatMap(\.acceptedEntries).map(\.sequence)
    guard replica.role == .leader, let first = sequences.min(), let last = sequences.max() else {
      return [promisesTable]
    }
    let highestOrLowest =
      replica.settings.rulesOff.contains(.highestBallotValue) ? "lowest" : "highest"
    let reproposalRows = (first.number...last.number).map { number in
      let selectedEntry = replica.entryFromPromises(at: SequenceNumber(number))
      return [
        "\(number)", selectedEntry.map { name(of: $0.batch.digest) } ?? "no-op",
        selectedEntry.map {
          $0.isChosen
            ? "already chosen" : "from ballot \($0.ballot.name), the \(highestOrLowest) reported"
        } ?? "no promise reports a value",
      ]
    }
    return [
      promisesTable,
      TextTable("Re-proposed values", ["seq", "value", "reason"], rows: reproposalRows),
    ]
  }
}
