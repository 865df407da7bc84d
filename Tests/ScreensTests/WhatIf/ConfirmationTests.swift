import Cells
import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `The menu never applies a guess` {
  static let guess = "the primary slyly picks a huge sequence number"

  @Test(arguments: [
    (guess, "the primary R0 proposes above the high watermark", "misbehave R0 beyond-window"),
    (
      "the primary invents a request that no client sent", "the primary R0 invents requests",
      "misbehave R0 invent-request"
    ),
  ])
  func `Enter asks, and Enter again applies`(text: String, row: String, command: String) throws {
    var driver = try ScreenDriver("")
    try driver.ask("b\(text)\n")
    driver.expectPhrases(["Did you mean \"\(row)\"?"])
    #expect(driver.commands.isEmpty)
    try driver.ask("\n")
    #expect(driver.commands == [command] && driver.menu == nil)
  }

  /// Texts that no entry accounts for.
  static let doubtfulTexts = [
    "crash zebra", "primary does not crash", "no replica crashes", "R2 crashes and R3 dances",
    "Can a malicious primary win if R1 crashes?",
    "the leader can't reach R1 but the clients can still reach it",
    // Each word is in the entry, but in different keywords and phrasings.
    "two prepared certificates from different views",
    // These are parts of a phrasing or of a row, and mean something else.
    "R1 has prepared",
    // The first part of this is more than a question about the result.
    "Do we need the third round if the primary crashes?",
    // The entry is related, but is not what was asked.
    "a faulty replica sends prepares but never commits", "the primary lies",
    "no replies", "the next primary is dead too",
    "with 7 replicas, R5 sneakily hides a certificate",
    // A part of these has the words of some entry, but is no fault of its own.
    "the primary crashes when R1 is prepared but R2 is not",
    "R2 executes the request and then crashes before replying",
    "bob only sends his request to a backup and not to the primary",
    // The words may say when the fault ends.
    "R1 is slow during the view change", "R0 is cut off until the view change finishes",
  ]

  @Test(arguments: doubtfulTexts)
  func `the first Enter does not apply a doubtful text`(text: String) throws {
    var driver = try ScreenDriver("")
    try driver.ask("b\(text)")
    #expect(
      driver.press(.enter) == .none && driver.commands.isEmpty && driver.shows("Did you mean"))
  }

  @Test(arguments: Sweep.sample(doubtfulTexts))
  func `what-if does not apply a doubtful text`(text: String) throws {
    var plain = try ScreenDriver("")
    let answer = plain.plainAnswer("what-if " + text)
    #expect(answer.contains("the nearest entries:") && answer.contains("nothing was applied"))
    #expect(plain.commands.isEmpty)
  }

  @Test(arguments: [
    ("R2 can't hear R1", "cut R1>R2"), ("prop above hi", "misbehave R0 beyond-window"),
    ("huge seq", "misbehave R0 beyond-window"),
    ("What if the leader jumps over a number?", "misbehave R0 skip-number"),
    (
      "the primary is slow on purpose, but just fast enough that nobody times out",
      "misbehave R0 slow 1.8s"
    ),
    ("Does PBFT still work if R1 crashes?", "crash R1"),
    ("R1 pretends to be R0", "misbehave R1 forge-sender R0"),
    ("R1 pretends to be the primary", "misbehave R1 usurp"),
  ])
  func `a wording, or the starts of the words of a row, a keyword or a phrasing, apply at once`(
    text: String, command: String
  ) throws {
    var driver = try ScreenDriver("")
    try driver.ask("b\(text)\n")
    #expect(driver.commands == [command])
  }

  @Test(arguments: [Key.down, .left, .tab, .character("s"), .backspace])
  func `after a change, Enter asks again`(key: Key) throws {
    var driver = try ScreenDriver("")
    try driver.ask("b\(Self.guess)\n")
    driver.press(key)
    #expect(!driver.shows("Did you mean"))
    driver.press(.enter)
    #expect(driver.shows("Did you mean") && driver.commands.isEmpty)
  }

  @Test func `the arrows correct the text of a guess, and after Tab they change its fields`() throws
  {
    var driver = try ScreenDriver("")
    try driver.ask("b\(Self.guess)")
    driver.press(.left, .character("x"))
    #expect(driver.model.activeFilter?.text.hasSuffix("numbexr") == true)
    driver.press(.backspace, .end, .tab, .right, .enter, .enter)
    #expect(driver.commands == ["misbehave R1 beyond-window"])
  }

  @Test func `a click asks too`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("b\(Self.guess)")
    try driver.click(on: "high watermark")
    #expect(driver.shows("Did you mean") && driver.commands.isEmpty)
  }

  @Test func `the question names a replica that the entry ignores`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("bnobody verifies signatures from r2\n")
    driver.expectPhrases([#"Not used: "r2""#, #"Did you mean "nobody verifies signatures"?"#])
  }

  @Test func `a guess that cannot be applied says why instead of asking`() throws {
    var driver = try ScreenDriver.exercise()
    try driver.ask("b\(Self.guess)\n")
    #expect(!driver.shows("Did you mean") && driver.model.notice?.isError == true)
  }

  @Test(arguments: [
    ("What happens if a message gets lost?", "drop #1"),
    ("the link from R0 to R2 is down", "cut R0>R2"),
    ("traffic from R1 is blocked", "cut R1>*"),
  ])
  func `one lost message is told from a broken link`(text: String, command: String) throws {
    var driver = try ScreenDriver("")
    try driver.ask("b\(text)\n")
    #expect(driver.commands == [command])
  }

  @Test(arguments: Sweep.sample(["", "protocol=vr", "protocol=paxos", "auth=macs spare=1"]))
  func `what-if applies the words that it has printed for a candidate`(settings: String) throws {
    let model = try ScreenDriver(settings).model
    let items = MenuCatalogue(.init(replica: ReplicaID(0)), in: model.questionContext).items
    for item in Sweep.sample(items) {
      let words = item.words(in: model.world)
      let menu = WhatIfWindow(about: model.selection, in: model, searching: words)
      let isExact = menu.listing.isExact
      #expect(isExact, "\(words)")
    }
  }
}
