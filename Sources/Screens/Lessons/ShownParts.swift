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
  let legend: Bool
  private let allTimers: Bool
  private let pointed: LessonHighlights

  init(_ scene: Scene, atStop stop: Int?) {
    let isFree = !scene.followsScript
    func isReached(_ firstStop: Int?) -> Bool { firstStop ?? .max <= stop ?? -1 }
    pointed = scene.pointedItems
    let outline = isFree ? nil : scene.lessonOutline
    views =
      isFree || isReached(outline?.firstStopWithViews) || scene.world.hasChangedView
      || pointed.includesAtAnyReplica(.view)
    watermarks =
      isFree || isReached(outline?.firstStopWithWatermarks) || scene.world.hasMovedWatermarks
      || pointed.includesAtAnyReplica(.watermarks)
      || scene.logGrid.logs.contains { $0.status == .full }
    roomForWatermarks = watermarks || outline?.firstStopWithWatermarks != nil
    legend = isFree || pointed.includes(.cluster(.legend))
    allTimers = isFree
  }

  func timer(of id: ReplicaID) -> Bool { allTimers || pointed.includes(.timers, of: id) }
}
