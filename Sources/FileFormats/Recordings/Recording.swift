package import Cells

/// A series of screens, each shown for some time.
///
/// It keeps only the rows that change, so a long recording stays small.
package struct Recording: Sendable {
  struct Frame: Sendable {
    /// The time at which the frame appears, in milliseconds from the start of the recording.
    let startTime: Int
    let changedRows: [(y: Int, cells: CellBuffer)]
    let chapterTitle: String?
  }

  let title: String
  let size: Size
  let theme: Theme
  private(set) var frames: [Frame] = []
  package private(set) var durationInMilliseconds: Int = 0
  private var lastScreen: CellBuffer?

  package init(title: String, size: Size, theme: Theme) {
    (self.title, self.size, self.theme) = (title, size, theme)
  }

  /// Appends a frame that shows `screen`, which must have the recording's size, for the given time.
  ///
  /// A frame with a `chapterTitle` is a point that a player can jump to.
  package mutating func append(_ screen: CellBuffer, milliseconds: Int, chapterTitle: String? = nil)
  {
    let changedRowIndices: [Int] = (0..<size.rows).filter { lastScreen?.row($0) != screen.row($0) }
    frames.append(
      Frame(
        startTime: self.durationInMilliseconds,
        changedRows: changedRowIndices.map { ($0, screen.rows($0..<$0 + 1)) },
        chapterTitle: chapterTitle))
    self.durationInMilliseconds += milliseconds
    lastScreen = screen
  }
}
