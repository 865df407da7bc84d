package import PBFT

/// The facts that a simulation records about its run, for evaluating conditions and checking
/// invariants.
///
/// Replicas and clients never read the record. Little of it changes in a step, so copies of a
/// simulation share it by copy-on-write.
struct RunRecord: Equatable, Sendable {
  var invariantChecker: InvariantChecker
  /// The digests of the proposed batches, other than the null request, in order of first proposal.
  ///
  /// The user interface labels the first digest A, the second B, and so on.
  var proposedDigests = DigestList()
  /// Those of `proposedDigests` whose batch has a request that its client did not send.
  var forgedDigests: Set<Digest> = []
  /// The requests that each client has sent, in timestamp order; filled only if the recording
  /// option `.fullHistory` is on.
  var requests: [ChunkedList<Request>]
  var acceptedResults: [ChunkedList<String?>]
  /// Those of `requests` that have no result yet, oldest first.
  var openRequests: [OpenRequest] = []
  /// For each replica, the protocol rules that have caused it to refuse a message at least once.
  var rulesCausingRejection: [RuleSet]
  /// How often each protocol rule led to each outcome, such as accepting or refusing a message.
  ///
  /// The array has one element per replica, and a last element for all other nodes, such as
  /// clients.
  var ruleCoverageByNode: [Coverage]
  /// The log of sent messages, filled only if the recording option `.fullHistory` is on.
  var sentMessages = SentMessageLog()
  /// Filled only if the recording options `.fullHistory` and `.traceEvents` are on.
  var deliveryFailures: DeliveryFailureLog = DeliveryFailureLog()
  /// The last VIEW-CHANGE that each replica produced, before any Byzantine fault altered it.
  var lastViewChanges: [ViewChange?]
  /// The tentative executions and rollbacks of each sequence number; filled only if the recording
  /// option `.fullHistory` is on.
  var tentativeExecutions: SequenceTable<TentativeExecutionRecord> = SequenceTable()

  init(_ configuration: Configuration, observing records: World.Records) {
    let settings = configuration.settings
    let (replicaCount, clientCount) = (settings.machineCount, configuration.clients.count)
    invariantChecker = InvariantChecker(
      settings: settings, clients: clientCount, discardsOldRecords: !records.contains(.fullHistory))
    requests = Array(repeating: ChunkedList(), count: clientCount)
    acceptedResults = Array(repeating: ChunkedList(), count: clientCount)
    rulesCausingRejection = Array(repeating: [], count: replicaCount)
    ruleCoverageByNode = Array(repeating: Coverage(), count: replicaCount)
    ruleCoverageByNode.append(records.contains(.traceEvents) ? Coverage(of: settings) : Coverage())
    lastViewChanges = Array(repeating: nil, count: replicaCount)
  }
}

extension World {
  var runRecord: RunRecord {
    @inline(__always) _read { yield runRecordStorage.wrappedValue }
    @inline(__always) _modify { yield &runRecordStorage.wrappedValue }
  }

  var invariantChecker: InvariantChecker {
    @inline(__always) _read { yield runRecordStorage.wrappedValue.invariantChecker }
    @inline(__always) _modify { yield &runRecordStorage.wrappedValue.invariantChecker }
  }

  /// The digests of the proposed batches, other than the null request, in order of first proposal.
  ///
  /// The user interface labels the first digest A, the second B, and so on.
  public var requestLabels: DigestList { runRecord.proposedDigests }

  /// The digests of the proposed batches that have a request which its client did not send.
  package var forgedDigests: Set<Digest> { runRecord.forgedDigests }
}
