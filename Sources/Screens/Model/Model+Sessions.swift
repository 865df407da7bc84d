package import Simulation

/// What the program does with files while the screen is open.
extension Model {
  /// Shows a notice, such as the result of a file operation, until the next key.
  package mutating func showNotice(_ text: String) {
    overlay = nil
    notice = Notice(text)
  }

  /// Shows the report on a replayed session: one line as a notice, more in a window.
  package mutating func show(report lines: [String]) {
    if lines.count > 1 {
      overlay = .replayReport(lines, scroll: 0)
    } else if let line = lines.first {
      notice = Notice(line + (notice.map { "; " + $0.text } ?? ""))
    }
  }

  /// Says why nothing was done with a file.
  ///
  /// Where it was asked for in the palette, there, so that the line can be mended.
  ///
  /// - Parameters:
  ///   - text: The reason, in one line.
  ///   - isQuoting: The keys in it stay as the user wrote them, even if they mean something else now.
  package mutating func refuse(_ text: String, isQuoting: Bool = false) {
    if overlay == .palette {
      prompt.refusal = text
    } else {
      notice = Notice(refusal: text, isQuoting: isQuoting)
    }
  }

  /// Another story in the place of this one; how it is looked at stays.
  package mutating func open(_ history: History, _ lesson: Lesson?) {
    var model = Model(history: history, lesson: lesson, theme: theme, glyphs: glyphs)
    model.size = size
    model.speed = speed
    model.keys = keys
    model.followsTerminal = followsTerminal
    model.hasMotion = hasMotion
    model.hasMouse = hasMouse
    model.isLarge = isLarge
    (model.wantsDetails, model.prefersDiagram) = (wantsDetails, prefersDiagram)
    model.demos = demos
    model.solved = solved
    model.isAutosaved = isAutosaved
    model.isPlainMode = isPlainMode
    model.printsBriefly = printsBriefly
    model.runsWorkInSlices = runsWorkInSlices
    model.isStopped = isStopped
    (model.pasted, model.effort) = (pasted, effort)
    self = model
  }
}
