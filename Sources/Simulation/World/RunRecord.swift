internal import PBFT

/// The facts that a simulation records about its run, for evaluating conditions and checking
/// invariants.
///
/// The record never influences later events. Little of it changes in a step, so copies of a
/// simulation share it by copy-on-write.
struct RunRecord: Equatable, Sendable {
  var invariantChecker: InvariantChecker
  /// The proposed digests, in the order in which they were first proposed.
  ///
  /// They are labelled A, B and so on in this order.
  var requestLabels = DigestList()
  /// The requests that each client has sent, in timestamp order.
  var requests: [ChunkedList<Request>]
  var acceptedResults: [ChunkedList<String?>]
  /// For each replica, the protocol rules that have caused it to refuse a message at least once.
  var refusedRules: [RuleSet]
  /// How often each protocol rule has given each verdict: one entry per replica, then one for all
  /// other events.
  var coverages: [Coverage]
  /// The log of sent messages, filled only if the recording option `.memory` is on.
  var sentMessages = SentMessageLog()
  /// The last VIEW-CHANGE that each replica produced, before any Byzantine fault altered it.
  var lastViewChanges: [ViewChange?]
  /// The tentative executions and rollbacks of each sequence number.
  var tentativeRecords: SequenceTable<TentativeRecord> = SequenceTable()

  init(_ configuration: Configuration, observing records: World.Records) {
    let settings = configuration.settings
    let (replicaCount, clientCount) = (settings.machineCount, configuration.clients.count)
    invariantChecker = InvariantChecker(
      settings: settings, clients: clientCount, discardsOldRecords: !records.contains(.memory))
    requests = Array(repeating: ChunkedList(), count: clientCount)
    acceptedResults = Array(repeating: ChunkedList(), count: clientCount)
    refusedRules = Array(repeating: [], count: replicaCount)
    coverages = Array(repeating: Coverage(), count: replicaCount)
    coverages.append(records.contains(.traceEvents) ? Coverage(of: settings) : Coverage())
    lastViewChanges = Array(repeating: nil, count: replicaCount)
  }
}

extension World {
  var runRecord: RunRecord {
    @inline(__always) _read { yield sharedRunRecord.wrappedValue }
    @inline(__always) _modify { yield &sharedRunRecord.wrappedValue }
  }

  var invariantChecker: InvariantChecker {
    @inline(__always) _read { yield sharedRunRecord.wrappedValue.invariantChecker }
    @inline(__always) _modify { yield &sharedRunRecord.wrappedValue.invariantChecker }
  }

  /// The proposed digests, in the order in which they were first proposed.
  ///
  /// They are labelled A, B and so on in this order.
  public var requestLabels: DigestList { runRecord.requestLabels }
}
