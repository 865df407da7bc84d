internal import AttackExplanations
internal import Evidence
internal import Language
internal import PBFT
internal import Search
internal import Simulation

/// Runs a `search`, `needed` or `retract` command in small increments.
///
/// `search` looks for an attack. `needed` finds which faults were necessary for an outcome.
/// `retract` replays the run without an earlier command. The runner uses a copy of the history, so
/// interrupting it changes nothing.
struct SearchCommandRunner: Sendable {
  /// The current stage of the work.
  ///
  /// The enum is indirect because its payloads are large, and storing them inline would enlarge
  /// every copy of `Model`.
  indirect enum Stage: Sendable {
    case searching(AttackSearch)
    case analysingMiss(MissAnalysis)
    case recordingAttack(AttackRecorder)
    case minimisingFaults(NeededFaultsSearch)
    case replayingWithoutCommand(ReplayWithoutFault)
    case buildingBranch(BranchBuilder, Report)
  }

  /// The result that is shown when the command finishes.
  struct Report: Sendable {
    let summary: String
    var lines: [String] = []
    /// Whether `lines` describe an attack that the search found.
    var describesAttack: Bool = false
    var offer: SearchResultWindow.Offer?
    var overlap: QuorumOverlap?
    var retraction: Retraction?
  }

  /// What `retract` has left out of its new branch.
  struct Retraction: Sendable {
    let omittedCommands: [Command]
    /// The later commands that no longer apply.
    let skippedCommands: [Command]
    /// The step just before the first omitted command.
    let forkStep: Int
  }

  typealias Ending = (report: Report, history: History?)

  let command: SearchCommand
  private var stage: Stage
  /// The clock's latest reading, used to accumulate `elapsed`.
  private var lastClockReading: Duration?
  private var elapsed: Duration = .seconds(0)

  /// How many simulation steps one call of `runNextChunk` may replay, and how many it may record in
  /// a new history branch.
  ///
  /// These limits keep each call to a few milliseconds.
  private static let (replayStepsPerCall, recordedStepsPerCall): (Int, Int) = (1_000, 16)

  init(_ command: SearchCommand, startingWith stage: Stage) {
    self.command = command
    self.stage = stage
  }

  /// Creates a runner that adds the nearest miss of an earlier search to the history.
  init(recording miss: Attack, in history: History) {
    command = .search(miss.goal, [:])
    stage = .recordingAttack(
      AttackRecorder(
        miss, named: "nearest-miss", summary: "the nearest miss reaches `\(miss.goal.text)`",
        in: history))
  }

  /// Does a small part of the work, and returns nil if more remains.
  ///
  /// The last call returns the report. If the command added a branch, that call also returns the
  /// updated history.
  mutating func runNextChunk(in history: History, at time: Duration) throws(CommandError)
    -> Ending?
  {
    let deltaMicroseconds: Int = time.microseconds - (lastClockReading ?? time).microseconds
    (lastClockReading, elapsed) = (
      time, Duration(microseconds: elapsed.microseconds + max(deltaMicroseconds, 0))
    )
    switch stage {
    case .searching(var search): advance(&search, in: history)
    case .analysingMiss(var analysis): return advance(&analysis)
    case .recordingAttack(var recorder): return try advance(&recorder)
    case .minimisingFaults(var faultSearch): return try advance(&faultSearch, in: history)
    case .replayingWithoutCommand(var replay): advance(&replay, in: history)
    case .buildingBranch(var builder, let report): return try advance(&builder, for: report)
    }
    return nil
  }

  private mutating func advance(_ search: inout AttackSearch, in history: History) {
    if let seconds = search.limits.maxSeconds, elapsed >= .seconds(seconds) {
      search.stopTryingPlans()
    }
    search.advanceSearch()
    if let attack = search.attack {
      stage = .recordingAttack(
        AttackRecorder(attack, named: "attack", summary: search.summary, in: history))
    } else {
      stage = search.isOver ? .analysingMiss(MissAnalysis(of: search)) : .searching(search)
    }
  }

  private mutating func advance(_ analysis: inout MissAnalysis) -> Ending? {
    analysis.advance()
    stage = .analysingMiss(analysis)
    guard analysis.isFinished else { return nil }
    return (
      Report(
        summary: analysis.search.summary, lines: analysis.lines,
        offer: analysis.nearestMiss.map { .nearestMiss($0) }), nil
    )
  }

  private mutating func advance(_ recorder: inout AttackRecorder) throws(CommandError) -> Ending? {
    do throws(CommandError) {
      if let (report, history) = try recorder.record(maxSteps: Self.recordedStepsPerCall) {
        return (report, history)
      }
    } catch { throw Self.branchError(error, after: recorder.summary) }
    stage = .recordingAttack(recorder)
    return nil
  }

  private mutating func advance(_ faultSearch: inout NeededFaultsSearch, in history: History)
    throws(CommandError) -> Ending?
  {
    try faultSearch.advance(bySteps: Self.replayStepsPerCall)
    stage = .minimisingFaults(faultSearch)
    guard faultSearch.isFinished else { return nil }
    let report: Report = Report(summary: faultSearch.summary, lines: faultSearch.faultListLines)
    guard faultSearch.faults.contains(where: { !$0.isNeeded }) else { return (report, nil) }
    stage = .buildingBranch(
      BranchBuilder(faultSearch.bestReplayCommands, named: .chosen("needed"), from: 0, of: history),
      report)
    return nil
  }

  private mutating func advance(_ replay: inout ReplayWithoutFault, in history: History) {
    let isOver: Bool = replay.continueReplay(for: Self.replayStepsPerCall)
    stage = .replayingWithoutCommand(replay)
    guard isOver else { return }
    let retraction = Retraction(
      omittedCommands: replay.omittedCommands, skippedCommands: replay.skippedCommands,
      forkStep: replay.forkStep)
    stage = .buildingBranch(
      replay.branchBuilder(for: history),
      Report(summary: "replayed the run without the command", retraction: retraction))
  }

  private mutating func advance(_ builder: inout BranchBuilder, for report: Report)
    throws(CommandError) -> Ending?
  {
    do throws(CommandError) {
      if try builder.build(maxSteps: Self.recordedStepsPerCall) {
        return (report, builder.history)
      }
    } catch {
      throw Self.branchError(error, after: report.summary)
    }
    stage = .buildingBranch(builder, report)
    return nil
  }

  private static func branchError(_ error: CommandError, after summary: String) -> CommandError {
    CommandError("\(summary), but the branch does not fit: \(error.reason)", help: error.help)
  }

  /// The progress message, such as `searching: 12,400 plans tried, 3 of 10 s`.
  var progressText: String {
    switch stage {
    case .searching(let search) where search.isMinimising:
      "found an attack after \(search.planCount.withThousandsSeparators) plans; shortening it"
    case .searching(let search):
      "searching: \(search.planCount.withThousandsSeparators)\(search.limits.maxPlans.map { " of \($0.withThousandsSeparators)" } ?? "") "
        + "plans tried, \(elapsed.microseconds / 1_000_000)\(search.limits.maxSeconds.map { " of \($0)" } ?? "") s"
    case .analysingMiss: "found no attack; looking for the nearest miss"
    case .recordingAttack(let recorder):
      "recording the branch: step \(recorder.step.withThousandsSeparators)"
    case .minimisingFaults(let faultSearch):
      "replaying the branch with fewer faults: \(pluralised(faultSearch.replayCount, "replay")) so far"
    case .replayingWithoutCommand: "replaying the branch without the command"
    case .buildingBranch(let builder, _):
      "recording the branch: step \(builder.history.step.withThousandsSeparators)"
    }
  }
}
