import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens
@testable import pbftscope

/// The program's event loop at 80x24, without a terminal or a journal; a copy is independent.
struct HeadlessProgram {
  static let size = Size(columns: 80, rows: 24)

  /// All programs share one library, so that each demo is read and indexed only once.
  private static let library: ScenarioLibrary = {
    var library = ScenarioLibrary()
    library.demos = findDemos(beside: nil)
    return library
  }()

  @CopyOnWrite private var storage: Storage

  private struct Storage: @unchecked Sendable { var loop: EventLoop }

  var model: Model {
    get { storage.loop.model }
    set { storage.loop.model = newValue }
  }

  init(world settings: String = "") throws {
    let configuration = try Configuration(
      parsing: "scheme=ideal " + settings, base: Configuration())
    let run = try SessionFile.makeInitialRun(configuration, History.defaultLimit)
    var loop = EventLoop(
      Model(history: run.history), on: run.scenario, journal: nil, maxSteps: History.defaultLimit)
    loop.firstConfiguration = configuration
    loop.model.scenarioLibrary = Self.library
    loop.model.preferences.showsAnimations = false
    _ = loop.model.update(.resize(Self.size))
    storage = Storage(loop: loop)
  }

  @discardableResult
  mutating func press(_ key: Key) -> UpdateEffect {
    let effect = storage.loop.model.update(.key(key))
    if effect != .screenshot { storage.loop.perform(effect) }
    return effect
  }

  /// A line feed is Enter, ␛ is Esc, ® is Ctrl-R, ⌫ is Backspace and ⇥ is Tab.
  static func key(for character: Character) -> Key {
    let named: [Character: Key] = [
      "\n": .enter, "␛": .escape, "®": .control("r"), "⌫": .backspace, "↓": .down, "↑": .up,
      "⇥": .tab,
    ]
    return named[character] ?? .character(character)
  }

  /// Returns the key for each character, and whether a later key continues the same text.
  ///
  /// To save time, the What if menu searches only at the end of such a text.
  static func keys(for characters: String) -> [(key: Key, textGoesOn: Bool)] {
    zip(characters, characters.dropFirst() + "\n").map { character, next in
      (key(for: character), character.isASCII && (next.isLetter || " -".contains(next)))
    }
  }

  mutating func type(_ keys: String) {
    for (key, textGoesOn) in Self.keys(for: keys) {
      if textGoesOn, let echo = model.echoing(.key(key)) {
        model = echo
      } else {
        press(key)
      }
    }
  }

  /// Types a line at the screen's prompt, whichever key opens that, and enters it.
  mutating func command(_ line: String) {
    model.openPrompt(line)
    press(.enter)
  }

  /// Applies an entry of the whole What if menu; returns false if it cannot be asked.
  mutating func askMenuQuestion(at index: Int) -> Bool {
    guard let effect = storage.loop.model.askMenuQuestion(at: index) else { return false }
    storage.loop.perform(effect)
    return true
  }

  mutating func tick(_ count: Int) {
    for _ in 0..<count where model.isRunning { _ = storage.loop.model.update(.tick) }
  }

  /// Enters lines in plain mode, and returns what the last one prints.
  mutating func enter(_ lines: String...) -> String {
    var output: [String] = []
    for line in lines {
      output = []
      let effect = storage.loop.model.handleLine(line) { output.append($0) }
      storage.loop.model.finishSearch(clock: { .seconds(0) }, output: { output.append($0) })
      storage.loop.perform(effect)
      storage.loop.model.printNotice { output.append($0) }
    }
    return output.joined(separator: "\n")
  }

  var screen: CellBuffer { draw(model, Self.size) }
  var footer: String { screen.footer }

  /// The commands that led to the current step.
  var commands: [String] {
    model.history.recordedCommands(upTo: model.history.step).map(\.command.text)
  }

  /// The screen without the notice that a new start adds.
  var screenOfNewSession: CellBuffer {
    var copy = model
    copy.notice = nil
    return draw(copy, Self.size)
  }
}

extension CellBuffer {
  /// The last line, which names the keys.
  var footer: String { String(text.split(separator: "\n").last ?? "") }
}
