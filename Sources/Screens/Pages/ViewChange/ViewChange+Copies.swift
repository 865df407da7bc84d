internal import Cells
internal import Explanations
internal import PBFT
internal import Simulation

/// The second copy of a replica stands apart in a change of the view.
extension ViewChangePresenter {
  /// The second of two copies changes its view for itself.
  func secondCopy(_ id: ReplicaID, _ width: Int, _ indent: Int) -> [ViewChangeLine] {
    formatter.secondCopy(id).map { told in
      let isNew = told != then.secondCopy(id)
      let text = scene.fitting(width - indent, told)
      return [
        ViewChangeLine([
          Span("\(id)'".left(indent), Style(.label, .bold)),
          Span(text, Style.plain.changed(if: isNew)),
        ])
      ]
    } ?? []
  }
}
