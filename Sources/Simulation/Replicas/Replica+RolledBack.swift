package import PBFT

extension Replica {
  /// The execution of a sequence number that it has rolled back, until a later view proposes that number again (§5.1).
  package func rollback(of n: SequenceNumber) -> TentativeExecution? {
    guard let rolledBack, rolledBack.sequence == n, phase(of: n) < .committed,
      log[n]?.prePrepare?.view ?? rolledBack.view <= rolledBack.view
    else { return nil }
    return rolledBack
  }
}
