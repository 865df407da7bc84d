import Cells
import Evidence
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The three fault keys` {
  @Test func `e and five steps show two requests at one sequence number`() throws {
    var stage = try Stage("")
    stage.type("e")
    #expect(stage.shows("equivocate R0; request bob append x 2"))
    #expect(
      stage.model.history.deed(after: 2)
        == .command(.request(ClientID(1), .append(key: "x", value: "2"))))
    stage.press(.right, times: 2)
    #expect(stage.shows("R0 equivocates: seq 1 is A for R1 and R2, B for R3."))
    stage.press(.right, times: 3)
    #expect(
      stage.words(of: "R2").contains("1 A pre-prepared")
        && stage.words(of: "R3").contains("1 B pre-prepared"))
    // A vote in flight for the other request is no help.
    stage.type("1Q")
    #expect(
      stage.words(of: "page").contains("for A. Missing: R2 (in flight")
        && stage.words(of: "page").contains("R3 (voted for B)"))
  }

  @Test(arguments: ["", "n=7", "protocol=vr", "protocol=paxos"], [0, 1, 4, 9, 22, 200])
  func `e leads to an equivocation at any moment`(_ cluster: String, _ steps: Int) throws {
    var stage = try Stage(cluster)
    stage.press(.step, times: steps)
    stage.type("e")
    for _ in 0..<150 where !stage.scene.lastEvent[0].contains("R0 equivocates: seq") {
      stage.press(.right)
    }
    #expect(stage.shows("R0 equivocates: seq"))
  }

  @Test func `c and at most twenty steps reach the NEW-VIEW, by every VIEW-CHANGE that arrives`()
    throws
  {
    var stage = try Stage("")
    stage.type("c")
    var stops = [stage.model.history.step]
    while !stage.model.world.hasChangedView, stops.count <= 20 {
      stage.press(.right)
      let skipped = stage.model.history.step - stops[stops.count - 1] - 1
      #expect(stage.words(of: "commentary").contains("(\(skipped) ") == (skipped > 0))
      stops.append(stage.model.history.step)
    }
    #expect(stops.count - 1 == 15 && stage.words(of: "commentary").contains("sends NEW-VIEW"))
    for happening in stage.happenings {
      if case .receive(_, .viewChange, _, _, _) = happening.kind {
        #expect(stops.contains(happening.step))
      }
    }
    for step in stops.dropLast().reversed() {
      stage.press(.left)
      #expect(stage.model.history.step == step)
    }
  }

  @Test func `c and Space reach it in about eight seconds`() throws {
    var stage = try Stage("")
    stage.type("c ")
    #expect((7...9).contains(stage.seconds { $0.model.world.hasChangedView }))
  }

  @Test func `d makes a message take several times as long to cross its link`() throws {
    let times = try ["Nl ", "Ndl "].map { keys in
      var stage = try Stage("")
      stage.type(keys)
      #expect(stage.shows("slow") == keys.contains("d"))
      return stage.seconds { $0.model.world.inFlight.contains { $0.message.kind == .prepare } }
    }
    #expect(times[1] > 3 * times[0])
  }

  @Test(arguments: ["", "N", "D"])
  func `an equivocating primary shows its own phase too`(_ tab: String) throws {
    var stage = try Stage("")
    stage.type(tab + "e")
    stage.press(.right, times: 14)
    let phase: String = tab == "D" ? "log: prepared" : "own log: prepared"
    #expect(stage.shows(phase) && stage.shows("too few correct replicas agree"))
  }

  @Test func `a COMMIT with nothing new is not skipped if a Paxos leader steps down for it`() throws
  {
    var stage = try Stage(
      "protocol=paxos", "run 1s", "cut R1>R0", "cut R0>*", "fire R1 view-change", "run 300ms",
      "heal R1>R0")
    for _ in 0..<20 where !stage.shows("steps down") { stage.press(.right) }
    #expect(stage.shows("R0 receives COMMIT") && stage.shows("from R1 and steps down."))
  }

  @Test func `a note, a breakpoint and endless housekeeping end a step`() throws {
    var stage = try Stage("", "crash R0", "step 13", "note \"here\"", "goto 7")
    stage.press(.right)
    #expect(stage.model.history.step == 15)
    stage.command("break time 2200ms")
    stage.press(.right)
    #expect(stage.shows("stopped at a breakpoint") && stage.model.history.step < 27)
    var idle = try Stage("protocol=paxos", "crash R0", "run 4s")
    idle.press(.right)
    #expect(idle.model.skipped > 0 && idle.model.world.now < Instant(microseconds: 30_000_000))
  }

  @Test(arguments: [
    ("step 1;cut R0<>R1;step 3", "2 PREPAREs for seq 1 at R0; PREPARE from R2 reaches R0"),
    ("partition R0 R1 | R2 R3;step 2", "2 PREPAREs for seq 1 at R0, blocked by the partition"),
    ("equivocate R0;request bob append x 2;step 12", "2 more COMMITs for seq 1 at R1, but too few"),
    ("crash R0;run 1500ms", "a timeout, as the primary R0 has crashed; R1 times out"),
    ("crash R0;crash R1;run 6s", "1 more VIEW-CHANGE at R2; type :restart R1"),
    ("delay R0>R3 500ms;run 500ms", "R3 to execute seq 1; PRE-PREPARE from R0 reaches R3"),
  ])
  func `the line below names what is really awaited`(_ commands: String, _ words: String) throws {
    var stage = try Stage("")
    for line in commands.split(separator: ";") { stage.command(String(line)) }
    let awaited = stage.scene.awaited[0]
    #expect(awaited.hasPrefix("Waiting for " + words))
  }

  @Test func `older settings keep their keys and their single steps, without a warning`() throws {
    let wishes = Wishes(parsing: "key N step\nkey D back\nkey l request\nkey \"#\" crash\n")
    #expect(wishes.mistakes.isEmpty && Wishes(parsing: "key h help\nkey l drop\n").mistakes.isEmpty)
    var stage = try Stage("")
    stage.model.follow(wishes)
    stage.type("#NND")
    #expect(
      stage.model.page == .cluster && stage.model.history.step == 3 && stage.model.history.end == 4)
  }

  @Test(arguments: [
    ("equivocate R1", "R1 equivocates: in its PREPARE, seq 1 is A for R0 and R2, "),
    ("silence R0", "withholds PRE-PREPARE from R1, R2 and R3"),
    ("misbehave R0 beyond-window", "sends PRE-PREPARE (view 0, seq 11, A)"),
    ("misbehave R0 wrong-view", "sends PRE-PREPARE (view 1, seq 1, A)"),
    ("misbehave R0 wrong-digest", "wrong digest)"),
    ("misbehave R0 invent-request", "forged request)"),
    ("misbehave R0 censor alice", "seq 1, null)"), ("misbehave R0 slow 1s", "delayed until 1."),
    ("misbehave R1 repeat-votes 3", "to R0, R2 and R3 3 times"),
    ("misbehave R1 forge-sender R2", "in the name of R2"),
    ("misbehave R1 lie-to-clients", "sends REPLY \"LIE\" to alice"),
  ])
  func `a misbehaviour is narrated as what was sent`(_ command: String, _ words: String) throws {
    var stage = try Stage("", command)
    for _ in 0..<30 where !stage.words(of: "commentary").contains(words) { stage.press(.right) }
    #expect(stage.words(of: "commentary").contains(words) && !stage.shows("proposes"))
  }
}
