public import PBFT

extension StableStorage {
  /// Returns a refusal for each promise or accepted entry that a Multi-Paxos replica would forget
  /// by restarting from this disk.
  public func forgotten(by replica: PaxosReplica) -> [RuleResult] {
    let disk = benign ?? CrashTolerantDisk()
    var findings: [RuleResult] = []
    if disk.view < replica.promised {
      findings.append(.refused(.promiseDurable, Values(.view, replica.promised.number)))
    }
    for entry in replica.entries {
      let isKept =
        disk.log.entry(at: entry.sequence).map {
          $0.batch == entry.batch && $0.ballot >= entry.ballot
        } ?? false
      guard !isKept else { continue }
      findings.append(
        .refused(
          .promiseDurable, Values(.n, entry.sequence.number, .view, entry.ballot.number)))
    }
    return findings
  }
}
