package import Cells
internal import Language
internal import Simulation

/// Prepares the model for screenshots that are made without a terminal.
extension Model {
  /// Shows a tab at the given screen size, without any pop-up window, notice or animation; an outcome stays.
  package mutating func show(_ newTab: Tab, at size: Size) {
    if openOutcome == nil { returnToTab() }
    preferences.showsAnimations = false
    start(on: newTab)
    notice = nil
    _ = update(.resize(size))
  }

  /// Shows `newTab` at launch, unless the simulated protocol does not support that tab.
  package mutating func start(on newTab: Tab) {
    guard newTab != tab else { return }
    do throws(InputRefusal) { _ = try perform(.showTab(newTab)) } catch { report(error) }
  }

  /// Moves to a step of the current branch.
  package mutating func goTo(step: Int) {
    if step != history.step { presentation.leaveScript() }
    change { model in
      do throws(InputRefusal) {
        try model.performHistoryCommand(.goTo(step: step, branch: nil))
      } catch {
        model.report(error)
      }
    }
  }

  /// The title of a screenshot, for screen readers.
  package var screenshotTitle: String {
    "PBFTScope: the \(tab.title) tab, step \(history.step) of branch "
      + "\(history.branches[history.branch].name)"
  }

  /// A description of a screenshot in full sentences, for screen readers.
  package var screenshotDescription: String {
    commentary.statusReportLines.map { $0.sentenceCased + ($0.hasSuffix(".") ? "" : ".") }.joined(
      separator: " ")
  }

  /// The file name of a screenshot without its extension, such as `pbftscope-main-57-ladder`.
  package var screenshotName: String {
    "pbftscope-\(history.branches[history.branch].name)-\(history.step)-\(tab.hyphenatedTitle)"
  }
}
