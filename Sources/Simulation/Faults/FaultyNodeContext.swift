internal import CrashTolerant
internal import PBFT

/// The state of a faulty VR or Multi-Paxos replica, as exposed to the code that simulates its
/// faults.
struct FaultyNodeContext {
  let id: ReplicaID
  let configuration: Configuration
  let node: any Node

  /// The replica's signer.
  ///
  /// It is computed on demand, because deriving Ed25519 keys is costly and most steps forge
  /// nothing.
  var signer: Signer { configuration.signer(of: .replica(id)) }
  var settings: Settings { node.settings }
  var view: View { node.stand?.view ?? View(0) }
  var isLeader: Bool { node.truncatedSummary(ofLast: 0).isLeader }
  var otherReplicas: [ReplicaID] { settings.cluster.replicas.filter { $0 != id } }

  /// The logged batches that have not been executed, in order of sequence number.
  var unexecutedEntries: [(sequence: SequenceNumber, batch: Batch)] {
    node.asBuiltInNode?.loggedBatches(after: node.executed) ?? []
  }

  /// The type that builds messages for the replica's protocol.
  var messageBuilder: any MessageBuilder.Type {
    guard let builder = configuration.settings.protocol.nodeType else {
      preconditionFailure("faults cannot be injected into a custom protocol")
    }
    return builder
  }

  func makeMessage(_ content: CrashTolerantMessage.Content, in view: View) -> Message {
    .benign(CrashTolerantMessage(content, in: view, from: id, by: signer))
  }

  /// Returns the VR or Multi-Paxos message inside `message`; nil unless it names this replica as
  /// its sender.
  func ownMessage(in message: Message) -> CrashTolerantMessage? {
    guard case .benign(let message) = message, message.replica == id else { return nil }
    return message
  }

  /// Returns the batch and sequence number if the message is this replica's own proposal.
  func proposal(in message: Message) -> (batch: Batch, sequence: SequenceNumber)? {
    switch ownMessage(in: message)?.content {
    case .prepare(let batch, let n, _), .accept(let batch, let n, _): (batch, n)
    default: nil
    }
  }

  func makeProposal(_ batch: Batch, at n: SequenceNumber) -> Message {
    makeMessage(messageBuilder.proposal(of: batch, at: n, committed: node.executed), in: view)
  }

  /// A batch with one forged request, which the named client never sent.
  var forgedBatch: Batch {
    Batch([
      Request(
        .put(key: "x", value: "INVENTED"), timestamp: Timestamp(1), client: ClientID(0), by: signer)
    ])
  }
}
