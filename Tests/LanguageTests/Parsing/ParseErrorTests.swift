import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

@Suite struct `Parse errors give a location, a reason and a suggested fix` {
  @Test(arguments: [
    (
      "crsh R0",
      "line 1, column 1: unknown command \"crsh\"; did you mean \"crash\"? (expected a command: step, run, deliver, …)"
    ),
    ("", "line 1, column 1: the line ends too early (expected a command: step, run, deliver, …)"),
    ("crash R9", "line 1, column 7: there is no replica R9; the replicas are R0, R1, R2, R3"),
    (
      "alter #31",
      "line 1, column 10: the line ends too early (expected an alteration: view, n, digest, sender, drop, result, repeat, stale, corrupt, C, P, V, O)"
    ),
    (
      "alter #31 vew 3",
      "line 1, column 11: \"vew\" is not an alteration; did you mean \"view\"? (expected an alteration: view, n, digest, sender, drop, result, repeat, stale, corrupt, C, P, V, O)"
    ),
    (
      "misbehave alice slw",
      "line 1, column 17: \"slw\" is not a client fault; did you mean \"slow\"? (expected a client fault: only-to, mute, slow, old-timestamps, two-operations, huge-timestamp, impatient, unsigned, bad-mac, write-as-read)"
    ),
    ("twin R3 R1", "line 1, column 11: the line ends too early (expected | and another group)"),
    ("twin R3 R1 | R1", "line 1, column 14: R1 appears twice in the groups"),
    (
      "crash r99999999999999999999",
      "line 1, column 7: \"r99999999999999999999\" is not a replica (expected a replica: R0, R1, R2, R3)"
    ),
    ("crash", "line 1, column 6: the line ends too early (expected a replica: R0, R1, R2, R3)"),
    ("crash R0 now", "line 1, column 10: unexpected \"now\" (expected the end of the line)"),
    (
      "request carol get x",
      "line 1, column 9: there is no client carol; the clients are alice, bob"
    ),
    (
      "request alcie get x",
      "line 1, column 9: \"alcie\" is not a client; did you mean \"alice\"? (expected a client: alice, bob)"
    ),
    (
      "request alice appnd x 1",
      "line 1, column 15: \"appnd\" is not an operation; did you mean \"append\"? (expected an operation: put, add, append, get, delete, members)"
    ),
    (
      "request alice add x many",
      "line 1, column 21: \"many\" is not a whole number (expected a whole number such as 5 or -3)"
    ),
    (
      "request alice \"append x\"",
      "line 1, column 24: the line ends too early (expected a value, such as 1 or \"a b\")"
    ),
    (
      "misbehave R0 wrong-digets",
      "line 1, column 14: \"wrong-digets\" is not a Byzantine behaviour; did you mean \"wrong-digest\"? (expected a Byzantine behaviour: wrong-digest, second-proposal, repeat-request, …)"
    ),
    (
      "misbehave R0 withhold",
      "line 1, column 22: the line ends too early (expected a message type, such as COMMIT)"
    ),
    (
      "misbehave R0 repeat-votes 99",
      "line 1, column 27: \"99\" is not a valid count (expected a number from 2 to 20)"
    ),
    (
      "misbehave R0 wrong-votes luch",
      "line 1, column 26: \"luch\" is not a parameter of wrong-votes (expected digest, view or number)"
    ),
    (
      "misbehave R0 usurp n 3..1",
      "line 1, column 22: 3 is greater than 1 (expected the lower number first)"
    ),
    (
      "misbehave R0 usurp n 1-3",
      "line 1, column 22: \"1-3\" is not a range (expected sequence numbers such as 1..3)"
    ),
    (
      "misbehave R0 usurp to R1,R1",
      "line 1, column 26: R1 is named twice"
    ),
    (
      "misbehave R0 usurp v 1 n 1",
      "line 1, column 24: unexpected \"n\" (expected `to`, `n` or `v`, in this order)"
    ),
    (
      "run 5",
      "line 1, column 5: \"5\" is not a time; did you mean \"5ms\"? (expected a time such as 500ms, 1.5s or 800us)"
    ),
    (
      "run untill idle",
      "line 1, column 5: unexpected \"untill\"; did you mean \"until\"? (expected a time such as 500ms, or until and a condition)"
    ),
    (
      "run until R2 perpared 1",
      "line 1, column 14: unknown condition \"perpared\"; did you mean \"prepared\"? (expected a condition such as R2 prepared 1, view 1 or alice/1 accepted)"
    ),
    (
      "run until R2 prepared 99999999999999999999",
      "line 1, column 23: \"99999999999999999999\" is too large (expected at most 1000000000)"
    ),
    (
      "run until (idle",
      "line 1, column 16: the line ends too early (expected `and`, `or` or a closing ))"
    ),
    (
      "run until crashed",
      "line 1, column 11: \"crashed\" needs a replica (expected a condition such as R0 crashed)"
    ),
    (
      "drop PREPRE R1>R2",
      "line 1, column 6: \"PREPRE\" is not a message type; did you mean \"PREPARE\"? (expected a message: #31, or a description such as PREPARE R2>R3 v0 n1)"
    ),
    (
      "drop #x",
      "line 1, column 8: the line ends too early (expected a message: #31, or a description such as PREPARE R2>R3 v0 n1)"
    ),
    (
      "cut R1-R2",
      "line 1, column 5: \"R1-R2\" is not a replica (expected a replica or client: R0, R1, R2, R3, alice, bob)"
    ),
    (
      "lose R1>R2 101%",
      "line 1, column 12: \"101\" is not a valid percentage (expected a percentage from 0% to 100%)"
    ),
    (
      "fire R1 viewchange",
      "line 1, column 9: \"viewchange\" is not a timer; did you mean \"view-change\"? (expected view-change, resend, retry, idle, key-refresh or rotate)"
    ),
    (
      "partition R0 R1", "line 1, column 16: the line ends too early (expected | and another group)"
    ),
    ("partition R0 | R0", "line 1, column 16: R0 appears twice in the partition"),
    (
      "forge R0>R1 COMMIT v0 n1 bogsu",
      "line 1, column 26: \"bogsu\" is not a digest; did you mean \"bogus\"? (expected a digest: A, B, …, alice/1, null or bogus)"
    ),
    (
      "request alice put x \"open",
      "line 1, column 21: this quotation mark is never closed (expected a closing \")"
    ),
    (
      "step \u{0}",
      "line 1, column 6: the control character U+0000 is not allowed (expected printable text)"
    ),
    (
      "run until refused within-watermark",
      "line 1, column 19: unknown rule \"within-watermark\"; did you mean \"within-watermarks\"? (expected a rule such as within-watermarks)"
    ),
  ])
  func `an invalid command gives a one-line error with its location`(text: String, message: String)
  {
    let error = #expect(throws: LanguageError.self) { try Command(parsing: text, in: Vocabulary()) }
    #expect(error?.description == message)
  }

  @Test(arguments: ["world n=7", "title \"x\""])
  func `a scenario header ("title" or "world") is rejected if it appears among the commands`(
    text: String
  ) {
    let error = #expect(throws: LanguageError.self) {
      try Scenario.Statement(parsing: text, in: Vocabulary())
    }
    let keyword = text.prefix(5)
    #expect(
      error?.description == "line 1, column 1: `\(keyword)` belongs at the top of a scenario file")
  }

  @Test func `a request with a key longer than 256 bytes is rejected`() {
    let error = #expect(throws: LanguageError.self) {
      try Command(
        parsing: "request alice get " + String(repeating: "k", count: 257), in: Vocabulary())
    }
    #expect(error?.message == "this text is too long at 257 bytes (expected at most 256)")
  }

  @Test func `an extremely long or deeply nested Boolean expression is rejected`() {
    let deepCondition = String(repeating: "(", count: 100_000)
    var isRejected = false
    withLargeStack {
      isRejected = (try? Condition(parsing: deepCondition, in: Vocabulary())) == nil
    }
    #expect(isRejected)
    let longCondition = String(repeating: "idle and ", count: 5_000) + "idle"
    #expect(throws: LanguageError.self) { try Condition(parsing: longCondition, in: Vocabulary()) }
  }

  @Test func `random text never crashes a parser`() {
    let words = [
      "run", "until", "forge", "R0", "R1>", "R2", ">", "<>", "*", "alice", "bob/1", "#", "#7", "1",
      "v0", "n1", "\"", "\\", "(", ")", "not", "and", "or", "within", "5s", "..", "=", "world", "n",
      "a", "COMMIT", "NEW-VIEW", "from", "empty", "|", ",", "+", "%", "request", "put", "x",
      "expect",
      "99999999999999999999", "-1", "\u{0}", "\n", "\r", "é", "\u{301}", "say", "stop", "title",
      "back", "next", "goto", "name", "note", "break", "forget", "of", "end", "step", "12", "at",
      "session", "check", "checksum", "skipped", "engine", "state", "~0000000000000000", "reached",
      "load", "save", "to", "line",
    ]
    var random = SplitMix64(2)
    var parsedCount = 0
    for _ in 0..<Sweep.count(4_000) {
      var text = ""
      for _ in 0..<Int.random(in: 0...12, using: &random) {
        text += words.randomElement(using: &random) ?? ""
        if Bool.random(using: &random) { text += " " }
      }
      if let command = try? Command(parsing: text, in: Vocabulary()) {
        parsedCount += 1
        #expect((try? Command(parsing: command.text, in: Vocabulary())) == command)
      }
      _ = try? Condition(parsing: text, in: Vocabulary())
      _ = try? Scenario(parsing: text)
      _ = try? Scenario(parsing: "session 1 \"0.1\"\n" + text)
      _ = try? SessionReader.read("session 1 \"0.1\"\n" + text + "\n", limit: 50)
      if let command = try? TimeCommand.table.value(parsing: text, in: Vocabulary()) {
        parsedCount += 1
        #expect((try? TimeCommand.table.value(parsing: command.text, in: Vocabulary())) == command)
      }
      if let command = try? FileCommand.table.value(parsing: text, in: Vocabulary()) {
        parsedCount += 1
        #expect((try? FileCommand.table.value(parsing: command.text, in: Vocabulary())) == command)
      }
      _ = try? Configuration(parsing: text, base: Configuration())
    }
    #expect(parsedCount > Sweep.threshold(5))
  }
}
