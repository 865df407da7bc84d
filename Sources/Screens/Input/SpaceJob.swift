/// What Space does now.
///
/// The key, the footer and a click on the header all take it from `Model.spaceJob`.
enum SpaceJob: Equatable, Sendable {
  case move(StopMove)
  /// Replaces an exercise's task with its goals and the controls.
  case beginExercise
  case run, pause
  /// Sends a request, because the cluster is idle, and runs.
  case requestAndRun

  func footerLabel(in scene: Scene) -> String {
    switch self {
    case .beginExercise: "start"
    case .run: "run"
    case .pause: "pause"
    case .requestAndRun: "send"
    case .move(.page): "more"
    case .move(.startOfAnswer): "play"
    case .move(.inLesson): scene.hasPlainFile ? "play" : scene.showsTitle ? "begin" : "next"
    case .move(.stopOfAnswer), .move(.otherPart), .move(.nextExercise): "next"
    case .move(.beforeAnswer), .move(.afterAnswer), .move(.afterLecture): "end"
    }
  }
}
