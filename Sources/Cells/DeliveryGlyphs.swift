/// The symbols for a message's delivery status, shared by all tabs and by the arrows of the
/// sequence diagram.
///
/// Each symbol has its own shape, so that nothing depends on colour.
package struct DeliveryGlyphs: Hashable, Sendable {
  /// The message arrived and was counted.
  package var counted: Unicode.Scalar
  /// The message arrived and was stored, but does not count at present.
  package var kept: Unicode.Scalar
  /// The message arrived too late to matter, or contained nothing new.
  package var late: Unicode.Scalar
  /// The message arrived and was rejected by a rule.
  package var refused: Unicode.Scalar
  /// The message was lost in transit.
  package var lost: Unicode.Scalar
  /// A faulty sender withheld the message, so it was never sent.
  package var withheld: Unicode.Scalar
  /// The message is being held back on its link.
  package var held: Unicode.Scalar
  /// The arrowhead of a message in flight to the right.
  package var inFlightRight: Unicode.Scalar
  package var inFlightLeft: Unicode.Scalar
  /// The current position of a message in flight along its arrow.
  package var travelling: Unicode.Scalar
  /// The message's delivery status has not been looked up yet.
  package var unknown: Unicode.Scalar
  /// The start of the arrow for a message that the network duplicated.
  package var copied: Unicode.Scalar
  /// The line of the arrow for a message that the network duplicated.
  package var copiedPath: Unicode.Scalar
  /// The mark before the arrowhead of a message that a later message on the same link overtook.
  package var overtakenRight: Unicode.Scalar
  package var overtakenLeft: Unicode.Scalar

  static let unicode = DeliveryGlyphs(
    counted: "✓", kept: "○", late: "≡", refused: "✗", lost: "⊘", withheld: "◇", held: "■",
    inFlightRight: "►", inFlightLeft: "◄", travelling: "•", unknown: "?", copied: "◎",
    copiedPath: "═",
    overtakenRight: "»", overtakenLeft: "«")

  static let ascii = DeliveryGlyphs(
    counted: "+", kept: "o", late: "\"", refused: "x", lost: "/", withheld: "_", held: "%",
    inFlightRight: ">", inFlightLeft: "<", travelling: ":", unknown: "?", copied: "&",
    copiedPath: "=",
    overtakenRight: "^", overtakenLeft: "^")
}

extension Glyphs {
  /// The marks for what happened to a message, on every tab.
  package var delivery: DeliveryGlyphs { isASCII ? .ascii : .unicode }
}
