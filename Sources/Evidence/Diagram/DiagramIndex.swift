internal import PBFT
package import Simulation

/// The messages of a ``MessageDiagramLog``, sorted into diagrams.
package struct DiagramIndex: Sendable {
  /// What a diagram is about, such as a sequence number or a view change.
  package typealias Subject = MessageDiagram.Subject

  /// The subject of each diagram, such as a sequence number or a view change, in order of first
  /// appearance.
  package private(set) var diagramSubjects: [Subject] = []
  /// The subject of the diagram to show; nil if there is no diagram.
  ///
  /// The first of these that exists is chosen:
  /// - The sequence number at which the last step violated an invariant.
  /// - The latest view change whose messages are still being delivered.
  /// - The oldest sequence number or checkpoint whose messages, other than replies, are still being
  ///   delivered.
  /// - The oldest subject whose replies are still being delivered.
  /// - The newest subject.
  package private(set) var currentSubject: Subject?
  /// For each diagram, the indices of its messages in `records`.
  private var recordIndices: [Subject: [Int]] = [:]
  private let records: ArraySlice<MessageDiagramLog.Record>
  private let step: Int
  private let log: MessageDiagramLog

  package init(_ log: MessageDiagramLog, in world: World) {
    (records, step, self.log) = (log.pastRecords, log.step, log)
    // A sequence number's diagram also shows its requests, their replies and its checkpoint. This
    // maps each request or checkpoint to the diagram that contains it.
    var parentDiagramBySubject: [Subject: Subject] = [:]
    var batches: [Digest: Batch] = [:]
    var (activeSubjects, subjectsWithActiveReplies): (Set<Subject>, Set<Subject>) = ([], [])
    var routineMessageGrouper: MessageGrouper = MessageGrouper(
      maxGap: .seconds(5), makeDiagramSubject: Subject.maintenanceTraffic)
    var catchUpMessageGrouper: MessageGrouper = MessageGrouper(
      maxGap: .seconds(1), makeDiagramSubject: Subject.catchUp)
    for index in records.indices {
      let record: MessageDiagramLog.Record = records[index]
      let state: MessageDiagramLog.Record.State = record.state(at: step)
      let kind: Message.Kind = state.message.kind
      // Keep these routine messages out of the main diagrams:
      // - STATUS and NEW-KEY messages;
      // - resent requests;
      // - other resent messages, unless the recipient used them, for example as a vote;
      // - DECIDED messages that the recipient did not need.
      let isRoutineMessage: Bool =
        kind == .decided
        ? state.status.category == .notNeeded
        : kind == .status || kind == .newKey
          || record.isResend && (state.status.category != .counted || kind == .request)
      guard !isRoutineMessage, var subject = record.diagramSubject,
        kind != .decided || parentDiagramBySubject[subject] != nil
      else {
        if log.keepsAllMessages {
          add(
            index,
            to: isRoutineMessage
              ? routineMessageGrouper.subject(record) : catchUpMessageGrouper.subject(record))
        }
        continue
      }
      if case .sequence(let n, _) = subject {
        var batch: Batch? = state.message.proposedBatch
        if let batch { batches[batch.digest] = batch }
        if recordIndices[subject] == nil {
          parentDiagramBySubject[.checkpoint(n)] = subject
          recordIndices[subject] = []
          diagramSubjects.append(subject)
          // A NEW-VIEW re-proposes only the digest, so look up the batch from an earlier proposal.
          batch = batch ?? state.message.digest.flatMap { batches[$0] }
        }
        for request in batch?.requests ?? [] {
          let requestSubject: Subject = .request(request.client, request.timestamp)
          parentDiagramBySubject[requestSubject] = subject
          if let requestRecordIndices = recordIndices.removeValue(forKey: requestSubject) {
            recordIndices[subject]? += requestRecordIndices
          }
        }
      } else if let parentDiagram = parentDiagramBySubject[subject] {
        // The primary has already proposed this request, so the message is a retransmission. Keep
        // it out of the sequence number's diagram.
        if case .request(let request) = state.message {
          if log.keepsAllMessages {
            add(index, to: .retransmission(request.client, request.timestamp))
          }
          continue
        }
        subject = parentDiagram
      } else if recordIndices[subject] == nil {
        diagramSubjects.append(subject)
      }
      recordIndices[subject, default: []].append(index)
      if state.step == step || state.status.category == .inFlight {
        if case .replica(let id) = record.to, world.isCrashed(id) { continue }
        if state.message.kind == .reply {
          subjectsWithActiveReplies.insert(subject)
        } else {
          activeSubjects.insert(subject)
        }
      }
    }
    diagramSubjects = diagramSubjects.filter { recordIndices[$0] != nil }
    let diagramWithViolation: Subject? = log.sequenceNumberOfViolation(at: step).flatMap { n in
      diagramSubjects.last { $0.sequence == n }
    }
    currentSubject =
      diagramWithViolation ?? Self.subjectToShow(
        among: diagramSubjects.filter(activeSubjects.contains))
      ?? diagramSubjects.first(
        where: subjectsWithActiveReplies.contains) ?? diagramSubjects.last
  }

  /// Groups consecutive messages into one diagram, until the time between two messages exceeds
  /// `maxGap` or the diagram is full.
  ///
  /// Messages sent at the same instant stay together even in a full diagram.
  private struct MessageGrouper {
    static let maxMessages: Int = 200

    let maxGap: Duration
    let makeDiagramSubject: (Instant) -> Subject
    var sendTimeRange: ClosedRange<Instant>?
    var messageCount: Int = 0

    mutating func subject(_ record: MessageDiagramLog.Record) -> Subject {
      var start: Instant = record.sendTime
      if let sendTimeRange,
        record.sendTime <= sendTimeRange.upperBound
          + (messageCount < Self.maxMessages ? maxGap : .seconds(0))
      {
        start = sendTimeRange.lowerBound
      } else {
        messageCount = 0
      }
      (sendTimeRange, messageCount) = (start...record.sendTime, messageCount + 1)
      return makeDiagramSubject(start)
    }
  }

  private mutating func add(_ index: Int, to subject: Subject) {
    if recordIndices[subject] == nil { diagramSubjects.append(subject) }
    recordIndices[subject, default: []].append(index)
  }

  /// Chooses which diagram to show, among those whose messages are still being delivered.
  ///
  /// Returns the last view change in the list. If there is none, returns the first subject,
  /// skipping requests that have not been proposed yet.
  package static func subjectToShow(among activeSubjects: [Subject]) -> Subject? {
    if let viewChange = activeSubjects.last(where: {
      if case .viewChange = $0 { true } else { false }
    }) {
      return viewChange
    }
    return activeSubjects.first { if case .request = $0 { false } else { true } }
  }

  /// Returns the diagram for `subject`, with one arrow per message.
  ///
  /// Messages whose last event, such as their delivery, was before `firstStep` are left out. The
  /// diagram may have no arrows.
  package func diagram(of subject: Subject, in world: World, since firstStep: Int = 0)
    -> MessageDiagram
  {
    let shownRecords: [MessageDiagramLog.Record] = (recordIndices[subject] ?? []).sorted().map {
      records[$0]
    }
    .filter { $0.state(at: step).step >= firstStep }
    let layout: RequestColumns? =
      subject.isBackgroundTraffic ? nil : layoutForLateMessages(among: shownRecords, in: world)
    return log.diagram(of: subject, shownRecords, layout, in: world)
  }

  /// Returns nil if no message is late, so that one column for each phase tells the truth.
  private func layoutForLateMessages(among records: [MessageDiagramLog.Record], in world: World)
    -> RequestColumns?
  {
    let hasSlowMessage: Bool = records.contains { record in
      guard let arrival = record.state(at: step).arrivalTime else { return false }
      return arrival > record.sendTime + world.configuration.mostLatency
    }
    guard hasSlowMessage else { return nil }
    let hasReply: Bool = records.contains { $0.states[0].message.kind == .reply }
    let layout: RequestColumns = log.layout(of: records, in: world, isWaiting: !hasReply)
    return layout.lateIDs.isEmpty ? nil : layout
  }
}
