internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// What the linear mode tells of a view change.
extension ViewChangeEntry {
  static let words: [PageWord] = [
    PageWord(
      "view-change", as: "view-change [1]", ofPBFT: true,
      "show the VIEW-CHANGEs for a view, what each replica waits for, and the NEW-VIEW"
    ) { model, words in
      if !model.world.supports(.certificates) { return model.succession.flatMap(\.spoken) }
      let number = words.firstNumber
      guard words.isEmpty || number.map({ (0...PageWord.most).contains($0) }) == true else {
        return nil
      }
      return model.viewChangeLines(number.map { View($0) })
    }
  ]
}

extension Model {
  /// How things stand with a view: what the page View change shows of it.
  fileprivate func viewChangeLines(_ view: View?) -> [String] {
    var model = plain
    model.viewChange = ViewChangeView()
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
    return scene.viewChangeTelling.spoken
  }
}
