import Simulation
import Testing

@testable import Screens

@Suite struct `Keys that must not change more than was asked` {
  @Test(
    arguments: ["R", "S"],
    [
      "Quorum", "Crash", "Checkpoint", "View", "Network", "Digest", "Timeout", "Liveness",
      "Prepare",
    ])
  func `a word with a capital, typed into a list, leaves the run unchanged`(
    tab: String, word: String
  ) throws {
    var driver = try ScreenDriver(playing: "world n=4", keys: tab)
    driver.type(word)
    #expect(driver.model.history.end == 0 && driver.model.activeFilter?.text == word)
  }

  @Test func `a capital still switches tabs, and a key that forms no word acts`() throws {
    #expect(try ScreenDriver(playing: "world n=4", keys: "R Q").model.tab == .quorums)
    #expect(
      try ScreenDriver(playing: "request alice get x", keys: "R C c R C 1 u").commands == [
        "crash R0", "silence R1",
      ])
  }

  @Test(arguments: [
    ("silence R1", "e", ["equivocates"]), ("silence R1", "u", []),
    ("equivocate R1", "u", ["silent"]),
    ("misbehave R1 lie-to-clients", "e", ["lie-to-clients", "equivocates"]),
    ("misbehave R1 lie-to-clients", "e e", ["lie-to-clients"]),
  ])
  func `a key undoes only its own fault`(script: String, keys: String, faults: [String]) throws {
    let model = try ScreenDriver(playing: script, keys: "1 " + keys).model
    #expect(model.world.activeFaults(of: model.replica).map(\.label) == faults)
  }

  @Test func `ending a delay heals no cut`() throws {
    #expect(
      try ScreenDriver(playing: "cut R0>R1", keys: "d d").model.world.networkFaults
        == ScreenDriver(playing: "cut R0>R1").model.world.networkFaults)
  }
}
