import Cells
import PBFT
@testable import Screens
import Simulation
import Testing

@Suite struct `The Rules tab and the display of disabled rules` {
  @Test
  func `every rule on the Rules tab can be reached by keyboard at any terminal size`() throws {
    for (columns, rows) in ScreenRenderingTests.sizes + [(60, 18), (300, 100)] {
      var driver = try ScreenshotState.request.driver()
      driver.press(.character("R"))
      let rules = Rule.allCases.filter { $0.applies(to: .pbft) }
      for (index, rule) in rules.enumerated() {
        defer { driver.press(.down) }
        // Check every rule on short screens; on taller ones, check every fifth rule and the last.
        let isLast = index + 1 == rules.count
        guard rows <= 20 || index % 5 == 0 || isLast else { continue }
        let text = driver.render(columns, rows).text
        let line = text.split(separator: "\n").first { $0.isSelected }
        let title = rule.title(under: driver.model.world.settings)
        #expect(
          line?.contains(" \(title.prefix(24))") == true, "\(rule.name) at \(columns)x\(rows)")
        let counts = driver.model.world.coverage[rule]
        for count in [counts.accepted, counts.heldBack] where count > 0 {
          #expect(line?.contains(" \(count)") == true, "\(rule.name) at \(columns)x\(rows)")
        }
        #expect(text.contains(rule.name), "\(rule.name) at \(columns)x\(rows)")
      }
      driver.press(.pageUp, times: 20)
      #expect(driver.model.tabs[RulesTab.self].selectedIndex == 0 && driver.model.tab == .rules)
      driver.press(.pageDown, .up)
      #expect(driver.model.tabs[RulesTab.self].selectedIndex == 9)
    }
  }

  @Test func `the simulation can be stepped while the Rules tab is open`() throws {
    var driver = try ScreenshotState.request.driver()
    driver.press(.character("R"))
    let step = driver.model.history.step
    driver.press(.right)
    #expect(driver.model.history.step == step + 1)
    driver.press(.left, .character("C"))
    #expect(driver.model.history.step == step && driver.shows("R0 ★ v0"))
  }

  @Test func `the Enter key disables the selected rule and enables it again`() throws {
    var driver = try ScreenshotState.request.driver()
    driver.select(.oneVote)
    #expect(driver.shows("Enter disables this rule (:rule one-vote off)"))
    driver.press(.enter)
    #expect(driver.model.world.settings.rulesOff.rules == [.oneVote])
    #expect(driver.shows("OFF    One vote"))
    #expect(driver.shows("Enter enables this rule (:rule one-vote on)"))
    driver.press(.enter)
    #expect(driver.model.world.settings.rulesOff.isEmpty)
    #expect(driver.shows("on     One vote"))
  }

  @Test func `the Rules tab opens with the disabled rule selected`() throws {
    var driver = try ScreenshotState.request.driver()
    driver.command("rule prepared off")
    driver.press(.character("R"))
    #expect(driver.selectedLine?.contains("OFF    \(Rule.prepared.title) ") == true)
  }

  @Test
  func `disabling a rule after stepping back starts a new timeline branch and keeps the old one`()
    throws
  {
    var driver = try ScreenshotState.request.driver()
    driver.press(.stepBack, times: 3)
    driver.select(.oneVote)
    driver.press(.enter)
    #expect(driver.text.containsWords("on a new branch, keeping the old one; press T to list both"))
    driver.press(.character("C"), .character("0"), .character("o"))
    #expect(driver.model.world.settings.rulesOff.isEmpty)
    driver.press(.character("o"))
    #expect(driver.model.world.settings.rulesOff.rules == [.oneVote])
  }

  @Test
  func `when undoing a command forks the history, the Rules tab says how to list the branches`()
    throws
  {
    var driver = try ScreenshotState.request.driver()
    driver.command("crash R1")
    driver.press(.stepBack, .character("R"))
    driver.command("retract")
    #expect(driver.model.notice?.text.hasSuffix("(press T to list both)") == true)
  }

  @Test func `the Rules tab explains why a mandatory rule cannot be disabled`() throws {
    let mandatoryRule = try #require(Rule.allCases.first { $0.reasonCannotBeDisabled != nil })
    var driver = try ScreenshotState.request.driver()
    driver.select(mandatoryRule)
    #expect(
      driver.shows("always \(mandatoryRule.title)")
        && driver.shows("This rule cannot be disabled because "))
    driver.press(.enter)
    #expect(driver.model.world.settings.rulesOff.isEmpty && driver.showsNotice)
  }

  @Test
  func `the Rules tab shows how many messages have passed a rule's check so far`() throws {
    var driver = try ScreenshotState.request.driver()
    driver.select(.prepareCounts)
    let acceptedCount = driver.model.world.coverage[.prepareCounts].accepted
    #expect(acceptedCount > 0)
    let line = try #require(driver.selectedLine)
    #expect(line.contains(" \(acceptedCount) "))
    driver.press(.home)
    #expect(driver.selectedLine?.contains(" \(acceptedCount) ") == false)
  }

  @Test
  func `the header still warns of a disabled rule after switching tabs or resizing`() throws {
    var driver = try ScreenshotState.request.driver()
    driver.command("rule one-vote off")
    let keySequences: [[Key]] = [
      [], [.character("L")], [.character("R")], [.character("C"), .character("b")],
      [.character("y")], [.escape, .character("k")], [.escape, .enter], [.escape, .character(":")],
    ]
    for keys in keySequences {
      for key in keys { driver.press(key) }
      for columns in stride(from: 60, through: 160, by: 4) {
        let header = driver.render(columns, 24).text.split(separator: "\n")[0]
        #expect(header.contains("RULE OFF"), "at \(columns): \(header)")
        #expect(header.contains("faulty 0/1"), "at \(columns): \(header)")
      }
    }
    driver.press(.escape)
    driver.command("rule one-pre-prepare off")
    driver.command("crash R0")
    driver.command("crash R1")
    for columns in 60...160 {
      let header = driver.render(columns, 24).text.split(separator: "\n")[0]
      #expect(header.contains("2 RULES OFF"), "at \(columns): \(header)")
      #expect(header.contains(#/2/1:? no guarantee/#), "at \(columns): \(header)")
    }
    #expect(driver.render(120, 24).text.contains("VIOLATED") == false)
  }

  @Test func `a click selects a rule`() throws {
    var driver = try ScreenDriver()
    driver.size = Size(columns: 80, rows: 24)
    _ = driver.model.update(.resize(driver.size))
    driver.press(.character("R"))
    let rows = driver.text.split(separator: "\n", omittingEmptySubsequences: false)
    let y = try #require(rows.firstIndex { $0.contains(" Request at the primary ") })
    _ = driver.model.update(.mouse(MouseEvent(.left, at: Position(x: 30, y: y))))
    #expect(
      driver.model.tabs[RulesTab.self].selectedIndex
        == Rule.allCases.firstIndex(of: .requestAtPrimary))
    _ = driver.model.update(.mouse(MouseEvent(.wheelUp, at: Position(x: 30, y: y))))
    #expect(Rule.allCases[driver.model.tabs[RulesTab.self].selectedIndex] == .requestNewest)
  }

  @Test
  func `the Rules tab names a rule's demo scenario if one exists`() throws {
    var driver = try ScreenDriver()
    driver.model.scenarioLibrary.demos = ["one-vote", "prepared", "prepared-proofs"].map {
      DemoFile(name: $0, path: "demos/rules/\($0).pbft", title: "", lessonStopCount: 1, kind: .rule)
    }
    driver.select(.oneVote)
    #expect(driver.shows("demos/rules/one-vote.pbft"))
    driver.select(.prepared)
    #expect(
      driver.shows("demos/rules/prepared.pbft") && !driver.shows("demos/rules/prepared-proofs"))
    driver.select(.preparedProofs)
    #expect(driver.shows("demos/rules/prepared-proofs.pbft"))
    driver.select(.authentic)
    #expect(!driver.shows("demos/rules"))
  }
}

extension ScreenDriver {
  /// Opens the Rules tab and selects the given rule.
  mutating func select(_ rule: Rule) {
    press(.character("R"))
    while Rule.allCases[model.tabs[RulesTab.self].selectedIndex] != rule {
      let isRuleBelowSelection =
        model.tabs[RulesTab.self].selectedIndex < Rule.allCases.firstIndex(of: rule) ?? 0
      press(isRuleBelowSelection ? .down : .up)
    }
  }

  fileprivate var selectedLine: Substring? {
    text.split(separator: "\n").first { $0.isSelected }
  }
}

extension Substring {
  /// Whether this row has the selection arrow in its second column.
  ///
  /// The first column is reserved for the symbol that marks a changed row.
  fileprivate var isSelected: Bool { dropFirst().hasPrefix("►") }
}
