internal import PBFT
public import Simulation

/// A record of selected trace events, such as invariant violations, since the start of the run.
///
/// ``History/recentEvents`` holds only the latest events, whereas an archive can show which replica
/// rejected a vote a thousand steps ago. Call ``follow(_:atMost:)`` to update the archive before
/// querying it.
public struct EventArchive: Sendable {
  /// The kind of event that an archive keeps.
  public enum Subject: Hashable, Sendable {
    /// The events that help to explain a view change.
    ///
    /// - The sending, arrival, loss or manipulation of a VIEW-CHANGE or NEW-VIEW.
    /// - The arrival of a VIEW-CHANGE-ACK.
    /// - A replica timing out, requesting a view or entering a view.
    /// - Crashes, restarts, FETCH messages and rollbacks.
    /// - A protocol rule being enabled or disabled.
    /// - The disk write of a VIEW-CHANGE, which reveals the message even if it is never sent.
    /// - In VR and Multi-Paxos, the messages of a view change or election, and a new leader's
    ///   re-proposals.
    case viewChanges
    /// The events that explain why a quorum is incomplete.
    ///
    /// - PRE-PREPAREs, PREPAREs, COMMITs and CHECKPOINTs that were lost or not accepted.
    /// - Replies that were received or lost.
    case strayVotes
    /// Violations of invariants.
    case violations
  }

  public let subject: Subject
  /// The events archived so far, in order; after a rewind, some may be later than the current step.
  public private(set) var traceEvents: [TraceEvent] = []

  private var cursor = HistoryCursor()
  /// An index into ``traceEvents`` by sequence number or request, so that a query need not scan a
  /// long run.
  ///
  /// Only an archive of votes and replies fills this index.
  private var eventIndicesByKey: [IndexKey: [Int]] = [:]

  enum IndexKey: Hashable, Sendable {
    case sequence(SequenceNumber)
    case request(RequestName)
  }

  public init(of subject: Subject) { self.subject = subject }

  /// Returns the archived events up to the current step of `history`; call ``follow(_:atMost:)``
  /// first.
  public func pastEvents(of history: History) -> ArraySlice<TraceEvent> {
    traceEvents[..<traceEvents.partitionPoint { $0.step > history.step }]
  }

  /// Brings the archive up to date by scanning the new steps of `history`.
  ///
  /// To keep the screen responsive, pass `maxIntervals`, which limits the work done in one call. An
  /// interval is `History.snapshotInterval` steps, and costs about as much as one call of
  /// `History.seek`.
  public mutating func follow(_ history: History, atMost maxIntervals: Int? = nil) {
    let lastCommonStep = cursor.lastCommonStep(with: history)
    while let last = traceEvents.last, last.step > lastCommonStep {
      traceEvents.removeLast()
      if let key = indexKey(of: last) { eventIndicesByKey[key]?.removeLast() }
    }
    var cursor = cursor
    cursor.processNewSteps(of: history, atMost: maxIntervals) { stepEvents in
      for traceEvent in stepEvents
      where shouldArchive(traceEvent.kind.unwrappingTwin, among: stepEvents) {
        if let key = indexKey(of: traceEvent) {
          eventIndicesByKey[key, default: []].append(traceEvents.count)
        }
        traceEvents.append(traceEvent)
      }
    }
    self.cursor = cursor
  }

  /// Returns the step up to which the archive has scanned the current branch of `history`.
  ///
  /// After a rewind, that step may be later than the current step.
  public func lastVisitedStep(of history: History) -> Int { cursor.lastCommonStep(with: history) }

  /// Returns the archived vote and reply events for the given sequence numbers and requests, in
  /// order, up to `step`.
  func voteEvents(about keys: [IndexKey], upTo step: Int) -> [TraceEvent] {
    Set(keys).flatMap { eventIndicesByKey[$0] ?? [] }.sorted().map { traceEvents[$0] }.filter {
      $0.step <= step
    }
  }

  private func indexKey(of traceEvent: TraceEvent) -> IndexKey? {
    guard subject == .strayVotes else { return nil }
    let message: Message? =
      if case .observed(_, .judgedLater(let bufferedMessage, _)) = traceEvent.kind.unwrappingTwin {
        bufferedMessage
      } else {
        traceEvent.kind.messageWithID?.message
      }
    if case .reply(let reply) = message {
      return .request(RequestName(reply.client, reply.timestamp))
    }
    return message?.sequence.map(IndexKey.sequence)
  }

  private func shouldArchive(_ kind: TraceEvent.Kind, among stepEvents: [TraceEvent]) -> Bool {
    switch subject {
    case .viewChanges:
      switch kind {
      case .send(_, .fetch, _, _, _), .fault(.rule), .write(_, .viewChange): return true
      case .send(_, let message, _, _, _) where message.kind == .accept:
        return stepEvents.contains { if case .observed(_, .view) = $0.kind { true } else { false } }
      case .send(_, let message, _, _, _), .receive(_, let message, _, _, _),
        .drop(_, let message, _, _, _), .observed(_, .judgedLater(let message, _)),
        .hold(_, let message, _, _), .release(_, let message, _, _, _),
        .alter(_, let message, _, _, _), .duplicate(_, _, let message, _, _, _):
        if case .receive = kind, message.kind == .viewChangeAck { return true }
        if case .benign(let vrOrPaxosMessage) = message {
          return vrOrPaxosMessage.isViewChangeMessage
        }
        return message.kind == .viewChange || message.kind == .newView
      case .observed(_, .view), .observed(_, .rolledBack), .crash, .restart: return true
      case .timerFired(_, let name): return name == .viewChange || name == .rotate
      default: return false
      }
    case .strayVotes:
      switch kind {
      case .receive(_, let message, _, _, let result),
        .observed(_, .judgedLater(let message, let result)):
        return message.kind == .reply
          || (result.verdict != .accepted
            && (message.kind.isProposalOrVote || message.kind == .checkpoint))
      case .drop(_, let message, _, _, _):
        return message.kind.isProposalOrVote || message.kind == .checkpoint
          || message.kind == .reply
      default: return false
      }
    case .violations: if case .violation = kind { return true } else { return false }
    }
  }
}

extension CrashTolerantMessage {
  /// Whether the message belongs to a view change of VR or to phase 1 of Multi-Paxos.
  var isViewChangeMessage: Bool {
    switch content {
    case .startViewChange, .doViewChange, .startView, .ask, .promise: true
    default: false
    }
  }
}
