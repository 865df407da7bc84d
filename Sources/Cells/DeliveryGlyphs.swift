/// The symbols for a message's delivery status, shared by all tabs and by the arrows of the
/// sequence diagram.
///
/// Each status has its own shape, so that nothing depends on colour.
package struct DeliveryGlyphs: Hashable, Sendable {
  /// The symbol for a message that arrived and took effect, such as a vote that counts towards a
  /// quorum.
  package var accepted: Unicode.Scalar
  /// The symbol for a message that arrived and was stored, but does not currently count towards a
  /// quorum.
  package var stored: Unicode.Scalar
  /// The symbol for a message that arrived too late to matter, or contained nothing new.
  package var notNeeded: Unicode.Scalar
  /// The symbol for a message that arrived and was rejected by a rule.
  package var rejected: Unicode.Scalar
  /// The symbol for a message that was lost in transit.
  package var lost: Unicode.Scalar
  /// The symbol for a message that a faulty sender withheld.
  package var withheld: Unicode.Scalar
  /// The symbol for a message that the network is holding back.
  package var held: Unicode.Scalar
  /// The right-pointing arrowhead for a message that is still in flight.
  package var rightArrowhead: Unicode.Scalar
  package var leftArrowhead: Unicode.Scalar
  /// The marker that moves along an arrow to show how far the message has travelled.
  package var inFlightMarker: Unicode.Scalar
  /// The symbol for a message whose delivery status has not been looked up yet.
  package var unknown: Unicode.Scalar
  /// The start of the arrow for a message that the network duplicated.
  package var duplicateArrowTail: Unicode.Scalar
  /// The line of the arrow for a message that the network duplicated.
  package var duplicateArrowShaft: Unicode.Scalar
  /// The mark for a message that was overtaken by a later message on the same link.
  ///
  /// It is drawn just before a right-pointing arrowhead.
  package var rightReorderingMark: Unicode.Scalar
  package var leftReorderingMark: Unicode.Scalar

  static let unicode = DeliveryGlyphs(
    accepted: "✓", stored: "○", notNeeded: "+", rejected: "✗", lost: "⊘", withheld: "◇", held: "■",
    rightArrowhead: "►", leftArrowhead: "◄", inFlightMarker: "•", unknown: "?",
    duplicateArrowTail: "◎",
    duplicateArrowShaft: "═",
    rightReorderingMark: "»", leftReorderingMark: "«")

  static let ascii = DeliveryGlyphs(
    accepted: "+", stored: "o", notNeeded: "\"", rejected: "x", lost: "/", withheld: "_", held: "%",
    rightArrowhead: ">", leftArrowhead: "<", inFlightMarker: ":", unknown: "?",
    duplicateArrowTail: "&",
    duplicateArrowShaft: "=",
    rightReorderingMark: "^", leftReorderingMark: "^")
}

extension Glyphs {
  /// The symbols that every tab uses for a message's delivery status.
  package var delivery: DeliveryGlyphs { isASCII ? .ascii : .unicode }
}
