import Simulation
import Explanations
import Language
import Cells
import Scenarios
import Testing

@testable import Screens

extension ScreenDriver {
  /// Presses a space-separated list of keys, such as `c V ) down ^x enter`, and returns the number
  /// of presses.
  @discardableResult
  mutating func pressKeys(_ line: String) -> Int {
    let namedKeys: [Substring: Key] = [
      "up": .up, "down": .down, "left": .left, "right": .right, "enter": .enter, "esc": .escape,
      "tab": .tab, "del": .delete, "bksp": .backspace, "^x": .control("x"),
      "space": .character(" "), "pgdn": .pageDown,
    ]
    let words = line.split(separator: " ")
    for word in words { press(namedKeys[word] ?? .character(Character(String(word)))) }
    return words.count
  }

  /// Plays a scenario, whose lines are separated by semicolons, and then presses keys.
  init(playing script: String, keys: String = "") throws {
    var player = ScenarioPlayer(try Scenario(parsing: script.replacing("; ", with: "\n")))
    try player.play()
    try self.init()
    model = Model(history: player.history)
    model.show(.cluster, at: size)
    pressKeys(keys)
  }

  /// The words of a window that is as wide as the screen allows, and of the rows around it.
  var windowWords: String {
    lines(of: "window").flatMap { $0.prefix(size.columns - 3).dropFirst(3).split(separator: " ") }
      .joined(separator: " ")
  }

  /// The words of the outcome's caption, without the bar at its edge.
  var outcomeWords: String {
    lines(of: "outcome").flatMap { $0.dropFirst().split(separator: " ") }.joined(separator: " ")
  }

  /// All the words of the open window, including those that need scrolling.
  var wholeWindowText: String {
    let lines = (model.window as? any ScrollingWindow)?.lines(for: scene.bodyRegion, scene) ?? []
    return lines.flatMap { $0.text.split(separator: " ") }.joined(separator: " ")
  }

  /// The screen and its window, with everything about an outcome that is behind `y`.
  var textWithWholeOutcome: String {
    var driver = self
    if model.openOutcome != nil, !model.isTabCovered { driver.type("y") }
    // The key also clears a notice, which may have taken the caption's last row.
    return draw(model, size).text
      + (driver.model.isTabCovered ? draw(driver.model, size).text + driver.wholeWindowText : "")
  }

  func expectWholeOutcome(_ phrases: [String], sourceLocation: SourceLocation = #_sourceLocation) {
    let text = textWithWholeOutcome
    for phrase in phrases {
      #expect(text.containsWords(phrase), "\(phrase)\n\(text)", sourceLocation: sourceLocation)
    }
  }

  /// All notes of the View change tab, whether or not they fit, and the lines of plain mode.
  var viewChangeDetails: String {
    var driver = self
    if model.tab != .viewChange { driver.type("V") }
    let captions = ViewChangeDrawing(
      scene: driver.scene, tab: driver.model.tabs[ViewChangeTab.self]
    )
    .captions(of: driver.model.viewChangeTable)
    return (captions.notes(selecting: nil).map { $0.wordings[0] } + captions.lines).joined(
      separator: " ")
  }

  /// A copy of this test driver with the screen switched to ASCII glyphs.
  var withASCIIGlyphs: ScreenDriver {
    var driver = self
    // The `i` key toggles ASCII glyphs. Press it on the Cluster tab, because some other tabs treat
    // letters as search text.
    driver.model.cursor.tab = .cluster
    driver.press(.character("i"))
    (driver.model.cursor.tab, driver.model.notice) = (model.tab, nil)
    return driver
  }

  /// Clicks the first cell of some text on the screen.
  mutating func click(on visibleText: String) throws {
    let rows = draw(model, size).text.split(separator: "\n", omittingEmptySubsequences: false)
    let y = try #require(
      rows.firstIndex { $0.contains(visibleText) }, "\(visibleText) is not on\n\(text)")
    let start = try #require(rows[y].firstRange(of: visibleText)).lowerBound
    sendMouseEvent(.press, rows[y].distance(from: rows[y].startIndex, to: start), y)
  }

  /// Checks that each text is on the screen, ignoring spacing and line wrapping.
  func expect(_ texts: String..., sourceLocation: SourceLocation = #_sourceLocation) {
    let screen = draw(model, size).text
    for expectedText in texts {
      #expect(
        screen.containsWords(expectedText), "\(expectedText) is not on\n\(screen)",
        sourceLocation: sourceLocation
      )
    }
  }

  /// The commands that led to the current step, as text.
  ///
  /// The first command is omitted, because it is normally the initial client request.
  var commands: [String] {
    model.history.recordedCommands(upTo: model.history.step).dropFirst().map(\.command.text)
  }
}
