internal import PBFT
internal import Simulation

/// The messages of one VR view change or one Multi-Paxos election, with their delivery statuses.
struct CrashTolerantViewChange: Sendable {
  let view: View
  let replicaCount: Int
  /// The messages sent, at most one of each kind from each replica.
  ///
  /// A retransmission updates the entry of the original message.
  private var messages: [TrackedMessage<CrashTolerantMessage>] = []
  /// The digests that the leader of a ballot re-proposed when it was elected.
  private(set) var reproposals: [SequenceNumber: Digest] = [:]

  init(view: View, replicaCount: Int) { (self.view, self.replicaCount) = (view, replicaCount) }

  func message(_ kind: Message.Kind, from sender: ReplicaID) -> TrackedMessage<
    CrashTolerantMessage
  >? {
    index(of: kind, from: sender).map { messages[$0] }
  }

  private func index(of kind: Message.Kind, from sender: ReplicaID) -> Int? {
    messages.firstIndex { $0.sender == sender && Message.benign($0.content).kind == kind }
  }

  mutating func record(
    _ event: DeliveryEvent, about message: CrashTolerantMessage, at recipient: ReplicaID
  ) {
    guard message.view == view, message.replica.index < replicaCount, event.idAndSender != nil
    else {
      return
    }
    if case .accept(let batch, let n, _) = message.content {
      reproposals[n] = batch.digest
      return
    }
    guard var status = event.status else { return }
    // `notYet` means that the recipient is still waiting for a quorum, not that the message is
    // invalid. Show the message as accepted.
    if case .judged(let result) = status, result.verdict == .notYet {
      status = .judged(.accepted(result.rule, result.values))
    }
    let index: Int = index(of: event.message.kind, from: message.replica) ?? messages.count
    if index == messages.count {
      messages.append(
        TrackedMessage(
          message, from: message.replica, variantIndex: 0, event.time, event.step, replicaCount,
          canResendWithNewMACs: false))
      messages[index].markLoggedBySender(event.time, event.step)
    }
    messages[index].record(status, from: event, at: recipient)
  }
}
