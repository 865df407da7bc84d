internal import PBFT

extension World: Equatable {
  /// Compares all state that a user or a condition can observe, or that affects later steps.
  ///
  /// The signature scheme is ignored, because a replay uses ideal signatures and sends the same
  /// messages. The reusable buffer of effects is ignored too.
  public static func == (one: World, other: World) -> Bool {
    // The properties that differ most often are compared first.
    one.step == other.step && one.now == other.now && one.randomStreams == other.randomStreams
      && one.lastMessageID == other.lastMessageID && one.hasSamePlan(as: other)
      && one.hasSamePeople(as: other) && one.hasSameNetwork(as: other)
      && one.sharedRunRecord == other.sharedRunRecord
  }

  private func hasSamePlan(as other: World) -> Bool {
    var plan = configuration
    plan.scheme = other.configuration.scheme
    return plan == other.configuration && settings == other.settings
      && records == other.records && load == other.load && skews == other.skews
  }

  private func hasSamePeople(as other: World) -> Bool {
    replicas == other.replicas && nodes == other.nodes && clients == other.clients
      && crashed == other.crashed
      && disks == other.disks && twins == other.twins && hasTwins == other.hasTwins
      && actsAsTwin == other.actsAsTwin && byzantineMask == other.byzantineMask
      && activeFaults == other.activeFaults && clientFaults == other.clientFaults
  }

  private func hasSameNetwork(as other: World) -> Bool {
    links == other.links && eventQueue == other.eventQueue
      && recentDeliveries == other.recentDeliveries
  }
}
