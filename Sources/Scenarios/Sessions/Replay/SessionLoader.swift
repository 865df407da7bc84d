internal import Language
internal import PBFT
internal import Simulation

/// Loads a saved session by replaying its commands and checking the hashes saved with them.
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
    let errorToReport: SessionProblem
    let cause: SessionReplay.Failure

    /// Whether the replay stopped at a hash mismatch, rather than at a rejected command or a wrong
    /// step count.
    var failedOnHashOnly: Bool { if case .hashMismatch = cause { true } else { false } }
  }

  let scenario: Scenario
  private let session: Session
  /// Whether only part of the file was read, in which case the checksum at its end may be missing.
  private let isPartialFile: Bool
  private let nodeType: (any Node.Type)?
  @CopyOnWrite private(set) var replay: SessionReplay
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

  /// Returns the replay options, such as the release to emulate, that best reproduce a scenario's
  /// saved session.
  static func plan(for scenario: Scenario, limit: Int) -> SessionReplay.Plan {
    var scenario: Scenario = scenario
    // Use simulated signatures, which produce the same events as real ones and are much faster.
    scenario.configuration.scheme = .ideal
    var loader: SessionLoader? = SessionLoader(scenario, limit: limit)
    var remainingSteps: Int = .max
    let hasLoaded: Bool = (try? loader?.continueLoading(for: &remainingSteps)) == true
    return (hasLoaded ? loader?.replay.plan : loader?.bestFailedReplay?.plan)
      ?? SessionReplay.Plan()
  }

  var report: ReplayReport { ReplayReport(replay, of: session, isPartial: isPartialFile) }

  /// Continues the replay for at most `remainingSteps` steps, and deducts the steps used.
  ///
  /// Returns whether the whole session has been loaded.
  mutating func continueLoading(for remainingSteps: inout Int) throws(SessionProblem) -> Bool {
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
    guard replay.plan.lastStrictlyCheckedLine == .max else { throw problem }
    var failedReplay: FailedReplay = FailedReplay(
      plan: replay.plan, verifier: replay.verifier, errorToReport: problem, cause: failure)
    if let bestFailedReplay, !isCloserToSavedRun(failedReplay, than: bestFailedReplay) {
      failedReplay = bestFailedReplay
    }
    bestFailedReplay = failedReplay
    let line: Int = failedReplay.errorToReport.line
    let untriedReleases: [Release] =
      replay.plan.emulatedRelease.map { triedRelease in
        Array(candidateReleases.drop { $0 != triedRelease }.dropFirst())
      }
      ?? candidateReleases
    if let release = untriedReleases.first, isCoveredBySavedHash(line) || setsBreakpoint(line) {
      return SessionReplay.Plan(emulatedRelease: release)
    }
    guard isCoveredBySavedHash(line) else { throw failedReplay.errorToReport }
    guard session.checksum.isIntact || session.lastHeader.recordedEngineRevision != engineRevision
    else {
      throw failedReplay.errorToReport
    }
    return SessionReplay.Plan(
      emulatedRelease: failedReplay.plan.emulatedRelease,
      lastStrictlyCheckedLine: failedReplay.verifier.lastMatchingLine?.number ?? 0
    )
  }

  /// Returns whether `legacyReplay`, which emulated an earlier release, reproduces the saved run
  /// better than `bestReplay`.
  private func isCloserToSavedRun(_ legacyReplay: FailedReplay, than bestReplay: FailedReplay)
    -> Bool
  {
    if legacyReplay.errorToReport.line != bestReplay.errorToReport.line {
      return legacyReplay.errorToReport.line > bestReplay.errorToReport.line
    }
    // From release 0.3 on, a file can be recognised by the engine revision in its header.
    if let revision = legacyReplay.plan.emulatedRelease?.engineRevision {
      return session.header.recordedEngineRevision == revision
    }
    if legacyReplay.plan.emulatedRelease == .second {
      // Releases 0.1 and 0.2 use the same file format, but 0.1 has no standby replicas (`spare`).
      // Prefer 0.2 if the session uses them.
      return scenario.configuration.settings.spare > 0
        || (legacyReplay.failedOnHashOnly && !bestReplay.failedOnHashOnly)
    }
    if legacyReplay.verifier.sawLegacyStateHash { return true }
    // Prefer the replay in which only a hash differs. Release 0.1 checks some invariants
    // differently, so its saved hashes can differ even when the replicas behave the same.
    if legacyReplay.failedOnHashOnly != bestReplay.failedOnHashOnly {
      return legacyReplay.failedOnHashOnly
    }
    // Break the tie in favour of release 0.1 if the session has a command that can restore a
    // network link, such as `heal`. These commands behave differently in 0.1.
    return sessionRestoresLinks
  }

  /// Returns whether the session file has a hash at or after this line.
  ///
  /// Lines after the last hash were probably added by hand, so an error in them does not suggest
  /// that the simulator has changed.
  private func isCoveredBySavedHash(_ line: Int) -> Bool {
    session.lines.contains { $0.number >= line && $0.entry.stepToVerify != nil }
  }

  /// Returns whether this line of the session file sets a breakpoint.
  ///
  /// Earlier releases accept a breakpoint whose condition can never be true, but the current
  /// release rejects it. An error on a breakpoint line therefore suggests an old file.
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
      default:
        // A file can have several headers. If the first has format 1 and the last does not,
        // the release may have appended to an older autosave file.
        settings.emulatedRelease == nil && $0.hasEmulatedBehaviour
          && (session.header.recordedEngineRevision == $0.engineRevision
            || session.header.formatVersion == 1 && session.lastHeader.formatVersion > 1)
      }
    }
  }

  private var sessionRestoresLinks: Bool {
    session.lines.contains {
      switch $0.entry {
      case .command(.heal), .command(.lose): true
      default: false
      }
    }
  }
}
