internal import PBFT

/// Validation of the commands that change the network or a replica's view-change timeout.
extension World {
  func checkNetworkCommand(_ command: Command) throws(CommandError) {
    switch command {
    case .delay(let pattern, let duration), .jitter(let pattern, let duration):
      try check(pattern)
      guard duration <= .seconds(3_600) else {
        throw CommandError(
          "the delay cannot exceed one hour", help: "use `hold` to hold messages back indefinitely")
      }
    case .holdLink(let pattern), .cut(let pattern): try check(pattern)
    case .lose(let pattern, let percent), .duplicateLink(let pattern, let percent):
      try check(pattern)
      guard (0...100).contains(percent) else {
        throw CommandError("\(percent)% is out of range", help: "use 0% to 100%")
      }
    case .heal(let pattern): if let pattern { try check(pattern) }
    case .partition(let groups): try checkPartition(groups)
    case .timeout(let replica, let duration):
      try check(.replica(replica))
      var newSettings = settings
      newSettings.viewChangeTimeout = duration
      if let problem = newSettings.problem { throw CommandError(problem) }
    default: break
    }
  }

  func check(_ pattern: LinkPattern) throws(CommandError) {
    for (endpoint, isTwin) in [(pattern.from, pattern.fromTwin), (pattern.to, pattern.toTwin)] {
      guard let endpoint else { continue }
      try check(endpoint)
      guard isTwin else { continue }
      guard case .replica(let replica) = endpoint, twins[replica.index] != nil else {
        throw CommandError(
          "\(endpoint) does not run as two copies",
          help: "start a second copy with `twin \(endpoint)`")
      }
    }
    if let from = pattern.from, from == pattern.to {
      throw CommandError("\(from) has no link to itself", help: "name two different ends")
    }
  }

  private func checkPartition(_ groups: [[Principal]]) throws(CommandError) {
    guard groups.count >= 2 else {
      throw CommandError("a partition needs two groups", help: "write `partition R0 R1 | R2 R3`")
    }
    guard !groups.contains([]) else {
      throw CommandError(
        "one of the groups is empty", help: "put at least one replica or client in each group")
    }
    var seenMembers: [Principal] = []
    for group in groups {
      for (index, member) in group.enumerated() {
        try check(member)
        // A client, unlike a replica, may be listed in several groups.
        let isClientNewToGroup =
          if case .client = member { !group[..<index].contains(member) } else { false }
        guard isClientNewToGroup || !seenMembers.contains(member) else {
          throw CommandError(
            "\(member) is named twice",
            help: "put each replica in only one group, and do not repeat a name within a group")
        }
        seenMembers.append(member)
      }
    }
  }
}
