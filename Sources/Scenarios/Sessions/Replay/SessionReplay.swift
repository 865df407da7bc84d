internal import Language
internal import PBFT
internal import Simulation

/// Replays a saved session line by line, to rebuild its history and check that the results match
/// the original run.
struct SessionReplay: Sendable {
  /// The options for one attempt to replay a session, chosen by ``SessionLoader``.
  struct Plan: Sendable {
    /// The earlier release of pbftscope whose behaviour the replay reproduces, or nil for the
    /// current behaviour.
    var emulatedRelease: Release?
    /// The replay must match the saved run up to and including this line of the session file.
    ///
    /// On later lines, the replay tolerates hash mismatches and tries to skip rejected commands.
    var lastStrictlyCheckedLine: Int = .max

    func apply(to settings: inout Settings) {
      guard let emulatedRelease else { return }
      settings.emulatedRelease = emulatedRelease
      if emulatedRelease == .first { settings.rulesOff.insert(.reconnect) }
    }
  }

  /// Why a line could not be replayed.
  enum Failure: Error {
    case commandRejected(CommandError)
    /// The session file expects the simulation to be at step `saved`, but the replay has reached a
    /// different step.
    case wrongStep(saved: Int)
    case hashMismatch(ReplayReport.Difference)
    /// The session file refers to a lesson stop (a point where the lesson waits) that does not
    /// exist.
    case unknownLessonStop(Int)
  }

  let plan: Plan
  private let lines: [Session.Line]
  let lessonStopCount: Int
  private(set) var history: History
  private(set) var verifier: ReplayVerifier = ReplayVerifier()
  /// Adapts the remaining commands and step numbers once the replay differs from the saved run.
  private(set) var replayAdapter: ReplayAdapter = ReplayAdapter()
  /// The number of session lines whose replay has begun.
  private(set) var startedLineCount: Int = 0
  private var recordedLessonStops: [SessionWriter.LessonStop] = []
  /// The command being replayed, or nil if none is in progress.
  private var runningCommand: ResumableOperation?
  /// Nil from the first line in format 7 on.
  private var noteMigration: NoteMigration?

  /// Hashing the simulation's state takes about as long as running this many steps.
  private static let stateHashCostInSteps: Int = 100

  init(_ scenario: Scenario, plan: Plan, limit: Int, playedBy node: (any Node.Type)? = nil) {
    var configuration: Configuration = scenario.configuration
    plan.apply(to: &configuration.settings)
    self.plan = plan
    lines = scenario.session?.lines ?? []
    lessonStopCount = scenario.lessonStopCount
    history = History(configuration, limit: limit, playedBy: node)
    if let header = scenario.session?.header, header.formatVersion < 7 {
      noteMigration = NoteMigration(for: scenario)
    }
  }

  var isFinished: Bool { startedLineCount == lines.count && runningCommand == nil }

  /// The line of the session file that is being replayed.
  ///
  /// Call `advance(for:)` at least once before reading it.
  var currentLine: Session.Line { lines[startedLineCount - 1] }

  /// The lesson stops (points where the lesson waits) that the user has reached.
  ///
  /// Stops on deleted history branches are omitted.
  var reachedLessonStops: [ReachedLessonStop] {
    recordedLessonStops.compactMap { stop in
      history.branches.firstIndex { $0.id == stop.cursor.branchID }.map {
        ReachedLessonStop(stop.number, Moment(branch: $0, step: stop.cursor.step))
      }
    }
  }

  private var toleratesDifferences: Bool { currentLine.number > plan.lastStrictlyCheckedLine }

  /// Continues replaying the current session line, or starts the next line.
  ///
  /// `remainingSteps` is a work budget. Running steps, starting a line and hashing the state all
  /// reduce it, possibly below zero.
  mutating func advance(for remainingSteps: inout Int) throws(Failure) {
    defer { if isFinished { finishMigratingNotes() } }
    if runningCommand == nil {
      startedLineCount += 1
      remainingSteps -= 1
      try beginReplayingLine(&remainingSteps)
    }
    do throws(CommandError) {
      guard try runningCommand?.proceed(in: &history, for: &remainingSteps) == true else { return }
      runningCommand = nil
      if toleratesDifferences { try replayAdapter.finish(currentLine, in: &history) }
    } catch {
      runningCommand = nil
      guard toleratesDifferences else { throw .commandRejected(error) }
      do throws(CommandError) {
        try replayAdapter.skipCommand(rejectedWith: error, currentLine, in: &history)
      } catch {
        throw .commandRejected(error)
      }
    }
  }

  private mutating func beginReplayingLine(_ remainingSteps: inout Int) throws(Failure) {
    switch currentLine.entry {
    case .checksum, .screen, .saved, .partList: break
    case .header(let header): if header.formatVersion >= 7 { finishMigratingNotes() }
    case .note(let text, let screen):
      do throws(CommandError) { try history.setNote(text, on: screen) } catch {
        throw .commandRejected(error)
      }
    case .screenOfNote(let tab, let replica, let askedStep):
      noteMigration?.addScreen(tab, replica, askedStep: askedStep, in: &history)
    case .stateHash(let step, _):
      remainingSteps -= Self.stateHashCostInSteps
      try verifyHash(atSavedStep: step)
    case .eventHash(let savedHash): try verifyHash(atSavedStep: savedHash.step)
    case .reachedLessonStop(0): recordedLessonStops = []
    case .reachedLessonStop(let stopNumber):
      guard stopNumber <= lessonStopCount else { throw .unknownLessonStop(stopNumber) }
      recordedLessonStops.append(
        SessionWriter.LessonStop(number: stopNumber, cursor: SessionWriter.currentCursor(history)))
    case .question(let saved):
      let steps: StepMap = replayAdapter.stepMap(of: history.branch, in: history)
      // A question only describes steps, so one whose steps have been edited away is left out.
      if saved.end <= history.end, steps[saved.end] <= history.end {
        history.store(saved.mappingSteps { steps[$0] })
      }
    case .skipped(let command):
      do throws(CommandError) { try history.skip(command) } catch { throw .commandRejected(error) }
    case .command(let savedCommand):
      let command: Command = savedCommand.decodedFromSession(
        clients: history.world.configuration.clientCount)
      runningCommand =
        toleratesDifferences
        ? replayAdapter.start(command, in: &history) : ResumableOperation(again: command)
    case .historyCommand(let command):
      if case .note = command { noteMigration?.prepareForNote(in: &history) }
      runningCommand =
        toleratesDifferences
        ? replayAdapter.start(command, in: history) : ResumableOperation(command)
    }
  }

  private mutating func finishMigratingNotes() {
    let stops: [ReachedLessonStop] = reachedLessonStops
    noteMigration.take()?.assignNotes(to: stops, in: &history)
  }

  private mutating func verifyHash(atSavedStep savedStep: Int) throws(Failure) {
    let savedToReplayedSteps: StepMap = replayAdapter.stepMap(of: history.branch, in: history)
    guard savedStep <= history.step, savedToReplayedSteps[savedStep] == history.step else {
      throw .wrongStep(saved: savedStep)
    }
    if let difference = verifier.compare(currentLine, with: history, savedToReplayedSteps),
      !toleratesDifferences
    {
      throw .hashMismatch(difference)
    }
  }
}
