import PBFT
import Simulation

/// Follows the section "The library" in the manual.
func useManualPage() throws {
  var history = History(Configuration(seed: 7))
  try history.perform(.crash(ReplicaID(0)))
  try history.perform(.request(ClientID(0), .put(key: "x", value: "1")))
  try history.perform(.run(.seconds(8)))

  let view = history.world.pbftReplica(ReplicaID(1))?.view
  let isSafe = history.world.violations.isEmpty
  print("after the crash", view == View(1), isSafe)
  print("summary", history.world.summary(of: ReplicaID(1)).isLeader)

  history.seek(0)
  print("at the start", history.world.isCrashed(ReplicaID(0)))

  for replication in [ReplicationProtocol.pbft, .paxos] {
    let world = World(Configuration(settings: Settings(of: replication)))
    print("replicas", world.replicas.count, world.supports(Capability.checkpoints))
  }
  print("rule", Rule.prepared.name)
}
