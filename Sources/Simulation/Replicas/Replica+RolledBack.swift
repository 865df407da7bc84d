package import PBFT

extension Replica {
  /// Returns the tentative execution of n that this replica rolled back, until a later view
  /// proposes n again (§5.1).
  package func rollback(of n: SequenceNumber) -> TentativeExecution? {
    guard let rolledBack, rolledBack.sequence == n, phase(of: n) < .committed,
      log[n]?.prePrepare?.view ?? rolledBack.view <= rolledBack.view
    else { return nil }
    return rolledBack
  }
}
