internal import Language
internal import PBFT
internal import Simulation

/// Replays a session in several passes, and stops at the first that reaches the end.
///
/// 1. Exactly as written.
/// 2. With the rules of each earlier release that may have written it. Only the hashes tell them apart.
/// 3. Tolerating differences, if a changed engine can explain them.
struct SessionLoader: Sendable {
  /// A replay pass that failed, with its verification results up to the failure.
  private struct FailedPass {
    let plan: SessionReplay.Plan
    let verifier: ReplayVerifier
    let problem: SessionProblem
    let failure: SessionReplay.Failure

    /// Whether every command applied and the step count was right.
    var failedOnHashOnly: Bool { if case .differs = failure { true } else { false } }
  }

  /// The engine revision of release 0.3.
  private static let thirdReleaseEngine: Int = 2

  let scenario: Scenario
  private let session: Session
  private let isPartial: Bool
  private let node: (any Node.Type)?
  private(set) var replay: SessionReplay
  /// The pass that came closest to the saved run.
  @CopyOnWrite private var best: FailedPass?

  /// Creates a loader; nil if the scenario has no saved session.
  init?(
    _ scenario: Scenario, limit: Int, isPartial: Bool = false, playedBy node: (any Node.Type)? = nil
  ) {
    guard let session = scenario.session else { return nil }
    (self.scenario, self.session, self.isPartial, self.node) = (scenario, session, isPartial, node)
    replay = SessionReplay(scenario, plan: SessionReplay.Plan(), limit: limit, playedBy: node)
  }

  /// Returns the replay plan that best reproduces a scenario's saved session.
  static func plan(for scenario: Scenario, limit: Int) -> SessionReplay.Plan {
    var scenario: Scenario = scenario
    // Use simulated signatures: real ones produce the same events and take most of the time.
    scenario.configuration.scheme = .ideal
    var loader: SessionLoader? = SessionLoader(scenario, limit: limit)
    var steps: Int = .max
    let hasLoaded: Bool = (try? loader?.proceed(for: &steps)) == true
    return (hasLoaded ? loader?.replay.plan : loader?.best?.plan) ?? SessionReplay.Plan()
  }

  var report: ReplayReport { ReplayReport(replay, of: session, isPartial: isPartial) }

  /// Replays at most `steps` steps and subtracts them; returns whether the session is loaded.
  mutating func proceed(for steps: inout Int) throws(SessionProblem) -> Bool {
    while !replay.isFinished {
      guard steps > 0 else { return false }
      do throws(SessionReplay.Failure) {
        try replay.advance(for: &steps)
      } catch {
        let plan: SessionReplay.Plan = try nextPlan(after: error)
        replay = SessionReplay(scenario, plan: plan, limit: replay.history.limit, playedBy: node)
      }
    }
    return true
  }

  private mutating func nextPlan(
    after failure: SessionReplay.Failure
  ) throws(SessionProblem) -> SessionReplay.Plan {
    let problem: SessionProblem = SessionProblem(failure, in: replay, session, isPartial: isPartial)
    if case .refused = failure, replay.history.isFull { throw problem }
    guard replay.plan.toleratesDifferencesAfterLine == .max else { throw problem }
    var pass: FailedPass = FailedPass(
      plan: replay.plan, verifier: replay.verifier, problem: problem, failure: failure)
    if let best, !fitsBetter(earlier: pass, than: best) { pass = best }
    best = pass
    let line: Int = pass.problem.line
    let untried: [Release] =
      replay.plan.release.map { tried in Array(releases.drop { $0 != tried }.dropFirst()) }
      ?? releases
    if let release = untried.first, isChecked(line) || setsBreakpoint(line) {
      return SessionReplay.Plan(release: release)
    }
    guard isChecked(line) else { throw pass.problem }
    guard session.checksum.isIntact || session.lastHeading.engine != engineRevision else {
      throw pass.problem
    }
    return SessionReplay.Plan(
      release: pass.plan.release,
      toleratesDifferencesAfterLine: pass.verifier.lastMatch?.number ?? 0
    )
  }

  /// Returns whether a failed pass with an earlier release's rules fits the file better than the
  /// best failed pass so far.
  private func fitsBetter(earlier old: FailedPass, than current: FailedPass) -> Bool {
    if old.problem.line != current.problem.line { return old.problem.line > current.problem.line }
    // Unlike format 1, format 2 says which engine wrote it.
    if old.plan.release == .third { return session.heading.engine == Self.thirdReleaseEngine }
    if old.plan.release == .second {
      // Only release 0.2 wrote format 1 sessions with spare replicas.
      return scenario.configuration.settings.spare > 0
        || (old.failedOnHashOnly && !current.failedOnHashOnly)
    }
    if old.verifier.sawFirstRelease { return true }
    if old.failedOnHashOnly != current.failedOnHashOnly { return old.failedOnHashOnly }
    // The file does not distinguish the releases. Release 0.1 is the likelier source of a mismatch,
    // since it hashed invariants that were corrected later, so assume it if `reconnect` can matter.
    return restoresLinks
  }

  /// Returns whether a `check` or `state` line covers this line.
  ///
  /// An unchecked line was written by hand, so an engine change cannot explain its error.
  private func isChecked(_ line: Int) -> Bool {
    session.lines.contains { $0.number >= line && $0.entry.checkedStep != nil }
  }

  /// Returns whether the line sets a breakpoint.
  ///
  /// Breakpoints are saved after the last check, and earlier releases accepted some that can never
  /// hold.
  private func setsBreakpoint(_ line: Int) -> Bool {
    session.lines.contains {
      if case .time(.breakAt) = $0.entry { $0.number == line } else { false }
    }
  }

  /// The earlier releases that could have written this session, given its format and settings,
  /// oldest first.
  private var releases: [Release] {
    let settings: Settings = scenario.configuration.settings
    return Release.allCases.filter {
      switch $0 {
      case .first:
        session.heading.version == 1 && settings.existedInFirstRelease
          && !settings.rulesOff.contains(.reconnect)
      case .second: session.heading.version == 1
      case .third:
        // Release 0.3 may also have appended to a journal that began in format 1.
        settings.compatibility == nil
          && (session.heading.engine == Self.thirdReleaseEngine
            || session.heading.version < session.lastHeading.version)
      }
    }
  }

  private var restoresLinks: Bool {
    session.lines.contains {
      if case .command(let command) = $0.entry { command.canRestoreLink } else { false }
    }
  }
}
