internal import Explanations
internal import Search
internal import Language
internal import PBFT
internal import Simulation

/// Says what the clients hear in an attack whose goal is about them.
extension AttackSentences {
  /// Describes the answers to reads, and the results that clients accept.
  func clientDescriptions(in events: [TraceEvent]) -> [EffectDescription] {
    var reads: [(replica: ReplicaID, answer: String, step: Int)] = []
    var acceptances: [EffectDescription] = []
    for event in events {
      switch event.kind {
      case .observed(.replica(let id), .answeredRead(let request, let result, let n)):
        let state: String = n == .zero ? "nothing" : "up to \(n.label)"
        reads.append(
          (
            id,
            "\(request.client)'s read from local state with \(quoted(result)), having executed \(state)",
            event.step
          ))
      case .observed(.client(let client), .accepted(let timestamp, let result, let senders))
      where !client.isAdministrator:
        acceptances.append(
          (
            "\(client) accepts \(quoted(result)) for \(RequestName(client, timestamp)) on \(repliesPhrase(from: senders))",
            event.step
          ))
      default: break
      }
    }
    return grouped(reads, by: \.answer).map {
      ("\(clause($1.map(\.replica), "answer")) \($0)", $1[$1.count - 1].step)
    } + acceptances.suffix(3)
  }

  private func repliesPhrase(from senders: [ReplicaID]) -> String {
    let replies: String = senders.count == 1 ? "one reply" : "\(senders.count) replies"
    return "\(replies), from \(listMarkingByzantine(senders))"
      + (senders.allSatisfy(world.isFaulty) ? ", so no correct replica vouches for it" : "")
  }

  /// Says why the clients that the goal names still have no result.
  var waitingClientDescriptions: [String] {
    goal.atoms.compactMap { condition in
      guard case .accepted(let name, _) = condition,
        let client = world.clients.flatMap(\.waitingForEachRequest).first(where: {
          $0.outstandingRequest.map(RequestName.init) == name
        })
      else { return nil }
      let executors: [ReplicaID] = world.correctReplicas.filter {
        world.summary(of: $0).state.replies[client.id]?.hasExecuted(name.timestamp) == true
      }
      return "\(client.id) has sent \(name) \(pluralised(client.retryCount + 1, "time")) and has "
        + (client.replies.isEmpty
          ? "no reply" : "heard only from \(client.replies.map(\.replica).allNames)")
        + (executors.isEmpty
          ? ", as no correct replica has executed it"
          : ", although \(executors.allNames) executed it")
    }
  }
}
