internal import Language
internal import PBFT
internal import Simulation

/// One pass over the lines of a session, which rebuilds its history and compares it with the saved run.
struct SessionReplay: Sendable {
  /// The options for one replay pass, chosen by ``SessionLoader``.
  struct Plan: Sendable {
    /// The earlier release whose behaviour to reproduce; nil for the current behaviour.
    var release: Release?
    /// The line of the session file after which a difference from the saved run is reported but
    /// does not stop the replay.
    var toleratesDifferencesAfterLine: Int = .max

    func apply(to settings: inout Settings) {
      guard let release else { return }
      settings.compatibility = release
      if release == .first { settings.rulesOff.insert(.reconnect) }
    }
  }

  /// Why a line could not be replayed.
  enum Failure: Error {
    case commandRejected(CommandError)
    /// The session recorded a hash at step `saved`, but the replay is at a different step.
    case wrongStep(saved: Int)
    case hashMismatch(ReplayReport.Difference)
    /// The session refers to the lesson's pause with this number, but the scenario has no such
    /// pause.
    case missingStop(Int)
  }

  let plan: Plan
  private let lines: [Session.Line]
  let lessonPauseCount: Int
  private(set) var history: History
  private(set) var verifier: ReplayVerifier = ReplayVerifier()
  private(set) var adapter: ReplayAdapter = ReplayAdapter()
  /// The number of session lines whose replay has begun.
  private(set) var startedLineCount: Int = 0
  private var recordedLessonPauses: [SessionWriter.Stop] = []
  /// The current line's command while it is running; nil between lines.
  private var operation: ResumableOperation?

  /// The approximate time needed to hash the simulation's state, measured in simulation steps.
  private static let stateHashCostInSteps: Int = 100

  init(_ scenario: Scenario, plan: Plan, limit: Int, playedBy node: (any Node.Type)? = nil) {
    var configuration: Configuration = scenario.configuration
    plan.apply(to: &configuration.settings)
    self.plan = plan
    lines = scenario.session?.lines ?? []
    lessonPauseCount = scenario.stopCount
    history = History(configuration, limit: limit, playedBy: node)
  }

  var isFinished: Bool { startedLineCount == lines.count && operation == nil }

  /// The most recently started line; valid only once the replay has begun.
  var currentLine: Session.Line { lines[startedLineCount - 1] }

  /// The points at which the lesson paused during the session, except those on deleted branches.
  var reachedStops: [ReachedStop] {
    recordedLessonPauses.compactMap { stop in
      history.branches.firstIndex { $0.id == stop.cursor.branchID }.map {
        ReachedStop(stop.number, Moment(branch: $0, step: stop.cursor.step))
      }
    }
  }

  private var toleratesDifferences: Bool { currentLine.number > plan.toleratesDifferencesAfterLine }

  /// Continues replaying the current session line, or starts the next line.
  ///
  /// The call runs at most `remainingSteps` steps, and subtracts the steps that it used.
  mutating func advance(for remainingSteps: inout Int) throws(Failure) {
    if operation == nil {
      startedLineCount += 1
      remainingSteps -= 1
      try startLine(&remainingSteps)
    }
    do throws(CommandError) {
      guard try operation?.proceed(in: &history, for: &remainingSteps) == true else { return }
      operation = nil
      if toleratesDifferences { try adapter.finish(currentLine, in: &history) }
    } catch {
      operation = nil
      guard toleratesDifferences else { throw .commandRejected(error) }
      do throws(CommandError) { try adapter.recover(from: error, currentLine, in: &history) } catch
      {
        throw .commandRejected(error)
      }
    }
  }

  private mutating func startLine(_ remainingSteps: inout Int) throws(Failure) {
    switch currentLine.entry {
    case .checksum, .heading: break
    case .state(let step, _):
      remainingSteps -= Self.stateHashCostInSteps
      try verify(step)
    case .check(let check): try verify(check.step)
    case .reachedLessonStop(0): recordedLessonPauses = []
    case .reachedLessonStop(let pauseNumber):
      guard pauseNumber <= lessonPauseCount else { throw .missingStop(pauseNumber) }
      recordedLessonPauses.append(
        SessionWriter.Stop(number: pauseNumber, cursor: SessionWriter.currentCursor(history)))
    case .skipped(let command):
      do throws(CommandError) { try history.skip(command) } catch { throw .commandRejected(error) }
    case .command(let savedCommand):
      let command: Command = savedCommand.decodedFromSession(
        clients: history.world.configuration.clientCount)
      operation =
        toleratesDifferences
        ? adapter.start(command, in: &history) : ResumableOperation(again: command)
    case .time(let command):
      operation =
        toleratesDifferences ? adapter.start(command, in: history) : ResumableOperation(command)
    }
  }

  private mutating func verify(_ savedStep: Int) throws(Failure) {
    let stepMap: StepMap = adapter.stepMap(of: history.branch, in: history)
    guard savedStep <= history.step, stepMap[savedStep] == history.step else {
      throw .wrongStep(saved: savedStep)
    }
    if let difference = verifier.compare(currentLine, with: history, stepMap), !toleratesDifferences
    {
      throw .hashMismatch(difference)
    }
  }
}
