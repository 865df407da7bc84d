import FileFormats
import PBFT
import Simulation
import Testing

/// Compares the hash of each run's trace with a recorded hash.
///
/// The hashes come from release 93a83adb. When set to emulate that release, the simulator must
/// reproduce its traces byte for byte.
@Suite struct `The same seed and commands give the same trace` {
  struct RecordedRun: Sendable, CustomTestStringConvertible {
    let name: String
    let replicaCount: Int
    let seed: UInt64
    let commands: [Command]
    let expectedHash: UInt64

    var testDescription: String { name }
  }

  static let recordedRuns: [RecordedRun] = [
    RecordedRun(
      name: "calm, with batches", replicaCount: 4, seed: 1,
      commands: [.load(every: .milliseconds(40)), .run(.seconds(20))],
      expectedHash: 16483936275998170846),
    RecordedRun(
      name: "a primary crashes and comes back", replicaCount: 4, seed: 2,
      commands: [
        .load(every: .milliseconds(150)), .run(.seconds(4)), .crash(ReplicaID(0)),
        .run(.seconds(12)), .restart(ReplicaID(0)), .run(.seconds(20)),
      ],
      expectedHash: 13046983065288243017),
    RecordedRun(
      name: "cut off, left behind, state transfer", replicaCount: 4, seed: 3,
      commands: [
        .load(every: .milliseconds(120)),
        .partition([
          [.replica(ReplicaID(0)), .replica(ReplicaID(1)), .replica(ReplicaID(2))],
          [.replica(ReplicaID(3))],
        ]),
        .run(.seconds(20)), .heal(nil), .run(.seconds(10)),
      ],
      expectedHash: 13395289827862428769),
    RecordedRun(
      name: "loss on every link", replicaCount: 7, seed: 4,
      commands: [
        .load(every: .milliseconds(200)),
        .lose(LinkPattern(from: nil, to: nil), percent: 12), .run(.seconds(20)), .heal(nil),
        .run(.seconds(10)),
      ],
      expectedHash: 13355440802395811591),
    RecordedRun(
      name: "an equivocating primary", replicaCount: 4, seed: 5,
      commands: [
        .equivocate(ReplicaID(0), Equivocation()),
        .request(ClientID(0), .append(key: "x", value: "a")),
        .request(ClientID(1), .append(key: "x", value: "b")),
        .run(.seconds(30)), .load(every: .milliseconds(250)), .run(.seconds(10)),
      ],
      expectedHash: 3614741582818944793),
    RecordedRun(
      name: "view changes among seven", replicaCount: 7, seed: 6,
      commands: [
        .load(every: .milliseconds(180)), .run(.seconds(3)), .crash(ReplicaID(0)),
        .crash(ReplicaID(1)), .run(.seconds(25)), .restart(ReplicaID(1)),
        .fire(.replica(ReplicaID(3)), .viewChange), .fire(.replica(ReplicaID(4)), .viewChange),
        .fire(.replica(ReplicaID(5)), .viewChange), .run(.seconds(10)), .restart(ReplicaID(0)),
        .run(.seconds(10)),
      ],
      expectedHash: 5797556062517039952),
    RecordedRun(
      name: "held and delayed links, a silent and an equivocating backup", replicaCount: 7, seed: 7,
      commands: [
        .load(every: .milliseconds(150)), .silence(ReplicaID(5)),
        .equivocate(ReplicaID(6), Equivocation(votes: true)),
        .holdLink(LinkPattern(from: .replica(ReplicaID(0)), to: .replica(ReplicaID(2)))),
        .delay(LinkPattern(from: .replica(ReplicaID(1)), to: nil), by: .milliseconds(300)),
        .run(.seconds(15)), .heal(nil), .honest(ReplicaID(5)), .run(.seconds(10)),
      ],
      expectedHash: 18121491534451563186),
  ]

  @Test(arguments: recordedRuns)
  func `each reference scenario produces a trace with the expected hash`(
    _ recordedRun: RecordedRun
  ) throws {
    let cluster = try #require(Cluster(replicaCount: recordedRun.replicaCount))
    var settings = Settings(cluster: cluster, batchSize: recordedRun.seed == 1 ? 4 : 1)
    settings.emulatedRelease = .third
    var world = World(
      Configuration(
        settings: settings, seed: recordedRun.seed,
        clientCount: 4, scheme: .ideal))
    var hash = UInt64(0xCBF2_9CE4_8422_2325)
    for command in recordedRun.commands {
      for traceEvent in try world.perform(command) {
        // Without optimisation, a `for` loop over the bytes takes longer than the simulation.
        Trace.line(traceEvent).withCString { start in
          var byte = start
          while byte.pointee != 0 {
            hash = (hash ^ UInt64(UInt8(bitPattern: byte.pointee))) &* 0x100_0000_01B3
            byte = byte.successor()
          }
        }
      }
    }
    #expect(hash == recordedRun.expectedHash, "\(world)")
  }
}
