public import PBFT

extension StableStorage {
  /// Checks that a Multi-Paxos replica's promised ballot and accepted entries are on this disk.
  ///
  /// Returns one rule violation for each item that a restart would lose.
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
