/// The semantic category of a cell, such as "a PREPARE" or "selected", which a ``Theme`` maps to
/// colours.
///
/// This module defines only ``plain``. Drawing code adds its own roles in an extension, as in
/// `static let prepare = Role(7)`.
package struct Role: RawRepresentable, Hashable, Sendable {
  package let rawValue: UInt8

  package init(rawValue: UInt8) { self.rawValue = rawValue }

  package init(_ rawValue: UInt8) { self.rawValue = rawValue }

  /// Ordinary text on the ordinary background.
  package static let plain = Role(0)
}

/// Text attributes other than colour, such as bold and underline.
package struct Emphasis: OptionSet, Hashable, Sendable {
  package let rawValue: UInt8

  package init(rawValue: UInt8) { self.rawValue = rawValue }

  /// Replaces the generic initialiser, which other modules cannot specialise.
  package init(arrayLiteral elements: Emphasis...) {
    rawValue = elements.reduce(0) { $0 | $1.rawValue }
  }

  package static let bold = Emphasis(rawValue: 1)
  package static let reverse = Emphasis(rawValue: 2)
  package static let underline = Emphasis(rawValue: 4)
  /// Marks recently changed content, which keeps its colours and is drawn with ``underline``.
  package static let recentlyChanged = Emphasis(rawValue: 8)
  /// Marks the cell at which typed text is inserted; it does not change the cell's appearance.
  package static let caret: Emphasis = Emphasis(rawValue: 16)
}

/// The appearance of a cell: a role, which the theme maps to colours, and any extra emphasis.
package struct Style: Hashable, Sendable {
  package var role: Role
  package var emphasis: Emphasis

  package init(_ role: Role, _ emphasis: Emphasis = []) {
    self.role = role
    self.emphasis = emphasis
  }

  /// Ordinary text.
  package static let plain = Style(.plain)

  package var bold: Style { adding(.bold) }
  package var reverse: Style { adding(.reverse) }
  package var underline: Style { adding(.underline) }

  /// Returns this style with extra text attributes, such as bold.
  package func adding(_ extraEmphasis: Emphasis) -> Style {
    Style(role, emphasis.union(extraEmphasis))
  }
}

/// A run of text in one style.
package struct Span: Hashable, Sendable {
  package var text: String
  package var style: Style

  package init(_ text: String, _ style: Style = .plain) {
    self.text = text
    self.style = style
  }

  /// The width of the text in columns.
  package var columns: Int { text.columns }
}

extension Span: ExpressibleByStringLiteral {
  package init(stringLiteral value: String) { self.init(value) }
}

extension [Span] {
  /// The total width of the spans in columns.
  package var columns: Int { reduce(0) { $0 + $1.columns } }

  /// The text without its styles.
  package var text: String { map(\.text).joined() }
}
