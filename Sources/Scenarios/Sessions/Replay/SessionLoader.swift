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
  private struct FailedReplay {
    let plan: SessionReplay.Plan
    let verifier: ReplayVerifier
    let problem: SessionProblem
    let failure: SessionReplay.Failure

    /// Whether the only failure was a hash mismatch: every command was accepted and the step count
    /// was right.
    var failedOnHashOnly: Bool { if case .hashMismatch = failure { true } else { false } }
  }

  /// The value that `engineRevision`, the simulator's version number, had in release 0.3.
  private static let legacyEngineRevision: Int = 2

  let scenario: Scenario
  private let session: Session
  /// Whether only part of the file was read, so that its final checksum may be missing.
  private let isPartialFile: Bool
  private let nodeType: (any Node.Type)?
  private(set) var replay: SessionReplay
  /// The failed replay attempt that came closest to reproducing the saved run.
  @CopyOnWrite private var bestFailedReplay: FailedReplay?

  /// Creates a loader; nil if the scenario has no saved session.
  init?(
    _ scenario: Scenario, limit: Int, isPartialFile: Bool = false,
    playedBy nodeType: (any Node.Type)? = nil
  ) {
    guard let session = scenario.session else { return nil }
    (self.scenario, self.session, self.isPartialFile, self.nodeType) = (
      scenario, session, isPartialFile, nodeType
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
    return (hasLoaded ? loader?.replay.plan : loader?.bestFailedReplay?.plan)
      ?? SessionReplay.Plan()
  }

  var report: ReplayReport { ReplayReport(replay, of: session, isPartial: isPartialFile) }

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
    let problem: SessionProblem = SessionProblem(
      failure, in: replay, session, isPartial: isPartialFile)
    if case .commandRejected = failure, replay.history.isFull { throw problem }
    guard replay.plan.toleratesDifferencesAfterLine == .max else { throw problem }
    var failedReplay: FailedReplay = FailedReplay(
      plan: replay.plan, verifier: replay.verifier, problem: problem, failure: failure)
    if let bestFailedReplay, !isCloserToSavedRun(failedReplay, than: bestFailedReplay) {
      failedReplay = bestFailedReplay
    }
    bestFailedReplay = failedReplay
    let line: Int = failedReplay.problem.line
    let untriedReleases: [Release] =
      replay.plan.emulatedRelease.map { triedRelease in
        Array(candidateReleases.drop { $0 != triedRelease }.dropFirst())
      }
      ?? candidateReleases
    if let release = untriedReleases.first, isCoveredBySavedHash(line) || setsBreakpoint(line) {
      return SessionReplay.Plan(emulatedRelease: release)
    }
    guard isCoveredBySavedHash(line) else { throw failedReplay.problem }
    guard session.checksum.isIntact || session.lastHeader.recordedEngineRevision != engineRevision
    else {
      throw failedReplay.problem
    }
    return SessionReplay.Plan(
      emulatedRelease: failedReplay.plan.emulatedRelease,
      toleratesDifferencesAfterLine: failedReplay.verifier.lastMatchingLine?.number ?? 0
    )
  }

  /// Returns whether `legacyReplay`, which emulated an earlier release, reproduces the saved run
  /// better than `bestReplay`.
  private func isCloserToSavedRun(_ legacyReplay: FailedReplay, than bestReplay: FailedReplay)
    -> Bool
  {
    if legacyReplay.problem.line != bestReplay.problem.line {
      return legacyReplay.problem.line > bestReplay.problem.line
    }
    // A file from release 0.3 can be recognised by the simulator version in its header.
    if legacyReplay.plan.emulatedRelease == .third {
      return session.header.recordedEngineRevision == Self.legacyEngineRevision
    }
    if legacyReplay.plan.emulatedRelease == .second {
      // Releases 0.1 and 0.2 share a file format, but a session with standby replicas (`spare`)
      // cannot come from 0.1.
      return scenario.configuration.settings.spare > 0
        || (legacyReplay.failedOnHashOnly && !bestReplay.failedOnHashOnly)
    }
    if legacyReplay.verifier.sawLegacyStateHash { return true }
    // A hash mismatch alone is expected from release 0.1, whose hashes covered invariants that were
    // corrected later.
    if legacyReplay.failedOnHashOnly != bestReplay.failedOnHashOnly {
      return legacyReplay.failedOnHashOnly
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
    session.lines.contains { $0.number >= line && $0.entry.stepToVerify != nil }
  }

  /// Returns whether the line sets a breakpoint.
  ///
  /// Earlier releases accepted breakpoint conditions that can never be true. An invalid breakpoint
  /// may therefore come from such a release, even though no state hash follows it in the file.
  private func setsBreakpoint(_ line: Int) -> Bool {
    session.lines.contains {
      if case .historyCommand(.breakAt) = $0.entry { $0.number == line } else { false }
    }
  }

  /// The earlier releases that could have written this session, given its format and settings,
  /// oldest first.
  private var candidateReleases: [Release] {
    let settings: Settings = scenario.configuration.settings
    return Release.allCases.filter {
      switch $0 {
      case .first:
        session.header.formatVersion == 1 && settings.isSupportedByFirstRelease
          && !settings.rulesOff.contains(.reconnect)
      case .second: session.header.formatVersion == 1
      case .third:
        // Release 0.3 either created the file, or continued an autosave file that begins in an
        // older format.
        settings.emulatedRelease == nil
          && (session.header.recordedEngineRevision == Self.legacyEngineRevision
            || session.header.formatVersion < session.lastHeader.formatVersion)
      }
    }
  }

  private var restoresLinks: Bool {
    session.lines.contains {
      if case .command(let command) = $0.entry { command.canRestoreLink } else { false }
    }
  }
}
