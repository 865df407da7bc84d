internal import PBFT
package import Simulation

/// The part of a sequence diagram that covers a range of steps.
///
/// It holds what was sent in those steps, and what happened in them to message copies, whenever
/// those were sent.
package struct SequenceDiagramChunk: Sendable {
  package let first: Int
  /// The last step that has been visited.
  package private(set) var last: Int
  /// In the order in which they were sent or happened.
  package private(set) var diagramRows: [SequenceDiagramRow] = []

  /// A change in the state of one message copy, with its step and time.
  private struct CopyUpdate {
    let step: Int
    let time: Instant
    let change: Change
  }

  private enum Change {
    /// It says this from here on.
    case altered(Message)
    case became(DeliveryStatus.Category)
    case arrived(RuleResult, isOvertaken: Bool, isTwin: Bool)
  }

  /// The verdict on a message that was buffered for a later view, given when the replica enters
  /// that view (§4.4).
  private struct DeferredVerdict {
    let step: Int
    let time: Instant
    let replica: ReplicaID
    let message: Message
    let fate: DeliveryStatus.Category
    let isTwin: Bool
  }

  private struct Link: Hashable {
    let from: Principal
    let to: Principal
  }

  /// Those of each copy, in order.
  private var turns: [Int: [CopyUpdate]] = [:]
  private var judgements: [DeferredVerdict] = []
  /// The highest number that has arrived over each link.
  private var arrived: [Link: Int] = [:]

  /// The piece that begins with a step; none of its steps has been visited yet.
  package init(from first: Int) {
    self.first = first
    last = first - 1
  }

  /// Takes in what happened at the next step.
  package mutating func append(_ traceEvents: [TraceEvent]) {
    last += 1
    let start = diagramRows.count
    let isAlteredByHand = traceEvents.contains {
      if case .command(.alter) = $0.kind { true } else { false }
    }
    for traceEvent in traceEvents {
      switch traceEvent.kind.ofEither {
      case .send(let id, let message, let from, let to, _):
        add(.init(id: id, to: to), of: message, from: from, traceEvent, after: start)
      case .duplicate(let id, let other, let message, let from, let to, _):
        add(.repeated(message, of: other), from, traceEvent, after: start)
        diagramRows[diagramRows.count - 1].copies.append(.init(id: id, to: to))
      case .receive(let id, _, let from, let to, let finding):
        let link = Link(from: from, to: to)
        let highest = arrived[link] ?? 0
        turn(
          id, traceEvent,
          .arrived(finding, isOvertaken: highest > id, isTwin: traceEvent.kind.isOfTwin))
        arrived[link] = max(highest, id)
      case .drop(let id, let message, let from, let to, .withheld) where !isAlteredByHand:
        // The copy has an ID and should have been sent, but no earlier event mentions it.
        add(.init(id: id, to: to), of: message, from: from, traceEvent, after: start)
        turn(id, traceEvent, .became(.withheld))
      case .drop(let id, _, _, _, let loss):
        turn(id, traceEvent, .became(DeliveryStatus.lost(loss).mark))
      case .hold(let id, _, _, _): turn(id, traceEvent, .became(.held))
      case .release(let id, _, _, _, _): turn(id, traceEvent, .became(.onItsWay))
      case .alter(let id, let message, _, _, _): turn(id, traceEvent, .altered(message))
      case .observed(.replica(let replica), .judgedLater(let message, let finding)):
        judgements.append(
          DeferredVerdict(
            step: traceEvent.step, time: traceEvent.time, replica: replica, message: message,
            fate: finding.mark, isTwin: traceEvent.kind.isOfTwin))
      default: if let place = Self.place(traceEvent.kind) { add(place, traceEvent, after: start) }
      }
    }
    let isAnswer = traceEvents.contains(where: \.kind.isStatusReceived)
    for index in start..<diagramRows.count {
      diagramRows[index].status = .init(diagramRows[index], isAnswer)
    }
  }

  private mutating func add(
    _ copy: SequenceDiagramRow.Copy, of message: Message, from: Principal, _ traceEvent: TraceEvent,
    after start: Int
  ) {
    // The copies of one broadcast share a row; a second copy to the same recipient gets its own.
    let index = diagramRows.indices[start...].last {
      guard case .message(let other) = diagramRows[$0].content, diagramRows[$0].from == from else {
        return false
      }
      return !diagramRows[$0].copies.contains { $0.to == copy.to } && other == message
    }
    if let index {
      diagramRows[index].copies.append(copy)
    } else {
      add(.message(message), from, traceEvent, after: start)
      diagramRows[diagramRows.count - 1].copies.append(copy)
    }
  }

  private mutating func add(_ place: Where, _ traceEvent: TraceEvent, after start: Int) {
    let from: Principal? = if case .at(let principal) = place { principal } else { nil }
    add(.event(traceEvent.kind.ofEither), from, traceEvent, after: start)
  }

  private mutating func add(
    _ content: SequenceDiagramRow.Content, _ from: Principal?, _ traceEvent: TraceEvent,
    after start: Int
  ) {
    let place = SequenceDiagramIndex(step: traceEvent.step, index: diagramRows.count - start)
    diagramRows.append(
      SequenceDiagramRow(place: place, time: traceEvent.time, from: from, content: content))
  }

  private mutating func turn(_ id: Int, _ traceEvent: TraceEvent, _ change: Change) {
    turns[id, default: []].append(
      CopyUpdate(step: traceEvent.step, time: traceEvent.time, change: change))
  }

  private enum Where { case at(Principal), everywhere }

  /// Where an event with a row of its own occurred; nil for an event without one.
  private static func place(_ kind: TraceEvent.Kind) -> Where? {
    switch kind {
    case .crash(let replica), .restart(let replica), .fault(.restartEmpty(let replica)),
      .observed(.replica(let replica), .view(_, _, _)),
      .observed(.replica(let replica), .rolledBack(_)):
      .at(.replica(replica))
    case .timerFired(let owner, _): .at(owner)
    case .observed(.client(let client), .accepted(_, _, _)): .at(.client(client))
    case .fault, .violation: .everywhere
    case .ofTwin(let kind): place(kind)
    default: nil
    }
  }

  // MARK: Asking

  /// Whether it is known here what has become of a copy up to a step.
  package func decides(_ id: Int, upTo step: Int) -> Bool {
    guard let last = turns[id]?.last, last.step <= step else { return false }
    var outcome = DeliveryOutcome(fate: .onItsWay)
    take(last, &outcome)
    return outcome.isLast
  }

  /// What the steps up to one of them made of a copy, added to what those before them made of it.
  package func follow(
    _ copy: SequenceDiagramRow.Copy, of diagramRow: SequenceDiagramRow, upTo step: Int,
    _ outcome: inout DeliveryOutcome
  ) {
    for turn in turns[copy.id] ?? [] where turn.step <= step { take(turn, &outcome) }
    if outcome.isForLater, let kept = outcome.step,
      let message = outcome.message ?? diagramRow.message
    {
      let judgement = judgements.first {
        $0.step > kept && $0.step <= step && .replica($0.replica) == copy.to
          && $0.isTwin == outcome.isTwin && $0.message == message
      }
      if let judgement {
        (outcome.fate, outcome.isForLater) = (judgement.fate, false)
        (outcome.time, outcome.step) = (judgement.time, judgement.step)
      }
    }
    if !outcome.fate.isLast, let from = diagramRow.from,
      arrived[Link(from: from, to: copy.to)] ?? 0 > copy.id
    {
      outcome.isOvertaken = true
    }
  }

  private func take(_ turn: CopyUpdate, _ outcome: inout DeliveryOutcome) {
    switch turn.change {
    case .altered(let message):
      (outcome.isAltered, outcome.message) = (true, message)
      return
    case .became(let fate): outcome.fate = fate
    case .arrived(let finding, let isOvertaken, let isTwin):
      outcome.fate = finding.mark
      outcome.isOvertaken = outcome.isOvertaken || isOvertaken
      outcome.isForLater = finding.isDeferred
      outcome.isTwin = isTwin
    }
    let isDecided = outcome.fate.isLast
    (outcome.time, outcome.step) = isDecided ? (turn.time, turn.step) : (nil, nil)
  }
}
