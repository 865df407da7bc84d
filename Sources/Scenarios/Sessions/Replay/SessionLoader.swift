internal import Language
internal import PBFT
internal import Simulation

/// Loads a saved session by trying these ways of replaying it, until one succeeds.
///
/// 1. Replay it exactly as written.
/// 2. Emulate each earlier release that may have written it; only the saved hashes reveal which
///    release did.
/// 3. Tolerate differences from the saved run, if a changed engine can explain them.
struct SessionLoader: Sendable {
  /// A replay pass that failed, with its verification results up to the failure.
  private struct FailedPass {
    let plan: SessionReplay.Plan
    let verifier: ReplayVerifier
    let problem: SessionProblem
    let failure: SessionReplay.Failure

    /// Whether the only failure was a hash mismatch: every command was accepted and the step count
    /// was right.
    var failedOnHashOnly: Bool { if case .differs = failure { true } else { false } }
  }

  /// The engine revision of release 0.3.
  private static let thirdReleaseEngine: Int = 2

  let scenario: Scenario
  private let session: Session
  private let isPartial: Bool
  private let node: (any Node.Type)?
  private(set) var replay: SessionReplay
  /// The failed replay attempt that came closest to reproducing the saved run.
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
    // Use simulated signatures, which produce the same events as real ones and are much faster.
    scenario.configuration.scheme = .ideal
    var loader: SessionLoader? = SessionLoader(scenario, limit: limit)
    var steps: Int = .max
    let hasLoaded: Bool = (try? loader?.proceed(for: &steps)) == true
    return (hasLoaded ? loader?.replay.plan : loader?.best?.plan) ?? SessionReplay.Plan()
  }

  var report: ReplayReport { ReplayReport(replay, of: session, isPartial: isPartial) }

  /// Continues the replay for at most `remainingSteps` steps, and deducts the steps used.
  ///
  /// Returns whether the whole session has been loaded.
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

  /// Returns whether `legacyPass`, which emulated an earlier release, reproduces the saved run
  /// better than `bestPass`.
  private func fitsBetter(earlier old: FailedPass, than current: FailedPass) -> Bool {
    if old.problem.line != current.problem.line { return old.problem.line > current.problem.line }
    // Release 0.3 recorded its engine revision in the file, so the heading shows whether that
    // release wrote it.
    if old.plan.release == .third { return session.heading.engine == Self.thirdReleaseEngine }
    if old.plan.release == .second {
      // Of the releases that wrote version 1 of the session format, only 0.2 supported standby
      // replicas (`spare`).
      return scenario.configuration.settings.spare > 0
        || (old.failedOnHashOnly && !current.failedOnHashOnly)
    }
    if old.verifier.sawFirstRelease { return true }
    if old.failedOnHashOnly != current.failedOnHashOnly { return old.failedOnHashOnly }
    // Nothing in the file shows which release wrote it. Release 0.1 is the likelier cause of a
    // mismatch, because its hashes covered invariants that were corrected later. So assume 0.1 if
    // the session restores a link, which that release handled differently.
    return restoresLinks
  }

  /// Returns whether the session has a saved hash (`check` or `state`) at or after this line.
  ///
  /// If it has none, the line was added by hand, so a changed engine cannot explain an error in it.
  private func isChecked(_ line: Int) -> Bool {
    session.lines.contains { $0.number >= line && $0.entry.checkedStep != nil }
  }

  /// Returns whether the line sets a breakpoint.
  ///
  /// Such a line may come from an earlier release even though no hash follows it: breakpoints are
  /// saved after the last hash, and earlier releases accepted conditions that can never be true.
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
        // Release 0.3 may also have appended to an autosave file that an older release started.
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
