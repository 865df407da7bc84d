internal import Language
package import PBFT
internal import Scenarios
internal import Search

/// Runs the search or the outcome that the user waits for.
///
/// The full-screen interface continues a job in ``continueWork(until:clock:)``, and plain mode in
/// ``finishSearch(clock:showProgress:output:)``. Elsewhere, such as in a screenshot, it finishes at once.
extension Model {
  mutating func startJob() throws(InputRefusal) {
    returnToTab()
    notice = nil
    isRunning = false
    guard !workQueue.runsWorkInSlices, !display.isPlainMode else { return showJobProgress() }
    // There is no real clock here, so each slice counts as 20 ms.
    var sliceCount: Int = 0
    try finishJob(clock: {
      defer { sliceCount += 1 }
      return .milliseconds(20 * sliceCount)
    })
  }

  /// Continues the job until it ends or `clock` reaches `limit`.
  mutating func continueJob(until limit: Duration, clock: () -> Duration) {
    do throws(InputRefusal) {
      repeat { try continueJob(at: clock()) } while workQueue.awaitsJob && clock() < limit
    } catch { report(error) }
    showJobProgress()
  }

  private mutating func continueJob(at time: Duration) throws(InputRefusal) {
    if workQueue.search != nil { try continueSearch(at: time) } else { try continueOutcome() }
  }

  mutating func finishJob(
    clock: () -> Duration = { .seconds(0) }, showProgress: (String) -> Void = { _ in }
  ) throws(InputRefusal) {
    defer { workQueue.progress = nil }
    while workQueue.awaitsJob {
      if let text = jobProgressText { showProgress(text) }
      if workQueue.isInterruptRequested() { stopJob() } else { try continueJob(at: clock()) }
    }
  }

  private var jobProgressText: String? {
    workQueue.search?.progressText ?? workQueue.outcome?.progressText
  }

  private mutating func showJobProgress() {
    workQueue.progress = jobProgressText.map { Notice("\($0); Esc stops") }
  }

  mutating func stopJob() {
    guard workQueue.awaitsJob else { return }
    notice = Notice(
      isSearchingForCauses
        ? "the search for the reason was stopped"
        : "the search was stopped, and nothing has changed")
    stopSearchForCauses()
    workQueue.search = nil
    workQueue.outcome = nil
  }

  /// Runs the pending job until it finishes or the user interrupts it, then prints the result.
  ///
  /// The line-based `--plain` mode uses this method.
  package mutating func finishSearch(
    clock: () -> Duration, showProgress: (String) -> Void = { _ in }, output: (String) -> Void
  ) {
    guard workQueue.awaitsJob else { return }
    do throws(InputRefusal) {
      try finishJobAndPrint(clock: clock, showProgress: showProgress, output: output)
    } catch { report(error) }
    printNotice(output)
  }

  mutating func finishJobAndPrint(
    clock: () -> Duration = { .seconds(0) }, showProgress: (String) -> Void = { _ in },
    output: (String) -> Void
  ) throws(InputRefusal) {
    let originalTab = tab
    try change { model throws(InputRefusal) in
      try model.finishJob(clock: clock, showProgress: showProgress)
      model.printResultOfJob(output)
      model.returnToTab()
      model.cursor.tab = originalTab
    }
  }

  private mutating func printResultOfJob(_ output: (String) -> Void) {
    // After an undo, this completes the notice.
    refreshActionLog()
    printNotice(output)
    let result: SearchResultWindow? = window as? SearchResultWindow
    let lines: [String]? =
      result?.plainModeLines(exactTimeFormatter)
      ?? openOutcome?.shown.plainModeLines(exactTimeFormatter)
    for line in lines ?? (presentation.answer == nil ? [] : roundLines) {
      output(line.escapingControlCharacters)
    }
    if case .nearestMiss(let miss)? = result?.offer {
      output(
        "To make it a branch, type `search \(miss.goal.text)` with the same options."
          .escapingControlCharacters)
    }
  }
}
