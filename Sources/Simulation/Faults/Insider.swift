internal import Benign
internal import PBFT

/// A faulty replica of Viewstamped Replication or Multi-Paxos, as the adversary in it sees it.
struct Insider {
  let id: ReplicaID
  let signer: Signer
  let node: any Node

  var settings: Settings { node.settings }
  var view: View { node.stand?.view ?? View(0) }
  var leads: Bool { node.portrait(ofLast: 0).leads }
  var others: [ReplicaID] { settings.cluster.replicas.filter { $0 != id } }

  /// What it holds above what is executed, in order, each with its number.
  var open: [(sequence: SequenceNumber, batch: Batch)] {
    if let own = node as? ViewstampedReplica {
      return own.entries.indices.dropFirst(own.executed.number).map {
        (SequenceNumber($0 + 1), own.entries[$0])
      }
    }
    return (node as? PaxosReplica)?.open.map { ($0.sequence, $0.batch) } ?? []
  }

  func say(_ content: BenignMessage.Content, in view: View) -> Message {
    .benign(BenignMessage(content, in: view, from: id, by: signer))
  }

  /// Its own message, if it is one.
  func own(_ message: Message) -> BenignMessage? {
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
    let content: BenignMessage.Content =
      settings.protocol == .vr
      ? .prepare(batch, n, committed: node.executed) : .accept(batch, n, committed: node.executed)
    return say(content, in: view)
  }

  /// A request in the name of a client that has never made it.
  var invented: Batch {
    Batch([
      Request(
        .put(key: "x", value: "INVENTED"), timestamp: Timestamp(1), client: ClientID(0), by: signer)
    ])
  }
}

extension World {
  /// The replica whose effects are being carried out, as its adversaries see it.
  func insider(_ replica: ReplicaID) -> Insider {
    let twin = actsAsTwin ? twins[replica.index]?.guest : nil
    return Insider(
      id: replica, signer: configuration.signer(of: .replica(replica)),
      node: (twin ?? guests[replica.index]).node)
  }
}
