import PBFT
import Simulation

/// Follows the page of `Simulation`.
func useSimulationPage() throws {
  var world = World(Configuration(seed: 7))
  _ = try world.perform(.request(ClientID(0), .append(key: "x", value: "a")))
  let events: [TraceEvent] = try world.perform(.run(.seconds(2)))
  let violated: [Invariant] = world.violations.map(\.invariant)
  let backlog: LinearizabilityBacklog? = world.linearizabilityBacklog
  print("events", events.count, violated, backlog?.uncheckedResultCount ?? 0)

  let impossible: Command = .crash(ReplicaID(9))
  do throws(CommandError) {
    _ = try world.perform(impossible)
  } catch {
    print("error has advice", !error.help.isEmpty)
  }

  var history = History(Configuration(), playedBy: IdleNode.self)
  try history.perform(.request(ClientID(0), .put(key: "x", value: "1")))
  try history.perform(.run(.seconds(1)))
  print("own protocol", history.world.summary(of: ReplicaID(0)).role)
}

/// A replica of a protocol that rejects every message.
struct IdleNode: Node {
  static let protocolName: String = "idle"

  private(set) var settings: Settings
  let executed: SequenceNumber = SequenceNumber(0)
  let state: Snapshot = Snapshot()
  var stand: ViewStatus? { nil }
  var portrait: NodeSummary { NodeSummary(leads: false, role: "idler", columns: [], numbers: []) }

  init(
    restoring disk: StableStorage, as id: ReplicaID, settings: Settings, signer: Signer,
    telling reporting: ReportingOptions
  ) {
    self.settings = settings
  }

  func receive(_ message: Message, over link: Principal, into effects: inout [Effect]) -> RuleResult
  {
    .refused(.authentic)
  }

  func step(_ event: Event, into effects: inout [Effect]) {}
  func use(_ signer: Signer) {}
  mutating func use(_ settings: Settings, into effects: inout [Effect]) { self.settings = settings }
  func combine(into fingerprint: inout Fingerprint) {}
}
