internal import Language
internal import PBFT
internal import Simulation

/// Replays a session in several passes, and stops at the first that reaches the end.
///
/// 1. Exactly as written.
/// 2. With the rules of each earlier release that may have written it. Only the hashes tell them apart.
/// 3. Tolerating differences, if a changed engine can explain them.
struct SessionLoader: Sendable {
  /// A pass that stopped, and what it had found.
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

  /// Nil for a scenario without a session.
  init?(
    _ scenario: Scenario, limit: Int, isPartial: Bool = false, playedBy node: (any Node.Type)? = nil
  ) {
    guard let session = scenario.session else { return nil }
    (self.scenario, self.session, self.isPartial, self.node) = (scenario, session, isPartial, node)
    replay = SessionReplay(scenario, plan: SessionReplay.Plan(), limit: limit, playedBy: node)
  }

  /// The plan by which a script's session replays best.
  static func plan(for scenario: Scenario, limit: Int) -> SessionReplay.Plan {
    var scenario: Scenario = scenario
    // Real signatures change no event, and take most of the time.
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
    guard replay.plan.toleratesAfter == .max else { throw problem }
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
      toleratesAfter: pass.verifier.lastMatch?.number ?? 0
    )
  }

  /// Whether the rules of an earlier release explain the file better than those tried before, though neither matches it.
  private func fitsBetter(earlier old: FailedPass, than current: FailedPass) -> Bool {
    if old.problem.line != current.problem.line { return old.problem.line > current.problem.line }
    // Unlike format 1, format 2 says which engine wrote it.
    if old.plan.release == .third { return session.heading.engine == Self.thirdReleaseEngine }
    if old.plan.release == .second {
      // Only that release wrote format 1 with spare machines.
      return scenario.configuration.settings.spare > 0
        || (old.failedOnHashOnly && !current.failedOnHashOnly)
    }
    if old.verifier.sawFirstRelease { return true }
    if old.failedOnHashOnly != current.failedOnHashOnly { return old.failedOnHashOnly }
    // Nothing tells the releases apart. 0.1 is likelier, since it hashed invariants that were
    // corrected later; it is assumed where `reconnect` can matter.
    return restoresLinks
  }

  /// Whether a check covers a line; one without was written by hand, and its mistake is the user's.
  private func isChecked(_ line: Int) -> Bool {
    session.lines.contains { $0.number >= line && $0.entry.checkedStep != nil }
  }

  /// Breakpoints are saved after the last check, and earlier releases accepted some that can never hold.
  private func setsBreakpoint(_ line: Int) -> Bool {
    session.lines.contains {
      if case .time(.breakAt) = $0.entry { $0.number == line } else { false }
    }
  }

  /// The releases that had this format and these settings, oldest first.
  private var releases: [Release] {
    let settings: Settings = scenario.configuration.settings
    return Release.allCases.filter {
      switch $0 {
      case .first:
        session.heading.version == 1 && settings.existedInFirstRelease
          && !settings.rulesOff.contains(.reconnect)
      case .second: session.heading.version == 1
      case .third:
        // That release may also have continued a journal of format 1.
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
