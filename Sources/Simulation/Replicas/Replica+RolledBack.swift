package import PBFT

extension Replica {
  /// Returns the tentative execution of sequence number n that this replica rolled back, if any
  /// (§5.1).
  ///
  /// Returns nil once n has committed or a later view has proposed n again.
  package func rolledBackExecution(at n: SequenceNumber) -> TentativeExecution? {
    guard let rolledBack, rolledBack.sequence == n, phase(of: n) < .committed,
      log[n]?.prePrepare?.view ?? rolledBack.view <= rolledBack.view
    else { return nil }
    return rolledBack
  }
}
