internal import Cells

/// One row of the View change tab, as segments of text, some of which can be clicked.
struct ViewChangeLine {
  struct Piece {
    let columns: Range<Int>
    let spans: [Span]
    var target: ClickTarget?
    var isSelected: Bool = false
    /// The ID of the message whose delivery this segment shows.
    var messageID: Int?
  }

  var pieces: [Piece] = []

  init(_ pieces: [Piece] = []) { self.pieces = pieces }

  init(text spans: [Span], width: Int) { pieces = [Piece(columns: 0..<width, spans: spans)] }
}
