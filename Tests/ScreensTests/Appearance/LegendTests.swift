import Cells
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

/// Checks that the legend explains the special symbols that the tabs draw.
@Suite struct LegendTests {
  /// Command sequences that put votes, messages and replicas into many different states.
  static let scenarios: [[String]] = [
    [], ["step 9"], ["crash R0", "run until alice/1 accepted", "run 40ms"],
    ["misbehave R1 wrong-digest", "step 12"],
    [
      "equivocate R0 alice/1>R1,R2 bob/1>R3", "request bob append y b", "run 200ms", "cut R0>R1",
      "twin R3", "run 700ms",
    ],
    [
      "cut R0>R1", "step 6", "duplicate #?", "step 2", "hold #?", "lose R2>R3 50%", "step 5",
      "crash R2", "run 3s",
    ],
    ["load 300ms", "run 5s", "back 9", "crash R2", "step 3", "note \"here\""],
    ["rule one-vote off", "step 1", "misbehave R0 by-hand", "alter #? n 2", "step 9"],
  ]

  @Test(arguments: 0..<scenarios.count)
  func `every symbol that a tab draws is in the legend`(_ index: Int) throws {
    var driver = try ScreenDriver()
    for line in Self.scenarios[index] {
      // Replace the placeholder `#?` with the ID of the newest message in flight.
      let newestID = driver.model.world.inFlight.map(\.id).max() ?? 0
      driver.command(line.replacing("#?", with: "#\(newestID)"))
      #expect(driver.model.tabTakesKeys, "\(line): \(driver.text)")
    }
    let explainedSymbols = Self.legendSymbols(driver.model)
    for size in [Size(columns: 64, rows: 20), Size(columns: 160, rows: 45)] {
      _ = driver.model.update(.resize(size))
      for (tabIndex, tab) in Tab.allCases.enumerated() {
        let keySequences: [[Key]] = [
          [], [.character("z")], [.character("+")], [.character("/")], [.up, .up],
        ]
        for keys in Sweep.sample(keySequences, offset: index + tabIndex) {
          var tabDriver = driver
          tabDriver.press(.character(tab.shortcutKey))
          for key in keys { tabDriver.press(key) }
          for scalar in draw(tabDriver.model, size).text.unicodeScalars
          where Self.needsLegendEntry(scalar) {
            #expect(
              explainedSymbols.contains(scalar),
              "\(scalar) on \(tab) at \(size.columns)x\(size.rows) after \(keys)")
          }
        }
      }
    }
  }

  // Only the Unicode symbols are checked. ASCII mode has too few characters, so it reuses some for
  // different meanings.
  @Test
  func `no symbol has two meanings within one section of the legend`() throws {
    for legendSection in LegendDrawing(scene: try ScreenDriver().scene).legend
    where !legendSection.title.hasPrefix("Letters") {
      let symbols = legendSection.lines.map(\.mark.text)
      let duplicates = symbols.filter { mark in symbols.count { $0 == mark } > 1 }
      #expect(duplicates.isEmpty, "\(legendSection.title): \(duplicates)")
    }
  }

  /// Returns every symbol that the legend explains.
  static func legendSymbols(_ model: Model) -> Set<Unicode.Scalar> {
    Set(
      LegendDrawing(scene: Scene(model)).legend.flatMap {
        $0.lines.flatMap { $0.mark.text.unicodeScalars }
      })
  }

  /// Returns whether a character needs a legend entry.
  ///
  /// ASCII, letters, the four basic arrows, Braille and line-drawing characters need none.
  static func needsLegendEntry(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.value {
    case ..<0x80, 0x2190...0x2193, 0x2500...0x257F, Braille.codePoints: false
    default: !scalar.properties.isAlphabetic
    }
  }
}
