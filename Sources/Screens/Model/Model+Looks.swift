internal import Cells
internal import PBFT

/// How much is shown at once.
extension Model {
  var showsDetails: Bool { wantsDetails ?? (size.rows >= 44 && !isBig) }

  /// One pane alone, or all of them again.
  mutating func zoom() {
    guard overlay == nil else {
      notice = Notice(refusal: "a window lies over the page; Esc closes it, and then z zooms")
      return
    }
    guard page != .start else {
      notice = Notice(refusal: "the page Start has no panes; z zooms on the others")
      return
    }
    isZoomed.toggle()
    guard isZoomed else { return }
    let shown =
      page != .cluster
      ? "the page with less below it"
      : focus == .messages ? "the messages alone" : "\(replica) alone"
    notice = Notice("\(shown); z or Esc leads back")
  }

  /// Fewer things that are larger, or more that are smaller.
  mutating func makeBig(_ isWanted: Bool) {
    guard isLarge != isWanted else {
      notice = Notice(
        refusal: isWanted
          ? "this is as large as it gets; - makes it smaller"
          : hasOnlyLargeRoom
            ? "only this has room here: less than \(Screens.leastSize.columns)x\(Screens.leastSize.rows)"
            : "this is as small as it gets; + makes it larger")
      return
    }
    isLarge = isWanted
    notice = Notice(isLarge ? "large, for the back row; - leads back" : "everything is back")
  }
}
