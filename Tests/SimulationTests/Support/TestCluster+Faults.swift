import PBFT
import Simulation

extension TestCluster {
  /// Gives `replica` a Byzantine fault that affects `recipients`, or all recipients if nil.
  mutating func makeByzantine(
    _ replica: ReplicaID, _ kind: FaultKind, _ parameter: FaultSpecification.Parameter? = nil,
    to recipients: [ReplicaID]? = nil
  ) throws {
    try perform(
      .misbehave(
        replica,
        FaultSpecification(
          kind, parameter, target: FaultTarget(to: recipients?.map { Principal.replica($0) }))))
  }

  /// Returns how `replica` handled the messages of one kind from `sender`, each as a verdict and a
  /// rule name such as `refused digest-matches`.
  ///
  /// The entries are in order of arrival, with consecutive repeats removed. If `view` is given,
  /// messages of other views are ignored.
  func verdicts(
    _ replica: ReplicaID, on kind: Message.Kind, from sender: ReplicaID, view: Int? = nil
  ) -> [String] {
    var verdictTexts: [String] = []
    for traceEvent in traceEvents {
      guard
        case .receive(_, let message, .replica(sender), .replica(replica), let result) =
          traceEvent.kind, message.kind == kind,
        view == nil || message.view == view.map({ View($0) })
      else { continue }
      let text = "\(result.verdict.keyword) \(result.rule.name)"
      if verdictTexts.last != text { verdictTexts.append(text) }
    }
    return verdictTexts
  }

  /// Returns the replicas that `replica` asked for a checkpoint's state, in order.
  func stateTransferSources(of replica: ReplicaID) -> [ReplicaID] {
    traceEvents.compactMap {
      if case .send(_, .fetch(let fetch), .replica(replica), .replica(let source), _) = $0.kind,
        case .state = fetch.item
      {
        source
      } else {
        nil
      }
    }
  }

  /// The results that the clients have accepted, each prefixed with the name of its request, as in
  /// `alice/1 a`.
  var allAcceptedResults: [String] {
    traceEvents.compactMap {
      if case .observed(.client(let client), .accepted(let timestamp, let result, _)) = $0.kind {
        "\(client)/\(timestamp.number) \(result)"
      } else {
        nil
      }
    }
  }

  /// The times at which clients accepted results, in milliseconds.
  var resultAcceptanceTimes: [Int] {
    traceEvents.compactMap {
      if case .observed(_, .accepted) = $0.kind { $0.time.microseconds / 1_000 } else { nil }
    }
  }
}
