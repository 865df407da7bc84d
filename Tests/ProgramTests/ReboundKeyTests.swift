import Cells
import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `Scenarios open under any key bindings` {
  @Test func `a rule's demo opens while Space only runs and pauses`() throws {
    let preferences = DisplayPreferences(parsing: "key F6 run\nkey space run-pause")
    try #require(preferences.parseErrors.isEmpty)
    var program = try HeadlessProgram()
    program.model.applyPreferences(preferences)
    program.type("b")
    program.type("one-vote\n")
    #expect(program.screen.text.contains("this is the start of the rule's demo"))
    #expect(program.model.history.step == 0 && program.model.history.end > 0)
  }

  /// Returns settings that give Space another action, and rebind some more keys.
  private func randomSettings(_ random: inout SplitMix64) throws -> String {
    let keys = ["space"] + "bcnqoyzOUJS.:?@$".map(String.init).shuffled(using: &random).prefix(5)
    // Each key's old action moves to a free function key, so that the settings stay valid.
    return try keys.enumerated().flatMap { index, name in
      let key = try #require(Key(word: name))
      let old = KeyMap.standard.action(for: key).flatMap(KeyMap.standard.binding)?.name
      let new = try #require(KeyMap.bindableActions.randomElement(using: &random))
      return [old.map { "key F\(6 + index) \($0)" }, "key \(name) \(new)"].compactMap(\.self)
    }.joined(separator: "\n")
  }

  @Test(arguments: Seeds.sweep(1...40, atLeast: 4))
  func `demos, lessons and lectures reach the same stops as with the default keys`(seed: UInt64)
    throws
  {
    var random = SplitMix64(seed)
    let settings = try randomSettings(&random)
    let preferences = DisplayPreferences(parsing: settings)
    try #require(preferences.parseErrors.isEmpty, "\(settings)")
    let first = try HeadlessProgram()
    let rules = MenuCatalogue(.init(replica: ReplicaID(0)), in: first.model.questionContext)
      .ruleItems
    let rule = try #require(rules.filter { $0.demoPath != nil }.randomElement(using: &random))
    let openings = [
      ["what-if \(rule.title)"], ["open \(random.next() % 25)"],
      ["open pbft-in-50-minutes", "parts play \(1 + random.next() % 4)"],
    ]
    for lines in openings {
      let comment: Comment = "\(lines)\n\(settings)"
      var standard = first
      var rebound = first
      rebound.model.applyPreferences(preferences)
      func expectSameResult(of body: (inout HeadlessProgram) throws -> Void) rethrows {
        try body(&standard)
        try body(&rebound)
        #expect(rebound.place == standard.place, comment)
        #expect(rebound.model.history.end == standard.model.history.end, comment)
        #expect(rebound.model.world.stateHash == standard.model.world.stateHash, comment)
      }
      expectSameResult { for line in lines { $0.command(line) } }
      try #require(rebound.model.lesson != nil, comment)
      try expectSameResult {
        let keys = try #require($0.model.keys.binding(.continueOrPause)).keys
        $0.press(keys.contains(.function(6)) ? .function(6) : keys[0])
      }
      #expect(rebound.model.latestStopIndex != nil, comment)
      expectSameResult { _ = $0.enter("") }
      expectSameResult { #expect($0.model.playLesson(to: 4) == nil, comment) }
    }
  }
}
