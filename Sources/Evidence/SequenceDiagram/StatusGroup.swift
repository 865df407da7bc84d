package import PBFT
package import Simulation

/// Consecutive STATUS messages and their answers, collapsed into one line.
///
/// They recur for as long as any replica lacks something, and mostly repeat what all replicas know.
package struct StatusGroup: Hashable, Sendable {
  /// The role of a row in a STATUS exchange.
  package enum Part: UInt8, Hashable, Sendable {
    /// The expiry of the resend timer, which triggers a STATUS.
    case timer
    case status
    /// A message that is sent because a STATUS showed that its sender lacks it.
    case answer
  }

  package private(set) var statuses = 0
  package private(set) var answers = 0
  /// The distinct senders of the group's messages, sorted.
  package private(set) var senders: [Principal] = []
  /// The distinct nodes whose resend timers fired, sorted.
  package private(set) var owners: [Principal] = []
  /// The number of rows that the group replaces.
  package private(set) var count = 0
  /// The last step that the group covers.
  package private(set) var lastStep = 0

  mutating func add(_ part: Part, of sender: Principal?, at step: Int) {
    switch part {
    case .timer: break
    case .status: statuses += 1
    case .answer: answers += 1
    }
    if let sender {
      if part == .timer { Self.add(sender, to: &owners) } else { Self.add(sender, to: &senders) }
    }
    count += 1
    lastStep = max(lastStep, step)
  }

  package mutating func add(_ other: StatusGroup) {
    statuses += other.statuses
    answers += other.answers
    for sender in other.senders { Self.add(sender, to: &senders) }
    for owner in other.owners { Self.add(owner, to: &owners) }
    count += other.count
    lastStep = max(lastStep, other.lastStep)
  }

  private static func add(_ one: Principal, to list: inout [Principal]) {
    guard !list.contains(one) else { return }
    list.insert(one, at: list.firstIndex { $0 > one } ?? list.endIndex)
  }
}

extension StatusGroup.Part {
  /// Classifies a diagram row by its relation to STATUS messages; nil if it has none.
  ///
  /// - Parameters:
  ///   - diagramRow: The row to classify.
  ///   - isAnswer: Whether a STATUS that arrived caused the row.
  init?(_ diagramRow: SequenceDiagramRow, _ isAnswer: Bool) {
    switch diagramRow.content {
    case .event(.timerFired(_, .resend)): self = .timer
    case .message(.status), .repeated(.status, _): self = .status
    case .message where isAnswer: self = .answer
    default: return nil
    }
  }
}

extension StatusGroup {
  /// Creates a group of one trace event; fails if the event is not part of a STATUS exchange.
  ///
  /// An answer that was accepted has changed the state, so it is not grouped.
  package init?(_ traceEvent: TraceEvent, in answers: Set<Int>) {
    let part: Part
    let sender: Principal
    switch traceEvent.kind.ofEither {
    case .timerFired(let owner, .resend): (part, sender) = (.timer, owner)
    case .send(_, .status, let from, _, _), .receive(_, .status, let from, _, _):
      (part, sender) = (.status, from)
    case .send(let id, _, let from, _, _) where answers.contains(id):
      (part, sender) = (.answer, from)
    case .receive(let id, _, let from, _, let finding)
    where answers.contains(id) && finding.verdict != .accepted:
      (part, sender) = (.answer, from)
    default: return nil
    }
    add(part, of: sender, at: traceEvent.step)
  }
}

extension [SequenceDiagramRow] {
  /// The rows, with each run of rows about STATUS messages folded into one.
  package var withStatusFolded: [SequenceDiagramRow] {
    var folded: [SequenceDiagramRow] = []
    for diagramRow in self {
      guard let fold = diagramRow.fold, let last = folded.last, var sum = last.fold else {
        folded.append(diagramRow)
        continue
      }
      sum.add(fold)
      var whole = SequenceDiagramRow(
        place: last.place, time: last.time, from: nil, content: .folded(sum))
      whole.status = last.status
      folded[folded.count - 1] = whole
    }
    return folded
  }
}

extension SequenceDiagramRow {
  /// The row as a group that can be merged with its neighbours; nil if the row is not part of a
  /// STATUS exchange.
  fileprivate var fold: StatusGroup? {
    if case .folded(let fold) = content { return fold }
    guard let status else { return nil }
    var fold = StatusGroup()
    fold.add(status, of: from, at: place.step)
    return fold
  }
}
