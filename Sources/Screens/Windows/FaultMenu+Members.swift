internal import Explanations
internal import PBFT
internal import Simulation

/// Other members, where machines stand by: no fault, but what somebody does about one.
extension FaultMenu {
  static func memberKinds(in world: World) -> [FaultMenuTemplate] {
    guard let administrator = world.administrator else { return [] }
    return [
      FaultMenuTemplate(
        group: "Reconfiguration", word: "members", title: "joins or leaves the cluster",
        sentence:
          "The administrator requests the change. It takes effect at all replicas after the next checkpoint.",
        command: { .request(administrator, .members($1.change(of: $0))) },
        delay: { $1.numbers(after: $1.change(of: $0)) }),
      FaultMenuTemplate(
        group: "Reconfiguration", word: "replace", title: "swaps a member for a spare",
        sentence: "One replica leaves and another joins, so the cluster keeps its size.",
        command: {
          .request(administrator, .members($1.replacement(of: $0) ?? $1.change(of: $0)))
        },
        delay: { replica, world in
          world.replacement(of: replica).map { world.numbers(after: $0) }
        }),
    ]
  }
}
