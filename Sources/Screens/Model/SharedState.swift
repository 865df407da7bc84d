internal import Explanations
internal import Language
package import PBFT
internal import Scenarios
package import Simulation

/// The parts of the model that every tab and window may read.
package protocol SharedState {
  var history: History { get }
  var world: World { get }
  var playback: Playback { get }
  var preferences: Preferences { get }
  var display: Display { get }
  var cursor: ScreenSelection { get }
  var teachingAids: TeachingAids { get }
  var scenarioLibrary: ScenarioLibrary { get }
  var historyCache: HistoryLookupCache { get }
  var presentation: Presentation { get }
  /// Whether a window is open, which needs room as a tab does.
  var hasWindow: Bool { get }
}

extension SharedState {
  package var tab: Tab { cursor.tab }
  package var replica: ReplicaID { cursor.replica }
  package var keys: KeyMap { preferences.keys }
  package var cluster: Cluster { world.cluster }
  var lesson: Lesson? { teachingAids.lesson }
  var isRunning: Bool { playback.direction != nil }
  /// The number of replicas, including any that are not members of the current configuration.
  var totalReplicaCount: Int { world.settings.machineCount }

  /// Whether the open scenario compares several protocols side by side.
  var comparesProtocols: Bool { lesson?.scenario.otherProtocols.isEmpty == false }

  /// The user's command that the next step would replay, after the user has gone back in the
  /// history.
  ///
  /// The value is nil for a command from a lesson's script, and while a screen recording is being
  /// exported.
  var upcomingCommand: Command? {
    guard let command = history.upcomingCommand, !display.isForRecording, presentation.answer == nil
    else { return nil }
    return isBeforeLessonStop ? nil : command
  }

  /// Whether the open file is only a list of commands, without stops or text.
  var hasPlainFile: Bool {
    guard let lesson else { return false }
    return !lesson.isTaught
  }

  /// Whether the steps that come next are a lesson's own.
  var isBeforeLessonStop: Bool {
    lesson?.reachedStops.contains { $0.step > history.step && $0.isOnCurrentBranch(of: history) }
      == true
  }

  /// Whether the user is attempting a graded exercise.
  ///
  /// An exercise counts the user's commands. The keyboard shortcut for equivocation, which can
  /// otherwise issue several commands, then issues just one.
  var isInGradedExercise: Bool { lesson?.assignmentProgress?.attempt.assignment.isGraded == true }

  /// Whether the user is working on an unsolved exercise in the full-screen interface.
  ///
  /// If so, the space bar starts and pauses playback instead of advancing the lesson.
  var isSolvingExercise: Bool { !display.isPlainMode && hasUnsolvedExercise }

  /// Whether an exercise is open that the user has not solved in this session.
  var hasUnsolvedExercise: Bool {
    lesson?.assignmentProgress.map { $0.attempt.assignment.isGraded && !$0.attempt.isSolved }
      == true
  }

  /// Whether the open lesson or exercise is showing a graded task that the user has solved.
  var hasSolvedTask: Bool {
    lesson?.assignmentProgress.map { $0.attempt.assignment.isGraded && $0.attempt.isSolved } == true
  }

  /// The question that `O` answers and `U` takes back; a lesson's next stop ends it.
  var currentQuestion: AskedQuestion? {
    history.currentQuestion.flatMap { $0.opensSession || $0.start >= stepOfLatestStop ? $0 : nil }
  }

  /// The quiz or lesson question on the screen, if there is one.
  package var activeQuiz: ActiveQuiz? {
    if let quizSession = teachingAids.quizSession { return quizSession.activeQuiz }
    guard let lesson, let lessonStopIndex = latestStopIndex else { return nil }
    return lesson.activeQuiz(at: lessonStopIndex)
  }

  /// What the lesson shows at the current step.
  ///
  /// Its highlights last only while the step is a stop's.
  var currentLessonDisplay: LessonDisplaySettings {
    if let settings = teachingAids.exportedLessonDisplay { return settings }
    guard let lesson else { return LessonDisplaySettings() }
    let stop: Int? = latestStopIndex
    let settings: LessonDisplaySettings = lesson.displaySettingsByStop[stop ?? 0]
    return stop.map { lesson.reachedStops[$0].step } == history.step
      ? settings : settings.withoutHighlights
  }

  /// An event formatter that does not round times.
  var exactTimeFormatter: EventFormatter { EventFormatter(world) }
}
