package import PBFT
package import Simulation

/// Replies with a wrong result that a client did not accept, and why it did not (§4.1).
package struct FalseReplies: Sendable {
  package enum Fate: Sendable {
    /// The client had its result before any of them arrived, and they were too few in any case.
    case late
    /// The client received some, but too few.
    case outvoted
    /// They would have been enough, had they all arrived first.
    case enoughButLate
  }

  package let fate: Fate
  package let senders: [ReplicaID]
  package let answer: RequestTimes.Answer
  /// The first arrival before the result, or else the first sending.
  package let example: TraceEvent
}

/// The replies of faulty replicas, and the states from which reads were answered.
struct ReplyLog: Sendable {
  private var faultyReplies: [RequestName: [(reply: Reply, event: TraceEvent)]] = [:]
  private var staleReads: [RequestName: [StaleRead]] = [:]

  mutating func add(_ events: [TraceEvent], in world: World) {
    for event in events {
      switch event.kind {
      case .send(_, .reply(let reply), .replica(let id), _, _),
        .receive(_, .reply(let reply), .replica(let id), _, _):
        guard world.isFaulty(id), reply.replica == id else { break }
        faultyReplies[RequestName(reply.client, reply.timestamp), default: []].append(
          (reply, event))
      case .observed(.replica(let id), .answeredRead(let request, _, let n))
      where world.machines.contains { world.lastExecuted(of: $0) > n }:
        staleReads[RequestName(request), default: []].append(
          StaleRead(replica: id, missing: n.next, event: event))
      default: break
      }
    }
  }

  /// Returns the false replies to a request whose result is correct.
  func falseReplies(to answer: RequestTimes.Answer) -> FalseReplies? {
    func digest(_ reply: Reply) -> String {
      reply.isDigest ? reply.result : Reply.digest(of: reply.result)
    }
    let replies: [(reply: Reply, event: TraceEvent)] = (faultyReplies[answer.name] ?? []).filter {
      digest($0.reply) != Reply.digest(of: answer.result)
    }
    guard let first = replies.first else { return nil }
    let areEnough: Bool = Dictionary(grouping: replies.map(\.reply), by: digest).values.contains {
      Set($0.map(\.replica)).count >= answer.repliers.count
    }
    let arrival: TraceEvent? = replies.map(\.event).first {
      if case .receive = $0.kind { $0.step < answer.acceptance.step } else { false }
    }
    return FalseReplies(
      fate: areEnough ? .enoughButLate : arrival == nil ? .late : .outvoted,
      senders: replies.map(\.reply.replica).uniqued(), answer: answer,
      example: arrival ?? first.event)
  }

  /// Returns the stale answers among those that a client accepted.
  func staleReads(in answer: RequestTimes.Answer) -> [StaleRead] {
    (staleReads[answer.name] ?? []).filter { answer.repliers.contains($0.replica) }
  }
}

/// A replica answers a read without a request that another has executed (§5.1).
package struct StaleRead: Sendable {
  package let replica: ReplicaID
  package let missing: SequenceNumber
  package let event: TraceEvent
}
