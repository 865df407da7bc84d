import Language
import PBFT
import PromptLanguage
import SeedSupport
import Simulation
import Testing

private let context = Result {
  CompletionContext(
    try clusterHistory(after: ["step"]).world,
    messages: [Completion("#31", "PREPARE R2>R3 v0 n1 A"), Completion("#7", "REQUEST alice>R0")],
    branchNames: ["main", "crash-R2"], scenarios: [Completion("1-normal-case", "The normal case")])
}

private func completions(for line: String) -> [Completion] {
  (try? PromptCommand.completions(for: line, in: context.get())) ?? []
}

private func completionTexts(_ line: String) -> [String] { completions(for: line).map(\.text) }

private let completionsAfterOpenParenthesis = completionTexts("expect ").map { "(" + $0 }

@Suite struct `Command completion` {
  @Test(
    arguments: [
      ("cr", ["crash"]), ("du", ["duplicate"]), ("crash ", ["R0", "R1", "R2", "R3"]),
      ("crash r", ["R0", "R1", "R2", "R3"]), ("crash R0 ", []),
      ("request ", ["alice", "bob"]), ("request alice a", ["add", "append"]),
      ("deliver #", ["#31", "#7"]), ("deliver PREP", ["PREPARE"]),
      ("drop PREPARE R2>", ["R2>R0", "R2>R1", "R2>R3", "R2>alice", "R2>bob", "R2>*"]),
      ("fire R1 v", ["view-change"]), ("run u", ["until"]),
      ("timers ", ["tie", "spread"]), ("timers spread 5", ["500ms"]), ("timers tie ", []),
      ("run until R2 pre", ["pre-prepared", "prepared"]),
      ("run until R2 c", ["committed", "changing", "C", "crashed"]),
      ("lose COMMIT R1>R2 ", ["v0", "n1", "10%", "50%", "100%"]),
      ("lose COMMIT R1>R2 n1 v", ["v0"]),
      ("hold e", ["EPOCH", "each", "every"]), ("drop COMMIT R1>R2 n1 ", ["v0", "if"]),
      ("drop #31 if ", ["any"]), ("timeout R1 5", ["500ms"]), ("jitter R1>R2 1", ["100ms", "1s"]),
      ("alter #31 P 1 d", ["digest", "drop"]), ("alter #31 V ", ["R0", "R1", "R2", "R3"]),
      ("expect R1 timer v", ["view-change"]), ("expect R1 disk p", ["pre-prepared", "prepared"]),
      ("expect R1 sent VIEW-", ["VIEW-CHANGE"]),
      ("expect R1 sent COMMIT n1 ", ["v0", "=", "<=", "and", "or"]),
      ("expect R1 O ", ["1", "empty"]),
      ("expect accepted state", ["state-transfer"]),
      ("expect not (vio", ["(violated"]), ("expect (", completionsAfterOpenParenthesis),
      ("expect refused within", ["within-watermarks"]),
      ("run until executed 3 at a", ["all", "any"]), ("run until idle w", ["within"]),
      ("expect violated agr", ["agreement"]), ("expect alice/1 ", ["accepted"]),
      ("restart R0 ", ["amnesia"]), ("corrupt R", ["R0", "R1", "R2", "R3"]),
      ("alter #31 di", ["digest"]), ("alter #31 digest ", ["A", "alice/1", "null", "bogus"]),
      ("alter PREPARE R2>R3 v0 st", ["stale"]), ("alter #31 sender ", ["R0", "R1", "R2", "R3"]),
      ("misbehave alice o", ["only-to", "old-timestamps"]), ("misbehave alice mute ", []),
      ("misbehave alice bad-mac to b", ["backups"]), ("forge R0>R1 DECIDED ", ["n1"]),
      ("misbehave alice bad-mac to R1,R2,", ["R1,R2,R0", "R1,R2,R3"]),
      ("forge R0>R1 COM", ["COMMIT"]), ("forge R0>R1 a", ["as"]),
      ("forge R0>R1 as R2 COMMIT v0 n1 ", ["A", "alice/1", "null", "bogus"]),
      ("forge R3>R1 VIEW-CHANGE ", ["v0"]),
      ("forge R3>R1 VIEW-CHANGE v1 ", ["stable", "prepared"]),
      ("forge R3>R1 VIEW-CHANGE v1 stable ", ["n1"]),
      ("forge R3>R1 VIEW-CHANGE v1 stable n10 ", ["A", "alice/1", "null", "bogus"]),
      ("forge R3>R1 VIEW-CHANGE v1 stable n10 bogus ", ["from", "prepared"]),
      ("forge R3>R1 VIEW-CHANGE v1 stable n10 bogus from ", ["R0", "R1", "R2", "R3"]),
      (
        "forge R3>R1 VIEW-CHANGE v1 stable n10 bogus from R0 ",
        ["R1", "R2", "R3", "prepared"]
      ),
      ("forge R3>R1 VIEW-CHANGE v1 prepared n1 ", ["v0"]),
      ("forge R3>R1 VIEW-CHANGE v1 prepared n1 v0 a ", ["prepared"]),
      (
        "equivocate R0 alice/1>R1,R",
        ["alice/1>R1,R2", "alice/1>R1,R3"]
      ),
      ("misbehave R0 wrong-", ["wrong-digest", "wrong-view", "wrong-votes", "wrong-checkpoints"]),
      ("misbehave R0 withhold PRE", ["PRE-PREPARE", "PREPARE"]),
      ("misbehave R0 withhold COMMIT ", ["to", "n", "v"]),
      ("misbehave R0 withhold COMMIT to R1,R", ["R1,R2", "R1,R3"]),
      ("misbehave R0 withhold COMMIT to R1 n 1 ", ["v"]),
      ("misbehave R1 thin-new-view ", ["few", "twice", "other", "to", "n", "v"]),
      ("step ", ["12"]), ("back u", ["until"]),
      ("back until R2 pre", ["pre-prepared", "prepared"]),
      ("back v", ["view", "violation"]), ("next at ", ["R0", "R1", "R2", "R3"]),
      ("back 5", ["500ms"]), ("goto ", ["start", "end", "41", "main", "crash-R2"]),
      ("goto 41 ", ["of"]), ("goto 41 of c", ["crash-R2"]), ("goto main ", []),
      ("forget ", ["main", "crash-R2"]), ("break o", ["off", "O"]), ("break off vio", ["violated"]),
      ("note ", ["\""]), ("name ", []), ("sa", ["save"]), ("save ", ["\""]),
      ("load \"a.pbft\" ", ["to"]), ("load \"a.pbft\" to ", ["line"]),
      ("load ", ["100ms", "500ms", "1s", "2s", "\"", "off"]),
      ("partition R0 R1 | ", ["R2", "R3", "alice", "bob"]), ("world se", ["seed="]),
      ("world scheme=", ["scheme=ed25519", "scheme=ideal"]),
      ("world K=2 n=1", ["n=10", "n=13", "n=16"]), ("world n=7 n=1", []), ("heal; cr", ["crash"]),
      ("open ", ["1-normal-case", "again", "\""]), ("open again ", []), ("wor", ["world"]),
      ("xyzzy ", []),
    ] as [(String, [String])])
  func `completion offers the words that may follow a partial line`(
    line: String, expected: [String]
  ) {
    #expect(completionTexts(line) == expected)
  }

  @Test func `every completion has an explanation`() {
    for line in [
      "", "run until ", "forge R0>R1 ", "fire R0 ", "world ", "expect refused ", "hold ",
    ] {
      #expect(completions(for: line).allSatisfy { !$0.explanation.isEmpty })
      #expect(!completions(for: line).isEmpty)
    }
  }

  @Test func `completion of garbage input never crashes or suggests empty or multi-line text`() {
    let inputFragments = [
      "run", "until", " ", "  ", "(", ")", "not", ">", "<>", ",", "R1", "as", "forge", "\"", "#",
      "within", "at", "é\u{301}", "\u{0}", "equivocate", "|",
    ]
    var random = SplitMix64(6)
    var completionCount = 0
    for _ in 0..<Sweep.count(2_000) {
      var line = ""
      for _ in 0..<Int.random(in: 0...10, using: &random) {
        line += inputFragments.randomElement(using: &random) ?? ""
        if Bool.random(using: &random) { line += " " }
      }
      for completion in completions(for: line) {
        completionCount += 1
        #expect(
          !completion.text.isEmpty && !completion.text.contains(where: \.isNewline), "\(line)")
      }
    }
    #expect(completionCount > Sweep.threshold(1_000))
  }
}
