import Cells
import Evidence
import Explanations
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens

private let request = "request alice append x a"

@Suite struct `The answer to "y"` {
  static let cases: [(script: String, keys: String, present: [String], absent: String)] = [
    (
      request, "y", ["(#1) arrives at 0.07 s", "Last event: the first send (section 4.1)"],
      "times out"
    ),
    (
      "world protocol=paxos; cut alice>R0; cut R1>alice; \(request); run 1s; step 2", "1 y",
      ["REQUEST from R1 to R0"], "from alice to R0"
    ),
    (
      "world protocol=paxos; cut ACCEPT *>* n1; \(request); step 3", "1 y",
      ["R0's ACCEPT to R1 is lost on a cut link"], "was lost"
    ),
    (
      "world protocol=vr; crash R0; cut START-VIEW-CHANGE R1>R2; \(request); run 3400ms; step", "y",
      ["is lost on a cut link"], "ends at"
    ),
    (
      "world idle=1s; cut REQUEST *>R0; crash R1; \(request); run 2s; step", "y",
      ["Why alice/1 is waiting"], "required PREPAREs"
    ),
    (
      "world protocol=vr; crash R0; \(request); run until R1 view 1; crash R1; restart R0; step 2",
      "0 y right left", ["PREPARE from R1 to R0"], "has crashed"
    ),
    (
      "world K=2 L=2 W=2; \(request); \(request); run 2s; crash R0; restart R0 amnesia; \(request); run 150ms",
      "1 y",
      ["R1, R2 and R3 have executed another request at seq 1."], "needs the state"
    ),
    (request, "down x y", ["alice resends the request at 1.03 s"], "arrives"),
    (
      request, "3 c 2 c } } 0 y", ["Last event: an addition to the paper", "Enter: restart R2"],
      "When a backup's"
    ),
    (
      "fire R3 view-change; crash R2; \(request); run 500ms", "1 y",
      [
        "R1 has 1 of 2 required PREPAREs for seq 1. R2 can still supply one in this view after a restart.",
        "Rule prepared (section 4.2)",
      ], "R3 can"
    ),
    (
      "fire R3 view-change", "3 y", ["has not received a request for a later view"],
      "no other replica"
    ),
    (
      "world K=1 L=1; cut CHECKPOINT *>*; \(request); run 600ms; \(request); run 300ms", "y",
      [
        "CHECKPOINTs to R0 are lost on cut links. Seq 2 is above R0's high watermark (H = 1).",
        "2 · [·]",
      ], "has executed"
    ),
    (
      "fire R1 view-change; fire R2 view-change; run until R1 view 1; drop each NEW-VIEW; crash R1; \(request); run 500ms",
      "y",
      ["times out at 2.16 s, and alice gets a result at 2.62 s in view 2"], "restart"
    ),
  ]

  @Test(arguments: cases)
  func `says what is stuck and why`(script: String, keys: String, present: [String], absent: String)
    throws
  {
    let words = try ScreenDriver(playing: script, keys: keys).windowWords
    #expect(present.allSatisfy(words.contains) && !words.contains(absent), "\(words)")
  }

  @Test(arguments: cases)
  func `ends with the rule and its section`(script: String, keys: String, _: [String], _: String)
    throws
  {
    let words = try ScreenDriver(playing: script, keys: keys + " pgdn pgdn pgdn").windowWords
    #expect(words.contains(#/Rule [a-z-]+ \(\w+ [\d.]+\): [^:]*\. ━/#), "\(words)")
  }

  @Test(arguments: ["lie-to-clients", "hide-proofs", "withhold COMMIT", "withhold PREPARE to R1"])
  func `blames no fault that has stopped nothing`(fault: String) throws {
    var driver = try ScreenDriver(
      playing:
        "misbehave R2 \(fault); misbehave R0 censor bob; cut R0>R2; request alice put x 1; run 150ms"
    )
    driver.command("why R0 prepared 1")
    let words = driver.windowWords
    #expect(
      words.contains("PRE-PREPARE from R0 to R2 is lost, because link R0>R2 is cut"), "\(words)")
    #expect(!words.contains(#/lies|hides|withholds|censors/#), "\(words)")
  }

  @Test func `Enter gives every command of the remedy`() throws {
    var driver = try ScreenDriver(
      playing: "crash R1; crash R2; crash R3; \(request); run 500ms", keys: "y enter esc")
    driver.command("run 10s")
    driver.expect("alice got \"a\"")
  }
}
