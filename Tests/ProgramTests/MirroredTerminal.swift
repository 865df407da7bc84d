import Cells
import Foundation
import Language
import PBFT
import Screens
import Simulation
import TmuxSupport

/// The real program in a terminal, together with an in-process model of its user interface that
/// receives the same input.
///
/// The terminal must always show what the model draws.
struct MirroredTerminal {
  let terminal: Tmux
  private(set) var model: Model
  private(set) var size: Size

  init(terminal: Tmux, model: Model, size: Size) {
    (self.terminal, self.model, self.size) = (terminal, model, size)
    // The model gets no ticks, so it would stay on an animation's first frame, which polling can miss.
    self.model.preferences.showsAnimations = false
  }

  /// Starts the program and waits for its first screen.
  ///
  /// `demo` is a file in `demos`, a path relative to the repository, or nil for the default
  /// scenario.
  static func launch(
    demo: String? = nil, columns: Int = 80, rows: Int = 24, environment: String = "",
    glyphs: Glyphs = .unicode
  ) async throws -> MirroredTerminal {
    let terminal = try Tmux(columns: columns, rows: rows, environment: environment)
    let path = demo.map { repositoryPath($0.contains("/") ? $0 : "demos/\($0)") }
    try terminal.runProgram("--no-motion " + (path.map { "'\($0)'" } ?? ""))
    let size = Size(columns: columns, rows: rows)
    var runningProgram = MirroredTerminal(
      terminal: terminal, model: try initialModel(path, glyphs), size: size)
    _ = runningProgram.model.update(.resize(size))
    try await runningProgram.waitUntilScreenMatches()
    return runningProgram
  }

  private static func initialModel(_ path: String?, _ glyphs: Glyphs) throws -> Model {
    if let path {
      let scenario = try Scenario(parsing: String(contentsOfFile: path, encoding: .utf8))
      var model = Model(
        history: History(scenario.configuration), lesson: Lesson(scenario), glyphs: glyphs)
      let demosFolder = repositoryPath("demos")
      let scenarioFolder = URL(fileURLWithPath: path).deletingLastPathComponent().path
      model.scenarioLibrary.demos =
        try (scenarioFolder == demosFolder ? [] : demos(in: scenarioFolder, .lesson))
        + DemoFile.Kind.allCases.flatMap { try demos(in: "\(demosFolder)/\($0.folder)", $0) }
      model.openFilePath = path
      model.scenarioLibrary.isAutosaved = true
      return model
    }
    var history = History(Configuration())
    try history.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    return Model(history: history, glyphs: glyphs)
  }

  /// Returns the scenario files in `folder`, as the program lists them.
  private static func demos(in folder: String, _ kind: DemoFile.Kind) throws -> [DemoFile] {
    let folder = folder.hasSuffix("/") ? String(folder.dropLast()) : folder
    // Sort numerically, so that 2 comes before 10.
    return try FileManager.default.contentsOfDirectory(atPath: folder)
      .filter { $0.hasSuffix(".pbft") }
      .sorted { $0.compare($1, options: .numeric) == .orderedAscending }
      .map { name in
        let path = "\(folder)/\(name)"
        let text = try String(contentsOfFile: path, encoding: .utf8)
        return DemoFile(
          name: String(name.dropLast(5)), path: path, kind: kind, read: { text })
      }
  }

  /// The text that the model draws, which the terminal should show.
  var expectedScreen: String { trimmingTrailingSpace(draw(model, size).withPortableWidths.text) }

  /// Waits until the terminal shows `expectedScreen`.
  @discardableResult
  func waitUntilScreenMatches() async throws -> String {
    let expectedScreen = expectedScreen
    return try await terminal.eventually(
      "the screen shows\n\(expectedScreen)\n", { trimmingTrailingSpace(try terminal.screen()) }
    ) { $0 == expectedScreen }
  }

  // MARK: Input sent to both the terminal and the model

  mutating func press(_ key: Key, _ tmuxKeyName: String) throws {
    try terminal.press(tmuxKeyName)
    _ = model.update(.key(key))
  }

  /// Types characters in one burst.
  mutating func type(_ text: String) throws {
    try terminal.type(text)
    for character in text { _ = model.update(.key(.character(character))) }
  }

  /// Presses and releases a mouse button.
  ///
  /// Button 0 is the left button; 64 and 65 scroll the wheel up and down.
  mutating func click(_ x: Int, _ y: Int, button: Int = 0) throws {
    let buttons: [Int: MouseEvent.Button] = [
      0: .left, 1: .middle, 2: .right, 64: .wheelUp, 65: .wheelDown,
    ]
    guard let mouseButton = buttons[button] else { return }
    let position = Position(x: x, y: y)
    let mouseReport = "\(button);\(x + 1);\(y + 1)"
    try terminal.send("\u{1B}[<\(mouseReport)M" + (button < 64 ? "\u{1B}[<\(mouseReport)m" : ""))
    _ = model.update(.mouse(MouseEvent(mouseButton, at: position)))
    if button < 64 { _ = model.update(.mouse(MouseEvent(mouseButton, .release, at: position))) }
  }

  /// Sends a press, drag or release of the left mouse button.
  mutating func sendLeftButton(_ action: MouseEvent.Action, _ x: Int, _ y: Int) throws {
    let mouseReport = "\(action == .drag ? 32 : 0);\(x + 1);\(y + 1)"
    try terminal.send("\u{1B}[<\(mouseReport)" + (action == .release ? "m" : "M"))
    _ = model.update(.mouse(MouseEvent(.left, action, at: Position(x: x, y: y))))
  }

  mutating func resize(columns: Int, rows: Int) throws {
    try terminal.resize(columns: columns, rows: rows)
    size = Size(columns: columns, rows: rows)
    _ = model.update(.resize(size))
  }
}

/// Removes the trailing spaces of each row, and any empty rows at the end.
private func trimmingTrailingSpace(_ text: String) -> String {
  var rows = text.split(separator: "\n", omittingEmptySubsequences: false).map { row in
    var row = row
    while row.last == " " { row.removeLast() }
    return row
  }
  while rows.last?.isEmpty == true { rows.removeLast() }
  return rows.joined(separator: "\n")
}

extension MirroredTerminal {
  /// Clears a notice about a file, which only the real program shows.
  mutating func dismissNotice() throws {
    model.showNotice("a notice")
    try press(.escape, "Escape")
  }
}
