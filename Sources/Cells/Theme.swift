/// How many colours the screen has.
package enum ColourDepth: Int, Comparable, CaseIterable, Sendable {
  /// No colours; only bold, reverse video and underlining are available.
  case none
  /// The basic eight or sixteen ANSI colours, which users can customise in their terminal.
  case sixteen
  /// The 256-colour palette, whose entries from 16 up are the same on all terminals.
  case indexed256

  package static func < (lhs: Self, rhs: Self) -> Bool { lhs.rawValue < rhs.rawValue }
}

/// The terminal's default colour, or an index into the 256-colour palette.
package enum Colour: Hashable, Sendable {
  case terminalDefault
  case index(UInt8)
}

/// The attributes that the terminal is given for a cell: two colours and the emphasis.
package struct TextAttributes: Hashable, Sendable {
  package var foreground: Colour
  package var background: Colour
  package var emphasis: Emphasis
  /// Whether a style may turn the text's colour into a fill, by asking for reverse video.
  package var allowsFill: Bool = true

  package init(
    _ foreground: Colour = .terminalDefault, on background: Colour = .terminalDefault,
    emphasis: Emphasis = []
  ) {
    self.foreground = foreground
    self.background = background
    self.emphasis = emphasis
  }

  /// The terminal's default colours, without emphasis.
  package static let standard = TextAttributes()
}

/// Maps each `Role` (a semantic category of text) to text attributes, with one table for each
/// colour depth.
///
/// The module that defines the roles supplies the tables. A role without an entry looks like
/// ``Role/plain``, and an empty table gives the terminal's default colours.
package struct Theme: Hashable, Sendable {
  package let name: String

  private let indexed256: [TextAttributes]
  private let sixteen: [TextAttributes]
  private let monochrome: [TextAttributes]

  /// Creates a theme from one table for each colour depth.
  ///
  /// Each table is indexed by the ``Role/rawValue`` of a text role.
  ///
  /// - Parameters:
  ///   - name: The name by which the user selects the theme.
  ///   - indexed256: The table for 256 colours. Its entries should set both foreground and
  ///     background, using palette colours 16 to 255.
  ///   - sixteen: The table for 8 or 16 colours, which should keep the terminal's background.
  ///   - monochrome: The table for terminals without colour.
  package init(
    name: String, indexed256: [TextAttributes] = [], sixteen: [TextAttributes] = [],
    monochrome: [Emphasis] = []
  ) {
    self.name = name
    self.indexed256 = indexed256
    self.sixteen = sixteen
    self.monochrome = monochrome.map { TextAttributes(emphasis: $0) }
  }

  /// Returns the text attributes for a style at a colour depth.
  ///
  /// The style's own emphasis is combined with the theme's. If both ask for reverse video, they
  /// cancel out, so that a selection stands out even in reversed text.
  package func attributes(for style: Style, depth: ColourDepth) -> TextAttributes {
    let table =
      switch depth {
      case .none: monochrome
      case .sixteen: sixteen
      case .indexed256: indexed256
      }
    let index = Int(style.role.rawValue)
    var result = index < table.count ? table[index] : table.first ?? .standard
    var style = style
    if !result.allowsFill, style.emphasis.contains(.reverse) {
      style.emphasis.remove(.reverse)
      style.emphasis.insert(.bold)
    }
    if result.emphasis.union(style.emphasis).contains(.recentlyChanged) {
      result.emphasis.insert(.underline)
    }
    let reverseVideoFlag = result.emphasis.symmetricDifference(style.emphasis).intersection(
      .reverse)
    result.emphasis.formUnion(style.emphasis)
    result.emphasis.remove(.reverse)
    result.emphasis.formUnion(reverseVideoFlag)
    result.emphasis.subtract([.recentlyChanged, .caret])
    return result
  }
}
