public import PBFT

extension StableStorage {
  /// Returns a rule violation for each promise or accepted entry that a Multi-Paxos replica would
  /// forget by restarting from this disk.
  public func forgottenPromises(of replica: PaxosReplica) -> [RuleResult] {
    let disk = crashTolerant ?? CrashTolerantDisk()
    var results: [RuleResult] = []
    if disk.view < replica.promisedBallot {
      results.append(.refused(.promiseDurable, Values(.view, replica.promisedBallot.number)))
    }
    for entry in replica.entries {
      let isOnDisk =
        disk.log.entry(at: entry.sequence).map {
          $0.batch == entry.batch && $0.ballot >= entry.ballot
        } ?? false
      guard !isOnDisk else { continue }
      results.append(
        .refused(
          .promiseDurable, Values(.n, entry.sequence.number, .view, entry.ballot.number)))
    }
    return results
  }
}
