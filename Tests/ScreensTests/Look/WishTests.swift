import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The settings file` {
  @Test func `says how the screen looks, how fast runs go and what keys do`() {
    let wishes = Wishes(
      parsing: """
        \u{FEFF}# for lectures
        theme light # a projector

        ASCII on\r
        motion off
        mouse off
        pace x1/2
        key F6 step
        """)
    #expect(wishes.mistakes.isEmpty)
    #expect(wishes.theme == Themes.light && wishes.ascii == true && wishes.motion == false)
    #expect(wishes.mouse == false && wishes.pace == .slow)
    #expect(wishes.keys.action(for: .function(6)) == .forward)
  }

  @Test func `leaves to the program what it does not say`() {
    let wishes = Wishes(parsing: "")
    #expect(wishes.theme == nil && wishes.ascii == nil && wishes.motion == nil)
    #expect(wishes.mouse == nil && wishes.pace == nil && wishes.keys.isStandard)
  }

  @Test(arguments: [
    ("theme blue", 7, #"there is no theme "blue" (expected dark, light, high-contrast or mono)"#),
    ("them light", 1, #"unknown setting "them"; did you mean "theme"?"#),
    ("theme", 6, "the line ends too early (expected dark, light"),
    ("theme = light", 7, #"unexpected "=" (expected dark"#),
    ("ascii maybe", 7, #"unexpected "maybe" (expected off or on)"#),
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
    ("key k up", 5, "k was the only key for state (expected a line such as `key K state`)"),
    ("theme \"light", 7, "this quotation mark is never closed"),
    ("t\u{0}heme", 2, "the control character U+0000 is not allowed"),
  ])
  func `tells a mistake with its place, and the other lines count`(
    text: String, column: Int, words: String
  ) throws {
    let wishes = Wishes(parsing: "motion off\n\(text)\npace x6")
    let mistake = try #require(wishes.mistakes.first)
    #expect(wishes.mistakes.count == 1, "\(wishes.mistakes)")
    #expect(mistake.line == 1 + text.split(separator: "\n").count && mistake.column == column)
    let message = mistake.message.replacing("line 2", with: "line 1")
    #expect(message.contains(words), "\(message)")
    #expect(wishes.motion == false && wishes.pace == .faster)
  }

  @Test func `names everything that a key can do once`() {
    #expect(Set(KeyMap.deeds).count == KeyMap.deeds.count)
    for name in KeyMap.deeds {
      #expect(name.allSatisfy { $0.isASCII && ($0.isLetter || $0 == "-") }, "\(name)")
      #expect(Wishes(parsing: "key F12 \(name)").mistakes.isEmpty, "\(name)")
    }
  }

  @Test func `knows a deed by the words that the palette shows`() {
    for entry in Keys.table where entry.group.page == nil && entry.name?.contains("-") == true {
      guard entry.name?.hasPrefix("page-") == false,
        ![.nextPane, .previousPane].contains(entry.action)
      else { continue }
      let wishes = Wishes(parsing: "key F12 \(entry.hint)")
      #expect(wishes.keys.action(for: .function(12)) == entry.action, "\(entry.hint)")
    }
  }

  @Test func `gives back in a later line what an earlier one took`() {
    #expect(Wishes(parsing: "key k up\nkey K state").mistakes.isEmpty)
    #expect(Wishes(parsing: "key K state\nkey k up").mistakes.isEmpty)
  }
}

@Suite struct `Keys of one's own` {
  private func stage(_ lines: String) throws -> Stage {
    var stage = try Stage()
    _ = stage.model.update(.resize(stage.size))
    stage.model.follow(Wishes(parsing: lines))
    return stage
  }

  @Test func `do it, and stand in the footer, in the help and in the palette`() throws {
    var stage = try stage("key F6 forward")
    #expect(stage.shows("F6 step") && !stage.shows("→ step"))
    let step = stage.model.history.step
    stage.press(.function(6), .right, .character("l"))
    #expect(stage.model.history.step == step + 3)
    stage.press(.character("?"))
    #expect(stage.shows("F6 →"))
    stage.press(.escape)
    stage.type(":forward")
    #expect(stage.text.contains(#/forward +F6/#))
  }

  @Test func `do no more what they did`() throws {
    var stage = try stage("key x step\nkey X drop")
    let step = stage.model.history.step
    stage.press(.character("x"))
    #expect(stage.model.history.step == step + 1 && stage.picture(160, 40).text.contains("X drop"))
    let inFlight = stage.model.world.inFlight.count
    stage.press(.character("X"))
    #expect(stage.model.world.inFlight.count == inFlight - 1)
  }

  @Test func `that stand for an arrow do so in every list and window`() throws {
    var stage = try stage("key k up\nkey K state")
    stage.press(.character("R"), .down, .down, .character("k"))
    #expect(stage.model.rule == 1)
    stage.press(.character("b"), .down, .down, .character("k"))
    #expect(stage.model.overlay == .faults(choice: 1))
  }

  @Test func `are letters where something is typed`() throws {
    var stage = try stage("key s up\nkey e quit\nkey A picture\nkey E equivocate")
    stage.type(":se")
    #expect(stage.model.prompt.text == "se")
  }

  @Test func `of one page leave the others as they are`() throws {
    var stage = try stage("key c ladder-filter")
    stage.press(.character("L"), .character("c"))
    #expect(stage.model.overlay == .ladderFilter(choice: 0))
    stage.press(.escape, .character("C"), .character("c"))
    #expect(stage.model.world.isCrashed(ReplicaID(0)))
  }

  @Test func `cannot take the ways to the help and out`() throws {
    let letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ?:/;.,"
    let lines = letters.map { "key \($0) step" } + (2...12).map { "key F\($0) step" }
    var stage = try stage(lines.joined(separator: "\n"))
    #expect(stage.shows("F1 help") && stage.shows("Ctrl-C quit"))
    stage.press(.function(1))
    #expect(stage.shows("Keys and legend"))
    stage.press(.escape)
    #expect(stage.model.overlay == nil && stage.press(.control("c")) == .quit)
  }

  @Test func `are in the sentences that tell of keys`() throws {
    var stage = try stage("key n down\nkey N request\nkey ] step\nkey P phase")
    stage.model.toggleTour()
    stage.press(.character(" "), times: 2)
    #expect(stage.text.replacing("▌", with: "").told("then P for the next phase"))
    stage.press(.character(" "))
    #expect(stage.text.told("Press c to crash") && stage.text.told("then N to send"))
    let map = stage.model.keys
    #expect(
      map.translated("at n = 1, n = 2; n sends a new request")
        == "at n = 1, n = 2; N sends a new request"
    )
    #expect(map.translated(stage.model.hint(.request)) == "press N to send a new request")
    #expect(KeyMap.standard.translated("n sends") == "n sends")
  }

  @Test func `stand below the windows in which they do something`() throws {
    var stage = try stage("key : step\nkey F9 cmd\nkey n down\nkey N request")
    #expect(stage.model.keys.translated(stage.model.hint(.hints)) == "F9 hint for help")
    stage.press(.character("b"))
    stage.choose("equivocate R0 alice/1>R1,R2 bob/1>R3")
    #expect(stage.shows("Tab: edit") && stage.text.told("press N to send"), "\(stage.text)")
    var tabbed: Stage = stage
    tabbed.press(.tab)
    #expect(tabbed.model.overlay == .palette)
    stage.press(.function(9))
    #expect(stage.model.overlay == .palette)
  }

  @Test func `stay when another page is opened`() throws {
    var stage = try stage("key F6 forward\ntheme light")
    stage.model.open(stage.model.history, nil)
    #expect(stage.shows("F6 step") && stage.model.theme == Themes.light)
  }
}

@Suite struct `The background of the terminal` {
  @Test func `chooses the theme until somebody does`() throws {
    var stage = try Stage()
    stage.model.follow(Wishes(parsing: ""))
    _ = stage.model.update(.background(isLight: true))
    #expect(stage.model.theme == Themes.light)
    stage.press(.character("t"))
    _ = stage.model.update(.background(isLight: false))
    #expect(stage.model.theme == Themes.highContrast)
  }

  @Test func `changes nothing where a theme is wished for`() throws {
    var stage = try Stage()
    stage.model.follow(Wishes(parsing: "theme mono"))
    _ = stage.model.update(.background(isLight: true))
    #expect(stage.model.theme == Themes.mono)
  }

  @Test(
    arguments: [
      ("0;15", true), ("0;default;15", true), ("0;7", true), ("4;11", true), ("15;0", false),
      ("7;8", false), ("15;default", false), ("", false), ("x", false), (nil, false),
      ("0;99", false),
    ] as [(String?, Bool)])
  func `is guessed from COLORFGBG`(colours: String?, isLight: Bool) {
    #expect(Themes.fitting(colours) == (isLight ? Themes.light : Themes.dark))
  }
}
