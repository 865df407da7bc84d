/// The marks for what happened to a message: the same on every tab, and at the end of its arrow in
/// the sequence diagram.
///
/// Each has its own shape, so that nothing depends on colour.
package struct DeliveryGlyphs: Hashable, Sendable {
  /// Arrived, and it counts.
  package var counts: Unicode.Scalar
  /// Arrived, and kept for later or for something else.
  package var kept: Unicode.Scalar
  /// Arrived when it did not matter any more, or told nothing new.
  package var late: Unicode.Scalar
  /// Arrived, and a rule refused it.
  package var refused: Unicode.Scalar
  /// Lost on its way.
  package var lost: Unicode.Scalar
  /// A faulty sender kept it back; it never left.
  package var withheld: Unicode.Scalar
  /// Held on its link.
  package var held: Unicode.Scalar
  /// On its way, to the right and to the left.
  package var comingRight: Unicode.Scalar
  package var comingLeft: Unicode.Scalar
  /// Where on its way it is by now.
  package var travelling: Unicode.Scalar
  /// What became of it has not been looked up yet.
  package var unknown: Unicode.Scalar
  /// The start of a second copy that the network has made.
  package var copied: Unicode.Scalar
  /// The path of such a copy.
  package var copiedPath: Unicode.Scalar
  /// Before the head of a copy that was overtaken by one that was sent later on the same link.
  package var overtakenRight: Unicode.Scalar
  package var overtakenLeft: Unicode.Scalar

  static let unicode = DeliveryGlyphs(
    counts: "✓", kept: "○", late: "≡", refused: "✗", lost: "⊘", withheld: "◇", held: "■",
    comingRight: "►", comingLeft: "◄", travelling: "•", unknown: "?", copied: "◎", copiedPath: "═",
    overtakenRight: "»", overtakenLeft: "«")

  static let ascii = DeliveryGlyphs(
    counts: "+", kept: "o", late: "\"", refused: "x", lost: "/", withheld: "_", held: "%",
    comingRight: ">", comingLeft: "<", travelling: ":", unknown: "?", copied: "&", copiedPath: "=",
    overtakenRight: "^", overtakenLeft: "^")
}

extension Glyphs {
  /// The marks for what happened to a message, on every tab.
  package var delivery: DeliveryGlyphs { isASCII ? .ascii : .unicode }
}
