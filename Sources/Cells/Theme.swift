/// How many colours the screen has.
package enum ColourDepth: Int, Comparable, CaseIterable, Sendable {
  /// Only bold, reverse and underline.
  case none
  /// The eight or sixteen colours that users set to their own taste.
  case sixteen
  /// The 256 of which all from 16 up look the same everywhere.
  case indexed256

  package static func < (lhs: Self, rhs: Self) -> Bool { lhs.rawValue < rhs.rawValue }
}

/// A place in the palette of 256 colours, or whatever the terminal's own colour is.
package enum Colour: Hashable, Sendable {
  case standard
  case index(UInt8)
}

/// The attributes that the terminal is given for a cell: two colours and the emphasis.
package struct TextAttributes: Hashable, Sendable {
  package var foreground: Colour
  package var background: Colour
  package var emphasis: Emphasis

  package init(
    _ foreground: Colour = .standard, on background: Colour = .standard, emphasis: Emphasis = []
  ) {
    self.foreground = foreground
    self.background = background
    self.emphasis = emphasis
  }

  /// The terminal's own colours.
  package static let standard = TextAttributes()
}

/// What each role looks like, at each depth of colour.
///
/// The mechanism only: the tables come from whoever names the roles. A role without an entry looks as
/// ``Role/plain`` does, and an empty table is the terminal's own colours.
package struct Theme: Hashable, Sendable {
  package let name: String

  private let indexed256: [TextAttributes]
  private let sixteen: [TextAttributes]
  private let monochrome: [TextAttributes]

  /// A theme; each table is indexed by ``Role/rawValue``.
  ///
  /// - Parameters:
  ///   - name: As the user calls it.
  ///   - indexed256: For 256 colours; should paint the background too, with indices from 16.
  ///   - sixteen: For eight or sixteen; should leave the background to the user.
  ///   - monochrome: For none.
  package init(
    name: String, indexed256: [TextAttributes] = [], sixteen: [TextAttributes] = [],
    monochrome: [Emphasis] = []
  ) {
    self.name = name
    self.indexed256 = indexed256
    self.sixteen = sixteen
    self.monochrome = monochrome.map { TextAttributes(emphasis: $0) }
  }

  /// What a style looks like.
  ///
  /// Emphasis adds to the role's own, but reversing what is reversed already sets it upright: what is
  /// selected stands out from its surroundings either way.
  package func attributes(for style: Style, depth: ColourDepth) -> TextAttributes {
    let table =
      switch depth {
      case .none: monochrome
      case .sixteen: sixteen
      case .indexed256: indexed256
      }
    let index = Int(style.role.rawValue)
    var ink = index < table.count ? table[index] : table.first ?? .standard
    if ink.emphasis.union(style.emphasis).contains(.fresh) { ink.emphasis.insert(.underline) }
    let reversed = ink.emphasis.symmetricDifference(style.emphasis).intersection(.reverse)
    ink.emphasis.formUnion(style.emphasis)
    ink.emphasis.remove(.reverse)
    ink.emphasis.formUnion(reversed)
    ink.emphasis.remove(.fresh)
    return ink
  }
}
