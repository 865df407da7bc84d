internal import Cells
internal import Explanations
internal import Language
internal import Simulation

extension SharedState {
  /// Returns what the screen calls a branch: a chosen name, its last question, or "the lesson".
  ///
  /// The result is nil if the branch has only the name that the program made up for it.
  func words(forBranch index: Int, isBrief: Bool = false) -> String? {
    let branch: Branch = history.branches[index]
    guard branch.hasDefaultName else { return branch.name }
    func lastStop(on index: Int?) -> Int? {
      lesson?.reachedStops.filter { $0.branch == index }.map(\.step).max()
    }
    let stop: Int? = lastStop(on: index)
    let asked: [AskedQuestion] = branch.questions.filter {
      !$0.parts.isEmpty && ($0.opensSession || $0.start >= stop ?? 0)
    }
    // While an answer plays, the branch stands for that question and not for a later one.
    let playedStep: Int? = index == history.branch ? presentation.answer?.stops[0].step : nil
    let question: String? = asked.last { $0.followUpStart < max(playedStep ?? .max, 1) }.map {
      let parts = history.parts(of: $0, addedOn: index)
      let title = display.isPlainMode ? parts.text : parts.listOfLabels
      return (isBrief ? parts.shortLabel : title).escapingControlCharacters
    }
    if let question, !question.isEmpty { return question }
    // A lesson that makes branches of its own refers to them by name.
    let continuesLesson: Bool =
      stop != nil && branch.parent != nil && lastStop(on: branch.parent) ?? 0 <= branch.forkStep
    return continuesLesson ? "the lesson" : nil
  }

  /// Returns what the Timeline tab calls a branch.
  func title(ofBranch index: Int) -> String {
    words(forBranch: index) ?? history.branches[index].name
  }

  /// Whether the names that the program makes up for branches may be shown.
  var showsBranchNames: Bool { display.isPlainMode || display.showsDetails || tab == .timeline }

  /// Returns a branch as a sentence names it, such as `branch main` or `branch "R0 crashed"`.
  func reference(toBranch index: Int) -> String {
    if showsBranchNames { return "branch " + nameAndTitle(ofBranch: index) }
    return "branch "
      + (words(forBranch: index, isBrief: true).map { "\"\($0)\"" } ?? history.branches[index].name)
  }

  /// Returns a branch's name, followed by its title if that says more.
  func nameAndTitle(ofBranch index: Int) -> String {
    let (name, title): (String, String) = (history.branches[index].name, title(ofBranch: index))
    return name == title.replacing(" ", with: "-") ? name : "\(name) \"\(title)\""
  }
}
