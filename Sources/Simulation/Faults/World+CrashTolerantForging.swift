internal import CrashTolerant
internal import PBFT

/// Forging VR and Multi-Paxos messages.
extension World {
  static func unknownMessageError(_ kind: Message.Kind, in protocol: ReplicationProtocol)
    -> CommandError
  {
    CommandError(
      "\(`protocol`.name) has no \(kind.rawValue) message",
      help: "its messages are "
        + Message.Kind.all(in: `protocol`).map(\.rawValue).joined(separator: ", "))
  }

  func crashTolerantMessage(_ forgery: Forgery) throws(CommandError) -> Message {
    let claimedSender = forgery.claim ?? forgery.from
    let signer = configuration.signer(of: .replica(forgery.from))
    switch forgery.content {
    case .request(let request): return .request(try sentRequest(request))
    case .reply(let view, let request, let result):
      return .reply(
        Reply(
          view: view, timestamp: request.timestamp, client: request.client, replica: claimedSender,
          result: result, by: signer))
    case .told(let kind, let fields):
      guard Message.Kind.all(in: settings.protocol).contains(kind) else {
        throw Self.unknownMessageError(kind, in: settings.protocol)
      }
      return .benign(
        CrashTolerantMessage(
          try forgedContent(kind, fields, forgery.from), in: fields.view, from: claimedSender,
          by: signer))
    default:
      throw CommandError(
        "this message is written in PBFT's format",
        help: "write a \(settings.protocol.name) message, such as COMMIT v0 n1")
    }
  }

  private func forgedContent(
    _ kind: Message.Kind, _ fields: Forgery.CrashTolerantFields, _ forger: ReplicaID
  ) throws(CommandError) -> CrashTolerantMessage.Content {
    let lastExecutedSequence = lastExecuted(of: forger)
    let n = fields.sequence ?? lastExecutedSequence.next
    switch kind {
    case .prepare where kind.role(in: settings.protocol) == .elect: return .ask(from: n)
    case .prepare:
      return .prepare(try singleBatch(fields, kind), n, committed: lastExecutedSequence)
    case .accept: return .accept(try singleBatch(fields, kind), n, committed: lastExecutedSequence)
    case .prepareOk: return .prepareOk(n)
    case .accepted: return .accepted(n)
    case .commit: return .commit(n)
    case .startViewChange: return .startViewChange
    case .nack: return .nack
    case .getState: return .getState(after: lastExecutedSequence)
    case .catchUp: return .catchUp(from: n)
    case .doViewChange:
      return .doViewChange(
        try forgedLog(fields),
        lastNormal: fields.logView ?? viewstampedReplica(forger)?.lastNormalView ?? View(0)
      )
    case .startView: return .startView(try forgedLog(fields))
    case .newState: return .newState(try forgedLog(fields))
    case .recovery: return .recovery(nonce: 1)
    case .recoveryResponse: return .recoveryResponse(nonce: 1, try forgedLog(fields))
    case .promise: return .promise(try forgedEntries(fields, from: n, areChosen: false))
    case .learn: return .learn(try forgedEntries(fields, from: n, areChosen: true))
    default: throw Self.unknownMessageError(kind, in: settings.protocol)
    }
  }

  private func singleBatch(
    _ fields: Forgery.CrashTolerantFields, _ kind: Message.Kind
  ) throws(CommandError) -> Batch {
    guard let digestName = fields.digests.first, fields.digests.count == 1 else {
      throw CommandError(
        "\(kind.rawValue) needs exactly one value to propose",
        help: "write, for example, \(kind.rawValue) v0 n1 alice/1")
    }
    return try batch(digestName)
  }

  private func batch(_ name: DigestName) throws(CommandError) -> Batch {
    guard let batch = try resolve(name).batch else {
      throw CommandError(
        "no known request has this digest", help: "name a request, such as `alice/1`, or use `null`"
      )
    }
    return batch
  }

  private func batches(_ fields: Forgery.CrashTolerantFields) throws(CommandError) -> [Batch] {
    var batches: [Batch] = []
    for digestName in fields.digests { batches.append(try batch(digestName)) }
    return batches
  }

  private func forgedLog(_ fields: Forgery.CrashTolerantFields) throws(CommandError) -> ViewLog {
    ViewLog(after: .zero, try batches(fields), committed: fields.sequence ?? .zero)
  }

  private func forgedEntries(
    _ fields: Forgery.CrashTolerantFields, from n: SequenceNumber, areChosen: Bool
  ) throws(CommandError) -> [AcceptedEntry] {
    try batches(fields).enumerated().map {
      AcceptedEntry(n + $0.offset, fields.logView ?? View(0), $0.element, isChosen: areChosen)
    }
  }
}
