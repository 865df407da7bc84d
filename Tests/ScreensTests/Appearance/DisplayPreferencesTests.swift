import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The settings file` {
  @Test func `a settings file sets the appearance, playback speed and key bindings`() {
    let preferences = DisplayPreferences(
      parsing: """
        \u{FEFF}# for lectures
        theme light # a projector

        ASCII on\r
        motion off
        mouse off
        pace x1/2
        key F6 step
        """)
    #expect(preferences.parseErrors.isEmpty)
    #expect(
      preferences.theme == Themes.light && preferences.isASCIIOnly == true
        && preferences.isAnimated == false)
    #expect(preferences.capturesMouse == false && preferences.playbackSpeed == .slow)
    #expect(preferences.keys.action(for: .function(6)) == .forward)
  }

  @Test func `an empty settings file leaves every preference unset`() {
    let preferences = DisplayPreferences(parsing: "")
    #expect(
      preferences.theme == nil && preferences.isASCIIOnly == nil && preferences.isAnimated == nil)
    #expect(
      preferences.capturesMouse == nil && preferences.playbackSpeed == nil
        && preferences.keys.table == KeyTable.table)
  }

  @Test(arguments: [
    ("theme blue", 7, #"there is no theme "blue" (expected dark, light, high-contrast or mono)"#),
    ("them light", 1, #"unknown setting "them"; did you mean "theme"?"#),
    ("theme", 6, "the line ends too early (expected dark, light"),
    ("theme = light", 7, #"unexpected "=" (expected dark"#),
    ("ascii maybe", 7, #""maybe" is not a valid choice (expected off or on)"#),
    ("mouse off on", 11, "expected the end of the line"),
    ("pace 3", 6, #"there is no pace "3" (expected x1/5, x1/2, x1, x2, x6 or x75)"#),
    ("key x dorp", 7, #"unknown key action "dorp"; did you mean "drop"?"#),
    ("key x ladder", 7, "expected page-ladder or ladder-filter"),
    ("key x", 6, "expected a key action"), ("key", 4, "expected a key and an action"),
    ("key 5 step", 5, "digits always select replicas"),
    ("key F1 step", 5, "F1 always opens the help"),
    ("key Ctrl-C step", 5, "Ctrl-C always quits"),
    ("key Esc quit", 5, #""Esc" is not a key that can be bound"#), ("key F13 quit", 5, "F2 to F12"),
    ("key x drop\nkey x step", 5, "x is already bound on line 1"),
    ("theme mono\ntheme light", 1, "theme is already set on line 1"),
    ("key k up", 5, "k was the only key for state (expected a line such as `key $ state`)"),
    ("theme \"light", 7, "this quotation mark is never closed"),
    ("t\u{0}heme", 2, "the control character U+0000 is not allowed"),
  ])
  func `a bad settings line is reported with its position; other lines still apply`(
    text: String, column: Int, expectedMessage: String
  ) throws {
    let preferences = DisplayPreferences(parsing: "motion off\n\(text)\npace x6")
    let parseError = try #require(preferences.parseErrors.first)
    #expect(preferences.parseErrors.count == 1, "\(preferences.parseErrors)")
    #expect(parseError.line == 1 + text.split(separator: "\n").count && parseError.column == column)
    let message = parseError.message.replacing("line 2", with: "line 1")
    #expect(message.contains(expectedMessage), "\(message)")
    #expect(preferences.isAnimated == false && preferences.playbackSpeed == .faster)
  }

  @Test func `every bindable action has a unique name that the settings file accepts`() {
    #expect(Set(KeyMap.bindableActions).count == KeyMap.bindableActions.count)
    for name in KeyMap.bindableActions {
      #expect(name.allSatisfy { $0.isASCII && ($0.isLetter || $0 == "-") }, "\(name)")
      #expect(DisplayPreferences(parsing: "key F12 \(name)").parseErrors.isEmpty, "\(name)")
    }
  }

  @Test func `the settings file can refer to an action with spaces in its name`() {
    for entry in KeyTable.table where entry.group.tab == nil && entry.name?.contains("-") == true {
      guard entry.name?.hasPrefix("page-") == false,
        ![.nextPane, .previousPane].contains(entry.action)
      else { continue }
      let preferences = DisplayPreferences(
        parsing: "key F12 \(entry.name?.replacing("-", with: " ") ?? "")")
      #expect(preferences.keys.action(for: .function(12)) == entry.action, "\(entry.shortTitle)")
    }
  }

  @Test
  func `rebinding a key is not an error if the action that loses the key gets a new one`() {
    #expect(DisplayPreferences(parsing: "key k up\nkey K state").parseErrors.isEmpty)
    #expect(DisplayPreferences(parsing: "key K state\nkey k up").parseErrors.isEmpty)
  }
}

@Suite struct `Custom key bindings` {
  private func driver(_ settingsText: String) throws -> ScreenDriver {
    var driver = try ScreenDriver()
    _ = driver.model.update(.resize(driver.size))
    driver.model.applyPreferences(DisplayPreferences(parsing: settingsText))
    return driver
  }

  @Test func `a custom key binding works and appears in the footer, help and command palette`()
    throws
  {
    var driver = try driver("key F6 forward")
    #expect(driver.shows("F6 step") && !driver.shows("→ step"))
    let step = driver.model.history.step
    driver.press(.function(6), .right, .character("l"))
    #expect(driver.model.history.step == step + 3)
    driver.press(.character("?"))
    driver.type("forward")
    #expect(driver.shows("F6 →"))
    driver.press(.escape)
    driver.type(":forward")
    #expect(driver.text.contains(#/F6 → +step to the next/#))
  }

  @Test func `a rebound key performs its new action instead of its default one`() throws {
    var driver = try driver("key x step\nkey X drop")
    let step = driver.model.history.step
    driver.press(.character("x"), .down)
    #expect(
      driver.model.history.step == step + 1 && driver.render(160, 40).text.contains("X drop"))
    let inFlightCount = driver.model.world.inFlight.count
    driver.press(.character("X"))
    #expect(driver.model.world.inFlight.count == inFlightCount - 1)
  }

  @Test func `a letter key bound to the "up" action moves the selection in lists and windows`()
    throws
  {
    var driver = try driver("key k up\nkey K state")
    driver.press(.character("R"), .down, .down, .character("k"))
    #expect(driver.model.tabs[RulesTab.self].selectedIndex == 1)
    driver.press(.character("C"), .character("b"), .down, .down, .character("k"))
    #expect(driver.model.shownWindow(WhatIfWindow.self)?.selectedItemIndex == 1)
  }

  @Test func `letters with custom key bindings can still be typed at the prompt`() throws {
    var driver = try driver("key s up\nkey e quit\nkey A picture\nkey E equivocate")
    driver.type(":se")
    #expect(driver.model.prompt.text == "se")
  }

  @Test func `a key that is rebound on one tab keeps its default action on other tabs`() throws {
    var driver = try driver("key c ladder-filter")
    driver.press(.character("L"), .character("c"))
    #expect(driver.model.shownWindow(LadderFilterWindow.self)?.selectedItemIndex == 0)
    driver.press(.escape, .character("C"), .character("c"))
    #expect(driver.model.world.isCrashed(ReplicaID(0)))
  }

  @Test func `F1 opens help and Ctrl-C quits even when all letters are rebound`() throws {
    let reboundKeys = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ?:/;.,"
    let lines = reboundKeys.map { "key \($0) step" } + (2...12).map { "key F\($0) step" }
    var driver = try driver(lines.joined(separator: "\n"))
    #expect(driver.shows("F1 help") && driver.shows("Ctrl-C quit"))
    driver.press(.function(1))
    #expect(driver.shows("Help (type to search"))
    driver.press(.escape)
    #expect(driver.model.tabTakesKeys && driver.press(.control("c")) == .quit)
  }

  @Test func `the guided tour and on-screen hints show the user's custom key bindings`() throws {
    var driver = try driver(
      "key n down\nkey N request\nkey ] step\nkey P phase\nkey c step\nkey Z crash")
    driver.model.toggleTour()
    driver.command("run 1s")
    #expect(driver.text.containsWords("press Z to crash the primary"))
    #expect(driver.model.hint(.request) == "press N to send a new request")
  }

  @Test func `a user's text that looks like a hint keeps its letters`() throws {
    var driver = try driver("key n down\nkey N request")
    driver.command("note \"first; n is four\"")
    driver.command("note \"second\"")
    driver.expect("replaced the note \"first; n is four\"")
  }

  @Test func `a hint names an action without a key as it is typed`() throws {
    var driver = try driver("key Ctrl-R step")
    #expect(driver.model.keys.name(of: .startOver) == ":new-session")
    driver.type(":new-session")
    #expect(driver.press(.enter) == .startOver)
  }

  @Test func `the help and the jump menu name the user's keys`() throws {
    var driver = try driver("key F6 run\nkey space run-pause\nkey : step\nkey F9 cmd")
    driver.type("?")
    driver.expect("F6 run or pause")
    driver.pressKeys("esc p")
    driver.expect("F9 next")
  }

  @Test func `custom key bindings work in the What if menu`() throws {
    var driver = try driver("key : step\nkey F9 cmd\nkey n down\nkey N request")
    #expect(driver.model.hint(.hints) == "F9 hint for help")
    driver.press(.character("b"))
    driver.type("n")
    #expect(driver.menu?.selectedItemIndex == 1)
    driver.press(.function(9))
    #expect(driver.shows(": equivocate R0; request bob"))
  }

  @Test func `custom key bindings and the theme persist when another scenario is opened`() throws {
    var driver = try driver("key F6 forward\ntheme light")
    driver.model.open(driver.model.history, nil)
    #expect(driver.shows("F6 step") && driver.model.preferences.theme == Themes.light)
  }
}

@Suite struct `Choosing a theme from the terminal background` {
  @Test func `the theme follows the terminal background until the user picks one`() throws {
    var driver = try ScreenDriver()
    driver.model.applyPreferences(DisplayPreferences(parsing: ""))
    _ = driver.model.update(.backgroundColour(isLight: true))
    #expect(driver.model.preferences.theme == Themes.light)
    driver.press(.character("t"))
    _ = driver.model.update(.backgroundColour(isLight: false))
    #expect(driver.model.preferences.theme == Themes.highContrast)
  }

  @Test func `the terminal background does not override a theme from the settings file`() throws {
    var driver = try ScreenDriver()
    driver.model.applyPreferences(DisplayPreferences(parsing: "theme mono"))
    _ = driver.model.update(.backgroundColour(isLight: true))
    #expect(driver.model.preferences.theme == Themes.mono)
  }

  @Test(
    arguments: [
      ("0;15", true), ("0;default;15", true), ("0;7", true), ("4;11", true), ("15;0", false),
      ("7;8", false), ("15;default", false), ("", false), ("x", false), (nil, false),
      ("0;99", false),
    ] as [(String?, Bool)])
  func `a light or dark theme is chosen from the COLORFGBG variable`(
    colours: String?, isLight: Bool
  ) {
    #expect(Themes.theme(forTerminalColours: colours) == (isLight ? Themes.light : Themes.dark))
  }
}
