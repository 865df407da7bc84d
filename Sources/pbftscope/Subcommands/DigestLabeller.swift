internal import Explanations
internal import PBFT
internal import Simulation

/// Assigns letters to digests while a run is printed line by line, in the same way as `World`.
struct DigestLabeller {
  private(set) var formatter: EventFormatter

  init(_ configuration: Configuration) {
    formatter = EventFormatter(cluster: configuration.settings.cluster)
  }

  mutating func note(_ traceEvent: TraceEvent) {
    if case .observed(.replica, .epoch(let members)) = traceEvent.kind { formatter.follow(members) }
    guard case .send(_, .prePrepare(let prePrepare, _), _, _, _) = traceEvent.kind,
      prePrepare.digest != Batch.null.digest
    else { return }
    formatter.digests.insert(prePrepare.digest)
  }
}
