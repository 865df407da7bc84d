internal import Cells
internal import PBFT
internal import Simulation

/// What the keys of the page Ladder do.
enum LadderAction: TabAction {
  /// So many rungs down, or up.
  case move(Int)
  /// The page Message, with a copy of the selected rung.
  case inspect
  /// The page Message, with this copy.
  case open(Int)
  /// This rung, or the nearest before it.
  case choose(SequenceDiagramIndex)
  /// The list of what is shown.
  case filter
  /// Does what Enter does on a line of that list.
  case changeFilter(Int)

  func perform(on model: inout Model) -> UpdateEffect {
    model.performOnLadder(self)
    return .none
  }
}

extension Model {
  mutating func performOnLadder(_ action: LadderAction) {
    switch action {
    case .move(let distance): moveDiagramRow(by: distance)
    case .inspect: inspectDiagramRow()
    case .open(let id): showMessage(id)
    case .choose(let place): select(place)
    case .filter: overlay = .ladderFilter(choice: 0)
    case .changeFilter(let line):
      overlay = .ladderFilter(choice: line)
      change(ladderFilterLines[min(line, ladderFilterLines.count - 1)], by: nil)
    }
  }

  private mutating func moveDiagramRow(by distance: Int) {
    let (shown, index) = (ladder.shown, ladder.index)
    guard !shown.isEmpty else {
      notice = Notice(
        refusal: ladder.isLookingUp
          ? "still loading rows"
          : ladder.filter.isActive
            ? "no row matches; / changes the filter"
            : "nothing has happened yet; press n to send a request")
      return
    }
    let target = index + distance
    if target < 0 {
      notice = Notice(refusal: "this is the first row")
    } else if target >= shown.count {
      if ladder.selected == nil {
        notice = Notice(refusal: "this is the newest row; \(hint(.goOn))")
      }
      ladder.selected = nil
    } else {
      select(shown[target].place)
    }
  }

  /// Selects a rung, and its message on the way for the keys that act on one.
  private mutating func select(_ place: SequenceDiagramIndex) {
    ladder.selected = place.step > history.step ? nil : place
    let diagramRow = ladder.shown.last { $0.place <= place }
    let inFlight = Set(world.inFlight.map(\.id))
    if let copy = diagramRow?.copies.first(where: { inFlight.contains($0.id) }) {
      message = copy.id
    }
  }

  private mutating func inspectDiagramRow() {
    guard ladder.shown.indices.contains(ladder.index) else {
      notice = Notice(refusal: "there is no row to inspect; \(hint(.request))")
      return
    }
    let diagramRow = ladder.shown[ladder.index]
    if case .folded = diagramRow.content {
      ladder.selected = diagramRow.place
      _ = perform(.foldStatus)
      return
    }
    let inFlight = Set(world.inFlight.map(\.id))
    guard
      let copy = diagramRow.copies.first(where: { inFlight.contains($0.id) })
        ?? diagramRow.copies.first
    else {
      notice = Notice(refusal: "this row is not a message; ↑ and ↓ select another")
      return
    }
    showMessage(copy.id)
  }

  /// Back to the newest rung, then to all of them; false if that is what is shown.
  mutating func handleEscapeOnLadder() -> Bool {
    if ladder.selected != nil {
      ladder.selected = nil
      notice = Notice("following the newest row")
    } else if ladder.filter.isActive {
      ladder.filter = LadderFilter()
      notice = Notice("filter cleared")
    } else {
      return false
    }
    return true
  }

  /// After every input: what the page is to show is known.
  mutating func refreshLadderTab() {
    guard tab == .ladder else { return }
    let inFlight = Dictionary(world.inFlight.map { ($0.id, $0) }) { first, _ in first }
    ladder.follow(history, inFlight: inFlight, foldsStatus: foldsStatus)
  }
}
