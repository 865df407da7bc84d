internal import Cells
internal import Language
internal import Simulation

extension SharedState {
  /// Returns what the screen calls a branch: a chosen name, its last question, or "the lesson".
  func title(ofBranch index: Int) -> String {
    let branch: Branch = history.branches[index]
    func lastStop(on index: Int?) -> Int? {
      lesson?.reachedStops.filter { $0.branch == index }.map(\.step).max()
    }
    let stop: Int? = lastStop(on: index)
    var title: String? = branch.questions.last {
      !$0.words.isEmpty && ($0.opensSession || $0.start >= stop ?? 0)
    }.map { history.words(of: $0, addedOn: index).escapingControlCharacters }
    if title == "" { title = nil }
    // A lesson that makes branches of its own refers to them by name.
    if title == nil, stop != nil, branch.parent != nil,
      lastStop(on: branch.parent) ?? 0 <= branch.forkStep
    {
      title = "the lesson"
    }
    return title.flatMap { history.hasDefaultName(index) ? $0 : nil } ?? branch.name
  }

  /// Returns a branch's name, followed by its title if that says more.
  func nameAndTitle(ofBranch index: Int) -> String {
    let (name, title): (String, String) = (history.branches[index].name, title(ofBranch: index))
    return name == title.replacing(" ", with: "-") ? name : "\(name) \"\(title)\""
  }
}
