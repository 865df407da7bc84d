internal import Evidence
internal import Simulation

/// Decides what Space does, and does it.
extension Model {
  /// Nil if nothing is left to run in a task, which gets no request that the user has not sent.
  var spaceJob: SpaceJob? {
    if let move = stopMove(for: .space) { return .move(move) }
    if isRunning { return .pause }
    if isSolvingExercise, isFollowingScript { return .beginExercise }
    guard isIdle else { return .run }
    guard lesson?.taskStopIndex != nil || limitedAssignment != nil else { return .requestAndRun }
    return world.nextEvent == nil ? nil : .run
  }

  /// Whether nothing of interest will happen unless the user acts.
  var isIdle: Bool {
    guard history.step == history.end, world.loadInterval == nil else { return false }
    return world.nextEvent == nil || world.isAtRest
  }

  mutating func performSpaceJob() throws(InputRefusal) -> UpdateEffect {
    switch spaceJob {
    case .move(let stopMove): return try move(stopMove)
    case .beginExercise: presentation.leaveScript()
    case .run, .pause:
      leaveAnswer()
      isRunning.toggle()
    case .requestAndRun:
      leaveAnswer()
      try sendAutomaticRequest()
      notice = nil
      try runOrPause()
    case nil: throw InputRefusal("nothing more will happen until you act")
    }
    return .none
  }
}
