internal import Benign
internal import Evidence
internal import Language
package import PBFT
package import Simulation

/// How far a number has come where replicas trust one another: who leads counts, and the others are told.
extension Speaker {
  package func tallies(of n: SequenceNumber, in world: World) -> [Tabulation] {
    let isPaxos = `protocol` == .paxos
    let rows = world.machines.map { replica in
      [
        "\(replica)", world.isCrashed(replica) ? "crashed" : world.summary(of: replica).role,
        held(at: n, by: replica, in: world), tally(of: n, at: replica, in: world),
        isDecided(n, at: replica, in: world) ? "yes" : "",
        n <= world.lastExecuted(of: replica) ? "yes" : "",
      ]
    }
    let headings = [
      "replica", "role", isPaxos ? "accepted" : "logged",
      isPaxos ? "ACCEPTED" : "PREPARE-OK", isPaxos ? "chosen" : "committed", "executed",
    ]
    let need = Need(isPaxos ? .quorum : .prepares, in: cluster, now: nil)
    let rule =
      isPaxos
      ? "A value is chosen when \(cluster.quorum) replicas have accepted it in the same ballot "
        + "(Paxos Made Simple, section 2.2)."
      : "A request is committed when the primary has \(pluralised(need.paper, "PREPARE-OK")) from the backups "
        + "(VR Revisited, section 4.1)."
    return [
      Tabulation(
        "Votes for \(n.label)", headings, rows: rows,
        remarks: [
          rule,
          "Only the \(isPaxos ? "leader" : "primary") counts votes. The other replicas trust its result.",
        ]),
      spending(in: world),
    ]
  }

  /// `A`, and in Multi-Paxos the ballot: `A in 1.1`.
  private func held(at n: SequenceNumber, by replica: ReplicaID, in world: World) -> String {
    if let log = world.viewstamped(replica)?.entries {
      return log.indices.contains(n.number - 1) ? name(of: log[n.number - 1].digest) : ""
    }
    return world.paxos(replica)?[n].map { "\(name(of: $0.batch.digest)) in \($0.ballot.name)" }
      ?? ""
  }

  /// `1 of 1`; empty where nobody counts.
  private func tally(of n: SequenceNumber, at replica: ReplicaID, in world: World) -> String {
    guard world.leads(replica) else { return "" }
    if let own = world.viewstamped(replica), n <= own.end {
      return
        "\(min(own.holders(of: n), world.settings.needs.prepares)) of \(world.settings.needs.prepares)"
    }
    return world.paxos(replica)?.votes(for: n).map {
      "\(min($0.count, world.settings.needs.quorum)) of \(world.settings.needs.quorum)"
    } ?? ""
  }

  private func isDecided(_ n: SequenceNumber, at replica: ReplicaID, in world: World) -> Bool {
    world.paxos(replica).map { $0[n]?.isChosen ?? false } ?? (n <= world.lastExecuted(of: replica))
  }

  /// How many messages there have been, kind by kind.
  private func spending(in world: World) -> Tabulation {
    let kinds = Message.Kind.all(in: `protocol`)
    let counts = kinds.map { kind in
      world.copiesSent(like: LinkPattern(from: nil, to: nil, only: MessageFilter(kind)))
    }
    let rows = zip(kinds, counts).filter { $1 > 0 }.map { kind, count in
      [kind.rawValue, kind.role(in: `protocol`).rawValue, "\(count)"]
    }
    return Tabulation(
      "Messages so far: \(counts.reduce(0, +))", ["message", "role", "sent"], rows: rows)
  }
}
