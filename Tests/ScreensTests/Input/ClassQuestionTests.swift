import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

/// Checks that a lecturer can answer typical student questions with key presses alone, starting
/// from a new session on an 80x24 screen.
@Suite struct `Questions that students ask in a lecture` {
  struct Question: CustomTestStringConvertible {
    let testDescription: String
    let maxKeyPresses: Int
    let keys: String
    let expectedTexts: [String]

    init(_ text: String, within maxKeyPresses: Int = 20, _ keys: String, _ expectedTexts: String...)
    {
      (testDescription, self.maxKeyPresses, self.keys, self.expectedTexts) = (
        text, maxKeyPresses, keys, expectedTexts
      )
    }
  }

  @Test(arguments: [(0, 2), (2, 0), (0, 3), (3, 0), (2, 3), (3, 2)])
  func `the new primary builds its NEW-VIEW from whichever VIEW-CHANGEs reach it earliest`(
    first: Int, second: Int
  ) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys("] ] V 0 f 1 f 2 f 3 f")
    for sender in [first, second] {
      #expect(driver.pressKeys("\(sender) down g") <= 4)
      #expect(
        driver.text.contains(try Regex("R\(sender) timed out .*│ arrived")), "\(driver.text)")
    }
    let omittedReplica = try #require([0, 2, 3].first { $0 != first && $0 != second })
    driver.expect(
      "► compute O", "R\(omittedReplica) not in V", "R\(first) timed out",
      "R\(second) timed out")
    #expect(
      driver.model.world.replicas[1].newView?.viewChanges.map(\.replica.index).sorted()
        == [1, first, second].sorted())
  }

  @Test(arguments: [
    Question(
      "What if the NEW-VIEW is lost?", within: 12, "c V ) down ^x )", "view 2 primary R2",
      "Change to view 2",
      "The timeout has doubled from 2s to 4s"),
    Question(
      "One replica executed, the others only prepared, and the primary dies",
      "1 b o n l y space e x enter } 0 c V )",
      "R1 ★ joined A in view 0, executed", "R2 timed out A prepared in view 0",
      "R3 timed out A prepared in view 0",
      "NEW-VIEW (O) A",
      "A keeps seq 1"),
    Question(
      "What if the primary is only slow?", within: 10, "b v e r y space s enter )",
      "view 1 primary R1",
      "faulty 0/1", "R0 slow"),
    Question(
      "What if a backup lies to the client?", within: 12, "3 b l i e enter ] ] ] ] Q", "○ \"LIE\"",
      "accepts the result \"a\""),
    Question(
      "How does a replica catch up after missing a checkpoint?", within: 15,
      "3 c b b u enter } } } c }", "state transfer to R3",
      "R3 receives DATA for seq 5 from R2, installs the state of checkpoint 5"),
    Question(
      "Can two Byzantine replicas together cause a fork?", within: 10, "e 1 e } } }",
      "R1 ◆ COLLUDES", "agreement is violated",
      "seq 1 FORK"),
    Question(
      "What does a 2–2 partition do?", within: 4, "b p enter }", "side 1: R0 R1", "side 2: R2 R3",
      "A partition separates R2 and R3 from R0 and R1"),
    Question(
      "And healing it?", within: 12, "b p enter } b h enter ] ] ]", "alice got the result \"a\"",
      "safe ✓"),
    Question(
      "What if the primary skips ahead of the high watermark?", within: 12, "b b e y enter }",
      "seq 11 is above the high watermark (H = 10)"),
    Question(
      "What if a backup crashes?", "3 c ] ] ] ]", "view 0 primary R0", "alice got the result"),
    Question(
      "What if two replicas crash?", "2 c 3 c ] ] }", "faulty 2/1: no progress",
      "Waiting for 1 more PREPARE"),
    Question(
      "What if only one backup times out?", "2 f V ] ] ] ]",
      "Others join only when they have f + 1 = 2", "accepts the result"),
    Question(
      "What if the new primary crashes too?", "c V } 1 c } }", "no progress", "R1 ★✗ timed out",
      "not sent yet"),
    Question(
      "What if the NEW-VIEW omits a prepared request?", "] ] 1 b o m enter 2 f 3 f V ) }",
      "seq 1: the NEW-VIEW omits this seq, but V requires A"),
    Question(
      "What if the PRE-PREPARE reaches only one backup?", "1 b p a r t i a l enter ] ) V",
      "view 1 primary R1", "A is left out"),
    Question(
      "What if the primary ignores alice?", "b c e n right enter ] ] ]", "null prepared",
      "not sent", "Waiting for a timeout"),
    Question(
      "What if the old primary comes back?", "c ) c ] ] ] ]", "R0 view 1",
      "view 1 primary R1"),
    Question(
      "What if quorums were smaller?", "R q u o enter C e ] ] ] } }", "RULE OFF", "VIOLATED"),
  ])
  func `a lecturer can demonstrate a case such as a lost NEW-VIEW in at most 20 key presses`(
    _ question: Question
  )
    throws
  {
    var driver = try ScreenDriver("")
    #expect(
      driver.pressKeys(question.keys) <= question.maxKeyPresses && !question.keys.contains(":"))
    let screen = (driver.text + driver.textWithFacts).replacing(#/[┏┓┌┐━┆]/#, with: " ")
    for words in question.expectedTexts {
      #expect(screen.containsWords(words), "\(words) is not on\n\(screen)")
    }
  }

  @Test func `the user can crash the primary after exactly one replica has executed a request`()
    throws
  {
    var driver = try ScreenDriver("")
    driver.pressKeys("1 b o n l y space e x enter } 0 c")
    #expect(driver.model.world.replicas.map(\.lastExecuted.number) == [0, 1, 0, 0])
    #expect(driver.logGrid[1][1...2] == ["A✓", "A=*"])
  }

  @Test func `a crash can be undone with two key presses`() throws {
    var driver = try ScreenDriver("")
    driver.pressKeys("c )")
    #expect(driver.pressKeys("bksp enter") <= 2)
    driver.expect(
      "took back \"R0 crashes\"", "view 0 primary R0", "alice got \"a\"", "faulty 0/1")
  }
}
