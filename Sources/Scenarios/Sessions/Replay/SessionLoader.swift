internal import Language
internal import PBFT
internal import Simulation

/// Loads a saved session by replaying its commands and checking the state hashes saved with them.
///
/// The loader tries these approaches in order, until one succeeds:
///
/// 1. Replay the session with the current simulator.
/// 2. Emulate each earlier release that may have written the file, since the file does not always
///    say which one did.
/// 3. Accept differences from the saved run, if later changes to the simulator can explain them.
struct SessionLoader: Sendable {
  /// A replay that failed, with its verification results up to the failure.
  private struct FailedPass {
    let plan: SessionReplay.Plan
    let verifier: ReplayVerifier
    let problem: SessionProblem
    let failure: SessionReplay.Failure

    /// Whether the only failure was a hash mismatch: every command was accepted and the step count
    /// was right.
    var failedOnHashOnly: Bool { if case .hashMismatch = failure { true } else { false } }
  }

  /// The value that `engineRevision`, the simulator's version number, had in release 0.3.
  private static let thirdReleaseEngineRevision: Int = 2

  let scenario: Scenario
  private let session: Session
  /// Whether only part of the file was read, so that its final checksum may be missing.
  private let isPartial: Bool
  private let nodeType: (any Node.Type)?
  private(set) var replay: SessionReplay
  /// The failed replay attempt that came closest to reproducing the saved run.
  @CopyOnWrite private var bestFailedPass: FailedPass?

  /// Creates a loader; nil if the scenario has no saved session.
  init?(
    _ scenario: Scenario, limit: Int, isPartial: Bool = false,
    playedBy nodeType: (any Node.Type)? = nil
  ) {
    guard let session = scenario.session else { return nil }
    (self.scenario, self.session, self.isPartial, self.nodeType) = (
      scenario, session, isPartial, nodeType
    )
    replay = SessionReplay(scenario, plan: SessionReplay.Plan(), limit: limit, playedBy: nodeType)
  }

  /// Returns the replay plan that best reproduces a scenario's saved session.
  static func plan(for scenario: Scenario, limit: Int) -> SessionReplay.Plan {
    var scenario: Scenario = scenario
    // Use simulated signatures, which produce the same events as real ones and are much faster.
    scenario.configuration.scheme = .ideal
    var loader: SessionLoader? = SessionLoader(scenario, limit: limit)
    var remainingSteps: Int = .max
    let hasLoaded: Bool = (try? loader?.proceed(for: &remainingSteps)) == true
    return (hasLoaded ? loader?.replay.plan : loader?.bestFailedPass?.plan) ?? SessionReplay.Plan()
  }

  var report: ReplayReport { ReplayReport(replay, of: session, isPartial: isPartial) }

  /// Continues the replay for at most `remainingSteps` steps, and deducts the steps used.
  ///
  /// Returns whether the whole session has been loaded.
  mutating func proceed(for remainingSteps: inout Int) throws(SessionProblem) -> Bool {
    while !replay.isFinished {
      guard remainingSteps > 0 else { return false }
      do throws(SessionReplay.Failure) {
        try replay.advance(for: &remainingSteps)
      } catch {
        let plan: SessionReplay.Plan = try nextPlan(after: error)
        replay = SessionReplay(
          scenario, plan: plan, limit: replay.history.limit, playedBy: nodeType)
      }
    }
    return true
  }

  private mutating func nextPlan(
    after failure: SessionReplay.Failure
  ) throws(SessionProblem) -> SessionReplay.Plan {
    let problem: SessionProblem = SessionProblem(failure, in: replay, session, isPartial: isPartial)
    if case .commandRejected = failure, replay.history.isFull { throw problem }
    guard replay.plan.toleratesDifferencesAfterLine == .max else { throw problem }
    var pass: FailedPass = FailedPass(
      plan: replay.plan, verifier: replay.verifier, problem: problem, failure: failure)
    if let bestFailedPass, !fitsBetter(earlier: pass, than: bestFailedPass) {
      pass = bestFailedPass
    }
    bestFailedPass = pass
    let line: Int = pass.problem.line
    let untriedReleases: [Release] =
      replay.plan.release.map { triedRelease in
        Array(candidateReleases.drop { $0 != triedRelease }.dropFirst())
      }
      ?? candidateReleases
    if let release = untriedReleases.first, isCoveredBySavedHash(line) || setsBreakpoint(line) {
      return SessionReplay.Plan(release: release)
    }
    guard isCoveredBySavedHash(line) else { throw pass.problem }
    guard session.checksum.isIntact || session.lastHeading.recordedEngineRevision != engineRevision
    else {
      throw pass.problem
    }
    return SessionReplay.Plan(
      release: pass.plan.release,
      toleratesDifferencesAfterLine: pass.verifier.lastMatchingLine?.number ?? 0
    )
  }

  /// Returns whether `legacyReplay`, which emulated an earlier release, reproduces the saved run
  /// better than `bestReplay`.
  private func fitsBetter(earlier legacyPass: FailedPass, than bestPass: FailedPass) -> Bool {
    if legacyPass.problem.line != bestPass.problem.line {
      return legacyPass.problem.line > bestPass.problem.line
    }
    // A file from release 0.3 can be recognised by the simulator version in its header.
    if legacyPass.plan.release == .third {
      return session.heading.recordedEngineRevision == Self.thirdReleaseEngineRevision
    }
    if legacyPass.plan.release == .second {
      // Releases 0.1 and 0.2 share a file format, but a session with standby replicas (`spare`)
      // cannot come from 0.1.
      return scenario.configuration.settings.spare > 0
        || (legacyPass.failedOnHashOnly && !bestPass.failedOnHashOnly)
    }
    if legacyPass.verifier.sawFirstReleaseHash { return true }
    // A hash mismatch alone is expected from release 0.1, whose hashes covered invariants that were
    // corrected later.
    if legacyPass.failedOnHashOnly != bestPass.failedOnHashOnly {
      return legacyPass.failedOnHashOnly
    }
    // Both replays fit equally well. Choose release 0.1 if the session restores a network link,
    // because that release restored links differently.
    return restoresLinks
  }

  /// Returns whether the session file has a state hash (a `check` or `state` line) at or after this
  /// line.
  ///
  /// A command after the last hash is assumed to have been added by hand. An error in it is
  /// therefore not attributed to a change in the simulator.
  private func isCoveredBySavedHash(_ line: Int) -> Bool {
    session.lines.contains { $0.number >= line && $0.entry.checkedStep != nil }
  }

  /// Returns whether the line sets a breakpoint.
  ///
  /// Earlier releases accepted breakpoint conditions that can never be true. An invalid breakpoint
  /// may therefore come from such a release, even though no state hash follows it in the file.
  private func setsBreakpoint(_ line: Int) -> Bool {
    session.lines.contains {
      if case .time(.breakAt) = $0.entry { $0.number == line } else { false }
    }
  }

  /// The earlier releases that could have written this session, given its format and settings,
  /// oldest first.
  private var candidateReleases: [Release] {
    let settings: Settings = scenario.configuration.settings
    return Release.allCases.filter {
      switch $0 {
      case .first:
        session.heading.formatVersion == 1 && settings.existedInFirstRelease
          && !settings.rulesOff.contains(.reconnect)
      case .second: session.heading.formatVersion == 1
      case .third:
        // Release 0.3 either created the file, or continued an autosave file that begins in an
        // older format.
        settings.compatibility == nil
          && (session.heading.recordedEngineRevision == Self.thirdReleaseEngineRevision
            || session.heading.formatVersion < session.lastHeading.formatVersion)
      }
    }
  }

  private var restoresLinks: Bool {
    session.lines.contains {
      if case .command(let command) = $0.entry { command.canRestoreLink } else { false }
    }
  }
}
