import Evidence
import Explanations
import Language
import PBFT
import Simulation
import Testing

/// Checks the exact text that explains why a request is waiting, mostly after a fault.
@Suite struct `Why a request waits` {
  struct Situation: Sendable, CustomTestStringConvertible {
    let name: String
    let settings: String
    let commands: [String]
    let expectedSentence: String

    init(
      _ name: String, world settings: String = "", _ commands: [String], _ expectedSentence: String
    ) {
      self.name = name
      self.settings = settings
      self.commands = commands
      self.expectedSentence = expectedSentence
    }

    var testDescription: String { name }
  }

  static let situations: [Situation] = [
    Situation(
      "on its way to the primary", ["request alice put x 1"],
      "alice/1 is waiting: R0, the primary of view 0, does not have alice/1. REQUEST from alice to R0 (#1) arrives at 0.06 s"
    ),
    Situation(
      "a crashed primary, and nobody suspects it",
      ["crash R0", "request alice put x 1", "run 500ms"],
      "alice/1 is waiting: R0, the primary of view 0, has crashed. No view-change timer is running, because R1, R2 and R3 do not have the request. alice's retry timer is set for 1.03 s"
    ),
    Situation(
      "a crashed primary, and timers run", ["crash R0", "request alice put x 1", "run 1200ms"],
      "alice/1 is waiting: R0, the primary of view 0, has crashed. R1's view-change timer is set for 3.16 s"
    ),
    Situation(
      "a VIEW-CHANGE is held, and R3 is crashed",
      [
        "request alice put x 1", "run 1s", "request alice put x 2", "run 1s", "crash R3",
        "hold R2>R1", "request alice put x 3", "run 2500ms",
      ],
      "alice/3 is waiting: R1, the primary of view 1, has 2 of 3 required VIEW-CHANGEs. The link faults prevent any new request from committing. R2's VIEW-CHANGE is held back on link R2>R1. R3 has crashed"
    ),
    Situation(
      "a silent primary", ["silence R0", "request alice put x 1", "run 1200ms"],
      "alice/1 is waiting: R0, the primary of view 0, is silent. R3's view-change timer is set for 3.12 s"
    ),
    Situation(
      "the client is cut off", ["cut alice>*", "request alice put x 1", "run 500ms"],
      "alice/1 is waiting: R0, the primary of view 0, does not have alice/1. REQUEST from alice to R0 is lost, because link alice>R0 is cut. No view-change timer is running, because R1, R2 and R3 do not have the request. REQUEST from alice to R1 would be lost on link alice>R1. REQUEST from alice to R2 would be lost on link alice>R2. REQUEST from alice to R3 would be lost on link alice>R3"
    ),
    Situation(
      "the client's replies are cut off", ["cut *>alice", "request alice put x 1", "run 500ms"],
      "alice/1 is waiting: alice has 0 of 2 required replies. R0's REPLY is lost, because link R0>alice is cut. R1's REPLY is lost, because link R1>alice is cut. R2's REPLY is lost, because link R2>alice is cut. R3's REPLY is lost, because link R3>alice is cut"
    ),
    Situation(
      "PREPAREs and COMMITs on a cut link",
      ["crash R3", "cut R2>R1", "cut R1>R2", "request alice put x 1", "run 500ms"],
      "alice/1 is waiting: R0 has 1 of 3 required COMMITs for seq 1. The link faults prevent any new request from committing. R1 has 1 of 2 required PREPAREs for seq 1. R2's PREPARE is lost, because link R2>R1 is cut. R3 has crashed. R2 has 1 of 2 required PREPAREs for seq 1. R1's PREPARE is lost, because link R1>R2 is cut"
    ),
    Situation(
      "two of four are crashed", ["crash R2", "crash R3", "request alice put x 1", "run 500ms"],
      "alice/1 is waiting: R0 has 1 of 2 required PREPAREs for seq 1. R2 has crashed. R3 has crashed. R1's view-change timer is set for 2.19 s"
    ),
    Situation(
      "a partition into two halves",
      ["partition R0 R1 alice | R2 R3", "request alice put x 1", "run 10s"],
      "alice/1 is waiting: R1, the primary of view 1, has 2 of 3 required VIEW-CHANGEs. The link faults prevent any new request from committing. R2 has not started a view change to view 1. VIEW-CHANGE from R0 to R2 is lost, because link R0>R2 is cut. VIEW-CHANGE from R1 to R2 is lost, because link R1>R2 is cut. R2's view-change timer is not running: no request is waiting. REQUEST from alice to R2 is lost, because link alice>R2 is cut. R3 has not started a view change to view 1. VIEW-CHANGE from R0 to R3 is lost, because link R0>R3 is cut. VIEW-CHANGE from R1 to R3 is lost, because link R1>R3 is cut. R3's view-change timer is not running: no request is waiting. REQUEST from alice to R3 is lost, because link alice>R3 is cut"
    ),
    Situation(
      "equivocation",
      [
        "equivocate R0 alice/1>R1,R2 bob/1>R3", "request alice append x a",
        "request bob append x b", "run 400ms",
      ],
      "alice/1 is waiting: R1 has 2 of 3 required COMMITs for seq 1. R0 equivocates. R3 has accepted a different request for seq 1. R1's view-change timer is set for 2.13 s"
    ),
    Situation(
      "a gap",
      [
        "silence R0", "request alice put x 1", "run 200ms",
        "forge R0>R1 PRE-PREPARE v0 n3 alice/1", "forge R0>R2 PRE-PREPARE v0 n3 alice/1",
        "forge R0>R3 PRE-PREPARE v0 n3 alice/1", "run 500ms",
      ],
      "alice/1 is waiting: R1 has committed seq 3 but must execute seq 1 first. R0 is silent. R1's view-change timer is set for 2.33 s"
    ),
    Situation(
      "the window is full, since CHECKPOINTs are lost", world: "K=2 L=2 W=2",
      [
        "crash R3", "request alice put x 1", "run 1s", "request alice put x 2",
        "run until R0 executed 2 and R1 executed 2 and R2 executed 2", "drop CHECKPOINT R1>R0",
        "drop CHECKPOINT R2>R0",
        "run 100ms", "request alice put x 3", "run 100ms",
      ],
      "alice/3 is waiting: seq 3 is above R0's high watermark (H = 2). R0 has 1 of 3 required CHECKPOINTs for seq 2. R1's CHECKPOINT is lost. R0's resend timer is set for 2.25 s. R2's CHECKPOINT is lost. R3 has crashed"
    ),
    Situation(
      "flow control", world: "W=1 clients=3",
      ["hold R1>*", "crash R3", "request alice put x 1", "request bob put x 2", "run 300ms"],
      "alice/1 is waiting: R1 has 1 of 3 required COMMITs for seq 1. The link faults prevent any new request from committing. R0 has 1 of 2 required PREPAREs for seq 1. R1's PREPARE is held back on link R1>R0. R3 has crashed. R2 has 1 of 2 required PREPAREs for seq 1. R1's PREPARE is held back on link R1>R2"
    ),
    Situation(
      "a state transfer whose FETCH is held", world: "K=2 L=4 W=4",
      [
        "partition R0 R1 R2 alice bob | R3", "load 200ms", "run 3s", "load off", "run 1s", "heal",
        "hold R3>*",
        "request alice put x 1", "run 1s", "request alice put x 1", "run 1s", "crash R2",
        "request bob put x 2", "run 1s",
      ],
      "bob/8 is waiting: R0 has 1 of 2 required PREPAREs for seq 18. The link faults prevent any new request from committing. R3 has not pre-prepared seq 18. Seq 18 is above R3's high watermark (H = 4). R3 has not executed seq 2. R3 is fetching the state at seq 16 (attempt 3). FETCH from R3 to R1 is held back on link R3>R1. FETCH from R3 to R0 is held back on link R3>R0. R2 has crashed"
    ),
    Situation(
      "a lossy link",
      ["crash R3", "lose R1>R2 100%", "lose R2>R1 100%", "request alice put x 1", "run 500ms"],
      "alice/1 is waiting: R0 has 1 of 3 required COMMITs for seq 1. The link faults prevent any new request from committing. R1 has 1 of 2 required PREPAREs for seq 1. R2's PREPARE is lost; link R2>R1 loses 100% of its messages. R3 has crashed. R2 has 1 of 2 required PREPAREs for seq 1. R1's PREPARE is lost; link R1>R2 loses 100% of its messages"
    ),
    Situation(
      "the NEW-VIEW is held", ["crash R0", "request alice put x 1", "hold R1>*", "run 5s"],
      "alice/1 is waiting: 1 of 3 required replicas is active in view 1. The link faults prevent any new request from committing. R2 has not accepted R1's NEW-VIEW for view 1. R1's NEW-VIEW is held back on link R1>R2. R3 has not accepted R1's NEW-VIEW for view 1. R1's NEW-VIEW is held back on link R1>R3. R0 has crashed"
    ),
  ]

  @Test(arguments: situations)
  func `a request that has no result yet gets an explanation of what it is waiting for`(
    situation: Situation
  ) throws {
    let baseConfiguration = Configuration(
      leastLatency: .milliseconds(60), mostLatency: .milliseconds(60), scheme: .ideal)
    let configuration = try Configuration(
      parsing: situation.settings.isEmpty ? "n=4" : situation.settings, base: baseConfiguration)
    var world = World(configuration)
    for line in situation.commands {
      _ = try world.perform(Command(parsing: line, in: Vocabulary(configuration)))
    }
    let formatter = EventFormatter(labelledDigests: world.requestLabels, cluster: world.cluster)
    let sentences = world.waitingRequests().map { formatter.sentence($0) }
    #expect(sentences.first == situation.expectedSentence)
    for waitingRequest in world.waitingRequests() {
      #expect(!waitingRequest.reason.remedies.isEmpty)
    }
  }

  @Test(
    arguments: ["n=4", "tentative=on"],
    [
      (["corrupt R0", "request alice get x", "run 70ms"], "PRE-PREPARE from R0 to R1"),
      (
        [0, 1, 1, 2, 2, 2, 3, 3, 3, 3].map { "corrupt R\($0)" } + [
          "request alice get x", "run 500ms",
        ],
        "has replied with a different result"
      ),
    ])
  func `a request that only corrupt replicas have logged counts as proposed`(
    settings: String, run: (commands: [String], expectedText: String)
  ) throws {
    let configuration = try Configuration(
      parsing: "\(settings) latency=60ms scheme=ideal", base: Configuration())
    var world = World(configuration)
    for line in ["request alice put x 1", "run 500ms"] + run.commands {
      _ = try world.perform(Command(parsing: line, in: Vocabulary(configuration)))
    }
    let sentence = world.formatter.sentence(try #require(world.waitingRequests().first))
    #expect(sentence.contains(run.expectedText), "\(sentence)")
  }
}
