/// Changing a replica's settings during a run.
extension Replica {
  /// Replaces the settings and acts on them immediately; for example, a smaller quorum may make a
  /// slot prepared.
  public mutating func use(_ settings: Settings, into effects: inout [Effect]) {
    use(settings)
    if isOn(.garbageCollection), let proof = proofAwaitingGarbageCollection {
      proofAwaitingGarbageCollection = nil
      moveWatermarks(proof, &effects)
    }
    if satisfies(.active, isActive) {
      if isOn(.prepareRound) { sendSkippedPrepares(&effects) }
      advanceAllPhases(&effects)
    }
    execute(&effects)
    for n in ownCheckpoints.map(\.sequence) { stabilise(n, &effects) }
    propose(&effects)
    finishEvent(&effects)
  }

  /// Replaces the settings, but sends no messages and executes no requests as a result.
  ///
  /// The replica acts on the new settings when it handles later events.
  public mutating func use(_ settings: Settings) {
    precondition(settings.logSize == self.settings.logSize, "L cannot change in a running world")
    self.settings = settings
    updateMembership()
    log.windowSize = settings.logWindow
    for index in log.slots.indices { log.slots[index].recountVotes(in: self.settings) }
  }
}
