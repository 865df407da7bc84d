internal import Cells
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios

/// The timer of a replica, opened.
extension ViewChangeTelling {
  func opened(_ id: ReplicaID, _ width: Int) -> [ViewChangeLine] {
    guard scene.model.viewChange.opened.contains(.replica(id)) else { return [] }
    return speaker.timerDetails(id).flatMap { text in
      [Span(text)].wrapped(width: max(width - 7, 10)).map {
        ViewChangeLine([Span("       ")] + $0, .replica(id), isFirst: false)
      }
    }
  }
}
