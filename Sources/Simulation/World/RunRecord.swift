internal import PBFT

/// The facts that a simulation records about its run, for evaluating conditions and checking
/// invariants.
///
/// No later event depends on it. Copies of a simulation share it as one value, because little of it
/// changes in a step.
struct RunRecord: Equatable, Sendable {
  var invariantChecker: InvariantChecker
  /// The digests in order of their first PRE-PREPARE: A, B, ….
  var letters = DigestList()
  /// Every request of each client, and every result that it has accepted, by timestamp.
  var requests: [ChunkedList<Request>]
  var acceptedResults: [ChunkedList<String?>]
  /// The rules by which each replica has ever refused something.
  var refusedRules: [RuleSet]
  /// How often each rule has accepted and rejected something, in the trace events that are
  /// observed: one entry for each replica, then one for everything else.
  var coverages: [Coverage]
  /// What has been sent, as far as nothing is forgotten.
  var sent = SentMessageLog()
  /// The last VIEW-CHANGE of each replica's honest code.
  var lastViewChanges: [ViewChange?]
  /// Who has executed each sequence number tentatively, and who has rolled it back.
  var tentativeRecords: SequenceTable<TentativeRecord> = SequenceTable()

  init(_ configuration: Configuration, observing records: World.Records) {
    let settings = configuration.settings
    let (replicaCount, clientCount) = (settings.machineCount, configuration.clients.count)
    invariantChecker = InvariantChecker(
      settings: settings, clients: clientCount, forgetful: !records.contains(.memory))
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

  /// The digests in order of their first PRE-PREPARE: A, B, ….
  public var letters: DigestList { runRecord.letters }
}
