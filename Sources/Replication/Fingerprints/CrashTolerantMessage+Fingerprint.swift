extension CrashTolerantMessage: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(replica, view, content, signature)
  }
}

extension CrashTolerantMessage.Content: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    switch self {
    case .prepare(let batch, let n, let commitNumber):
      fingerprint.combine(0, batch, n, commitNumber)
    case .prepareOk(let n): fingerprint.combine(1, n)
    case .startViewChange: fingerprint.combine(2)
    case .doViewChange(let log, let view): fingerprint.combine(3, log, view)
    case .startView(let log): fingerprint.combine(4, log)
    case .getState(let start): fingerprint.combine(5, start)
    case .newState(let log): fingerprint.combine(6, log)
    case .recovery(let nonce): fingerprint.combine(7, nonce)
    case .recoveryResponse(let nonce, let log): fingerprint.combine(8, nonce, log)
    case .ask(let n): fingerprint.combine(9, n)
    case .promise(let acceptedEntries): fingerprint.combine(10, acceptedEntries)
    case .accept(let batch, let n, let commitNumber):
      fingerprint.combine(11, batch, n, commitNumber)
    case .accepted(let n): fingerprint.combine(12, n)
    case .nack: fingerprint.combine(13)
    case .catchUp(let n): fingerprint.combine(14, n)
    case .learn(let chosenEntries): fingerprint.combine(15, chosenEntries)
    case .commit(let commitNumber): fingerprint.combine(16, commitNumber)
    }
  }
}

extension ViewLog: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(start, batches, committed)
  }
}

extension AcceptedEntry: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(sequence, ballot, batch, isChosen)
  }
}

extension CrashTolerantDisk: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, isNormal, lastNormalView, lastExecuted, log, nonce, hasLostData)
  }
}
