internal import Language
package import PBFT
internal import Scenarios
internal import Simulation

/// The commands `search` and `needed`.
extension Model {
  /// Begins the command; ``proceed(until:clock:)`` or ``finishSearch(clock:showProgress:tell:)`` continues it.
  mutating func beginSearch(_ command: SearchCommand) {
    do throws(CommandError) {
      if case .search = command, let attempt = lesson?.attempt?.attempt, attempt.assignment.isTask,
        !attempt.isSolved
      {
        throw CommandError(
          "`search` is not available until the exercise is solved", help: "try `hint`")
      }
      search = try SearchWork(command, in: history)
    } catch {
      if overlay == .palette { prompt.refusal = error.description }
      notice = Notice(refusal: error.description)
      return
    }
    (overlay, notice, isRunning) = (nil, nil, false)
    guard !runsWorkInSlices, !isPlainMode else { return }
    // Without a clock, as in a screenshot, each increment counts as a millisecond.
    var increments: Int = 0
    while search != nil {
      continueSearch(at: .milliseconds(increments))
      increments += 1
    }
  }

  /// Does one increment of the search, and shows the result if that was the last.
  mutating func continueSearch(at time: Duration) {
    guard var work = search.take() else { return }
    do throws(CommandError) {
      guard let (report, changed) = try work.proceed(in: history, at: time) else {
        search = work
        return
      }
      show(report, of: work.command, on: changed)
    } catch {
      notice = Notice(refusal: error.description)
    }
  }

  mutating func stopSearch() {
    guard let work = search.take() else { return }
    notice = Notice("stopped, and nothing has changed (\(work.progress))")
  }

  private mutating func show(
    _ report: SearchWork.Report, of command: SearchCommand, on changed: History?
  ) {
    var lines: [String] = report.lines
    notice = Notice(report.summary)
    if let changed {
      let start: Int = history.step
      history = changed
      let branch: String = history.branches[history.branch].name
      if report.isAttack {
        undoLog.record(from: start, in: history)
        tab = .diagram
        lines += [
          "", "This is the end of the branch \(branch), and each sentence is a note on it.",
          "To step through it, type `goto \(start)` and then `next note` for each sentence.",
        ]
      } else {
        lines += ["", "This is the end of the branch \(branch), which has only the needed faults."]
      }
    }
    guard !lines.isEmpty else { return }
    overlay = .text(
      title: command.text, [report.summary.sentenceCased + ".", ""] + lines, scroll: 0)
  }

  /// In plain mode, runs a search that has begun to its end and prints the result.
  package mutating func finishSearch(
    clock: () -> Duration, showProgress: (String) -> Void = { _ in }, tell: (String) -> Void
  ) {
    guard search != nil else { return }
    let (start, shown): ((moment: Moment, world: World), Tab) = (start, tab)
    while let work = search {
      showProgress(work.progress)
      if isStopped() { stopSearch() } else { continueSearch(at: clock()) }
    }
    if case .text(_, let lines, _) = overlay {
      for line in lines where !line.isEmpty { tell(line.visible) }
      notice = nil
    }
    (overlay, tab) = (nil, shown)
    refreshDerivedState(start)
    printNotice(tell)
  }
}
