internal import PBFT

extension World: Equatable {
  /// Compares all state that is observable or that affects later steps.
  ///
  /// The signature scheme is ignored, so that a replay with simulated signatures equals the
  /// original run. The scratch buffer `pendingEffects` is ignored too.
  public static func == (lhs: World, rhs: World) -> Bool {
    // The properties that differ most often are compared first.
    lhs.step == rhs.step && lhs.now == rhs.now && lhs.randomStreams == rhs.randomStreams
      && lhs.lastMessageID == rhs.lastMessageID && lhs.hasSameConfiguration(as: rhs)
      && lhs.hasSameParticipants(as: rhs) && lhs.hasSameNetwork(as: rhs)
      && lhs.runRecordStorage == rhs.runRecordStorage
  }

  private func hasSameConfiguration(as other: World) -> Bool {
    var adjustedConfiguration = configuration
    adjustedConfiguration.scheme = other.configuration.scheme
    return adjustedConfiguration == other.configuration && settings == other.settings
      && recordingOptions == other.recordingOptions && load == other.load
      && clockSkews == other.clockSkews
  }

  private func hasSameParticipants(as other: World) -> Bool {
    replicas == other.replicas && nodes == other.nodes && clients == other.clients
      && crashedFlags == other.crashedFlags
      && disks == other.disks && twins == other.twins && hasTwins == other.hasTwins
      && isApplyingTwinEffects == other.isApplyingTwinEffects
      && byzantineMask == other.byzantineMask
      && activeFaults == other.activeFaults && clientFaults == other.clientFaults
  }

  private func hasSameNetwork(as other: World) -> Bool {
    links == other.links && eventQueue == other.eventQueue
      && recentDeliveries == other.recentDeliveries
  }
}
