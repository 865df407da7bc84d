import Cells
import SeedSupport
import Testing

@testable import Screens

@Suite struct `One text at a time` {
  private func proseRows(_ driver: ScreenDriver) -> Int {
    ["commentary", "lesson", "outcome"].flatMap(driver.lines(of:)).count {
      $0.contains(where: \.isLetter)
    }
  }

  /// Counts the runs of bold text below the picture; a change of role starts a new one.
  private func boldTextCount(_ driver: ScreenDriver) -> Int {
    let screen = draw(driver.model, driver.size)
    let regions = parts(of: driver.model, driver.size).filter {
      ["commentary", "lesson", "outcome"].contains($0.name)
    }.map(\.region)
    let styles = regions.flatMap { region in
      (region.y..<region.endY).flatMap { y in (region.x..<region.endX).map { screen[$0, y] } }
    }.filter { $0.glyph.properties.isAlphabetic }.map(\.style)
    return Set(
      styles.filter { $0.emphasis.contains(.bold) || [.lesson, .fault].contains($0.role) }
    ).count
  }

  @Test func `a stop replaces the event and the waiting line, which return with the next step`()
    throws
  {
    var driver = try ScreenDriver.demo("demos/2-primary-crash.pbft")
    driver.type("      ")
    #expect(proseRows(driver) == 3 && boldTextCount(driver) == 1 && !driver.shows("Waiting for"))
    driver.press(.step)
    #expect(driver.lines(of: "lesson").isEmpty)
    #expect(
      driver.lines(of: "commentary").count { !$0.isEmpty } >= 2 && driver.shows("Waiting for"))
    driver.press(.backspace)
    #expect(driver.showsStop("6/15 R1 gets both VIEW-CHANGEs"))
  }

  @Test(arguments: ["3d", "a3d", " 3d"])
  func `a command is described once, paused or running`(keys: String) throws {
    var driver = try ScreenDriver("")
    driver.type(keys)
    #expect(
      driver.lines(of: "commentary").count { $0.contains("500 ms") } == 1, "\(driver.text)")
  }

  @Test func `an outcome replaces the event and the waiting line`() throws {
    var driver = try ScreenDriver("")
    driver.type("cO")
    #expect(driver.lines(of: "commentary").isEmpty && boldTextCount(driver) == 1)
    driver.press(.left)
    #expect(driver.lines(of: "outcome").isEmpty && driver.shows("Waiting for"))
  }

  @Test func `a notice takes the place of the waiting line`() throws {
    var driver = try ScreenDriver("", "step 1")
    let before = driver.lines(of: "commentary")
    driver.type("9")
    let after = driver.lines(of: "commentary")
    #expect(after.dropLast() == before.dropLast() && after[2].contains("there is no R9"))
    #expect(boldTextCount(driver) == 1)
  }

  @Test func `a notice hides no word of a stop, and moves nothing`() throws {
    var driver = try ScreenDriver.demo("demos/3-delayed-link.pbft")
    driver.type("  ")
    let (text, picture) = (driver.words(of: "lesson"), driver.lines(of: "page"))
    driver.type("9")
    #expect(driver.words(of: "lesson") == text && driver.lines(of: "page") == picture)
    #expect(driver.words(of: "commentary").contains("there is no R9") && boldTextCount(driver) == 1)
  }

  @Test func `the goals stay below the events while the user acts`() throws {
    var driver = try ScreenDriver.exercise()
    driver.expect("Get alice a result.", "1 command left")
    driver.command("heal")
    driver.expect("alice/1 accepted", "no commands left")
    #expect(!driver.words(of: "commentary").isEmpty)
  }

  @Test func `outside lessons, prose takes at most four rows, of which one text is bold`() throws {
    for seed in Seeds.sweep(1...40, atLeast: 4) {
      var run = try RandomRun("", seed: Int(seed))
      for key in ["l", "Z", "9", "c", "l", "#", "l", "#", "e", "Z"] {
        run.advance()
        run.driver.type(key)
        for (columns, rows) in [(80, 24), (200, 55), (44, 16)] {
          run.driver.resize(columns, rows)
          let rowCount = proseRows(run.driver) + run.driver.lines(of: "next").count
          if rowCount > 4 || boldTextCount(run.driver) > 1 {
            fail(run.driver.render(columns, rows).text, seed)
          }
        }
      }
    }
  }
}
