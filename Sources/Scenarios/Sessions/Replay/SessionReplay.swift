internal import Language
internal import PBFT
internal import Simulation

/// One pass over the lines of a session, which rebuilds its history and compares it with the saved run.
struct SessionReplay: Sendable {
  /// The options for one replay pass, chosen by ``SessionLoader``.
  struct Plan: Sendable {
    /// The earlier release whose behaviour to reproduce; nil for the current behaviour.
    var release: Release?
    /// The line number after which a difference from the saved run is reported but does not stop
    /// the replay.
    var toleratesDifferencesAfterLine: Int = .max

    func apply(to settings: inout Settings) {
      guard let release else { return }
      settings.compatibility = release
      if release == .first { settings.rulesOff.insert(.reconnect) }
    }
  }

  /// Why a line could not be replayed.
  enum Failure: Error {
    case refused(CommandError)
    /// The session recorded a hash at step `saved`, but the replay is at a different step.
    case wrongStep(saved: Int)
    case differs(ReplayReport.Difference)
    /// The session refers to a pause in the lesson, by number, that the scenario does not have.
    case missingStop(Int)
  }

  let plan: Plan
  private let lines: [Session.Line]
  let stopCount: Int
  private(set) var history: History
  private(set) var verifier: ReplayVerifier = ReplayVerifier()
  private(set) var adapter: ReplayAdapter = ReplayAdapter()
  /// The number of session lines whose replay has begun.
  private(set) var position: Int = 0
  private var stops: [SessionWriter.Stop] = []
  /// The current line's command while it is running; nil between lines.
  private var operation: ResumableOperation?

  /// The approximate time needed to hash the simulation's state, measured in simulation steps.
  private static let costOfStateHash: Int = 100

  init(_ scenario: Scenario, plan: Plan, limit: Int, playedBy node: (any Node.Type)? = nil) {
    var configuration: Configuration = scenario.configuration
    plan.apply(to: &configuration.settings)
    self.plan = plan
    lines = scenario.session?.lines ?? []
    stopCount = scenario.stopCount
    history = History(configuration, limit: limit, playedBy: node)
  }

  var isFinished: Bool { position == lines.count && operation == nil }

  /// The most recently started line; valid only once the replay has begun.
  var line: Session.Line { lines[position - 1] }

  /// The lesson's pauses that the session has reached, omitting those on deleted timeline branches.
  var reachedStops: [ReachedStop] {
    stops.compactMap { stop in
      history.branches.firstIndex { $0.id == stop.cursor.branch }.map {
        ReachedStop(stop.number, Moment(branch: $0, step: stop.cursor.step))
      }
    }
  }

  private var isTolerant: Bool { line.number > plan.toleratesDifferencesAfterLine }

  /// Replays the current line, or starts the next one, for at most `remainingSteps` steps, and
  /// deducts the steps used.
  mutating func advance(for steps: inout Int) throws(Failure) {
    if operation == nil {
      position += 1
      steps -= 1
      try start(&steps)
    }
    do throws(CommandError) {
      guard try operation?.proceed(in: &history, for: &steps) == true else { return }
      operation = nil
      if isTolerant { try adapter.finish(line, in: &history) }
    } catch {
      operation = nil
      guard isTolerant else { throw .refused(error) }
      do throws(CommandError) { try adapter.recover(from: error, line, in: &history) } catch {
        throw .refused(error)
      }
    }
  }

  private mutating func start(_ steps: inout Int) throws(Failure) {
    switch line.entry {
    case .checksum, .heading: break
    case .state(let step, _):
      steps -= Self.costOfStateHash
      try verify(step)
    case .check(let check): try verify(check.step)
    case .reached(0): stops = []
    case .reached(let stop):
      guard stop <= stopCount else { throw .missingStop(stop) }
      stops.append(SessionWriter.Stop(number: stop, cursor: SessionWriter.currentCursor(history)))
    case .skipped(let command):
      do throws(CommandError) { try history.skip(command) } catch { throw .refused(error) }
    case .command(let saved):
      let command: Command = saved.decodedFromSession(
        clients: history.world.configuration.clientCount)
      operation =
        isTolerant ? adapter.start(command, in: &history) : ResumableOperation(again: command)
    case .time(let command):
      operation = isTolerant ? adapter.start(command, in: history) : ResumableOperation(command)
    }
  }

  private mutating func verify(_ saved: Int) throws(Failure) {
    let steps: StepMap = adapter.stepMap(of: history.branch, in: history)
    guard saved <= history.step, steps[saved] == history.step else {
      throw .wrongStep(saved: saved)
    }
    if let difference = verifier.compare(line, with: history, steps), !isTolerant {
      throw .differs(difference)
    }
  }
}
