internal import CrashTolerant
internal import Language
internal import PBFT
package import Simulation

/// Formats the view changes of VR and the leader elections of Multi-Paxos.
extension EventFormatter {
  /// Returns tables that show a leader change in VR or Multi-Paxos, and the values that the new
  /// leader re-proposes.
  package func leaderChangeTables(in world: World) -> [TextTable] {
    let acceptors: [PaxosReplica] = world.machines.compactMap(world.paxos)
    guard acceptors.isEmpty else { return elections(among: acceptors, in: world) }
    return viewChanges(among: world.machines.compactMap(world.viewstamped), in: world)
  }

  // MARK: Viewstamped Replication

  private func viewChanges(among replicas: [ViewstampedReplica], in world: World) -> [TextTable] {
    let rows = replicas.map { own in
      [
        "\(own.id)", own.view.name, world.isCrashed(own.id) ? "crashed" : own.status.word,
        own.lastNormal.name, "\(own.end.number)", "\(own.executed.number)",
        own.status == .viewChange ? names(own.callers) : "",
      ]
    }
    let standing = TextTable(
      "View change in VR",
      ["replica", "view", "status", "last normal view", "log end", "executed", "heard from"],
      rows: rows,
      remarks: [
        "One timeout starts a view change. A replica sends its log to the new primary once it has heard from "
          + "\(pluralised(cluster.prepares, "other replica")) in the new view (VR Revisited, section 4.2)."
      ])
    return [standing] + replicas.filter { !$0.offers.isEmpty }.map(offers)
  }

  private func names(_ replicas: ReplicaSet) -> String {
    replicas.replicas.map(\.description).joined(separator: " ")
  }

  /// Returns a table of the logs that a new primary has received, marking the one that it selects.
  private func offers(at own: ViewstampedReplica) -> TextTable {
    let choice = own.choice
    let rows = own.offers.map { offer in
      [
        "\(offer.replica)", offer.lastNormal.name, "\(offer.log.end.number)",
        "\(offer.log.committed.number)", short(offer.log),
        offer.replica == choice?.replica ? "selected" : "",
      ]
    }
    let need = cluster.quorum
    let isEnough = own.offers.count >= need
    return TextTable(
      "Logs received by \(own.id) for view \(own.view.name) (\(own.offers.count) of \(need) needed)",
      ["from", "last normal", "log end", "executed", "log", ""], rows: rows,
      remarks: [
        isEnough
          ? "The new primary selects the log with the latest normal view, and the longest if several tie (VR Revisited, section 4.2)."
          : "The new primary waits for \(need) logs, so that at least one contains every committed request."
      ])
  }

  // MARK: Multi-Paxos

  private func elections(among replicas: [PaxosReplica], in world: World) -> [TextTable] {
    let rows = replicas.map { own in
      [
        "\(own.id)", world.isCrashed(own.id) ? "crashed" : own.role.word, own.promised.name,
        "\(own.leader)", "\(own.executed.number)",
      ]
    }
    let standing = TextTable(
      "Leader election in Multi-Paxos",
      ["replica", "role", "promised ballot", "follows", "executed"], rows: rows,
      remarks: [
        "Multi-Paxos has no shared view. Each replica follows the owner of the highest ballot "
          + "it has promised (Paxos Made Simple, section 2.2)."
      ])
    return [standing] + replicas.filter { !$0.promises.isEmpty }.flatMap(promises)
  }

  /// Returns tables of the promises that a candidate has received and, once it leads, the values
  /// that it re-proposes.
  private func promises(at own: PaxosReplica) -> [TextTable] {
    let need = cluster.quorum
    let rows = own.promises.map { promise in
      let held = promise.accepted.map {
        "\($0.sequence.label) \(name(of: $0.batch.digest)) in ballot \($0.ballot.name)\($0.isChosen ? ", chosen" : "")"
      }
      return ["\(promise.replica)", held.isEmpty ? "nothing" : held.joined(separator: "; ")]
    }
    let told = TextTable(
      "Promises received by \(own.id) for ballot \(own.promised.name) (\(own.promises.count) of \(need) needed)",
      ["from", "accepted values"], rows: rows)
    let numbers = own.promises.flatMap(\.accepted).map(\.sequence)
    guard own.role == .leader, let first = numbers.min(), let last = numbers.max() else {
      return [told]
    }
    let rank = own.settings.rulesOff.contains(.highestBallotValue) ? "lowest" : "highest"
    let chosen = (first.number...last.number).map { number in
      let best = own.report(at: SequenceNumber(number))
      return [
        "\(number)", best.map { name(of: $0.batch.digest) } ?? "no-op",
        best.map {
          $0.isChosen ? "already chosen" : "from ballot \($0.ballot.name), the \(rank) reported"
        } ?? "no promise reports a value",
      ]
    }
    return [told, TextTable("Re-proposed values", ["seq", "value", "reason"], rows: chosen)]
  }
}
