internal import PBFT

extension CrashTolerantMessage {
  /// The message's trace fields: its view or ballot, and its content.
  ///
  /// If the message carries log entries, the digest of each is listed. The trace alone then shows
  /// which log a new leader adopted and why.
  var fields: [(String, JSON)] { [("view", .view(view))] + content.fields }
}

extension CrashTolerantMessage.Content {
  fileprivate var fields: [(String, JSON)] {
    switch self {
    case .prepare(let batch, let n, let lastCommitted),
      .accept(let batch, let n, let lastCommitted):
      [
        ("sequence", .number(n.number)), ("digest", .digest(batch.digest)),
        ("requests", .array(batch.requests.map { .object($0.fields) })),
        ("committed", .number(lastCommitted.number)),
      ]
    case .prepareOk(let n), .accepted(let n): [("sequence", .number(n.number))]
    case .commit(let n): [("committed", .number(n.number))]
    case .startViewChange, .nack: []
    case .doViewChange(let log, let lastNormalView):
      [("lastNormal", .view(lastNormalView))] + log.fields
    case .startView(let log), .newState(let log): log.fields
    case .getState(let n): [("after", .number(n.number))]
    case .ask(let n), .catchUp(let n): [("first", .number(n.number))]
    case .recovery(let nonce): [("nonce", .number(nonce))]
    case .recoveryResponse(let nonce, let log):
      [("nonce", .number(nonce))] + (log?.fields ?? [("log", .null)])
    case .promise(let entries), .learn(let entries):
      [("accepted", .array(entries.map { .object($0.fields) }))]
    }
  }
}

extension ViewLog {
  fileprivate var fields: [(String, JSON)] {
    [
      ("after", .number(start.number)), ("log", .array(batches.map { .digest($0.digest) })),
      ("committed", .number(committed.number)),
    ]
  }
}

extension AcceptedEntry {
  fileprivate var fields: [(String, JSON)] {
    [
      ("sequence", .number(sequence.number)), ("ballot", .view(ballot)),
      ("digest", .digest(batch.digest)), ("chosen", .bool(isChosen)),
    ]
  }
}
