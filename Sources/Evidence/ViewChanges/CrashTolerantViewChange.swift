internal import PBFT
internal import Simulation

/// The messages of one view change of VR or one election of Multi-Paxos, with their deliveries.
struct CrashTolerantViewChange: Sendable {
  let view: View
  /// The number of replicas.
  let count: Int
  /// One for each sender and kind; a resent message is the same message.
  private var messages: [TrackedMessage<CrashTolerantMessage>] = []
  /// What the leader of a ballot proposed on being elected.
  private(set) var reproposals: [SequenceNumber: Digest] = [:]

  init(view: View, count: Int) { (self.view, self.count) = (view, count) }

  func message(_ kind: Message.Kind, from sender: ReplicaID) -> TrackedMessage<
    CrashTolerantMessage
  >? {
    index(of: kind, from: sender).map { messages[$0] }
  }

  private func index(of kind: Message.Kind, from sender: ReplicaID) -> Int? {
    messages.firstIndex { $0.sender == sender && Message.benign($0.content).kind == kind }
  }

  mutating func take(_ event: TraceEvent, about message: CrashTolerantMessage) {
    guard message.view == view, message.replica.index < count, let copy = event.kind.copy,
      case .replica(let recipient)? = event.kind.recipient
    else { return }
    if case .accept(let batch, let n, _) = message.content {
      reproposals[n] = batch.digest
      return
    }
    guard let update = Self.update(for: event.kind) else { return }
    let index: Int = index(of: copy.message.kind, from: message.replica) ?? messages.count
    if index == messages.count {
      messages.append(
        TrackedMessage(
          message, from: message.replica, number: 0, event.time, event.step, count,
          isRenewable: false))
      messages[index].becameOwn(event.time, event.step)
    }
    messages[index].take(update, copy.id, to: recipient, event.time, event.step)
  }

  private static func update(for event: TraceEvent.Kind) -> TrackedMessage<CrashTolerantMessage>
    .Update?
  {
    switch event {
    case .send(_, _, _, _, let arrives): .sent(arrives: arrives)
    case .duplicate(_, _, _, _, _, let arrives), .release(_, _, _, _, let arrives):
      .sent(arrives: arrives)
    case .hold: .sent(arrives: nil)
    case .drop(_, _, _, _, let loss): .became(.lost(loss))
    // The message counts, although its quorum is not complete yet.
    case .receive(_, _, _, _, let result) where result.verdict == .notYet:
      .became(.judged(RuleResult(result.rule, .accepted, result.values)))
    case .receive(_, _, _, _, let result): .became(.judged(result))
    case .ofTwin(.receive), .ofTwin(.drop): .gone
    default: nil
    }
  }
}
