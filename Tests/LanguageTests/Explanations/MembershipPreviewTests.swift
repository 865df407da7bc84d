import Explanations
import PBFT
import Simulation
import Testing

@Suite struct `The predicted effect of a membership change` {
  @Test
  func `shrinking a cluster to three replicas is rejected unless the minimum-size check is off`()
    throws
  {
    var world = World(Configuration(scheme: .ideal))
    let removal = world.membershipChange(toggling: ReplicaID(3))
    #expect(world.describeEffect(of: removal).hasPrefix("not allowed: the minimum is 4"))
    _ = try world.perform(.rule(.leastMembers, isOn: false))
    #expect(world.describeEffect(of: removal) == "replicas 4 -> 3, f 1 -> 0, quorum 3 -> 2")
  }
}
