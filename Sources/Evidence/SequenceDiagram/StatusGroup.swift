package import PBFT
package import Simulation

/// Consecutive STATUS messages and their answers, collapsed into one line.
///
/// A replica sends STATUS to ask for messages that it missed. These exchanges recur until it has
/// caught up, and seldom carry new information.
package struct StatusGroup: Hashable, Sendable {
  /// The part that a sequence-diagram row plays in a STATUS exchange.
  package enum Role: UInt8, Hashable, Sendable {
    /// The expiry of the resend timer, which triggers a STATUS.
    case timer
    case status
    /// A message sent to a replica whose STATUS showed that it lacks the message.
    case answer
  }

  package private(set) var statusCount = 0
  package private(set) var answerCount = 0
  /// The distinct senders of the group's messages, sorted.
  package private(set) var senders: [Principal] = []
  /// The replicas whose resend timers fired in this group, sorted and without duplicates.
  package private(set) var timerOwners: [Principal] = []
  /// The number of rows that the group replaces.
  package private(set) var rowCount = 0
  /// The simulation step of the group's latest event.
  package private(set) var lastStep = 0

  mutating func add(_ role: Role, of sender: Principal?, at step: Int) {
    switch role {
    case .timer: break
    case .status: statusCount += 1
    case .answer: answerCount += 1
    }
    if let sender {
      if role == .timer {
        Self.add(sender, to: &timerOwners)
      } else {
        Self.add(sender, to: &senders)
      }
    }
    rowCount += 1
    lastStep = max(lastStep, step)
  }

  package mutating func add(_ other: StatusGroup) {
    statusCount += other.statusCount
    answerCount += other.answerCount
    for sender in other.senders { Self.add(sender, to: &senders) }
    for owner in other.timerOwners { Self.add(owner, to: &timerOwners) }
    rowCount += other.rowCount
    lastStep = max(lastStep, other.lastStep)
  }

  private static func add(_ principal: Principal, to list: inout [Principal]) {
    guard !list.contains(principal) else { return }
    list.insert(principal, at: list.firstIndex { $0 > principal } ?? list.endIndex)
  }
}

extension StatusGroup.Role {
  /// Determines a diagram row's role in a STATUS exchange; nil if the row is not part of one.
  ///
  /// `isAnswer` says whether the row's step was triggered by receiving a STATUS.
  init?(_ diagramRow: SequenceDiagramRow, _ isAnswer: Bool) {
    switch diagramRow.content {
    case .event(.timerFired(_, .resend)): self = .timer
    case .message(.status), .duplicate(.status, _): self = .status
    case .message where isAnswer: self = .answer
    default: return nil
    }
  }
}

extension StatusGroup {
  /// Creates a group from one trace event, or returns nil if the event is not part of a STATUS
  /// exchange.
  ///
  /// `answerIDs` identifies the messages that were sent in answer to a STATUS. Accepting an answer
  /// changes a replica's state, so that event is never grouped and also gives nil.
  package init?(_ traceEvent: TraceEvent, in answerIDs: Set<Int>) {
    let role: Role
    let sender: Principal
    switch traceEvent.kind.unwrappingTwin {
    case .timerFired(let owner, .resend): (role, sender) = (.timer, owner)
    case .send(_, .status, let from, _, _), .receive(_, .status, let from, _, _):
      (role, sender) = (.status, from)
    case .send(let id, _, let from, _, _) where answerIDs.contains(id):
      (role, sender) = (.answer, from)
    case .receive(let id, _, let from, _, let result)
    where answerIDs.contains(id) && result.verdict != .accepted:
      (role, sender) = (.answer, from)
    default: return nil
    }
    add(role, of: sender, at: traceEvent.step)
  }
}

extension [SequenceDiagramRow] {
  /// The rows, with consecutive rows of STATUS exchanges collapsed into one.
  package var collapsingStatusExchanges: [SequenceDiagramRow] {
    var collapsedRows: [SequenceDiagramRow] = []
    for diagramRow in self {
      guard let group = diagramRow.statusGroup, let last = collapsedRows.last,
        var mergedGroup = last.statusGroup
      else {
        collapsedRows.append(diagramRow)
        continue
      }
      mergedGroup.add(group)
      var mergedRow = SequenceDiagramRow(
        position: last.position, time: last.time, from: nil,
        content: .collapsedStatusExchange(mergedGroup))
      mergedRow.statusExchangeRole = last.statusExchangeRole
      collapsedRows[collapsedRows.count - 1] = mergedRow
    }
    return collapsedRows
  }
}

extension SequenceDiagramRow {
  /// This row as a `StatusGroup`, for merging with adjacent rows; nil if the row is not part of a
  /// STATUS exchange.
  fileprivate var statusGroup: StatusGroup? {
    if case .collapsedStatusExchange(let group) = content { return group }
    guard let statusExchangeRole else { return nil }
    var group = StatusGroup()
    group.add(statusExchangeRole, of: from, at: position.step)
    return group
  }
}
