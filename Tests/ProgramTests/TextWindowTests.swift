import Cells
import Foundation
import Language
import PBFT
import Questions
import Scenarios
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `A window that takes text keeps its keys` {
  struct Place: Sendable, CustomTestStringConvertible {
    /// The type that holds the text.
    let owner: String
    /// The keys that lead there, after a fault that undo could take back.
    let opening: String
    /// The characters to which the footer or the manual gives another meaning there.
    var exempt: String = ""

    var testDescription: String { "\(owner) \(opening.debugDescription)" }
  }

  /// On a tab, a search begins with a word, and the keys of tabs stay.
  private static let tabKeys = KeyTable.table.filter {
    if case .showTab = $0.action { true } else { false }
  }.map(\.label).joined()

  static let places: [Place] = [
    Place(owner: "Prompt", opening: ":"), Place(owner: "Prompt", opening: "\""),
    Place(owner: "WhatIfWindow", opening: "b", exempt: ":"),
    Place(owner: "WhatIfWindow", opening: "bcrash", exempt: ":"),
    Place(owner: "WhatIfWindow", opening: "b↓↓↓⇥", exempt: ":"),
    Place(owner: "WhatIfWindow", opening: "b↓↓↓⇥⇥", exempt: ":"),
    Place(owner: "WhatIfWindow", opening: "b↓↓↓⇥⇥1", exempt: ":"),
    Place(owner: "HelpWindow", opening: "?"), Place(owner: "HelpWindow", opening: "?un"),
    Place(owner: "LegendWindow", opening: "K"),
    Place(owner: "FaultListWindow", opening: "⌫"), Place(owner: "FaultListWindow", opening: "⌫cr"),
    Place(owner: "ActionsMenu", opening: "\n/"), Place(owner: "ActionsMenu", opening: "\n/re"),
    Place(owner: "PartsWindow", opening: "OJr"),
    Place(owner: "SettingWindow", opening: "Sseed\n"),
    Place(owner: "SettingWindow", opening: "Sseed\n4"),
    Place(owner: "StartTab", opening: "Swhy"),
    Place(owner: "RulesTab", opening: "Rquo", exempt: "U" + tabKeys),
  ]

  private func program(after keys: String) throws -> HeadlessProgram {
    var program = try HeadlessProgram()
    program.type(keys)
    return program
  }

  private func owner(in model: Model) -> String {
    model.isPromptOpen
      ? "Prompt" : "\(type(of: model.window.map { $0 as Any } ?? model.tabs[model.tab]))"
  }

  @Test func `the list has every type that holds typed text`() throws {
    let sources = URL(fileURLWithPath: #filePath + "/../../../Sources/Screens").standardized.path
    let owners = try FileManager.default.subpathsOfDirectory(atPath: sources).filter {
      try $0.hasSuffix(".swift")
        && String(contentsOfFile: "\(sources)/\($0)", encoding: .utf8).split(separator: "\n")
          .contains { line in
            (line.contains(": SearchFilter") || line.contains(": LineEditor"))
              && line.wholeMatch(of: #/  (private(\(set\))? )?var \w+: \w+\??( = .*)?/#) != nil
          }
    }.map { URL(fileURLWithPath: $0).deletingPathExtension().lastPathComponent }
    // The text that is typed during long work only waits for one of these places.
    #expect(Set(owners) == Set(Self.places.map(\.owner) + ["SearchFilter", "Model+TypingAhead"]))
  }

  /// Each type in its first state, and a sample of its other states.
  private static let sampledPlaces: [Place] = places.map(\.owner).uniqued().flatMap {
    owner -> [Place] in
    let states = places.filter { $0.owner == owner }
    return [states[0]] + Sweep.sample(states.dropFirst())
  }

  @Test(arguments: sampledPlaces) func `no such key acts behind it`(place: Place) throws {
    let start = try program(after: "lll3c" + place.opening)
    try #require(owner(in: start.model) == place.owner)
    let printable = (0x20...0x7E).map { Character(Unicode.Scalar($0)) }
    let characters = " ?:qcU0" + Sweep.sample(printable, offset: place.opening.count)
    let keys = characters.filter { !place.exempt.contains($0) }.map(Key.character)
    for key in keys + [.delete, .backspace, .control("w"), .control("k"), .wordLeft] {
      var program = start
      let effect = program.press(key)
      let (before, after) = (start.model, program.model)
      #expect(effect == .none && owner(in: after) == place.owner, "\(key)")
      #expect(
        after.history.position == before.history.position && !after.isRunning
          && after.history.stepCount == before.history.stepCount, "\(key)")
    }
  }

  @Test(arguments: ["b", "S", "R", "?"])
  func `Delete does not undo from an empty search`(opening: String) throws {
    var program = try program(after: "3c" + opening)
    program.press(.delete)
    #expect(program.model.world.isCrashed(ReplicaID(3)))
  }

  @Test func `a space may begin a search`() throws {
    let program = try program(after: "b quorum")
    #expect(program.model.window?.search?.text == "quorum")
  }

  @Test(arguments: [
    (".5", "500ms"), ("2 min", "120s"), ("0.25", "250ms"), ("300 ms", "300ms"), ("1,⌫.5", "1.5s"),
  ])
  func `a field reads its value`(typed: String, delay: String) throws {
    let program = try program(after: "b↓↓⇥⇥" + typed + "\n")
    #expect(program.commands.last?.hasSuffix(" " + delay) == true, "\(program.commands)")
  }

  @Test(arguments: [
    ("1,5", "\"1,5\" is not a time"), ("0", "must be above 0"), ("1 5", "is not a time"),
    ("2x", "is not a time"), ("-1", "is not a time"),
  ])
  func `or refuses it and stays`(typed: String, reason: String) throws {
    var program = try program(after: "b↓↓⇥⇥")
    let (commands, plan) = (
      program.commands, (program.model.window as? WhatIfWindow)?.plan?.commands
    )
    program.type(typed + "\n⇥")
    #expect(program.screen.text.contains(reason) && program.screen.text.contains("◄\(typed)►"))
    #expect(program.commands == commands && !program.model.isRunning)
    #expect((program.model.window as? WhatIfWindow)?.plan?.commands == plan)
  }

  @Test func `the value of a setting cannot change another setting`() throws {
    let program = try program(after: "Sseed\n4 n=7\n")
    #expect(program.model.window is SettingWindow && program.screen.text.contains("not one value"))
  }
}
