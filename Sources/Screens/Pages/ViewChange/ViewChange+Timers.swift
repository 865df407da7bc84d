internal import Cells
internal import Explanations
internal import PBFT

/// The timer of a replica, opened.
extension ViewChangePresenter {
  func opened(_ id: ReplicaID, _ width: Int) -> [ViewChangeLine] {
    guard scene.model.viewChange.opened.contains(.replica(id)) else { return [] }
    return formatter.timerDetails(id).flatMap {
      ViewChangeLine.wrapping([Span($0)], width: width, indent: 7, under: .replica(id))
    }
  }
}
