internal import PBFT
internal import Simulation

/// Links the requests in a ``MessageDiagramLog`` to the diagrams that they pass through.
struct RequestIndex: Sendable {
  typealias Subject = MessageDiagram.Subject

  struct Entry: Sendable {
    let name: RequestName
    let sendStep: Int
    let sendTime: Instant
    var resultStep: Int = .max
    var latency: Int = 0
  }

  /// The first proposal of a batch, or vote for it, at one sequence number in one view.
  struct Assignment: Sendable {
    let step: Int
    let sequence: SequenceNumber
    let view: View
    let digest: Digest
    let requests: [RequestName]
    let isForged: Bool

    var subject: Subject { .sequence(sequence, view) }
  }

  private(set) var entries: [Entry] = []
  private(set) var assignments: [Assignment] = []
  private(set) var viewChanges: [(step: Int, subject: Subject)] = []
  private(set) var messageIDs: [Subject: [Int]] = [:]
  private(set) var stateTransferIDs: [Int] = []
  private var digests: [Subject: [Digest]] = [:]

  mutating func add(_ event: TraceEvent) {
    switch event.kind {
    case .observed(_, .requested(let request)):
      entries.append(Entry(name: RequestName(request), sendStep: event.step, sendTime: event.time))
    case .observed(.client(let id), .accepted(let timestamp, _, _)):
      guard let index = entries.lastIndex(where: { $0.name == RequestName(id, timestamp) }) else {
        return
      }
      entries[index].resultStep = event.step
      entries[index].latency = event.time.microseconds - entries[index].sendTime.microseconds
    default: break
    }
  }

  mutating func add(_ record: MessageDiagramLog.Record) {
    if record.states[0].message.kind.transfersState { stateTransferIDs.append(record.id) }
    guard let subject = record.diagramSubject else { return }
    if case .viewChange = subject, messageIDs[subject] == nil {
      viewChanges.append((record.step, subject))
    }
    messageIDs[subject, default: []].append(record.id)
    guard case .sequence(let n, let view) = subject else { return }
    let message: Message = record.states[0].message
    // A vote in VR names no request, and one for a re-proposal has only the digest.
    guard let digest = message.digest ?? assignments.last(where: { $0.sequence == n })?.digest,
      digests[subject]?.contains(digest) != true
    else { return }
    let requests: [Request]? = message.proposedBatch?.requests
    guard
      let names = requests?.filter(\.isFromClaimedSender).map({ RequestName($0) })
        ?? assignments.last(where: { $0.digest == digest })?.requests
    else { return }
    digests[subject, default: []].append(digest)
    assignments.append(
      Assignment(
        step: record.step, sequence: n, view: view, digest: digest, requests: names,
        isForged: requests?.allSatisfy(\.isFromClaimedSender) == false))
  }

  /// Forgets the steps before `step`; `records` are the messages that remain.
  mutating func discardSteps(before step: Int, keeping records: [MessageDiagramLog.Record]) {
    let kept: [Entry] = entries.filter { $0.sendStep >= step }
    self = RequestIndex()
    entries = kept
    for record in records { add(record) }
  }

  /// Returns the oldest request of the batch that was last proposed at `n`.
  func entry(at n: SequenceNumber, step: Int) -> Entry? {
    let names: [RequestName]? = assignments.last { $0.sequence == n && $0.step <= step }?.requests
    return names.flatMap { names in entries.first { names.contains($0.name) } }
  }

  /// Returns the request to show while none waits: a slow one since the last pause, or the latest.
  func finishedEntry(at step: Int, slowerThan limit: Int) -> Entry? {
    var (period, end): ([Entry], Int) = ([], 0)
    for entry in entries.prefix(while: { $0.sendStep <= step }) {
      if entry.sendStep > end { period = [] }
      period.append(entry)
      end = max(end, entry.resultStep)
    }
    return period.filter { $0.latency > limit }.max { $0.latency < $1.latency }
      ?? period.max { $0.resultStep < $1.resultStep }
  }
}
