internal import Explanations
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
  private indirect enum Stage: Sendable {
    case searching(AttackSearch, SearchLimits)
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
    /// For `retract`, the step at which the new history branch forks: just before the retracted
    /// command.
    var forkStep: Int?
  }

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

  init(_ command: SearchCommand, in history: History) throws(CommandError) {
    self.command = command
    switch command {
    case .search(let goal, let options):
      let limits: SearchLimits = SearchLimits(options)
      stage = .searching(try AttackSearch(for: goal, from: history.world, limits: limits), limits)
    case .findNecessaryFaults(let condition):
      stage = .minimisingFaults(try NeededFaultsSearch(for: condition, in: history))
    case .replayWithoutCommand(let step):
      stage = .replayingWithoutCommand(try ReplayWithoutFault(of: step, in: history))
    }
  }

  /// Does a small part of the work, and returns nil if more remains.
  ///
  /// The last call returns the report. If the command added a branch, that call also returns the
  /// updated history.
  mutating func runNextChunk(in history: History, at time: Duration) throws(CommandError)
    -> (report: Report, history: History?)?
  {
    let deltaMicroseconds: Int = time.microseconds - (lastClockReading ?? time).microseconds
    (lastClockReading, elapsed) = (
      time, Duration(microseconds: elapsed.microseconds + max(deltaMicroseconds, 0))
    )
    switch stage {
    case .searching(var search, let limits):
      if let seconds = limits.maxSeconds, elapsed >= .seconds(seconds) { search.stopTryingPlans() }
      search.advanceSearch()
      stage = .searching(search, limits)
      guard search.isOver else { return nil }
      let summary: String = search.summary(from: history.world, limits: limits)
      guard let attack = search.attack else { return (Report(summary: summary), nil) }
      let explanation: AttackExplanation = AttackExplanation(attack, from: history.world)
      stage = .buildingBranch(
        BranchBuilder(
          attack.commands, notes: explanation.sentences, named: "attack", from: history.step,
          of: history), Report(summary: summary, lines: explanation.lines, describesAttack: true))
    case .minimisingFaults(var faultSearch):
      try faultSearch.advance(bySteps: Self.replayStepsPerCall)
      stage = .minimisingFaults(faultSearch)
      guard faultSearch.isFinished else { return nil }
      let report: Report = Report(summary: faultSearch.summary, lines: faultSearch.faultListLines)
      guard faultSearch.faults.contains(where: { !$0.isNeeded }) else { return (report, nil) }
      stage = .buildingBranch(
        BranchBuilder(faultSearch.bestReplayCommands, named: "needed", from: 0, of: history),
        report)
    case .replayingWithoutCommand(var replay):
      let isOver: Bool = replay.continueReplay(for: Self.replayStepsPerCall)
      stage = .replayingWithoutCommand(replay)
      guard isOver else { return nil }
      let skippedCommandsText: String =
        replay.skippedCommands.isEmpty
        ? "" : "; no longer applicable: \(replay.skippedCommands.summary)"
      stage = .buildingBranch(
        BranchBuilder(
          replay.commands, named: "no-\(replay.omittedCommands[0].branchName)",
          from: replay.forkStep,
          of: history),
        Report(
          summary: "took back `\(replay.omittedCommands.summary)`" + skippedCommandsText,
          forkStep: replay.forkStep))
    case .buildingBranch(var builder, let report):
      do throws(CommandError) {
        if try builder.build(maxSteps: Self.recordedStepsPerCall) {
          return (report, builder.history)
        }
      } catch {
        throw CommandError(
          "\(report.summary), but the branch does not fit: \(error.reason)", help: error.help)
      }
      stage = .buildingBranch(builder, report)
    }
    return nil
  }

  /// The progress message, such as `searching: 12,400 plans tried, 3 of 10 s`.
  var progressText: String {
    switch stage {
    case .searching(let search, _) where search.isMinimising:
      "found an attack after \(search.planCount.withThousandsSeparators) plans; shortening it"
    case .searching(let search, let limits):
      "searching: \(search.planCount.withThousandsSeparators)\(limits.maxPlans.map { " of \($0.withThousandsSeparators)" } ?? "") "
        + "plans tried, \(elapsed.microseconds / 1_000_000)\(limits.maxSeconds.map { " of \($0)" } ?? "") s"
    case .minimisingFaults(let faultSearch):
      "replaying the branch with fewer faults: \(pluralised(faultSearch.replayCount, "replay")) so far"
    case .replayingWithoutCommand(let replay):
      "replaying the branch without `\(replay.omittedCommands.summary)`"
    case .buildingBranch(let builder, _):
      "recording the branch: step \(builder.history.step.withThousandsSeparators)"
    }
  }
}
