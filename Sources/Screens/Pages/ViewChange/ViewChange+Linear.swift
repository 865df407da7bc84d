internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// What the linear mode tells of a view change.
extension ViewChangeTab {
  static let queries: [TabQuery] = [
    TabQuery(
      "view-change", as: "view-change [1]", ofPBFT: true,
      "show the VIEW-CHANGEs for a view, what each replica waits for, and the NEW-VIEW"
    ) { model, words in content(for: model.world).lines(model, words) }
  ]
}

extension Model {
  /// How things stand with a view: what the page View change shows of it.
  func viewChangeLines(for words: [String]) -> [String]? {
    let number: Int? = words.firstNumber
    guard words.isEmpty || number.map({ (0...TabQuery.most).contains($0) }) == true else {
      return nil
    }
    let view: View? = number.map { View($0) }
    var model = plain
    model.viewChange = ViewChangeTabState()
    model.viewChange.memory.follow(history)
    model.viewChange.view = view
    let scene = Scene(model)
    let all = scene.viewsAskedFor.all
    if let view, !all.contains(view) {
      let known = all.map(\.name).joined(separator: ", ")
      return [
        "no replica has requested view \(view.name)"
          + (known.isEmpty ? "" : "; views requested so far: \(known)")
      ]
    }
    return scene.viewChangePresenter.plainModeLines
  }
}
