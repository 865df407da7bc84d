internal import CrashTolerant
internal import Evidence
internal import Language
package import PBFT
package import Simulation

/// Formats the votes for a sequence number in VR and Multi-Paxos, where only the leader counts
/// votes.
extension EventFormatter {
  package func voteTables(of n: SequenceNumber, in world: World) -> [TextTable] {
    // The vote messages of a custom protocol are unknown, so show only message counts.
    guard world.protocol != nil else { return [messageCountTable(in: world)] }
    let rows: [[String]] = world.machines.map { replica in
      let entry: LogEntry = entry(at: n, of: replica, in: world)
      return [
        "\(replica)", world.isCrashed(replica) ? "crashed" : world.summary(of: replica).role,
        entry.valueText, world.isLeading(replica) ? entry.votesText : "",
        entry.isDecided ? "yes" : "",
        n <= world.lastExecuted(of: replica) ? "yes" : "",
      ]
    }
    let phases: [String] = Milestone.all(in: `protocol`).map(\.name)
    let headings: [String] =
      ["replica", "role", phases[0], `protocol`.commitVoteKind.rawValue] + phases.dropFirst()
    let requirement = VoteRequirement(.prepares, in: cluster, now: nil)
    let ruleSentence =
      `protocol` == .paxos
      ? "A value is chosen when \(cluster.quorum) replicas have accepted it in the same ballot "
        + "(Paxos Made Simple, section 2.2)."
      : "A request is committed when the primary has \(pluralised(requirement.standardCount, "PREPARE-OK")) from the backups "
        + "(VR Revisited, section 4.1)."
    return [
      TextTable(
        "Votes for \(n.label)", headings, rows: rows,
        remarks: [
          ruleSentence,
          "Only the \(terms.primary) counts votes. The other replicas trust its result.",
        ]),
      messageCountTable(in: world),
    ]
  }

  /// A replica's log entry for one sequence number, formatted for a table.
  private struct LogEntry {
    /// The label of the logged request, such as `A`.
    ///
    /// Multi-Paxos adds the ballot: `A in 1.1` is request A, accepted in ballot 1.1.
    var valueText: String = ""
    /// How many of the required votes have arrived, such as `1 of 2`; surplus votes are not counted.
    ///
    /// The table shows this text only for the leader.
    var votesText: String = ""
    var isDecided: Bool
  }

  private func entry(at n: SequenceNumber, of replica: ReplicaID, in world: World) -> LogEntry {
    func voteCountText(_ have: Int, of need: Int) -> String { "\(min(have, need)) of \(need)" }
    if let paxosReplica = world.paxosReplica(replica) {
      return LogEntry(
        valueText: paxosReplica[n].map { "\(name(of: $0.batch.digest)) in \($0.ballot.name)" }
          ?? "",
        votesText: paxosReplica.votes(for: n).map {
          voteCountText($0.count, of: world.settings.voteThresholds.quorum)
        }
          ?? "",
        isDecided: paxosReplica[n]?.isChosen ?? false)
    }
    var entry: LogEntry = LogEntry(isDecided: n <= world.lastExecuted(of: replica))
    if let vrReplica = world.viewstampedReplica(replica), n <= vrReplica.logEnd {
      if n > .zero { entry.valueText = name(of: vrReplica.entries[n.number - 1].digest) }
      entry.votesText = voteCountText(
        vrReplica.acknowledgementCount(for: n), of: world.settings.voteThresholds.prepares)
    }
    return entry
  }

  /// Returns a table of the number of messages sent so far, by kind.
  private func messageCountTable(in world: World) -> TextTable {
    let kinds = Message.Kind.all(in: `protocol`)
    let counts = kinds.map { kind in
      world.copiesSent(like: LinkPattern(from: nil, to: nil, only: MessageFilter(kind)))
    }
    let rows = zip(kinds, counts).filter { $1 > 0 }.map { kind, count in
      [kind.rawValue, kind.role(in: `protocol`).rawValue, "\(count)"]
    }
    return TextTable(
      "Messages so far: \(counts.reduce(0, +))", ["message", "role", "sent"], rows: rows)
  }
}
