package import PBFT

extension World {
  /// Returns the commands, of one step each, that a command stands for in the current state.
  package func expand(_ command: Command) throws(CommandError) -> [Command] {
    switch command {
    case .advance(let replica, let phase, let n):
      return try planAdvance(of: replica, to: phase, n).commands
    case .endView: return try EndViewPlan(self).commands
    case .among(let protocols, let inner) where protocols.contains(settings.protocol):
      return try expand(inner).map { .among(protocols, $0) }
    case .ifAny(let inner) where inner.reference != nil:
      let commands: [Command] = try expand(inner)
      return commands == [inner] ? [command] : commands
    case .each(.deliver, let pattern):
      let count: Int = inFlightMessages(matching: pattern, for: .deliver).count
      return count == 0 ? [command] : Array(repeating: .deliver(.described(pattern)), count: count)
    default: return [command]
    }
  }

  /// Returns one request command per sender.
  ///
  /// Each request appends its serial number to the key `x`. For example, the third request of the
  /// simulation appends "3".
  package func newRequests(of senders: [ClientID]) -> [Command] {
    let requestCount: Int = clients.reduce(0) { $0 + $1.lastTimestamp.number + $1.queue.count }
    return senders.enumerated().map {
      .request($1, .append(key: "x", value: "\(requestCount + $0 + 1)"))
    }
  }
}
