internal import Evidence
internal import Scenarios
internal import Simulation

/// What Space does now.
///
/// The key, the footer and a click on the header all take it from `Model.spaceJob`.
enum SpaceJob: Sendable {
  case run, pause
  /// Sends a request, because the cluster is idle, and runs.
  case requestAndRun
  /// Plays the commands of a file that has no stops.
  case playFile
  /// Shows the rest of a stop that is too long for the screen.
  case nextPageOfStop
  case nextStopOfLesson
  /// Returns to the question of the open outcome.
  case playAnswer
  case nextStopOfAnswer
  case nextExercise
  /// Goes on to the next part of the list, or back to the lecture after a digression.
  case otherPart
  /// Says that the lecture is over, so that one press too many does not start a run.
  case endOfLecture

  fileprivate var leavesAnswer: Bool {
    switch self {
    case .run, .pause, .requestAndRun, .playFile, .nextStopOfLesson, .nextExercise: true
    case .nextPageOfStop, .playAnswer, .nextStopOfAnswer, .otherPart, .endOfLecture: false
    }
  }

  var footerLabel: String {
    switch self {
    case .run: "run"
    case .pause: "pause"
    case .requestAndRun: "send"
    case .playFile, .playAnswer: "play"
    case .nextPageOfStop: "more"
    case .endOfLecture: "end"
    case .nextStopOfLesson, .nextStopOfAnswer, .nextExercise, .otherPart: "next"
    }
  }
}

extension Model {
  /// Nil if nothing is left to run in a task, which gets no request that the user has not sent.
  var spaceJob: SpaceJob? {
    if narrationOfAnswer != nil, neighbouringPageOfStop(1) != nil { return .nextPageOfStop }
    if !isRunning, offersAnswer { return .playAnswer }
    if !isRunning, teachingAids.answer?.neighbour(1, of: history.step) != nil {
      return .nextStopOfAnswer
    }
    if neighbouringPageOfStop(1) != nil { return .nextPageOfStop }
    if !isRunning, !isAttemptingExercise, placeInOtherPart(1) != nil { return .otherPart }
    if !isRunning, isAtEndOfLecture { return .endOfLecture }
    if hasSolvedTask { return .nextExercise }
    if let lesson, lessonKeepsSpace { return lesson.isTaught ? .nextStopOfLesson : .playFile }
    if isRunning { return .pause }
    guard isIdle else { return .run }
    guard lesson?.taskStopIndex != nil || limitedAssignment != nil else { return .requestAndRun }
    return world.nextEvent == nil ? nil : .run
  }

  /// Plain mode does not run by itself, so there a lesson keeps Space even after its last stop.
  private var lessonKeepsSpace: Bool {
    display.isPlainMode || !isSolvingExercise && !isPastLastStop
  }

  /// Whether nothing of interest will happen unless the user acts.
  var isIdle: Bool {
    guard history.step == history.end, world.loadInterval == nil else { return false }
    return world.nextEvent == nil || world.isAtRest
  }

  mutating func performSpaceJob() -> UpdateEffect {
    guard let job = spaceJob else {
      showError("nothing more will happen until you act")
      return .none
    }
    if job.leavesAnswer {
      leaveAnswer()
    }
    switch job {
    case .run: isRunning = true
    case .pause: isRunning = false
    case .requestAndRun:
      sendAutomaticRequest()
      guard notice?.isError != true else { break }
      notice = nil
      runOrPause()
    case .nextPageOfStop: turnPageOfStop(1)
    case .playFile, .nextStopOfLesson: goToNextStop()
    case .playAnswer, .nextStopOfAnswer: moveThroughAnswer(1)
    case .endOfLecture: announceEndOfLecture()
    case .otherPart: return placeInOtherPart(1).map(UpdateEffect.openPart) ?? .none
    case .nextExercise:
      if let exercise = nextExercise { return .open(exercise.path) }
      showExercises()
    }
    return .none
  }
}
