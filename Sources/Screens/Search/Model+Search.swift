internal import AttackExplanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Search
internal import Simulation

/// Runs the commands `search` (find an attack), `needed` (find which faults matter) and `retract`
/// (remove a past command).
extension Model {
  mutating func beginSearch(_ command: SearchCommand) throws(InputRefusal) {
    guard let stage = try firstStage(of: command) else { return try beginOutcome() }
    workQueue.search = SearchCommandRunner(command, startingWith: stage)
    try startJob()
  }

  /// Returns nil for `outcome`, which is a job of another kind.
  private func firstStage(of command: SearchCommand) throws(InputRefusal) -> SearchCommandRunner
    .Stage?
  {
    do throws(CommandError) {
      switch command {
      case .outcome: return nil
      case .search where isExerciseUnsolved:
        throw CommandError(
          "`search` is not available until the exercise is solved", help: "try `hint`")
      case .search(let goal, let options):
        return .searching(try AttackSearch(for: goal, from: world, limits: SearchLimits(options)))
      case .findNecessaryFaults(let condition):
        return .minimisingFaults(try NeededFaultsSearch(for: condition, in: history))
      case .replayWithoutCommand(let step):
        return .replayingWithoutCommand(try ReplayWithoutFault(of: step, in: history))
      }
    } catch { throw InputRefusal(error) }
  }

  /// Adds the run that came closest to the goal of a search to the history.
  mutating func recordNearestMiss(_ miss: Attack) throws(InputRefusal) {
    workQueue.search = SearchCommandRunner(recording: miss, in: history)
    try startJob()
  }

  /// Advances the search a little, and shows the result if it has finished.
  mutating func continueSearch(at time: Duration) throws(InputRefusal) {
    guard var runner = workQueue.search.take() else { return }
    do throws(CommandError) {
      guard let (report, newHistory) = try runner.runNextChunk(in: history, at: time) else {
        workQueue.search = runner
        return
      }
      show(report, of: runner.command, on: newHistory)
    } catch {
      throw InputRefusal(error)
    }
  }

  private mutating func show(
    _ report: SearchCommandRunner.Report, of command: SearchCommand, on newHistory: History?
  ) {
    if newHistory != nil { playback.hasOwnWork = true }
    if newHistory != nil, actionLog.activity != .undo {
      noteUserAction(named: actionName(of: command, report))
    }
    if let newHistory, let retraction = report.retraction {
      return show(retraction, on: newHistory)
    }
    var lines: [String] = report.lines
    let protocolSuffix: String = comparesProtocols ? " (in \(world.protocolName) only)" : ""
    notice = Notice(report.summary + protocolSuffix)
    if let newHistory {
      let previousBranchCount: Int = history.branches.count
      history = newHistory
      let locationText: String =
        "step \(history.step) of the branch \(history.branches[history.branch].name)"
      if report.describesAttack {
        cursor.tab = .diagram
      } else {
        let isNewBranch: Bool = history.branches.count > previousBranchCount
        lines += [
          "This is \(locationText), \(isNewBranch ? "a new run with" : "reached with") only the needed faults."
        ]
      }
    }
    if !lines.isEmpty {
      window = SearchResultWindow(
        title: command.text, lines: lines, overlap: report.overlap, offer: report.offer)
    }
  }

  /// Returns what the notice of an undo will call the command.
  private func actionName(of command: SearchCommand, _ report: SearchCommandRunner.Report) -> String
  {
    guard let retraction = report.retraction, !display.isPlainMode else {
      return "`\(command.text)`"
    }
    return "the removal of \(quotedDescription(of: retraction.omittedCommands))"
  }

  /// Shows the result of `retract`: a new history branch that replays the run with one command left
  /// out.
  private mutating func show(_ retraction: SearchCommandRunner.Retraction, on newHistory: History) {
    history.go(toReplay: newHistory, forkedAt: retraction.forkStep)
    var clauses = ["took back \(quotedDescription(of: retraction.omittedCommands))"]
    let hasSkipped = !retraction.skippedCommands.isEmpty
    if hasSkipped {
      clauses.append("no longer applicable: \(description(of: retraction.skippedCommands))")
    }
    if actionLog.activity != .undo {
      clauses.append("now on \(reference(toBranch: history.branch)) (\(otherBranchesHint))")
    }
    notice = Notice(clauses.joined(separator: "; "), hasSkipped ? .lasting : .echo)
  }
}
