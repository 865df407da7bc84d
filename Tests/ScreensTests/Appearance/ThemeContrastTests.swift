import Cells
import Foundation
import Screens
import Testing

@Suite struct `Colour themes` {
  @Test(arguments: ["dark", "light", "high-contrast"])
  func `every text style has enough contrast in 256-colour mode`(_ name: String) throws {
    let theme = try #require(Themes.named(name))
    for (roleName, role) in Role.allWithNames where role != .frame {
      let attributes = theme.attributes(for: Style(role), depth: .indexed256)
      guard case .index(let foreground) = attributes.foreground,
        case .index(let background) = attributes.background
      else {
        Issue.record("\(name): \(roleName) has no fixed colours")
        continue
      }
      #expect(foreground >= 16 && background >= 16)
      let ratio = contrast(RGB(paletteIndex: foreground), RGB(paletteIndex: background))
      #expect(ratio >= (name == "high-contrast" ? 7 : 4.5), "\(name): \(roleName) has \(ratio)")
    }
  }

  @Test func `the no-colour mode and the mono theme use the terminal's default colours`() throws {
    for theme in Themes.all {
      for (_, role) in Role.allWithNames {
        let attributes = theme.attributes(for: Style(role), depth: .none)
        #expect(
          attributes.foreground == .terminalDefault && attributes.background == .terminalDefault)
      }
    }
    let attributes = Themes.mono.attributes(for: Style(.fault), depth: .indexed256)
    #expect(attributes.foreground == .terminalDefault && attributes.emphasis == .bold)
  }

  @Test func `pressing "t" cycles through all themes`() throws {
    var driver = try ScreenDriver()
    var themeNames: [String] = []
    for _ in Themes.all {
      themeNames.append(driver.model.preferences.theme.name)
      driver.press(.character("t"))
    }
    #expect(themeNames == ["dark", "light", "high-contrast", "mono"])
    #expect(driver.model.preferences.theme.name == "dark")
  }

  @Test(arguments: ["dark", "light", "high-contrast"])
  func `colour-blind users can tell apart the colours that mark protocol phases or digests`(
    _ name: String
  )
    throws
  {
    for (roles, minimumDistance) in [(Self.phaseColourRoles, 15.0), (Self.digestColourRoles, 20)] {
      for vision in ColourVision.allCases {
        let perceivedColours = try roles.map {
          ($0.name, Lab(try foregroundColour($0.role, name), as: vision))
        }
        for (index, first) in perceivedColours.enumerated() {
          for second in perceivedColours[(index + 1)...] {
            let distance = first.1.distance(to: second.1)
            #expect(
              distance >= minimumDistance,
              "\(name), \(vision): \(first.0) and \(second.0) are \(distance) apart")
          }
        }
      }
    }
  }

  /// Returns the foreground colour that the named theme gives to a kind of text.
  ///
  /// Throws if the theme uses the terminal's default colour for it.
  private func foregroundColour(_ role: Role, _ name: String) throws -> RGB {
    let theme = try #require(Themes.named(name))
    guard case .index(let index) = theme.attributes(for: Style(role), depth: .indexed256).foreground
    else {
      throw MissingColourError(message: "\(name): role \(role.rawValue) has no fixed colour")
    }
    return RGB(paletteIndex: index)
  }

  @Test
  func `the colour-distance formula matches the CIEDE2000 reference data`() {
    // From the test data of Sharma, Wu and Dalal for CIEDE2000.
    let referenceDistances: [(Lab, Lab, Double)] = [
      (Lab(50, 2.6772, -79.7751), Lab(50, 0, -82.7485), 2.0425),
      (Lab(50, 2.5, 0), Lab(73, 25, -18), 27.1492), (Lab(50, 2.5, 0), Lab(50, 0, -2.5), 4.3065),
      (Lab(60.2574, -34.0099, 36.2677), Lab(60.4626, -34.1751, 39.4387), 1.2644),
      (Lab(2.0776, 0.0795, -1.1350), Lab(0.9033, -0.0636, -0.5514), 0.9082),
    ]
    for (first, second, distance) in referenceDistances {
      #expect(abs(first.distance(to: second) - distance) < 0.0001)
      #expect(abs(second.distance(to: first) - distance) < 0.0001)
    }
    #expect(Self.digestColourRoles.count == 4)
    let (red, green) = (RGB(paletteIndex: 167), RGB(paletteIndex: 136))
    func redGreenDistance(_ vision: ColourVision) -> Double {
      Lab(red, as: vision).distance(to: Lab(green, as: vision))
    }
    #expect(
      redGreenDistance(.normal) > 25
        && redGreenDistance(.deuteranope) < redGreenDistance(.normal) / 2)
  }

  @Test
  func `on a 16-colour terminal, themes avoid the eight bright ANSI colours`() {
    for theme in Themes.all {
      for (roleName, role) in Role.allWithNames {
        let attributes = theme.attributes(for: Style(role), depth: .sixteen)
        // A theme must keep the terminal's background, and must avoid colours above 7, which some
        // terminals lack.
        #expect(attributes.background == .terminalDefault, "\(theme.name): \(roleName)")
        if case .index(let index) = attributes.foreground {
          #expect(index < 8, "\(theme.name): \(roleName)")
        }
      }
      // The protocol phases must still look different, except in the mono theme.
      let phaseAttributes = Self.phaseColourRoles.map {
        theme.attributes(for: Style($0.role), depth: .sixteen)
      }
      if theme.name != "mono" { #expect(Set(phaseAttributes).count == phaseAttributes.count) }
    }
  }

  @Test func `alerts, faults, headers and notices stand out from plain text even without colour`() {
    for theme in Themes.all {
      let plainAttributes = theme.attributes(for: .plain, depth: .none)
      for role: Role in [.alert, .fault, .focus, .key, .header, .notice] {
        #expect(theme.attributes(for: Style(role), depth: .none) != plainAttributes)
      }
    }
  }

  @Test func `theme lookup requires the exact, case-sensitive name`() {
    for theme in Themes.all { #expect(Themes.named(theme.name) == theme) }
    #expect(Themes.named("Dark") == nil && Themes.named("") == nil)
  }

  private static let phaseColourRoles: [(name: String, role: Role)] = [
    ("pre-prepare", .prePrepare), ("prepare", .prepare), ("commit", .commit),
    ("view-change", .viewChange), ("fault", .fault),
  ]

  private static let digestColourRoles = Role.allWithNames.filter { $0.name.hasPrefix("digest-") }

  private struct MissingColourError: Error { let message: String }

  private func contrast(_ first: RGB, _ second: RGB) -> Double {
    let (a, b) = (first.luminance, second.luminance)
    return (max(a, b) + 0.05) / (min(a, b) + 0.05)
  }
}
