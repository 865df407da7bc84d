internal import PBFT

/// Shows notices, refusals and reports.
extension Model {
  /// Shows why an input was refused, at the prompt if that is still open, and ends any pasted lines.
  package mutating func report(_ refusal: InputRefusal) {
    workQueue.pastedLines?.refusal = refusal
    guard isPromptOpen else { return notice = Notice(error: refusal.reason) }
    switch refusal {
    case .syntax(let error): prompt.error = error
    case .line(let reason): prompt.rejectionReason = reason
    case .action(let reason):
      prompt.rejectionReason = reason
      notice = Notice(error: reason)
    }
  }

  /// Shows an error that refuses no command, such as a violation during a run.
  ///
  /// It leaves the prompt's line alone, but ends any pasted lines.
  mutating func showError(_ reason: String) {
    workQueue.pastedLines?.refusal = InputRefusal(reason)
    notice = Notice(error: reason)
  }

  /// Shows a notice, such as the result of a file operation, until the next key.
  package mutating func showNotice(_ text: String) {
    returnToTab()
    notice = Notice(text, .lasting)
  }

  /// Shows a notice that no input has caused, and so leaves open what the user is typing into.
  package mutating func showBackgroundNotice(_ text: String) { notice = Notice(text, .lasting) }

  /// Confirms a key or a command, until the next key or until a run takes the line back.
  mutating func showEcho(_ text: String) {
    returnToTab()
    notice = Notice(text, .echo)
  }

  /// Counts the wall time for which a run has shown the notice, and removes an echo whose time is up.
  mutating func ageNotice(by time: Duration) {
    notice?.shownMicroseconds += time.microseconds
    if notice?.remainingTime == .seconds(0) { notice = nil }
  }

  /// Says that the user stopped a file operation, and discards the rest of a paste.
  package mutating func showInterruption(_ text: String) {
    showNotice(text)
    cancelPastedLines()
  }

  /// Adds text to the notice that is showing, so that an error from start-up is not lost.
  package mutating func appendNotice(_ text: String) {
    guard let notice else { return self.notice = Notice(text, .lasting) }
    self.notice =
      notice.isError
      ? Notice(error: "\(notice.text); \(text)")
      : Notice("\(text); \(notice.text)", .lasting)
  }

  /// Shows the report from loading a saved session.
  ///
  /// A one-line report appears as a status message, and a longer one opens a window.
  package mutating func show(report lines: [String]) {
    if lines.count > 1 {
      show(lines, titled: "About this session")
    } else if let line = lines.first {
      notice = Notice(line + (notice.map { "; " + $0.text } ?? ""), .lasting)
    }
  }

  package mutating func show(_ paragraphs: [String], titled title: String) {
    window = TextWindow(title: title, lines: paragraphs, linesAreParagraphs: true)
  }

  /// Shows why a file operation failed.
  ///
  /// If the prompt is open, the error appears there, so that the user can correct the line.
  package mutating func showFileError(_ text: String) { report(.line(text)) }
}
