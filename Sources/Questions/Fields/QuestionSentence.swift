internal import PBFT

/// The words of a question, some of which are fields that the user can change.
///
/// In a literal, interpolating another sentence keeps its fields.
package struct QuestionSentence: Hashable, Sendable {
  package struct Piece: Hashable, Sendable {
    package let text: String
    /// Nil for the words between the fields.
    var value: FieldValue?
    /// The index of the fault that the field belongs to, in a question with several.
    var clause: Int = 0

    package var field: QuestionField? { value.map { .value($0.role, clause: clause) } }
  }

  package private(set) var pieces: [Piece]

  /// Creates a sentence that is one field.
  init(_ text: String, for value: FieldValue) { pieces = [Piece(text: text, value: value)] }

  init(joining sentences: [QuestionSentence]) { pieces = sentences.flatMap(\.pieces) }

  package var text: String { pieces.map(\.text).joined() }
  var values: [FieldValue] { pieces.compactMap(\.value) }

  func asClause(_ index: Int) -> QuestionSentence {
    var sentence = self
    for position in pieces.indices { sentence.pieces[position].clause = index }
    return sentence
  }
}

extension QuestionSentence: ExpressibleByStringInterpolation {
  package struct StringInterpolation: StringInterpolationProtocol {
    fileprivate var pieces: [Piece] = []

    package init(literalCapacity: Int, interpolationCount: Int) {}

    package mutating func appendLiteral(_ text: String) {
      if !text.isEmpty { pieces.append(Piece(text: text)) }
    }

    package mutating func appendInterpolation(_ value: some CustomStringConvertible) {
      appendLiteral(value.description)
    }

    package mutating func appendInterpolation(_ sentence: QuestionSentence) {
      pieces += sentence.pieces
    }
  }

  package init(stringLiteral text: String) { pieces = [Piece(text: text)] }
  package init(stringInterpolation: StringInterpolation) { pieces = stringInterpolation.pieces }
}
