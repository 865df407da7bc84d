internal import Explanations
internal import PBFT
internal import Simulation

/// Gives digests their letters while a run is printed line by line, as the world itself does.
struct Letterer {
  private(set) var speaker: Speaker

  init(_ configuration: Configuration) {
    speaker = Speaker(cluster: configuration.settings.cluster)
  }

  mutating func note(_ happening: Happening) {
    if case .observed(.replica, .epoch(let members)) = happening.kind { speaker.follow(members) }
    guard case .send(_, .prePrepare(let prePrepare, _), _, _, _) = happening.kind,
      prePrepare.digest != Batch.null.digest
    else { return }
    speaker.digests.insert(prePrepare.digest)
  }
}
