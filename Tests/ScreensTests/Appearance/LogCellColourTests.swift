import Cells
import Testing

@testable import Screens

/// `ThemeContrastTests` checks the contrast of each cell's text, with that of all other text.
@Suite struct `The fills of log cells` {
  private static let colouredThemes = [Themes.dark, Themes.light, Themes.highContrast]

  private func fill(_ role: Role, _ theme: Theme) throws -> RGB {
    let colour = theme.attributes(for: Style(role), depth: .indexed256).background
    let index: UInt8? = if case .index(let index) = colour { index } else { nil }
    return RGB(paletteIndex: try #require(index))
  }

  @Test(arguments: colouredThemes, [ColourDepth.sixteen, .indexed256])
  func `a request's letter never has the fill of a phase`(theme: Theme, depth: ColourDepth) throws {
    /// Returns the colour behind the text; nil if that is the screen's own background.
    func fill(_ style: Style) -> Colour? {
      let attributes = theme.attributes(for: style, depth: depth)
      if attributes.emphasis.contains(.reverse) { return attributes.foreground }
      let background = theme.attributes(for: .plain, depth: depth).background
      return attributes.background == background ? nil : attributes.background
    }
    let phases = [Role.prePreparedCell, .preparedCell, .committedCell, .executedCell]
    for request in [Role.requestA, .requestB, .requestC, .requestD] {
      guard let letter = fill(Style(request, .reverse)) else { continue }
      #expect(!phases.map { fill(Style($0)) }.contains(letter), "\(request)")
    }
  }

  @Test(arguments: colouredThemes, ColourVision.allCases)
  func `the phases, a free slot and a fork differ under each kind of colour vision`(
    theme: Theme, vision: ColourVision
  ) throws {
    let roles: [Role] = [
      .prePreparedCell, .preparedCell, .committedCell, .executedCell, .freeCell, .alert,
    ]
    let colours = try roles.map { Lab(try fill($0, theme), as: vision) }
    for first in roles.indices {
      for second in roles.indices.dropFirst(first + 1) {
        let distance = colours[first].distance(to: colours[second])
        #expect(distance >= 15, "\(roles[first]) and \(roles[second]) are \(distance) apart")
      }
    }
    #expect(colours[4].distance(to: Lab(try fill(.plain, theme), as: vision)) >= 5)
  }

  @Test(arguments: colouredThemes)
  func `a cell in progress has the colour of its heading in the diagram`(theme: Theme) {
    let pairs: [(cell: Role, heading: Role)] = [
      (.prePreparedCell, .prePrepare), (.preparedCell, .prepare), (.committedCell, .commit),
      (.newViewCell, .viewChange),
    ]
    for (cell, heading) in pairs {
      #expect(
        theme.attributes(for: Style(cell), depth: .indexed256).background
          == theme.attributes(for: Style(heading), depth: .indexed256).foreground)
      let basic = theme.attributes(for: Style(cell), depth: .sixteen)
      #expect(basic.emphasis.contains(.reverse))
      #expect(basic.foreground == theme.attributes(for: Style(heading), depth: .sixteen).foreground)
    }
  }

  @Test(arguments: colouredThemes)
  func `an executed cell is closer to the background than any cell in progress`(theme: Theme) throws
  {
    func strength(_ role: Role) throws -> Double {
      abs(try fill(role, theme).luminance - fill(.plain, theme).luminance)
    }
    for role: Role in [.prePreparedCell, .preparedCell, .committedCell] {
      #expect(try strength(.executedCell) < strength(role))
    }
  }
}
