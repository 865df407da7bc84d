internal import CrashTolerant
internal import PBFT

/// The state of a faulty VR or Multi-Paxos replica that its adversaries can read.
struct FaultyNodeContext {
  let id: ReplicaID
  let configuration: Configuration
  let node: any Node

  /// Derived on demand, because Ed25519 keys are costly and most steps forge nothing.
  var signer: Signer { configuration.signer(of: .replica(id)) }
  var settings: Settings { node.settings }
  var view: View { node.stand?.view ?? View(0) }
  var leads: Bool { node.portrait(ofLast: 0).leads }
  var others: [ReplicaID] { settings.cluster.replicas.filter { $0 != id } }

  /// What it holds above what is executed, in order, each with its number.
  var open: [(sequence: SequenceNumber, batch: Batch)] {
    node.builtIn?.loggedBatches(after: node.executed) ?? []
  }

  /// Builds the messages of its protocol.
  var messages: any MessageBuilder.Type {
    guard let builder = configuration.settings.protocol.nodeType else {
      preconditionFailure("faults cannot be injected into a custom protocol")
    }
    return builder
  }

  func makeMessage(_ content: CrashTolerantMessage.Content, in view: View) -> Message {
    .benign(CrashTolerantMessage(content, in: view, from: id, by: signer))
  }

  /// Its own message, if it is one.
  func own(_ message: Message) -> CrashTolerantMessage? {
    guard case .benign(let message) = message, message.replica == id else { return nil }
    return message
  }

  /// What it proposes at a number; nil for anything else.
  func proposal(in message: Message) -> (batch: Batch, sequence: SequenceNumber)? {
    switch own(message)?.content {
    case .prepare(let batch, let n, _), .accept(let batch, let n, _): (batch, n)
    default: nil
    }
  }

  func propose(_ batch: Batch, at n: SequenceNumber) -> Message {
    makeMessage(messages.proposal(of: batch, at: n, committed: node.executed), in: view)
  }

  /// A request in the name of a client that has never made it.
  var invented: Batch {
    Batch([
      Request(
        .put(key: "x", value: "INVENTED"), timestamp: Timestamp(1), client: ClientID(0), by: signer)
    ])
  }
}
