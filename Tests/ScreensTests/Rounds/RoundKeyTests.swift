import Cells
import Evidence
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Moving by rounds` {
  /// Asks a question, and returns the sentence on the screen after each round.
  private func sentences(_ keys: String, in settings: String = "", limit: Int = 20) throws
    -> [String]
  {
    var (driver, sentences) = (try ScreenDriver(settings), [String]())
    try driver.ask(keys)
    while sentences.count < limit {
      driver.press(.shiftRight)
      guard driver.model.notice?.isError != true else { break }
      let text = driver.text
      sentences.append(
        try #require(driver.model.shownRound?.sentences.first(where: text.containsWords), "\(text)")
      )
    }
    return sentences
  }

  @Test func `the normal case takes five rounds`() throws {
    #expect(
      try sentences("") == [
        "R0 proposes A at seq 1.", "R1, R2 and R3 accept A and send PREPAREs.",
        "All 4 replicas hold the proposal and 2 PREPAREs (2f), so they have prepared A and send COMMITs.",
        "All 4 replicas hold 3 COMMITs (2f + 1), so they commit A, execute it and reply.",
        "alice has 2 matching replies (f + 1), at least one from a correct replica, and accepts the result \"a\".",
      ])
  }

  @Test func `a crashed primary takes eight rounds`() throws {
    #expect(
      try sentences("c") == [
        "alice's REQUEST is lost, because R0 has crashed.",
        "After 1 s, alice has no result and resends the request; R1, R2 and R3 relay alice's request and start their timers.",
        "After 2 s, R1, R2 and R3 time out and send VIEW-CHANGEs for view 1.",
        "R1 starts view 1 with 3 VIEW-CHANGEs (2f + 1), sends its NEW-VIEW and proposes A at seq 1.",
        "R2 and R3 enter view 1, accept A and send PREPAREs.",
        "R1, R2 and R3 hold the proposal and 2 PREPAREs (2f), so they have prepared A and send COMMITs.",
        "R1, R2 and R3 hold 3 COMMITs (2f + 1), so they commit A, execute it and reply.",
        "alice has 2 matching replies (f + 1), at least one from a correct replica, and accepts the result \"a\".",
      ])
  }

  @Test(arguments: [("", 6), ("c", 10), ("e", 14)], 1...6)
  func `any timing gives few rounds, with the whole view change`(question: (String, Int), seed: Int)
    throws
  {
    let rounds = try sentences(question.0, in: "seed=\(seed)")
    #expect(rounds.count <= question.1, "\(rounds)")
    for phrase in [" out and send", "VIEW-CHANGE", "NEW-VIEW"] {
      #expect(rounds.contains { $0.contains(phrase) } == !question.0.isEmpty, "\(rounds)")
    }
  }

  @Test(arguments: [
    ("e", "", "they have prepared A and send COMMITs; R0 withholds COMMITs; R3 holds B."),
    ("d", "", "3 PRE-PREPAREs from R0 are delayed"),
    ("blose new\n", "", "3 NEW-VIEWs from R1 are lost"),
    ("c1c", "n=7", "R1, the primary of view 1, has crashed"),
    ("btwo replicas send the same wrong reply\n", "", "send the false result \"LIE\""),
    (":misbehave R0 invent-request\n", "", "R0 proposes the forged A at seq 1."),
    ("bproposes twice\n", "", "at seq 2 as already executed"),
    ("cO␛c", "", "so it commits A, executes it"),
    (":cut COMMIT *>*\n", "", "more views, up to view"),
    ("c", "protocol=vr", "R2 sends its DO-VIEW-CHANGE for view 1."),
    ("c", "protocol=paxos", "R2 sends its PROMISE for ballot 1.1."),
  ])
  func `a sentence names what is special`(keys: String, settings: String, phrase: String) throws {
    let rounds = try sentences(keys, in: settings, limit: 10)
    #expect(rounds.contains { $0.contains(phrase) }, "\(rounds)")
  }

  @Test func `resends that change nothing are no further rounds`() throws {
    var driver = try ScreenDriver("")
    driver.type("c1cZZZ")
    let step = driver.model.history.end
    driver.type("Z")
    driver.expect("there is no further round", "alice is left waiting")
    #expect(driver.model.history.end == step)
  }

  @Test func `keys and commands reach the same screens in both directions`() throws {
    var driver = try ScreenDriver("")
    driver.type("eZZZ")
    let screen = driver.textWithoutTimeline
    driver.press(.shiftRight, .shiftRight, .shiftLeft, .character("Y"))
    #expect(driver.textWithoutTimeline == screen)
    driver.command("back round")
    driver.command("next round")
    #expect(driver.textWithoutTimeline == screen)
    driver.press(.right)
    #expect(driver.model.shownRound == nil)
  }

  @Test func `a shifted arrow moves the cursor at the prompt`() throws {
    var driver = try ScreenDriver("")
    driver.type(":crash 1")
    driver.press(.shiftLeft, .character("R"), .enter)
    #expect(driver.model.world.isCrashed(ReplicaID(1)))
  }

  @Test func `the messages of a round travel`() throws {
    var driver = try ScreenDriver("")
    driver.model.preferences.showsAnimations = true
    driver.type("ZZ")
    var pictures: Set<[String]> = []
    while driver.model.tickInterval != nil {
      pictures.insert(driver.lines(of: "diagram"))
      _ = driver.model.update(.tick)
    }
    #expect(pictures.count > 10)
  }

  @Test func `plain mode prints one line for a round`() throws {
    var driver = try ScreenDriver("")
    #expect(
      driver.plainAnswer("next round", "round")
        == "step 5, 0.17 s: R1, R2 and R3 accept A and send PREPAREs.")
    #expect(driver.plainAnswer("back round") == "step 2, 0.07 s: R0 proposes A at seq 1.")
  }
}
