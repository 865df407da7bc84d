import Testing

/// A run, with the phrases that some keys must and must not bring to the screen.
struct ReasonSample: CustomTestStringConvertible {
  typealias Screen = (keys: String, shows: [String], lacks: [String])
  let testDescription: String
  let lines: [String]
  let screens: [Screen]

  init(_ name: String, _ script: String, _ screens: [Screen]) {
    (testDescription, lines, self.screens) = (
      name, script.split(separator: "; ").map(String.init), screens
    )
  }

  private static let threeRequests =
    "request alice append x a; run 1s; request alice append x b; request bob append x c; "

  /// Runs in which a plausible reason is wrong.
  static let all: [Self] = [
    Self(
      "amnesia-stops-at-lemma",
      threeRequests
        + "run 1s; crash R1; crash R2; restart R1 amnesia; restart R2 amnesia; crash R0; request bob get x; run 200ms",
      [
        (
          "O",
          [
            "No fork, but", "R1 and R2 lose their disks",
          ], []
        ), ("1y", ["R1 has lost its disk."], ["┃ R0 has crashed."]),
      ]),
    Self(
      "more-faults-than-tolerated", "silence R1; silence R2; request alice get x",
      [
        (
          "O",
          ["R1 and R2 are silent. That leaves the votes of R0 and R3, short of a quorum of 3."],
          []
        )
      ]),
    Self(
      "blame-bystander-delay", "load 300ms; run 1s; cut CHECKPOINT *>*; delay R1>* 500ms; run 5s",
      [
        (
          "O",
          [
            "view 7. CHECKPOINTs are lost.",
            "Messages from R1 are delayed", "It makes no difference",
          ], []
        )
      ]),
    Self(
      "blame-bystander-equivocator",
      threeRequests
        + "run 30ms; delay R0>* 500ms; run 100ms; delay R1>* 500ms; equivocate R3; run 300ms",
      [
        (
          "O",
          [
            "Messages from R0 and R1 are delayed by 500 ms. Every quorum of 3 needs R0 or R1.",
            "No message is affected by `equivocate R3`",
          ], []
        )
      ]),
    Self(
      "blame-fork-omits-partition",
      threeRequests
        + "rule quorum off; partition R0 R1 alice | R2 R3 bob; misbehave R1 repeat-votes 3; drop REQUEST bob>R0; run 1s",
      [
        (
          "O",
          [
            "a quorum is one vote smaller; a partition separates",
            "It makes no difference",
          ], []
        ),
        (
          "O\n", ["s rule quorum off", "s partition R0 R1 alice"],
          ["s misbehave R1", "s drop REQUEST"]
        ), ("", ["A partition separates R2, R3 and bob"], ["was lost"]),
      ]),
    Self(
      "blame-lost-checkpoint",
      "world n=4 K=2 L=4 W=4 T=60s latency=60ms without=log-slack; crash R3; request alice \"append x a\"; request bob \"append x b\"; run 240ms; drop CHECKPOINT R1>R0; run 300ms; request alice \"append x c\"; run 20s",
      [
        (
          "O",
          [
            "one CHECKPOINT from R1 to R0 is lost", "R0's log is full at H = 2",
            "gets R1's CHECKPOINT",
          ], ["alice resends"]
        )
      ]),
    Self(
      "blame-omits-cut",
      threeRequests + "run until R1 pre-prepared 2; crash R2; crash R3; cut R0<>R1; run 1s",
      [("O", ["`cut R0<>R1` would also stop", "`heal` and `restart R2`"], [])]),
    Self(
      "blame-omits-view-change",
      "world auth=macs; request alice append x a; run 1s; misbehave alice bad-mac to backups; request alice append x b; run 60ms; request bob append x c; run 500ms",
      [("O", ["bob's request C gets its result after 2.67 s"], [])]),
    Self(
      "blame-one-timeout", "request alice append x a; run 100ms; fire R3 view-change; crash R2",
      [
        (
          "O",
          [
            "Only R0 and R1 remain in view 0, short of a quorum of 3, so R0 times out",
            "R1 joins in",
          ],
          []
        )
      ]),
    Self(
      "blame-waiting-line-omits-cut",
      threeRequests
        + "run until R1 pre-prepared 2; cut COMMIT *>*; delay R3>* 500ms; crash R2; run 500ms",
      [
        ("", ["COMMITs are lost. Waiting for"], ["R2 has crashed", "are delayed"]),
        ("O", ["view 5. COMMITs are lost.", "It makes no difference"], []),
        ("O\n", ["s cut COMMIT *>*"], ["s crash R2"]),
      ]),
    Self(
      "menu-corrupt-omits-repair", "request alice append x a",
      [
        (
          "bcorrupt\nO", ["R0 installs the state of checkpoint 5 by state transfer at 2.01 s"],
          ["are a quorum"]
        ),
        ("bcorrupt\nO\n", ["2.01 s R0 fetches a checkpoint's state"], []),
      ]),
    Self(
      "menu-setting-filler", "world batch=4; request alice append x a",
      [("O", ["This run shows no effect of batch=4"], ["tolerate f"])]),
    Self(
      "picture-wrong-request",
      threeRequests
        + "cut PREPARE *>R1 v0; cut PREPARE *>R2 v0; cut PREPARE *>R0 v0; run until R3 prepared 3; cut R3<>*; run 500ms",
      [
        (
          "O",
          [
            "B is left out: R3 prepared it", "C is left out", "Why view 1 drops C at seq 3",
            "It leaves R3 behind",
          ], ["keeps A"]
        )
      ]),
    Self(
      "rescue-wrong-after-restart",
      threeRequests + "crash R0; run 500ms; restart R0; delay R2>* 500ms; run 100ms",
      [
        (
          "O",
          [
            "At 2.01 s, alice resends the request",
            "R2 are delayed", "It makes little or no difference",
          ], ["times out", "catches up"]
        )
      ]),
    Self(
      "rescue-wrong-for-liar",
      "request alice append x a; misbehave R3 lie-to-clients; delay R1>* 500ms",
      [
        (
          "O",
          [
            "by 500 ms. alice needs 2 matching replies (f + 1), and the true ones outvote R3"
          ], ["times out"]
        )
      ]),
    Self(
      "rescue-wrong-for-loss", threeRequests + "run 100ms; lose *>* 33%; run 500ms",
      [
        (
          "O", ["R3 asks for what it lacks, and gets R1's COMMIT"],
          ["the request,", "resends the request"]
        )
      ]),
    Self(
      "restart-explained-as-timeout", "fire R3 view-change; crash R3; restart R3",
      [("3y", ["Last event: rule durable-view"], ["rule timeout"])]),
    Self(
      "turning-points-omit-faults",
      threeRequests + "crash R0; run until R1 changing 1; cut NEW-VIEW *>* v1; run 500ms",
      [("O\n", ["s crash R0", "s cut NEW-VIEW *>* v1", "the NEW-VIEW from R1 to R2 is lost"], [])]),
    Self(
      "untrue-bogus-state", "request alice append x a",
      [
        ("bbogus\nO", ["R0 serves a bogus state. R3 rejects"], []),
        (
          ":misbehave R0 bogus-state\nO", ["No message is affected by `misbehave R0 bogus-state`"],
          ["serves a bogus"]
        ),
      ]),
    Self(
      "untrue-equivocation", "request alice append x a; equivocate R0",
      [
        (
          "O",
          [
            "R0 withholds PRE-PREPAREs (it waits for two requests to equivocate with). alice resends"
          ],
          ["conflicting"]
        )
      ]),
    Self(
      "untrue-forgery-rejected", "request alice append x a; forge R0>R1 COMMIT v0 n1 bogus",
      [
        (
          "O", ["makes up one COMMIT. R1, R2 and R3 are a quorum"],
          ["R1 rejects one", "R1 rejects COMMIT"]
        )
      ]),
    Self(
      "untrue-old-timestamp",
      "request alice append x a; misbehave bob old-timestamps; request bob append x 2",
      [
        (
          "O", ["with timestamp 0 instead of 1.", "The request is executed at seq 2"],
          ["does not have", "stored reply again"]
        ),
        (
          ":run 1s\n", ["bob reuses old timestamps. Waiting for 2 replies at bob"],
          ["request at the primary"]
        ),
      ]),
    Self(
      "untrue-remedy",
      "request alice append x a; request bob append x b; crash R2; crash R3; cut bob<>*",
      [
        ("O", ["`cut bob<>*` alone would also stop bob", "`heal` and `restart R2`"], []),
        ("O\n\n", ["bob gets a result"], ["left waiting", "no result"]),
      ]),
    Self(
      "view-change-tab-follows-silent-replica",
      "silence R0; crash R3; request alice append x a; run 6s",
      [("V", ["Change to view 1"], ["R0 has requested view 2"])]),
    Self(
      "two-lying-replicas",
      "request alice append x a; misbehave R2 lie-to-clients; misbehave R3 lie-to-clients",
      [("O", ["true replies reach alice first", "There is no guarantee"], ["(f + 1)"])]),
    Self(
      "very-slow-network", "request alice append x a; delay *>* 45s",
      [("O", ["Undecided: alice waits"], ["left waiting", "heal"])]),
    Self(
      "timeouts-in-force",
      "request alice append x a; timeout R1 20s; timeout R2 20s; timeout R3 20s; delay *>* 3s",
      [("O", ["4 delays add up"], [])]),
    Self(
      "why-after-a-crash", "request alice append x a",
      [
        (
          "cOy",
          [
            "The primary R0 crashes before proposing A.",
            "Without this fault, the result comes after 0.37 s",
            "the view-change timer of R2 expires", "77 messages",
          ], ["execute-in-order"]
        ), ("cO", [], ["77 messages"]),
      ]),
    Self(
      "views-in-the-picture", "request alice append x a",
      [("bno prep\nO", ["let R2 prepare B in view 0", "R2 executes A later, in view 1"], [])]),
    Self(
      "stale-read", "request alice append x a",
      [("bread-quorum\nO", ["R2 answers the read from a stale state, without seq 1"], [])]),
    Self(
      "only-counts-as-faulty",
      "world protocol=vr; request alice append x a; misbehave R0 withhold COMMIT",
      [
        (
          "O", ["The primary R0 counts as faulty", "even if R0 followed the protocol"],
          ["The primary R0 withholds"]
        )
      ]),
    Self(
      "remedy-for-some",
      "request alice append x a; misbehave bob huge-timestamp; request bob get x; run 500ms; request alice get x; crash R2; crash R3",
      [("O", ["`restart R2` would end the wait, except that of bob"], [])]),
    Self(
      "idle-fault-in-remedy", "request alice append x a; crash R2; crash R3; cut REPLY *>*",
      [("O", ["`cut REPLY *>*`. It makes no difference", "`heal`"], [])]
    ),
    Self(
      "equivocation-that-nobody-sees",
      "world seed=448; request alice append x a; request bob append x c; partition R1 R2 | R0; equivocate R0 votes",
      [("O", ["in view 1. A partition separates R0 from R1, R2 and R3."], [])]),
    Self(
      "resend-that-overtakes-the-original",
      "world seed=412; request alice append x a; request bob append x c; run 50ms; timeout R1 150ms; fire R0 view-change",
      [("O", ["R0 has left view 0 and proposes nothing more"], ["asks for what it lacks"])]),
    Self(
      "false-tentative-replies",
      "world seed=406 tentative=on; request alice append x a; run 1s; request alice append x b; corrupt R1; misbehave R0 lie-to-clients",
      [("O", ["needs 3 matching tentative replies or 2 committed ones"], ["outvote"])]),
    Self(
      "two-small-delays",
      "world K=2 L=2 W=2 seed=422; request alice append x a; run 1s; request alice append x b; run 73ms; misbehave R2 slow 2.916s; misbehave bob only-to R2; crash R1; run 5s; restart R1; request bob get x",
      [("O", ["Whether that matters depends on timing"], ["lengthens"])]),
    Self(
      "fault-with-an-earlier-effect",
      "world protocol=paxos n=5 seed=460; request alice append x a; run 1s; request alice append x b; request bob append x c; run 72ms; drop each REQUEST *>*; partition R1 R2 | R0; run 5s; heal; request bob get x",
      [("O", ["with no further election"], ["difference to the wait"])]),
    Self(
      "lie-of-a-new-leader",
      "world protocol=paxos n=5 seed=515; request alice append x a; run 1s; request alice append x b; request bob append x c; run 111ms; crash R0; misbehave R1 lie-to-clients; duplicate R0<>R1 50%",
      [("O", ["R1 lies to clients"], ["counts as faulty"])]),
    Self(
      "equivocator-that-withholds",
      "world seed=517; request alice append x a; request bob append x c; equivocate R0 votes; run 106ms; forge R3>R0 COMMIT v0 n1 bogus",
      [("O", ["and withholds other PRE-PREPAREs."], [])]),
    Self(
      "wrong-votes-after-the-results",
      "world K=2 L=2 W=2 seed=488; request alice append x a; request bob append x c; corrupt R2; misbehave R0 wrong-votes; delay *>R0 500ms",
      [("O", ["R0 sends wrong votes", "It makes little"], ["count only votes"])]),
    Self(
      "faster-of-two-causes",
      "request alice append x a; crash R0; fire R1 view-change; fire R2 view-change",
      [
        (
          "O",
          ["and R1 and R2 are made to time out.", "`crash R0` alone would also"], []
        )
      ]),
    Self(
      "overlapping-cuts",
      "world protocol=vr n=5 seed=568; request alice append x a; run 1s; request alice append x b; request bob append x c; run 25ms; cut *>R0; run 30ms; cut R0<>*; run 500ms; heal",
      [("O", ["Without this fault"], ["affected by `cut"])]),
    Self(
      "earlier-election",
      "world protocol=paxos n=3 seed=542; request alice append x a; equivocate R0 votes; run 85ms; duplicate R1<>R2 50%; fire R2 view-change; run 5s; heal; request bob get x",
      [
        (
          "O", ["R0 forwards the request to R2", "had already led to ballot 1.2"],
          ["The leader R2 is made"]
        )
      ]),
    Self(
      "counts-of-one-request",
      "world protocol=paxos n=5 seed=559; request alice append x a; run 1s; request alice append x b; request bob append x c; run 31ms; rule majority off; run 66ms; duplicate *>R2 50%; request bob get x",
      [("O", ["with no"], ["14 without faults"])]),
    Self(
      "times-of-one-request",
      "world seed=530; request alice append x a; run 1s; request alice append x b; run 50ms; lose *>R1 33%; run 110ms; timeout R3 150ms; crash R0; run 100ms; heal; request bob get x",
      [("O", ["lengthens the wait"], ["shortens"])]),
    Self(
      "two-operations",
      "world protocol=vr n=5 seed=557; request alice append x a; run 1s; request alice append x b; request bob append x c; misbehave bob two-operations; run 50ms; partition R1 R2 | R0; crash R0",
      [("O", ["Only one of them is executed (put x other)"], [])]),
    Self(
      "earlier-questions", "request alice append x a",
      [
        (
          "cO␛0r1cO",
          ["The primary R1 crashes before proposing B", "It had already led to view 1"], []
        ),
        ("bcoll\nO:honest R0; honest R1\nO", ["leads to the earlier violation"], ["no difference"]),
      ]),
    Self(
      "loss-after-the-results", "request alice append x a",
      [("blose fetch\nO", ["FETCH", "R3 is left behind"], ["No message is affected"])]),
  ]
}
