import PBFT
import Simulation
import Testing

@Suite struct `MAC key refresh` {
  private var history: History
  private var events: [TraceEvent] = []

  private static func configuration(_ scheme: Scheme) -> Configuration {
    var settings = Settings(checkpointInterval: 2, logSize: 4, assignAhead: 4)
    settings.usesMACs = true
    return Configuration(settings: settings, scheme: scheme)
  }

  init() { history = History(Self.configuration(.ideal)) }

  private mutating func perform(_ commands: Command...) throws {
    for command in commands { events += try history.perform(command) }
  }

  private var keyRefreshCounts: [Int] { history.world.replicas.map(\.keyCounter) }

  private var oldKeyRejectionCount: Int {
    events.count {
      guard case .receive(_, _, _, _, let result) = $0.kind else { return false }
      return result.rule == .keyCurrent && result.verdict == .refused
    }
  }

  private let writeRequest = Command.request(alice, .append(key: "x", value: "a"))

  @Test
  mutating func
    `replicas stop refreshing their MAC keys while the cluster is idle`()
    throws
  {
    try perform(.run(.seconds(30)), writeRequest, .run(.seconds(9)))
    #expect(keyRefreshCounts == [0, 0, 0, 0])
    try perform(.run(.seconds(60)))
    #expect(keyRefreshCounts == [1, 1, 1, 1])
    #expect(history.world.holds(.idle))
  }

  @Test mutating func `replicas recover from lost NEW-KEY messages without a view change`() throws {
    try perform(
      .lose(LinkPattern(from: nil, to: nil, only: MessageFilter(.newKey)), percent: 100),
      .fire(.replica(r1), .keyRefresh), .fire(.replica(r2), .keyRefresh), .heal(nil), writeRequest,
      .run(.seconds(5)))
    #expect(oldKeyRejectionCount > 0)
    #expect(history.world.holds(.and(.executed(1), .accepted(alice))))
    #expect(history.world.replicas.allSatisfy { $0.view == v0 })
  }

  @Test
  mutating func `a restarted replica catches up on the MAC key refreshes that it missed`()
    throws
  {
    try perform(
      .fire(.replica(r3), .keyRefresh), .run(.seconds(1)), .crash(r3), writeRequest,
      .run(.seconds(15)),
      .restart(r3), .run(.seconds(5)))
    #expect(keyRefreshCounts == [1, 1, 1, 2])
    #expect(history.world.holds(.executed(1, by: r3)))
  }

  @Test
  mutating func `requests keep executing after the MAC key IDs wrap around`()
    throws
  {
    try perform(.load(every: .milliseconds(900)), .run(.seconds(200)), .load(every: nil))
    try perform(.run(.seconds(30)))
    #expect(keyRefreshCounts.allSatisfy { $0 > Authenticator.keyCount })
    #expect(history.world.replicas.allSatisfy { $0.view == v0 && $0.lastExecuted.number > 200 })
  }

  @Test
  func `a simulation produces the same events whether MACs are really computed or only modelled`()
    throws
  {
    let commands: [Command] = [
      writeRequest, .run(.milliseconds(170)), .fire(.replica(r2), .keyRefresh), .crash(r0),
      .request(bob, .get(key: "x")), .run(.seconds(8)), .restart(r0), .run(.seconds(8)),
    ]
    var (realMACHistory, idealMACHistory) = (History(Self.configuration(.ed25519)), history)
    for command in commands {
      #expect(try realMACHistory.perform(command) == idealMACHistory.perform(command))
    }
    #expect(realMACHistory.world.holds(.accepted(bob)))
    realMACHistory.seek(realMACHistory.end - 20)
    idealMACHistory.seek(idealMACHistory.end - 20)
    #expect(realMACHistory.world.stateHash == idealMACHistory.world.stateHash)
  }
}
