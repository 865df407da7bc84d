import Cells
import Foundation
import Screens
import Testing

@Suite struct `Colour themes` {
  @Test(arguments: ["dark", "light", "high-contrast"])
  func `every text style has enough contrast in 256-colour mode`(_ name: String) throws {
    let theme = try #require(Themes.named(name))
    for (meaning, role) in Role.named where role != .frame {
      let ink = theme.attributes(for: Style(role), depth: .indexed256)
      guard case .index(let text) = ink.foreground, case .index(let paper) = ink.background else {
        Issue.record("\(name): \(meaning) has no fixed colours")
        continue
      }
      #expect(text >= 16 && paper >= 16)
      let ratio = contrast(RGB(paletteIndex: text), RGB(paletteIndex: paper))
      #expect(ratio >= (name == "high-contrast" ? 7 : 4.5), "\(name): \(meaning) has \(ratio)")
    }
  }

  @Test func `the no-colour mode and the mono theme use the terminal's default colours`() throws {
    for theme in Themes.all {
      for (_, role) in Role.named {
        let ink = theme.attributes(for: Style(role), depth: .none)
        #expect(ink.foreground == .standard && ink.background == .standard)
      }
    }
    let ink = Themes.mono.attributes(for: Style(.fault), depth: .indexed256)
    #expect(ink.foreground == .standard && ink.emphasis == .bold)
  }

  @Test func `the t key cycles through all themes`() throws {
    var driver = try ScreenDriver()
    var seen: [String] = []
    for _ in Themes.all {
      seen.append(driver.model.preferences.theme.name)
      driver.press(.character("t"))
    }
    #expect(seen == ["dark", "light", "high-contrast", "mono"])
    #expect(driver.model.preferences.theme.name == "dark")
  }

  @Test(arguments: ["dark", "light", "high-contrast"])
  func `phase colours and digest colours stay distinct under colour blindness`(_ name: String)
    throws
  {
    for (roles, least) in [(Self.phases, 15.0), (Self.digests, 20)] {
      for sight in ColourVision.allCases {
        let seen = try roles.map { ($0.name, Lab(try fixedColour($0.role, name), as: sight)) }
        for (place, one) in seen.enumerated() {
          for other in seen[(place + 1)...] {
            let distance = one.1.distance(to: other.1)
            #expect(
              distance >= least, "\(name), \(sight): \(one.0) and \(other.0) are \(distance) apart")
          }
        }
      }
    }
  }

  /// Returns a role's foreground colour in the named theme; throws if the theme leaves that colour
  /// to the terminal.
  private func fixedColour(_ role: Role, _ name: String) throws -> RGB {
    let theme = try #require(Themes.named(name))
    guard case .index(let index) = theme.attributes(for: Style(role), depth: .indexed256).foreground
    else {
      throw Missing(what: "\(name): role \(role.rawValue) has no fixed colour")
    }
    return RGB(paletteIndex: index)
  }

  @Test
  func `colour distance matches CIEDE2000 data and shrinks for red-green blindness`() {
    // From the test data of Sharma, Wu and Dalal for CIEDE2000.
    let pairs: [(Lab, Lab, Double)] = [
      (Lab(50, 2.6772, -79.7751), Lab(50, 0, -82.7485), 2.0425),
      (Lab(50, 2.5, 0), Lab(73, 25, -18), 27.1492), (Lab(50, 2.5, 0), Lab(50, 0, -2.5), 4.3065),
      (Lab(60.2574, -34.0099, 36.2677), Lab(60.4626, -34.1751, 39.4387), 1.2644),
      (Lab(2.0776, 0.0795, -1.1350), Lab(0.9033, -0.0636, -0.5514), 0.9082),
    ]
    for (one, other, distance) in pairs {
      #expect(abs(one.distance(to: other) - distance) < 0.0001)
      #expect(abs(other.distance(to: one) - distance) < 0.0001)
    }
    #expect(Self.digests.count == 4)
    let (red, green) = (RGB(paletteIndex: 167), RGB(paletteIndex: 136))
    func apart(_ sight: ColourVision) -> Double {
      Lab(red, as: sight).distance(to: Lab(green, as: sight))
    }
    #expect(apart(.normal) > 25 && apart(.deuteranope) < apart(.normal) / 2)
  }

  @Test
  func `16-colour mode uses only the eight basic colours and keeps phases distinct`() {
    for theme in Themes.all {
      for (meaning, role) in Role.named {
        let ink = theme.attributes(for: Style(role), depth: .sixteen)
        // Keep the user's background, and avoid colours above 7, which some terminals lack.
        #expect(ink.background == .standard, "\(theme.name): \(meaning)")
        if case .index(let index) = ink.foreground {
          #expect(index < 8, "\(theme.name): \(meaning)")
        }
      }
      let phases = Self.phases.map { theme.attributes(for: Style($0.role), depth: .sixteen) }
      if theme.name != "mono" { #expect(Set(phases).count == phases.count) }
    }
  }

  @Test func `important text styles differ from plain text even without colour`() {
    for theme in Themes.all {
      let plain = theme.attributes(for: .plain, depth: .none)
      for role: Role in [.alarm, .fault, .focus, .key, .header, .notice] {
        #expect(theme.attributes(for: Style(role), depth: .none) != plain)
      }
    }
  }

  @Test func `theme lookup requires the exact, case-sensitive name`() {
    for theme in Themes.all { #expect(Themes.named(theme.name) == theme) }
    #expect(Themes.named("Dark") == nil && Themes.named("") == nil)
  }

  private static let phases: [(name: String, role: Role)] = [
    ("pre-prepare", .prePrepare), ("prepare", .prepare), ("commit", .commit),
    ("view-change", .viewChange), ("fault", .fault),
  ]

  private static let digests = Role.named.filter { $0.name.hasPrefix("digest-") }

  private struct Missing: Error { let what: String }

  private func contrast(_ one: RGB, _ other: RGB) -> Double {
    let (a, b) = (one.luminance, other.luminance)
    return (max(a, b) + 0.05) / (min(a, b) + 0.05)
  }
}
