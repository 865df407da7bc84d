import PBFT
import Simulation

extension TestCluster {
  /// Gives `replica` a Byzantine fault that affects `recipients`, or all recipients if nil.
  mutating func misbehave(
    _ replica: ReplicaID, _ kind: FaultKind, _ parameter: FaultSpecification.Parameter? = nil,
    to recipients: [ReplicaID]? = nil
  ) throws {
    try perform(
      .misbehave(
        replica,
        FaultSpecification(
          kind, parameter, target: FaultTarget(to: recipients?.map { Principal.replica($0) }))))
  }

  /// Returns the verdicts of `replica` on messages of one kind from `sender`, in order, with
  /// consecutive repeats removed.
  func verdicts(
    _ replica: ReplicaID, on kind: Message.Kind, from sender: ReplicaID, view: Int? = nil
  ) -> [String] {
    var found: [String] = []
    for traceEvent in traceEvents {
      guard
        case .receive(_, let message, .replica(sender), .replica(replica), let result) =
          traceEvent.kind, message.kind == kind,
        view == nil || message.view == view.map({ View($0) })
      else { continue }
      let text = "\(result.verdict.word) \(result.rule.name)"
      if found.last != text { found.append(text) }
    }
    return found
  }

  /// Returns the replicas that `replica` asked for a checkpoint's state, in order.
  func stateTransferSources(of replica: ReplicaID) -> [ReplicaID] {
    traceEvents.compactMap {
      if case .send(_, .fetch(let fetch), .replica(replica), .replica(let to), _) = $0.kind,
        case .state = fetch.item
      {
        to
      } else {
        nil
      }
    }
  }

  /// Every accepted result of every client.
  var allAnswers: [String] {
    traceEvents.compactMap {
      if case .observed(.client(let client), .accepted(let timestamp, let result, _)) = $0.kind {
        "\(client)/\(timestamp.number) \(result)"
      } else {
        nil
      }
    }
  }

  /// When each request was accepted by its client, in milliseconds.
  var acceptTimes: [Int] {
    traceEvents.compactMap {
      if case .observed(_, .accepted) = $0.kind { $0.time.microseconds / 1_000 } else { nil }
    }
  }
}
