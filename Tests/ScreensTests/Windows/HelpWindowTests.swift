import Cells
import Language
import PBFT
import PromptLanguage
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `The help` {
  @Test(arguments: Tab.allCases) func `it is one screen, with the keys of the tab`(tab: Tab) throws
  {
    var driver = try ScreenDriver("")
    driver.model.start(on: tab)
    driver.press(.character("?"))
    let rows = driver.text.split(separator: "\n").filter { $0.hasPrefix("┃") }
    #expect(!rows.contains { $0.contains("▼") || $0.contains("…") }, "\(driver.text)")
    for words in ["run or pause", "any other fault", "Ctrl-S  save", "On the \(tab.title) tab"] {
      #expect(rows.contains { $0.contains(words) }, "\(words)")
    }
  }

  @Test func `it finds every action and command by its name and by a word of its description`()
    throws
  {
    let model = try ScreenDriver("").model
    func expectFound(
      _ name: String, _ description: String, where isIt: @escaping (HelpEntry) -> Bool
    ) {
      let word = description.split { !$0.isLetter }.max { $0.count < $1.count } ?? ""
      for text in [name, String(word)] {
        #expect(
          HelpSearch.entries(matching: text, in: model).contains(where: isIt), "\(name): \(text)")
      }
    }
    for binding in Sweep.sample(KeyTable.table) {
      expectFound(binding.name ?? binding.shortTitle, binding.actionDescription) {
        $0.binding(in: .standard) == binding
      }
    }
    let guides = CommandGuide.ofAllRecords.filter { !$0.isFileOnly } + CommandWord.guides
    for guide in Sweep.sample(guides) {
      expectFound(guide.name, guide.summary) { $0.guide?.summary == guide.summary }
    }
  }

  @Test func `Tab lists every action once`() throws {
    var driver = try ScreenDriver("", pressing: "? tab")
    driver.resize(130, 300)
    let text = driver.render(130, 300).text
    #expect(text.contains("Running and stepping") && text.contains("Commands: Program"))
    let entries = try #require(driver.model.shownWindow(HelpWindow.self)).entries
    let bindings = entries.compactMap { $0.binding(in: .standard) }
    #expect(Set(bindings) == Set(KeyTable.table) && bindings.count == KeyTable.table.count)
    let lines = entries.map { $0.heading + $0.summary }
    #expect(Set(lines).count == lines.count)
    #expect(entries.count { $0.name == "outcome" } == 1)
  }

  @Test(arguments: [
    ("export", "export \"run.html\""), ("resume", "load \"session.pbft\""),
    ("slow link in one direction", "delay R1>R0 500ms"),
  ])
  func `Enter puts a command with arguments on the prompt`(search: String, line: String) throws {
    var driver = try ScreenDriver("")
    driver.type("?" + search)
    driver.press(.enter)
    #expect(driver.model.isPromptOpen && driver.model.prompt.text == line)
  }

  @Test(arguments: [
    ("a . s v g", "export a.svg"), ("space x", "export \"run.html\" x"),
    ("left x", "export \"run.htmlx\""),
  ])
  func `typing replaces the arguments of an example`(keys: String, line: String) throws {
    #expect(try ScreenDriver("", pressing: "? e x p o r t enter", keys).model.prompt.text == line)
  }

  @Test(arguments: [
    ("break safety", "what if"), ("number of replicas", "world"), ("cluster size", "world"),
    ("reopen", "load"),
  ])
  func `the first match is the way to a goal`(search: String, name: String) throws {
    #expect(
      HelpSearch.entries(matching: search, in: try ScreenDriver("").model).first?.name == name)
  }

  @Test func `Enter performs an action, on its own tab`() throws {
    var driver = try ScreenDriver("")
    driver.type("?crash")
    driver.press(.enter)
    #expect(driver.model.tabTakesKeys && driver.model.world.isCrashed(ReplicaID(0)))
    driver.type("?ladder-filter")
    driver.press(.enter)
    #expect(driver.model.tab == .ladder && driver.model.window is LadderFilterWindow)
  }

  @Test(arguments: ["sa", "kill", "%", "undo"]) func `the palette lists what the help finds`(
    text: String
  ) throws {
    var help = try ScreenDriver("")
    var prompt = help
    help.type("?" + text)
    prompt.type(":" + text)
    let found = try #require(help.model.shownWindow(HelpWindow.self)).entries.map(\.summary)
    let listed = prompt.model.paletteItems.map {
      if case .entry(let entry) = $0 { entry.summary } else { "" }
    }
    #expect(!found.isEmpty && listed == found)
  }

  @Test func `an action's details name no replica but the selected one`() throws {
    let driver = try ScreenDriver("", pressing: "2 ? c r a s h")
    #expect(driver.shows("Crash the replica") && !driver.shows("crash R0"))
  }

  @Test func `symbols are under K, and not in the help`() throws {
    #expect(try ScreenDriver("", pressing: "K n u l l").shows("the null request"))
    #expect(try !ScreenDriver("", pressing: "? n u l l").shows("the null request"))
  }
}
