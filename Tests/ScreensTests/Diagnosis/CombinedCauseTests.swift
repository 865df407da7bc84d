import Cells
import Testing

@testable import Screens

@Suite struct `The causes of a wait after several faults` {
  static let answers: [(script: String, keys: String, present: String, absent: String)] = [
    (
      "crash R0; misbehave R2 by-hand; request alice put x 1; run until R2 sent VIEW-CHANGE; alter VIEW-CHANGE R2>R1 view 3; run 250ms",
      "y", "R2's VIEW-CHANGE to R1 asks for view 3", "R2 has not started"
    ),
    (
      "crash R0; request alice put x 1; run until R1 sent NEW-VIEW; hold NEW-VIEW R1>R2; drop NEW-VIEW R1>R3; crash R1; restart R0; run 500ms",
      "3 y", "R1's NEW-VIEW to R3 was lost; R1 has crashed.", "is missing"
    ),
    (
      "world clients=3; request alice put x 1; run until R0 pre-prepared 1; drop each PRE-PREPARE; request bob put y 1; run until R1 prepared 2; crash R0; request carol put z 1; hold REQUEST carol>R0; run 600ms",
      "y", "R0's PRE-PREPARE to R1 was lost; R0 has crashed.", "execute-in-order"
    ),
    (
      "world K=2 L=4; request alice append x a; run 1s; corrupt R1; crash R2; request bob append x b; run 1s; request alice append x c; request bob append x d; run 1s; request alice get x; run 500ms",
      "y", "R1's CHECKPOINT for seq 4 has a different digest", "is lost"
    ),
    (
      "partition R0 R1 alice | R2 R3 bob; request alice put x 1; request bob put y 1; run 5s; heal; crash R1; run 30ms",
      "2 y", "VIEW-CHANGEs to R2 were lost", "to R0 were"
    ),
    (
      "world protocol=vr n=5; crash R0; crash R1; cut START-VIEW *>*; request alice put x 1; run 9s; restart R0; heal; run 50ms",
      "y", "R2's PREPARE to R0 was lost.", "commit-told"
    ),
    (
      "world protocol=vr n=5; silence R1; crash R0; cut DO-VIEW-CHANGE R4>R2; request alice put x 1; run 7s",
      "y", "R1 is silent.", "is lost"
    ),
    (
      "world protocol=vr; twin R0 R1 alice | R2 bob; cut PREPARE-OK R2>*; request alice put x 1; request bob put x 2; run 700ms",
      "2 y", "R2's PREPARE-OK to R0 is lost on a cut link", "is missing"
    ),
    (
      "world auth=macs; twin R1 R2 alice | R0 R3; cut R0>*; request alice put x 1; run 4s", "y",
      "from R0 to R1 are lost on a cut link", "R0 talks only"
    ),
    (
      "world protocol=vr n=4; request alice put x 1; run 1s; crash R2; restart R2 amnesia; cut R0>R2; silence R3; request bob put y 1; run 800ms",
      "2 y", "R3 is silent", "crashed"
    ),
    (
      "world protocol=paxos n=5; silence R0; cut PROMISE R3>*; delay R4>* 3s; request alice put x 1; run 4500ms",
      "y", "R0 is silent", "crashed"
    ),
    (
      "world auth=macs key-refresh=1s; request alice put x 1; cut NEW-KEY R2>*; run 2s; misbehave R3 wrong-votes view; request bob put y 1; run 800ms",
      "2 y", "Rule key-current", "execute-in-order"
    ),
    (
      "world protocol=vr n=5; crash R0; request alice put x 1; request bob put y 1; run until sent REQUEST within 9s; alter REQUEST *>* corrupt; cut R0<>*; run 120ms; restart R0; run 30ms",
      "y", "to R0 is lost REQUEST from alice to R0 would be lost on link", "because link"
    ),
    (
      "world protocol=vr n=3; crash R0; request alice put x 1; run until sent START-VIEW-CHANGE within 9s; hold each START-VIEW-CHANGE; cut REPLY *>R0; run 300ms; heal; run 30ms",
      "1 y", "PREPARE from R1 to R2 arrived too early", "is missing"
    ),
    (
      "world protocol=paxos n=3; crash R0; request alice put x 1; run until sent REQUEST within 9s; drop REQUEST *>*; crash R2; run 300ms; restart R0; run 30ms",
      "y", "The leader R0 has stepped down.", "R2 has crashed"
    ),
    (
      "world protocol=vr n=5; cut R2<>*; request alice put x 1; request bob put y 1; run until sent PREPARE within 9s; hold each PREPARE; cut R1<>*; run 300ms",
      "y", "R3 and R4 can still supply one.", "repaired"
    ),
    (
      "world protocol=paxos n=3; crash R0; request alice put x 1; run until sent PROMISE within 9s; hold each PROMISE; crash R1; run 120ms",
      "y", "R0 and R1 have crashed.", "The leader"
    ),
    (
      "world protocol=vr n=3; crash R0; request alice put x 1; request bob put y 1; run until sent START-VIEW-CHANGE within 9s; drop each START-VIEW-CHANGE; cut REQUEST *>*; run 20ms",
      "y", "R1's START-VIEW-CHANGE to R2 was lost", "cut link"
    ),
    (
      "world protocol=pbft n=4 tentative=on; crash R3; request alice put x 1; run until sent PRE-PREPARE within 9s; alter PRE-PREPARE *>* corrupt; cut COMMIT *>R0; run 300ms",
      "y", "PRE-PREPARE from R0 to R1 was rejected: the message is not signed", "is missing"
    ),
    (
      "crash R0; request alice put x 1; run until sent VIEW-CHANGE within 9s; drop each VIEW-CHANGE; cut PREPARE R3>*; run 20ms; restart R0; run 30ms",
      "1 y", "VIEW-CHANGE from R3 to R0 (#46) arrives", "is not running"
    ),
    (
      "silence R0; request alice put x 1; run 200ms; honest R0", "1 y",
      "R0's PRE-PREPARE to R1 was withheld.", "R1 is missing"
    ),
    (
      "hold every REQUEST *>*; request alice put x 1", "y", "alice's retry timer is set for",
      "retry timer is not running"
    ),
    (
      "world protocol=vr; request alice put x 1; run 1s; misbehave R1 false-votes; run 200ms; request bob put y 1; run until R0 logged 2",
      "y", "R0 has not executed seq 2", "1 of 1"
    ),
    (
      "world K=2 L=2 without=garbage-collection; misbehave R2 repeat-votes 3; cut R1>R3; request alice put x 1; request bob put y 1; run 1s; request alice put x 2; run 600ms",
      "y", "has not proposed seq 4", "CHECKPOINT"
    ),
    (
      "world protocol=paxos without=duel-back-off; silence R0; delay R1<>R2 3s; request alice put x 1; run 7s",
      "2 y", "R1's PROMISE to R2 is delayed", "ballot 2.0"
    ),
    (
      "world auth=macs; misbehave R3 invent-prepared; cut COMMIT *>*; request alice put x 1; run 500ms; cut R0<>*; run 3s",
      "y", "COMMIT is lost", "is missing"
    ),
    (
      "world spare=2; misbehave R1 bogus-state; cut DATA *>R5; request admin members 0: +R4 +R5 -R0 -R3; run 2s; request bob put y 1; run 1600ms",
      "5 y", "DATA messages to R5 are lost on cut links.", "bogus"
    ),
    (
      "world without=primary-votes; misbehave R3 withhold PREPARE to R1,R2; lose R0>R3 30%; request alice put x 1; run 1200ms",
      "2 y", "R3 can still supply one in this view once all faults are repaired.", "enabled"
    ),
    (
      "world spare=2; cut R4<>*; request admin members 0: +R4 -R0; run 2s; silence R3; request alice put x 1; run 1800ms",
      "y", "Why alice/1 is waiting", "+R0"
    ),
    (
      "world auth=macs key-refresh=2s; delay R1>* 5s; misbehave R3 withhold COMMIT; request alice put x 1; run 5500ms",
      "y", "R1 cannot verify the VIEW-CHANGEs from R0, R2 and R3.", "is lost"
    ),
    (
      "world seed=12; cut NEW-VIEW *>*; crash R0; request alice put x 1; run 11s; heal; restart R0; run 30ms",
      "0 y", "R0 has not accepted R3's NEW-VIEW for view 3", "has not proposed"
    ),
    (
      "world protocol=paxos n=5; request alice put x 1; run 1s; crash R0; crash R1; crash R2; request bob put y 2; run 9s; restart R1 amnesia; run 30ms",
      "1 y right left", "CATCH-UP from R1", "required PROMISEs"
    ),
    (
      "world auth=macs key-refresh=1s; misbehave R2 withhold PREPARE; cut NEW-KEY R3>R1; run 2500ms; request alice put x 1; run 2s; request bob put y 1; run 600ms",
      "y", "R3's NEW-KEY to R1 is lost on a cut link", "R1 can still supply one."
    ),
    (
      "world spare=1 reads=fast; cut EPOCH *>alice; request admin members 0: +R4 -R0; run 3s; misbehave R2 lie-to-clients; request alice get x; run 1600ms",
      "y", "Rule replies-of-epoch", "reply-quorum"
    ),
    (
      "world n=7; misbehave R1 omit-in-new-view; cut COMMIT *>* v0; request alice put x 1; run 500ms; crash R0; delay R6>R2 3s; run 3200ms",
      "y", "R1 omits prepared requests.", "crashed;"
    ),
    (
      "world auth=macs tentative=on; misbehave R3 invent-prepared; cut COMMIT *>*; request alice put x 1; run 500ms; cut R0<>*; heal COMMIT *>*; request bob put x 2; run 3300ms",
      "2 y", "R3 invents", "is missing"
    ),
    (
      "world n=6; rule join off; misbehave R0 censor alice; cut alice>R4; cut alice>R5; request alice put x 1; run 4s",
      "y", "R0 censors alice", "is missing"
    ),
    (
      "world n=4; twin R0 R1 alice | R2 R3 bob; cut COMMIT R3>R2; request alice put x 1; request bob put x 2; run 800ms",
      "y", "R2 and R3 talk only to the second copy of R0", "is missing"
    ),
    (
      "world protocol=paxos n=5; partition R0 R1 alice | R2 R3 R4 bob; request alice put x 1; request bob put y 1; run 6s; heal; crash R3; crash R4; run 20ms",
      "2 y", "R0, the owner of ballot 2.0", "REQUEST to R2"
    ),
    (
      "world protocol=vr n=4; twin R0 R1 alice | R2 R3 bob; delay R3>* 1s; request alice put x 1; request bob put x 2; run 600ms",
      "2 y", "R3's PREPARE-OK to R0 is delayed", "second copy"
    ),
    (
      "world protocol=paxos; twin R1 R0 alice | R2 bob; cut R0<>R2; cut bob>R0; request bob put x 1; run 2s",
      "y", "bob gets a result at 3.54 s in ballot", "bob resends"
    ),
    (
      "world protocol=vr; request alice put x 1; run until R0 sent PREPARE; hold PREPARE R0>R1; drop PREPARE R0>R2; request bob put y 1; run 200ms; crash R0; restart R0; run 10ms",
      "y", "GET-STATE from", "is missing"
    ),
    (
      "world auth=macs; misbehave R2 bad-mac to R1; crash R0; request alice put x 1; run 3600ms",
      "y", "VIEW-CHANGE-ACK", "is missing"
    ),
    (
      "world K=2 L=4; delay CHECKPOINT *>* 8s; load 300ms; run 3s; load off; crash R0; run 2500ms",
      "y", "CHECKPOINTs for seq 2", "for seq 4"
    ),
    (
      "world K=2 L=2; cut CHECKPOINT *>R0; load 300ms; run 2s; load off; crash R3; run 500ms", "y",
      "CHECKPOINTs to R0 are lost on cut links.", "links; R3"
    ),
    (
      "world protocol=vr; crash R2; load 300ms; run 3s; load off; restart R2; hold R1>R0; delay R0>R2 3s; request alice put z 1; run 800ms",
      "2 y", "R0's NEW-STATE to R2 is delayed", "PREPARE from"
    ),
    (
      "request alice put x 1; run 1s; crash R0; restart R0 amnesia; delay *>R0 300ms; cut R1<>R2; request bob put x 2; run 1500ms",
      "y", "R0 has lost its disk;", "is lost"
    ),
    (
      "world protocol=vr n=5 heartbeat=500ms; crash R1; timeout R3 600ms; delay R0>* 1s; request alice put x 1; run 1500ms",
      "2 y", "R0's COMMIT to R2 is delayed", "PREPARE from"
    ),
    (
      "equivocate R0; partition R0 R1 | R2 R3; request alice put x 1; request bob put x 2; run 3500ms",
      "y", "PRE-PREPARE from R0 to R2 is lost", "is missing"
    ),
    (
      "world protocol=paxos; timeout R2 100ms; cut R0>alice; delay R0>R1 2s; request alice put x 1; run 1300ms; crash R2",
      "y", "No client has sent another request.", "is lost"
    ),
    (
      "request alice put x 1; step; drop each PRE-PREPARE; crash R0", "1 y",
      "is lost R0 has crashed, so it cannot resend", "is missing"
    ),
  ]

  @Test(arguments: answers)
  func `"y" names what has really stopped each message`(
    script: String, keys: String, present: String, absent: String
  ) throws {
    let words = try ScreenDriver(playing: script, keys: keys).windowWords
    #expect(words.contains(present) && !words.contains(absent), "\(words)")
  }

  @Test func `a crashed Paxos candidate is not called the leader`() throws {
    let driver = try ScreenDriver(
      playing: "world protocol=paxos; fire R1 view-change; run until sent PROMISE; crash R1")
    #expect(driver.render(120, 36).text.contains("next leader R1 crashed"))
  }
}
