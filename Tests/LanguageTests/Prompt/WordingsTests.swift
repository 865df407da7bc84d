import Language
import PromptLanguage
import PBFT
import Simulation
import Testing

@Suite struct `Other wordings of a command` {
  static let wordings: [(String, [String])] = [
    (
      "crash R0",
      [
        "crash primary", "crash 0", "kill R0", "R0 crash", "kill the leader", "crash node_0",
        "Stop Replica 0", "take R0 down", "crash-primary", "crash(0)", "kill -9 0", ":kill 0",
      ]
    ),
    ("crash R3", ["crash a backup", "shutdown r3"]),
    ("crash R1; crash R2", ["crash R1 and R2", "crash 1,2", "kill r1 r2", "crash replicas 1, 2"]),
    ("restart R0", ["recover R0", "bring R0 back", "revive primary", "restart R0 from disk"]),
    ("restart R1 amnesia", ["restart replica 1 with amnesia", "restart 1 with empty disk"]),
    ("crash R1; restart R1", ["reboot 1"]),
    ("equivocate R0", ["make primary equivocate", "byzantine 0 equivocate", "R0 equivocates"]),
    ("silence R2", ["mute R2", "make 2 silent"]),
    ("honest R1", ["make R1 honest", "honest 1", "byzantine R1 off"]),
    (
      "misbehave R0 wrong-digest",
      ["corrupt R0 digest", "R0 wrong digest", "misbehave primary wrong_digest"]
    ),
    ("misbehave R0 withhold COMMIT to R1", ["misbehave 0 withhold commit to 1"]),
    (
      "fire R1 view-change; fire R2 view-change",
      [
        "force view change", "trigger view_change", "change view", "elect new leader",
        "change the primary",
      ]
    ),
    ("fire R2 view-change", ["view change R2", "fire R2", "expire timer of 2"]),
    ("timeout R1 2s", ["timeout 1 2 s", "set timeout of R1 to 2 seconds"]),
    ("rule join off", ["disable join", "turn off rule join"]),
    (
      "delay R0>R1 500ms",
      [
        "delay R0 R1 500 ms", "delay 0 1 500", "delay R0->R1 500 ms", "delay R0 → R1 500 ms",
        "delay messages from R0 to R1 by 0.5 seconds", "set delay R0 R1 to 500ms",
        "add 500ms delay from 0 to 1",
      ]
    ),
    ("delay R0<>R1 1.5s", ["delay between 0 and 1 1.5s", "delay link 0-1 1.5 sec"]),
    ("delay R1>* 1s", ["delay R1 1s", "slow down R1 by 1s", "delay 1 1 s"]),
    ("delay *>* 100ms", ["delay all 100ms", "latency 100ms"]),
    ("delay COMMIT *>R2 1s", ["delay commits to R2 1s"]),
    ("cut R0>R1", ["drop R0 R1", "drop messages from R0 to R1", "block R0 to R1"]),
    (
      "cut R0<>R1",
      [
        "cut R0 R1", "cut link between R0 and R1", "disconnect R0 from R1", "kill link 0 1",
        "link 0 1 down",
      ]
    ),
    ("cut R2<>*", ["isolate R2", "disconnect 2", "partition R2 from the rest"]),
    ("cut COMMIT *>R2", ["drop all commit messages to R2", "drop commits to 2"]),
    ("drop COMMIT *>R2", ["drop commit to R2"]),
    ("drop #1", ["drop 1", "drop message 1", "drop next message"]),
    ("drop PRE-PREPARE R0>R1", ["drop preprepare R0 R1", "drop pre_prepare from primary to 1"]),
    ("lose R1>* 20%", ["lose 20 percent from R1", "drop 20% of messages from R1", "loss R1 0.2"]),
    (
      "partition R0 R1 | R2 R3",
      [
        "partition R0,R1 R2,R3", "partition {0,1} {2,3}", "partition 0 1 | 2 3",
        "partition R0 R1 / R2 R3", "partition R0 and R1 from R2 and R3", "split 0,1 2,3",
        "partition R0 R1, R2 R3", "partition R0,R1 and R2,R3",
      ]
    ),
    ("partition R0 R1 R2 | R3", ["partition R3", "partition 0,1,2 3"]),
    (
      "heal",
      [
        "heal all", "heal network", "unpartition", "restore all links", "remove partition",
        "reset network",
      ]
    ),
    ("heal R0<>R1", ["heal R0 R1", "reconnect 0 and 1", "restore link 0 1"]),
    (
      "request alice put x 1",
      [
        "put x 1", "set x 1", "set x=1", "x=1", "put x=1", "write x 1", "request put x 1",
        "client put x 1", "put(x,1)", "request \"put x 1\"",
      ]
    ),
    ("request bob get x", ["bob: get x", "send get x from bob"]),
    ("request alice append x a", ["request", "send a request", "new request"]),
    ("request alice append x a; request alice append x a", ["send 2 requests"]),
    ("step 1", ["s", "n", "next", "step forward"]),
    ("step 10", ["next 10", "10 steps", "run 10 steps", "step 10 times"]),
    ("undo", ["u", "undo-last", "undo that"]),
    ("back", ["step back", "go back", "step -1", "reverse-step"]),
    ("back 3", ["step back 3", "go back 3 steps", "rewind three"]),
    ("back 2s", ["back 2 seconds"]),
    ("goto 5", ["go to step 5", "goto step 5", "jump 5", "5", "back to 5"]),
    ("back 500ms", ["earlier 500ms"]),
    ("goto 0", ["rewind", "go to the start"]),
    ("run 5s", ["run 5 s", "run for 5 seconds", "wait 5s"]),
    ("run until idle", ["run until done", "finish"]),
    ("run until R0 prepared 1 within 5s", ["run until primary prepared 1 within 5 seconds"]),
    ("next view", ["next view change", "run until view change"]),
    ("break R0 crashed", ["b primary crashed", "break when R0 crashed"]),
    ("watch R0 view", ["watch primary view"]),
    ("why R0 prepared 1", ["why primary prepared 1"]),
    ("expect R0 crashed", ["R0 crashed", "assert R0 crashed"]),
    ("play", ["run", "resume", "c"]),
    ("open again", ["start over", "reset all", "restart simulation"]),
    (
      "theme light",
      [
        "set theme light", "set theme=light", "colorscheme light", "light mode",
        "set background=light",
      ]
    ),
    ("theme high-contrast", ["theme high contrast"]),
    ("pace x2", ["speed 2", "set speed 2x"]),
    ("mouse off", ["set nomouse", "set mouse=off", "turn off mouse"]),
    ("world n=7 scheme=ideal", ["set n=7", "set replicas 7", "n=7", "set f 2"]),
    ("world n=7", ["world n 7", "new cluster with 7 replicas"]),
    ("show ladder", ["ladder", "tab ladder", "switch to the ladder tab", "tab 4"]),
    ("show network", ["show messages", "next tab", "tabnext"]),
    ("state R1", ["inspect R1", "show R1", "print 1", "show state of replica 1"]),
    ("log R0", ["log primary", "show log of 0"]),
    ("focus R2", ["R2", "select 2"]),
    ("where", ["status", "who is primary"]),
    (
      "export \"a.svg\" --seq 2 --view 1.0 --housekeeping",
      [
        "export a.svg --seq 2 --view 1.0 --housekeeping",
        "export to a.svg housekeeping view=v1.0 seq 2",
      ]
    ),
    ("save \"lecture.pbft\"", ["save lecture", "w lecture", "save as lecture.pbft"]),
    ("open 6", ["lesson 6", "open demo 6"]),
    ("help crash", ["man crash", "crash --help", "? crash"]),
    ("quit", ["q", ":q", "q!", "exit", "qa!"]),
  ]

  @Test(arguments: wordings)
  func `each alternative wording is translated to its canonical command`(
    expected: String, lines: [String]
  ) throws {
    let world = try clusterHistory().world
    for line in lines { #expect(try canonicalCommands(line, in: world) == expected, "\(line)") }
  }

  @Test(arguments: [
    "Kill", "primary", "the", "a", "to", "0", "R0", "$primary", "a;b", "now", "500-ms", "你好，世界",
  ])
  func `"put" takes its key and value literally, even if they are words such as "primary"`(
    word: String
  )
    throws
  {
    let world = try clusterHistory().world
    let expected = Scenario.Statement.command(.request(ClientID(0), .put(key: word, value: word)))
    for line in ["put \(word) \(word)", "put \"\(word)\" \"\(word)\""] {
      #expect(
        try PromptCommand.interpret(line[...], in: PromptContext(world)) == [.statement(expected)])
    }
  }

  @Test
  func `the effect of a command such as "crash primary" depends on the cluster's current state`()
    throws
  {
    let worldAfterViewChange = try clusterHistory(after: [
      "crash R0", "run until view 1", "silence R2",
    ])
    .world
    for (line, expected) in [
      ("crash primary", "crash R1"), ("heal R0", "restart R0"), ("fix R2", "honest R2"),
      ("heal R3", "heal R3<>*"), ("restart all", "restart R0"), ("make all honest", "honest R2"),
    ] {
      #expect(try canonicalCommands(line, in: worldAfterViewChange) == expected)
    }
    #expect(
      try canonicalCommands("recover primary", in: clusterHistory(after: ["crash R0"]).world)
        == "restart R0")
    #expect(
      try canonicalCommands("add replica", in: clusterHistory("spare=2").world)
        == "request admin members 0: +R4")
    #expect(
      try canonicalCommands("seed 3", in: clusterHistory("n=7 K=2").world)
        == "world n=7 K=2 seed=3 scheme=ideal")
  }

  @Test(arguments: ["n=4", "n=7", "protocol=vr", "protocol=paxos"])
  func `typing "force view change" replaces the primary in PBFT, VR and Multi-Paxos`(
    settings: String
  ) throws {
    let worldBefore = try clusterHistory(settings, after: ["run 1s"]).world
    let lines = try canonicalCommands("force view change", in: worldBefore).split(separator: "; ")
    let worldAfter = try clusterHistory(
      settings, after: ["run 1s"] + lines.map(String.init) + ["run 1s"]
    )
    .world
    #expect(try canonicalCommands("crash primary", in: worldBefore) == "crash R0")
    #expect(try canonicalCommands("crash leader", in: worldAfter) == "crash R1")
  }

  @Test(
    arguments: ["n=4", "protocol=vr", "protocol=paxos"],
    ["drop", "discard", "deliver", "hold", "release", "duplicate"])
  func `any wording of a command on a message can end in "if any"`(settings: String, verb: String)
    throws
  {
    var history = try clusterHistory(settings)
    let canonicalVerb = verb == "discard" ? "drop" : verb
    let text = try canonicalCommands("\(verb) REPLY if any", in: history.world)
    #expect(text == "\(canonicalVerb) REPLY *>* if any")
    try history.perform(try Command(parsing: text, in: Vocabulary(history.world.configuration)))
  }

  @Test(arguments: ["kill R1 if any", "drop all commits to R2 if any", "if any"])
  func `"if any" is refused after a wording of another command`(line: String) throws {
    _ = try rejection(of: line, in: clusterHistory().world)
  }
}
