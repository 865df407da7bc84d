internal import PBFT

/// The commands that add and heal network faults.
extension World {
  /// Applies a validated network command.
  mutating func performNetworkCommand(_ command: Command, _ traceEvents: inout [TraceEvent]) {
    let oldLinks = links
    switch command {
    case .delay(let pattern, let duration): addLinkFault(.delay(duration), pattern, command)
    case .jitter(let pattern, let duration): addLinkFault(.jitter(duration), pattern, command)
    case .holdLink(let pattern): addLinkFault(.hold, pattern, command)
    case .cut(let pattern): addLinkFault(.cut, pattern, command)
    case .lose(let pattern, let percent): addLinkFault(.lose(percent: percent), pattern, command)
    case .duplicateLink(let pattern, let percent):
      addLinkFault(.duplicate(percent: percent), pattern, command)
    case .partition(let groups):
      links.add(.cut, by: command) { !Self.isWithinOneGroup($0, in: groups) }
    case .timeout(let replica, let duration): setTimeout(of: replica, to: duration, &traceEvents)
    case .heal(let pattern): return heal(pattern, command, &traceEvents)
    default: break
    }
    emit(.fault(command), &traceEvents)
    // A command such as `lose R1>R2 0%` can also restore a link.
    notifyReconnectedReplicas(since: oldLinks, &traceEvents)
  }

  private mutating func addLinkFault(
    _ effect: LinkEffect, _ pattern: LinkPattern, _ command: Command
  ) {
    links.add(effect, only: pattern.filter, by: command) { pattern.matches($0) }
  }

  /// Removes the link faults that match the pattern, and releases the messages that are no longer
  /// held back.
  ///
  /// Without a pattern, it restores all links and resets every overridden view-change timeout.
  private mutating func heal(
    _ pattern: LinkPattern?, _ command: Command, _ traceEvents: inout [TraceEvent]
  ) {
    if pattern == nil {
      for replica in machines
      where settings(of: replica).viewChangeTimeout != settings.viewChangeTimeout {
        setTimeout(of: replica, to: settings.viewChangeTimeout, &traceEvents)
      }
    }
    let pattern = pattern ?? LinkPattern(from: nil, to: nil)
    let oldLinks = links
    links.heal(pattern)
    emit(.fault(command), &traceEvents)
    resumeTraffic(on: pattern, since: oldLinks, &traceEvents)
  }

  /// Heals one link fault in a trial run; no command can do so without healing others on its links.
  package mutating func healLinkFault(_ command: Command) {
    var traceEvents: [TraceEvent] = []
    let oldLinks: Links = links
    links.removeFault(command)
    resumeTraffic(on: LinkPattern(from: nil, to: nil), since: oldLinks, &traceEvents)
  }

  private mutating func resumeTraffic(
    on pattern: LinkPattern, since oldLinks: Links, _ traceEvents: inout [TraceEvent]
  ) {
    for (slot, pending) in eventQueue.allEvents {
      if case .delivery(let envelope) = pending, envelope.isHeldByLinkFault, envelope.isHeld,
        pattern.matches(envelope),
        !links.faultEffects(for: envelope.message, on: envelope.link).isHeld
      {
        release(at: slot, envelope, &traceEvents)
      }
    }
    notifyReconnectedReplicas(since: oldLinks, &traceEvents)
  }

  /// Sends a `reconnected` event to the running replicas at the ends of each replica-to-replica
  /// link that has come back up.
  private mutating func notifyReconnectedReplicas(
    since oldLinks: Links, _ traceEvents: inout [TraceEvent]
  ) {
    for first in machines {
      for second in machines where second > first {
        let (firstEndpoint, secondEndpoint) = (Principal.replica(first), Principal.replica(second))
        let bothDirections = [
          Link(firstEndpoint, secondEndpoint), Link(secondEndpoint, firstEndpoint),
        ]
        guard bothDirections.contains(where: { oldLinks.isDown($0) && !links.isDown($0) }) else {
          continue
        }
        let isUpBothWays = !bothDirections.contains { links.isDown($0) }
        for (replica, peer) in [(first, second), (second, first)] where !isCrashed(replica) {
          step(.reconnected(peer, isWhole: isUpBothWays), at: replica)
          applyEffects(of: .replica(replica), &traceEvents)
        }
      }
    }
    if hasTwins, !settings.emulates(.notUpdatingSecondInstance) {
      notifyReconnectedTwins(since: oldLinks, &traceEvents)
    }
  }

  /// Sends a `reconnected` event to each twin whose link to another replica has come back up.
  ///
  /// A twin is a second copy of a Byzantine replica, and has links of its own.
  private mutating func notifyReconnectedTwins(
    since oldLinks: Links, _ traceEvents: inout [TraceEvent]
  ) {
    for replica in machines where hasTwin(replica) {
      for peer in machines
      where peer != replica && isConnected(.replica(peer), to: replica, isTwin: true) {
        let bothDirections: [Link] = [
          Link(.replica(replica), .replica(peer), fromTwin: true, toTwin: false),
          Link(.replica(peer), .replica(replica), fromTwin: false, toTwin: true),
        ]
        guard bothDirections.contains(where: { oldLinks.isDown($0) && !links.isDown($0) }) else {
          continue
        }
        handleTwinEvent(
          .reconnected(peer, isWhole: !bothDirections.contains { links.isDown($0) }), at: replica,
          &traceEvents
        )
      }
    }
  }

  /// Whether both ends of a link are in a common group of the partition.
  ///
  /// An unlisted replica belongs to the first group, and an unlisted client belongs to all groups.
  private static func isWithinOneGroup(_ link: Link, in groups: [[Principal]]) -> Bool {
    func belongs(_ principal: Principal, to groupIndex: Int) -> Bool {
      if groups[groupIndex].contains(principal) { return true }
      if groups.contains(where: { $0.contains(principal) }) { return false }
      return if case .client = principal { true } else { groupIndex == 0 }
    }
    return groups.indices.contains { belongs(link.from, to: $0) && belongs(link.to, to: $0) }
  }

  // MARK: Per-replica timeouts

  /// Overrides one replica's view-change timeout.
  ///
  /// The new value applies when the replica next starts its timer.
  private mutating func setTimeout(
    of replica: ReplicaID, to duration: Duration, _ traceEvents: inout [TraceEvent]
  ) {
    var replicaSettings = settings
    replicaSettings.viewChangeTimeout = duration
    if usesNonPBFTProtocol {
      nodes[replica.index].node.use(replicaSettings, into: &pendingEffects)
      // A crashed replica must not start a timer. It uses the new timeout after it restarts.
      if isCrashed(replica) { pendingEffects.removeAll() }
      applyEffects(of: .replica(replica), &traceEvents)
      return updateTwinSettings(of: replica, to: replicaSettings, &traceEvents)
    }
    replicas[replica.index].use(replicaSettings)
    twins[replica.index]?.replica?.use(replicaSettings)
  }

  /// Returns the cluster's settings with this replica's own view-change timeout (§4.4).
  func settings(of replica: ReplicaID) -> Settings {
    var replicaSettings = settings
    replicaSettings.viewChangeTimeout = allReplicas.baseTimeout(of: replica)
    return replicaSettings
  }
}
