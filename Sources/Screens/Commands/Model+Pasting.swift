internal import Cells
internal import Language
internal import Scenarios

/// Runs several lines, or the commands of one line, in order.
extension Model {
  /// Runs pasted text line by line, or inserts it at the prompt if it has no line break.
  ///
  /// If the prompt has an unclosed quotation mark, the text is inserted even if it has line breaks.
  mutating func paste(_ text: String) throws(InputRefusal) -> UpdateEffect {
    // A paste that reaches the size limit has been truncated, perhaps in the middle of a command.
    guard text.utf8.count < Input.maxPasteBytes else {
      throw InputRefusal.line(
        "the pasted text is too long; paste less than 1 MB, or open it as a file")
    }
    let isInText: Bool =
      prompt.typedNote != nil || Self.isQuotationOpen(prompt.editor.textBeforeCursor)
    guard text.contains(where: \.isNewline), !isInText else {
      prompt.insert(pasted: text)
      return .none
    }
    let lines = PastedLines(prompt.editor.textBeforeCursor + text + prompt.editor.textAfterCursor)
    guard lines.totalLineCount > 0 else { return .none }
    (workQueue.pastedLines, workQueue.completedStepCount, notice) = (lines, 0, nil)
    return workQueue.runsWorkInSlices ? .none : runPastedLines()
  }

  /// Runs the commands of a line such as `heal; run 2s` as if they were pasted on separate lines.
  mutating func runInOrder(_ commands: [String]) -> UpdateEffect {
    prompt.replace(with: "")
    guard var lines = workQueue.pastedLines else {
      var lines: PastedLines = PastedLines(commands.joined(separator: "\n"))
      lines.noun = "command"
      (workQueue.pastedLines, workQueue.completedStepCount, notice) = (lines, 0, nil)
      return workQueue.runsWorkInSlices ? .none : runPastedLines()
    }
    lines.remainingLines = commands[...] + lines.remainingLines
    lines.totalLineCount += commands.count - 1
    lines.submittedLineCount -= 1
    workQueue.pastedLines = lines
    return .none
  }

  /// Runs the remaining pasted lines in order.
  ///
  /// Stops early if a line fails, starts a long operation, or returns an effect such as quitting.
  /// If `workQueue.runsWorkInSlices` is set, each call runs at most one line.
  mutating func runPastedLines() -> UpdateEffect {
    while workQueue.currentWork == nil, !workQueue.awaitsJob, var lines = workQueue.pastedLines {
      if lines.submittedLineCount > 0, let refusal = lines.refusal {
        reportPasteFailure(refusal, at: lines)
        return .none
      }
      guard let line = lines.remainingLines.popFirst() else {
        workQueue.pastedLines = nil
        let lastResult = notice.map { " (last result: \($0.text))" } ?? ""
        if isPromptOpen { returnToTab() }
        notice = Notice(
          "ran \(pluralised(lines.totalLineCount, lines.noun))\(lastResult)",
          notice?.kind == .lasting ? .lasting : .echo)
        return .none
      }
      lines.submittedLineCount += 1
      lines.refusal = nil
      workQueue.pastedLines = lines
      actionLog.beginNextInput(from: undoableState, in: history)
      setOverlay(.prompt)
      notice = nil
      prompt.replace(with: line)
      var effect = UpdateEffect.none
      do throws(InputRefusal) {
        try Self.checkLength(of: line)
        effect = try submitPrompt()
      } catch { report(error) }
      if effect == .quit { workQueue.pastedLines = nil }
      if effect != .none || workQueue.runsWorkInSlices { return effect }
    }
    return .none
  }

  /// Stops running pasted lines, and shows the error at the prompt.
  ///
  /// If several lines were pasted, also reports how many ran and how many were skipped.
  private mutating func reportPasteFailure(_ refusal: InputRefusal, at lines: PastedLines) {
    workQueue.pastedLines = nil
    setOverlay(.prompt)
    if prompt.error == nil { prompt.rejectionReason = refusal.reason }
    let skippedCount = lines.remainingLines.count
    guard lines.totalLineCount > 1 else { return }
    prompt.pasteFailureNote =
      "ran \(lines.submittedLineCount - 1) of \(lines.totalLineCount) \(lines.noun)s before this one failed"
      + (skippedCount == 0 ? "" : "; skipped the remaining \(skippedCount)")
  }

  /// Discards the remaining pasted lines, and reports how many were skipped.
  mutating func cancelPastedLines() {
    guard let lines = workQueue.pastedLines else { return }
    workQueue.pastedLines = nil
    if !lines.remainingLines.isEmpty {
      notice = Notice(
        "\(notice?.text ?? "stopped") (skipped \(lines.remainingLines.count) of \(lines.totalLineCount) \(lines.noun)s)",
        .lasting)
    }
  }
}
