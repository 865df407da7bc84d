internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The parts of the picture that free play always has, and that a stop has only when they matter.
struct ShownParts {
  let views: Bool
  /// The watermarks, with the unused sequence numbers between them.
  let watermarks: Bool
  /// Whether room is kept for the watermarks, because this stop or another one shows them.
  let roomForWatermarks: Bool
  private let isFree: Bool
  private let pointed: LessonHighlights

  init(_ scene: Scene, atStop stop: Int?) {
    let isFree = !scene.followsScript
    self.isFree = isFree
    func isReached(_ firstStop: Int?) -> Bool { firstStop ?? .max <= stop ?? -1 }
    let pointed = scene.pointedItems
    self.pointed = pointed
    let preview = isFree ? nil : scene.lessonPreview
    views =
      isFree || isReached(preview?.firstStopWithViews) || scene.world.hasLeftFirstView
      || pointed.includesAtAnyReplica(.view)
    watermarks =
      isFree || isReached(preview?.firstStopWithWatermarks) || scene.world.hasMovedWatermarks
      || pointed.includesAtAnyReplica(.watermarks)
      || scene.logGrid.logs.contains { $0.status == .full }
    roomForWatermarks = watermarks || preview?.firstStopWithWatermarks != nil
  }

  var legend: Bool { cluster(.legend) }

  func cluster(_ part: HighlightTarget.ClusterPart) -> Bool {
    isFree || pointed.includes(.cluster(part))
  }

  func timer(of id: ReplicaID) -> Bool { isFree || pointed.includes(.timers, of: id) }
}
