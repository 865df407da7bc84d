import Cells
import GoldenSupport
import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

@testable import Questions
@testable import Screens

extension ScreenDriver {
  /// Types one key for each character, with a line feed for Enter and ␛ for Esc.
  ///
  /// In the What if menu, a search after every letter would take most of a test's time, so there is
  /// none between an ASCII character and a letter, space or hyphen. `type` searches after each.
  mutating func ask(_ keys: String) throws {
    for (character, next) in zip(keys, keys.dropFirst() + "\n") {
      let key: Key = ["\n": .enter, "␛": .escape][character] ?? .character(character)
      let textGoesOn = character.isASCII && (next.isLetter || " -".contains(next))
      if textGoesOn, let echo = model.echoing(.key(key)) {
        model = echo
      } else {
        try perform(press(key))
      }
    }
  }

  /// Opens the cluster or the demo that a question needs.
  mutating func perform(_ effect: UpdateEffect) throws {
    guard case .askInNewSession(let session) = effect else { return }
    switch session {
    case .cluster(let configuration, _):
      var history = History(configuration)
      try history.perform(NewSession.firstRequest)
      model.open(history, nil)
    case .moreClients(let configuration, _, _, _): model.open(History(configuration), nil)
    case .demo(let path, _): self = try Self.demo(path)
    }
    model.setUp(session, remark: "")
  }

  static func demo(_ path: String) throws -> ScreenDriver {
    var driver = try ScreenDriver(lesson: Lesson(Scenario(parsing: Checkout.text(of: path))))
    driver.resize(80, 24)
    return driver
  }

  private static let ruleDemos = Rule.allCases.map {
    DemoFile(
      name: $0.name, path: "demos/rules/\($0.name).pbft", title: "", lessonStopCount: 1,
      kind: .rule)
  }.filter { (try? Checkout.text(of: $0.path)) != nil }

  static func withRuleDemos() throws -> ScreenDriver {
    var driver = try ScreenDriver("")
    driver.model.scenarioLibrary.demos = ruleDemos
    return driver
  }

  /// The menu's entries, with the general one for each verb and each kind of message.
  var everyEntry: [MenuItem] {
    var items = MenuCatalogue(.init(replica: ReplicaID(0)), in: model.questionContext).items
    let general = model.world.messageKinds.flatMap { kind in
      MessageFault.Verb.allCases.map { verb in
        var fault = MessageFault(verb: verb, kind: kind)
        fault.extent = fault.usualExtent(in: model.world)
        return MenuItem.general(fault)
      }
    }
    items.insert(contentsOf: general, at: items.firstIndex(where: \.isAboutMessages) ?? 0)
    return items
  }

  /// Asks the questions of the menu, and passes on each one's name and its outcome at 80x24.
  static func forEachOutcomeOfMenu(_ body: (String, inout ScreenDriver) throws -> Void) throws {
    let start = try withRuleDemos()
    var count = 0
    for item in Sweep.sample(start.everyEntry) {
      if case .action = item.effect { continue }
      let plan = item.plan(in: start.model.questionContext)
      guard plan.problem == nil else { continue }
      var driver = start
      if plan.effect == .none {
        try driver.model.give(.question(plan.question))
      } else {
        try driver.perform(plan.effect)
      }
      driver.type("O")
      driver.model.notice = nil
      count += 1
      try body(item.words(in: start.model.world), &driver)
    }
    #expect(count > Sweep.threshold(200))
  }

  var menu: WhatIfWindow? { model.window as? WhatIfWindow }

  /// Checks that the screen shows each phrase, wherever its lines break.
  func expectPhrases(_ phrases: [String], sourceLocation: SourceLocation = #_sourceLocation) {
    let screen = draw(model, size).text
    for phrase in phrases {
      #expect(screen.containsWords(phrase), "\(phrase)\n\(screen)", sourceLocation: sourceLocation)
    }
  }

  /// Enters lines in plain mode, and returns what the last one prints.
  mutating func plainAnswer(_ lines: String...) -> String {
    var output: [String] = []
    for line in lines {
      output = []
      _ = model.handleLine(line) { output.append($0) }
      model.finishSearch(clock: { .seconds(0) }, output: { output.append($0) })
    }
    return output.joined(separator: "\n")
  }

  /// Opens an exercise in which `heal` ends a partition, at its task.
  static func exercise() throws -> ScreenDriver {
    let text = """
      partition R0 R1 | R2 R3 alice
      request alice append x a
      task "Get alice a result."
      goal alice/1 accepted
      allow heal cut
      limit 1 command
      """
    var driver = try ScreenDriver(lesson: Lesson(Scenario(parsing: text)))
    driver.resize(80, 24)
    driver.type(" ")
    return driver
  }
}
