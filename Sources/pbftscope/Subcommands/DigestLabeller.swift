internal import Explanations
internal import PBFT
internal import Simulation

/// Assigns the labels A, B, … to request digests for printing, in the same order as the simulation
/// does.
struct DigestLabeller {
  private(set) var formatter: EventFormatter

  /// Creates a labeller; `requestLabels` lists the digests that already have a label.
  init(_ configuration: Configuration, requestLabels: DigestList = []) {
    formatter = EventFormatter(
      labelledDigests: requestLabels, cluster: configuration.settings.cluster)
  }

  /// Labels each digest that is proposed in these events; the null request gets no label.
  ///
  /// Call this before printing any of the events, because an event can mention a digest before its
  /// proposal is sent.
  mutating func assignLabels(in traceEvents: some Sequence<TraceEvent>) {
    for traceEvent in traceEvents {
      switch traceEvent.kind.unwrappingTwin {
      case .send(_, let message, _, _, _), .alter(_, let message, _, _, _):
        assignLabel(to: message)
      default: break
      }
    }
  }

  private mutating func assignLabel(to message: Message) {
    switch message {
    case .prePrepare, .benign:
      guard let digest = message.digest, digest != Batch.null.digest else { return }
      formatter.labelledDigests.insert(digest)
    default: break
    }
  }

  mutating func trackMembership(in world: World) {
    formatter.updateClusterSize(from: world.members)
  }

  /// Updates the formatter if the event changes the cluster's membership.
  mutating func trackMembership(_ traceEvent: TraceEvent) {
    if case .observed(.replica, .epoch(let members)) = traceEvent.kind {
      formatter.updateClusterSize(from: members)
    }
  }
}
