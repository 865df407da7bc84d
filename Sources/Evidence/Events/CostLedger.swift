internal import PBFT
internal import Simulation

/// A record of trace events, used to count each request's messages, message delays, signatures and
/// MACs.
struct CostLedger: Sendable {
  /// One trace event, reduced to the fields needed to count a request's messages and cryptographic
  /// operations.
  struct Entry: Sendable {
    enum Action: Sendable {
      /// The client starts the request.
      case request
      /// A node sends a message.
      ///
      /// `contentHash` is nil if the node is not the message's author, as when it forwards the
      /// message.
      case send(contentHash: Int32?, macCount: UInt8, replyKind: Reply.Kind?)
      /// The network duplicates the message with this ID.
      case duplicate(of: Int32)
      case receive(isSigned: Bool, isRejected: Bool)
      /// A backup verifies the request inside a PRE-PREPARE.
      case verifyEmbeddedRequest(isSigned: Bool)
      case acceptResult
    }

    let step: Int32
    /// The event's position within its step.
    let indexInStep: Int32
    /// The ID of the message that was sent, duplicated or received; zero for other actions.
    ///
    /// Each copy of a broadcast has its own ID.
    let id: Int32
    let kind: Message.Kind
    let node: Principal
    let action: Action
  }

  /// The entries for PBFT's PRE-PREPAREs, PREPAREs and COMMITs, in order, keyed by batch digest.
  private var entriesByDigest: [Digest: [Entry]] = [:]
  private var entriesByRequest: [RequestName: [Entry]] = [:]
  /// The batches that a request was seen in.
  private var batchesByRequest: [RequestName: [Batch]] = [:]
  /// The steps at which any replica entered a new view by sending or accepting a NEW-VIEW.
  private var newViewSteps: [Int] = []
  /// The last step that was added.
  private var lastStep: Int = 0

  /// Adds the events of the next step.
  mutating func add(_ events: [TraceEvent]) {
    for (position, event) in events.enumerated() { add(event, at: Int32(position)) }
    lastStep = events.first?.step ?? lastStep
  }

  private mutating func add(_ event: TraceEvent, at position: Int32) {
    func entry(_ action: Entry.Action, _ node: Principal, _ kind: Message.Kind, id: Int = 0)
      -> Entry
    {
      Entry(
        step: Int32(clamping: event.step), indexInStep: position, id: Int32(truncatingIfNeeded: id),
        kind: kind, node: node, action: action)
    }
    switch event.kind.unwrappingTwin {
    case .send(let id, let message, let from, _, _):
      let replyKind: Reply.Kind? = if case .reply(let reply) = message { reply.kind } else { nil }
      let action: Entry.Action = .send(
        contentHash: message.author == from ? message.contentHash : nil,
        macCount: UInt8(message.macCount), replyKind: replyKind)
      record(entry(action, from, message.kind, id: id), under: message)
    case .duplicate(let id, let original, let message, let from, _, _):
      let action: Entry.Action = .duplicate(of: Int32(truncatingIfNeeded: original))
      record(entry(action, from, message.kind, id: id), under: message)
    case .receive(let id, let message, _, let to, let result):
      let action: Entry.Action = .receive(
        isSigned: message.authenticator.isEmpty, isRejected: result.verdict == .refused)
      record(entry(action, to, message.kind, id: id), under: message)
      guard case .prePrepare(_, let batch?) = message,
        result.verdict != .refused || [.requestsAuthentic, .onePrePrepare].contains(result.rule)
      else { return }
      for request in batch.requests {
        let isSigned: Bool = request.signature.authenticator.isEmpty
        entriesByRequest[RequestName(request), default: []].append(
          entry(.verifyEmbeddedRequest(isSigned: isSigned), to, .request))
      }
    case .observed(let client, .requested(let request)):
      entriesByRequest[RequestName(request), default: []].append(entry(.request, client, .request))
    case .observed(.client(let client), .accepted(let timestamp, _, _)):
      entriesByRequest[RequestName(client, timestamp), default: []].append(
        entry(.acceptResult, .client(client), .reply))
    case .observed(_, .view(_, _, .some)): newViewSteps.append(event.step)
    default: break
    }
  }

  private mutating func record(_ entry: Entry, under message: Message) {
    switch message {
    case .request(let request): entriesByRequest[RequestName(request), default: []].append(entry)
    case .read(let read): entriesByRequest[RequestName(read.request), default: []].append(entry)
    case .reply(let reply):
      entriesByRequest[RequestName(reply.client, reply.timestamp), default: []].append(entry)
    case .prePrepare(let prePrepare, let batch):
      entriesByDigest[prePrepare.digest, default: []].append(entry)
      if let batch, case .send = entry.action { recordBatch(batch) }
    case .prepare(let prepare): entriesByDigest[prepare.digest, default: []].append(entry)
    case .commit(let commit): entriesByDigest[commit.digest, default: []].append(entry)
    default: break
    }
  }

  private mutating func recordBatch(_ batch: Batch) {
    for request in batch.requests {
      let name: RequestName = RequestName(request)
      if batchesByRequest[name]?.contains(where: { $0.digest == batch.digest }) != true {
        batchesByRequest[name, default: []].append(batch)
      }
    }
  }

  mutating func discardEntries(after step: Int) {
    guard lastStep > step else { return }
    discardEntries(outside: 0...step)
    lastStep = step
  }

  mutating func discardEntries(before step: Int) {
    discardEntries(outside: step...Int.max)
    batchesByRequest = batchesByRequest.filter { entriesByRequest[$0.key] != nil }
  }

  private mutating func discardEntries(outside steps: ClosedRange<Int>) {
    func entriesInRange(_ entries: [Entry]) -> [Entry]? {
      let keptEntries: [Entry] = entries.filter { steps.contains(Int($0.step)) }
      return keptEntries.isEmpty ? nil : keptEntries
    }
    // The result is deterministic, because it does not depend on the order in which the
    // dictionaries are iterated.
    entriesByDigest = entriesByDigest.compactMapValues(entriesInRange)
    entriesByRequest = entriesByRequest.compactMapValues(entriesInRange)
    newViewSteps = newViewSteps.filter(steps.contains)
  }

  /// The step at which the client started a request; nil if the ledger does not hold that step.
  func startStep(of request: RequestName) -> Int? {
    entriesByRequest[request]?.first { if case .request = $0.action { true } else { false } }
      .map { Int($0.step) }
  }

  func cost(of request: RequestName, upTo step: Int) -> RequestCost {
    var cost: RequestCost = RequestCost()
    var entries: [Entry] = (entriesByRequest[request] ?? []).filter { $0.step <= step }
    for batch in batchesByRequest[request] ?? [] {
      let batchEntries: [Entry] = (entriesByDigest[batch.digest] ?? []).filter { $0.step <= step }
      if !batchEntries.isEmpty {
        cost.messages.batchSize = max(cost.messages.batchSize, batch.requests.count)
      }
      entries += batchEntries
    }
    entries.sort { ($0.step, $0.indexInStep) < ($1.step, $1.indexInStep) }
    var authenticatedMessageHashes: Set<Int32> = []
    var delayCounter: MessageDelayCounter = MessageDelayCounter()
    for entry in entries {
      delayCounter.add(entry)
      switch entry.action {
      case .send(let contentHash, let macCount, _):
        cost.messages.add(entry.kind)
        guard let contentHash, authenticatedMessageHashes.insert(contentHash).inserted else {
          continue
        }
        if macCount == 0 {
          cost.signatures.computed += 1
        } else {
          cost.macs.computed += Int(macCount)
        }
      case .receive(let isSigned, _), .verifyEmbeddedRequest(let isSigned):
        if isSigned { cost.signatures.verified += 1 } else { cost.macs.verified += 1 }
      case .acceptResult:
        cost.isAccepted = true
        // Report no latency if a view change interrupted the request. A read that bypasses the
        // primary sends no REQUEST message, so it never counts as interrupted.
        let hasChangedView: Bool =
          cost.messages.requests > 0
          && newViewSteps.contains { entries[0].step <= $0 && $0 <= entry.step }
        cost.messageDelays = hasChangedView ? nil : delayCounter.messageDelayCount(at: entry.node)
      case .request, .duplicate: break
      }
    }
    return cost
  }
}

extension Message {
  /// A hash of the message's content and authentication, used to count a signature or MAC only once
  /// when a message is sent several times.
  ///
  /// It uses `Fingerprint` instead of `Hasher`, so that it is the same in every process.
  fileprivate var contentHash: Int32 {
    var fingerprint: Fingerprint = Fingerprint()
    if case .read(let read) = self {
      fingerprint.combine(Message.request(read.request))
    } else {
      fingerprint.combine(self)
    }
    for receiver in authenticator.isEmpty ? [] : authenticator.receivers {
      fingerprint.combine(receiver.index, authenticator.keyNumber(for: receiver) ?? 0)
    }
    return Int32(truncatingIfNeeded: fingerprint.bits)
  }
}
