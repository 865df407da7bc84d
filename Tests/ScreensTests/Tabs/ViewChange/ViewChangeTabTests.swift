import Cells
import Evidence
import Foundation
import PBFT
import Simulation
import Testing

@testable import Screens

/// Tests of the View change tab as a user sees and operates it.
@Suite struct ViewChangeTabTests {
  /// The demo of the crashed primary at its so-many-th stop, with the page open.
  static func crash(stop: Int) throws -> ScreenDriver {
    var driver = try ScreenDriver(lesson: Demo.crash.lesson)
    driver.press(.character(" "), times: stop)
    driver.press(.character("V"))
    return driver
  }

  static func demo(_ name: String, stop: Int) throws -> ScreenDriver {
    var driver = try ScreenDriver(lesson: Demo.lesson(name))
    driver.press(.character(" "), times: stop)
    driver.press(.character("V"))
    return driver
  }

  /// A cluster of seven whose first primary crashes.
  static func seven(until condition: String) throws -> ScreenDriver {
    var driver = try ScreenDriver(replicas: 7)
    driver.press(.step, times: 20)
    driver.command("crash R0")
    driver.command("request bob append x b")
    driver.command("run until \(condition)")
    driver.press(.character("V"))
    return driver
  }

  // MARK: Pictures

  @Test(arguments: [3, 5, 6, 8])
  func `the crash of the primary, moment by moment`(_ stop: Int) throws {
    let driver = try Self.crash(stop: stop)
    try expectGolden(driver.picture(80, 24), "viewchange-crash-\(stop)-80x24")
  }

  @Test(arguments: [(64, 20), (100, 28)])
  func `the moment of the NEW-VIEW at other sizes`(_ columns: Int, _ rows: Int) throws {
    var driver = try Self.crash(stop: 6)
    try expectGolden(driver.picture(columns, rows), "viewchange-new-view-\(columns)x\(rows)")
    guard columns == 100 else { return }
    driver.press(.character("i"))
    let picture = driver.picture(columns, rows)
    let isASCII = picture.text.unicodeScalars.allSatisfy { $0.isASCII }
    #expect(isASCII)
    try expectGolden(picture, "viewchange-new-view-100x28-ascii")
  }

  @Test func `a new primary that lies is refused, with the rule and its values`() throws {
    var driver = try ScreenDriver()
    driver.press(.step, times: 30)
    driver.command("misbehave R1 omit-in-new-view")
    driver.command("crash R0")
    driver.command("request bob append x b")
    driver.command("run until R2 refused new-view-computed")
    driver.press(.character("V"))
    let picture = driver.picture(100, 28)
    try expectGolden(picture, "viewchange-refused-100x28")
    for text in [picture.text, driver.picture(80, 24).text] {
      #expect(
        text.told(
          "✗ rejected by R2: the NEW-VIEW's PRE-PREPAREs (O) do not follow from its "
            + "VIEW-CHANGEs (V), with min-s = 0 and max-s = 1 (section 4.4)"), "\(text)")
    }
    #expect(picture.text.contains("wrong: O omits this seq, but V requires A"))
  }

  @Test func `where the rule is off a wrong O is believed, and the page says so`() throws {
    let driver = try Self.demo("rules/new-view-computed", stop: 4)
    let picture = driver.picture(160, 45)
    #expect(picture.text.contains("accepted the NEW-VIEW unchecked"))
    // The one that was sent comes before the one that the liar kept back, and counts alone.
    for picture in [picture, driver.picture(80, 24)] {
      #expect(picture.text.contains("NEW-VIEW 1 from R1 at 0.30 s"))
      #expect(picture.text.contains("O differs from the set that V requires"))
      #expect(!picture.text.contains("different NEW-VIEWs"))
    }
    #expect(picture.text.contains("NEW-VIEW 2 withheld by R1"))
  }

  @Test
  func `of thirteen replicas each has its column, and a name stays beside its word`() throws {
    var driver = try ScreenDriver(replicas: 13)
    driver.press(.step, times: 20)
    driver.command("crash R0")
    driver.command("request bob append x b")
    driver.command("run until R3 changing 1")
    driver.press(.character("V"))
    for (columns, rows) in [(64, 20), (80, 24), (100, 28)] {
      let lines = driver.picture(columns, rows).text.split(separator: "\n")
      let heading = try #require(lines.first { $0.contains(" from sent") })
      #expect(
        heading.split(separator: " ").last { $0 != "▲" }?.hasSuffix("12") == true, "\(heading)")
      for line in lines {
        let words = line.split(separator: " ")
        let endsWithName = words.last?.wholeMatch(of: #/R\d+/#) != nil
        #expect(!endsWithName || line == heading || line.contains(":"), "\(line)")
      }
    }
  }

  @Test func `who is crashed has no timer that could run out`() throws {
    let driver = try Self.demo("2-primary-crash", stop: 4)
    for (columns, rows) in [(80, 24), (160, 45)] {
      let text = driver.picture(columns, rows).text
      #expect(text.contains("R0 has crashed. Select another replica"))
      #expect(!text.contains("the timer of R0"))
    }
  }

  @Test
  func `the different VIEW-CHANGEs of one liar are rows of their own, each where it went`() throws {
    var driver = try ScreenDriver()
    driver.press(.step, times: 30)
    driver.command("misbehave R3 two-faced to R0")
    driver.command("fire R3 view-change")
    driver.command("fire R2 view-change")
    driver.command("run until R1 view 1")
    driver.press(.character("V"))
    let picture = driver.picture(100, 28)
    try expectGolden(picture, "viewchange-two-faced-100x28")
    #expect(picture.text.contains("R3◆ (1)") && picture.text.contains("R3◆ (2)"))
  }

  @Test
  func `a VIEW-CHANGE forged before the timeout is listed as forged, with the time it was sent`()
    throws
  {
    var driver: ScreenDriver = try ScreenDriver(
      "latency=60ms", "run 500ms", "forge R3>R2 VIEW-CHANGE v1 stable n5 bogus", "run 250ms")
    driver.press(.character("V"))
    #expect(driver.words(of: "page").contains("R3◆ 0.50 forged 5 "), "\(driver.text)")
    driver.command("fire R3 view-change")
    driver.resize(100, 28)
    let page: String = driver.words(of: "page")
    #expect(page.contains("R3◆ (1) 0.50 forged 5 "), "\(page)")
    #expect(page.contains("R3◆ (2) 0.75 timer 0 "), "\(page)")
    var said: String = ""
    _ = driver.model.handleLine("view-change 1") { said += $0 + "\n" }
    #expect(said.contains("(1): sent at 0.50 s, forged\n"), "\(said)")
    #expect(said.contains("(2): sent at 0.75 s, after its timer expired\n"), "\(said)")
  }

  @Test func `the VIEW-CHANGE of a second copy is not listed as forged`() throws {
    var driver: ScreenDriver = try ScreenDriver("", "twin R3 R0 alice | R1 R2 bob", "crash R0")
    driver.command("request bob append x b")
    driver.command("run 6s")
    driver.press(.character("V"))
    driver.resize(160, 45)
    var early: Int = 0
    for step in 1...driver.model.history.end {
      driver.model.goTo(step: step)
      let story = driver.scene.viewChangePresenter.viewChangeRecord
      guard story.asked[3] == nil, story.viewChanges.contains(where: { $0.sender == ReplicaID(3) })
      else { continue }
      early += 1
      #expect(!driver.words(of: "page").contains("forged"), "step \(step)")
    }
    #expect(early > 0)
  }

  @Test
  func `seven replicas, while they ask and when the view has begun`() throws {
    let asking = try Self.seven(until: "R2 changing 1")
    try expectGolden(asking.picture(80, 24), "viewchange-seven-asking-80x24")
    let begun = try Self.seven(until: "R1 view 1")
    #expect(begun.picture(160, 45).text.contains("2f + 1 = 5"))
  }

  // MARK: What it says

  @Test
  func `where nobody has asked the page tells what would make somebody ask, and when`() throws {
    var driver = try ScreenDriver()
    driver.press(.step, times: 8)
    driver.press(.character("V"))
    for (columns, rows) in [(60, 18), (80, 24), (160, 45)] {
      let text = driver.picture(columns, rows).text
      #expect(text.contains("VIEW CHANGE 0 ► 1") && text.contains("No view change yet"), "\(text)")
    }
    // Every timer that runs is told with the moment at which it runs out.
    let text = driver.picture(160, 45).text
    let alarms = driver.model.world.pendingTimers.filter { $0.name == .viewChange }
    #expect(!alarms.isEmpty)
    for alarm in alarms {
      let hundredths = (alarm.due.microseconds + 5_000) / 10_000
      let rest = hundredths % 100
      let due = "\(hundredths / 100).\(rest < 10 ? "0" : "")\(rest) s"
      #expect(text.contains("\(alarm.owner)") && text.contains(due), "\(alarm): \(text)")
    }
    // f makes the focused one ask.
    driver.press(.character("2"), .character("f"))
    let asked = driver.picture(160, 45).text
    #expect(asked.contains("R2 has requested view 1."), "\(asked)")
    #expect(
      asked.contains("Other replicas join only when they have f + 1 = 2 VIEW-CHANGEs."), "\(asked)")
  }

  @Test
  func `as many marks of each kind as there are VIEW-CHANGEs received and on their way`() throws {
    var driver = try Self.crash(stop: 5)
    var seen = (received: 0, coming: 0)
    for _ in 0..<12 {
      let world = driver.model.world
      let lines = driver.picture(160, 45).text.split(separator: "\n").map(String.init)
      for replica in world.replicas {
        guard !replica.isActive, !world.isCrashed(replica.id), replica.view == View(1) else {
          continue
        }
        // The column of the replica in the table.
        guard let head = lines.first(where: { $0.contains("from sent") }),
          let at = head.range(of: "at \(replica.id)")
        else {
          Issue.record("no table")
          return
        }
        let column = head.distance(from: head.startIndex, to: at.lowerBound)
        let rows = lines.filter { $0.contains(" timer ") || $0.contains(" joined ") }
        func count(_ glyph: Character) -> Int {
          rows.count { row in
            let cells = Array(row)
            return cells.indices.contains(column) && cells[column] == glyph
          }
        }
        let others = replica.viewChanges.count { $0.replica != replica.id }
        let coming = world.inFlight.count {
          $0.message.kind == .viewChange && $0.to == .replica(replica.id)
        }
        // Its own is there too.
        #expect(count("✓") == others + 1 && count("►") == coming, "\(driver.picture(160, 45).text)")
        seen = (seen.received + others, seen.coming + coming)
      }
      driver.press(.right)
    }
    #expect(seen.received > 3 && seen.coming > 3, "\(seen)")
  }

  @Test func `a message too few, and who is missing`() throws {
    var driver = try ScreenDriver()
    driver.press(.step, times: 10)
    driver.command("crash R0")
    driver.command("cut R3>*")
    driver.command("fire R1 view-change")
    driver.command("fire R2 view-change")
    driver.command("fire R3 view-change")
    driver.command("run 200ms")
    driver.press(.character("V"))
    let picture = driver.picture(100, 28)
    try expectGolden(picture, "viewchange-missing-100x28")
    let text = picture.text
    #expect(text.contains("needs 2f + 1 = 3 VIEW-CHANGEs"), "\(text)")
    #expect(text.contains("R1 has 2 of the 3 VIEW-CHANGEs it needs."), "\(text)")
    #expect(text.contains("has 2 of 3 VIEW-CHANGEs and waits for "), "\(text)")
    #expect(text.contains("R3 (lost)") && text.contains("R0 (crashed)"), "\(text)")
    #expect(text.contains("⊘ cut"), "\(text)")
  }
}
