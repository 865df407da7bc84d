internal import PBFT
internal import Scenarios
internal import Simulation

/// Sends requests, one at a time or as traffic.
extension Model {
  /// Sends a new request from this client, the selected one, the one in question or the least busy.
  mutating func sendNewRequest(from sender: ClientID? = nil) throws(InputRefusal) {
    let clients = world.clients
    guard let first = clients.first else { return }
    let client =
      clients.min { lhs, rhs in
        (lhs.queue.count, lhs.outstandingRequest == nil ? 0 : 1, lhs.lastTimestamp.number)
          < (rhs.queue.count, rhs.outstandingRequest == nil ? 0 : 1, rhs.lastTimestamp.number)
      } ?? first
    let id = sender ?? cursor.client ?? clientInQuestion ?? client.id
    try give(.chosen(world.newRequests(of: [id])))
  }

  /// Sends the request that a run or an outcome needs, which undo does not count as a command.
  mutating func sendAutomaticRequest(from sender: ClientID? = nil) throws(InputRefusal) {
    let earlierActivity: ActionLog<UndoableScreen>.Activity? = actionLog.activity
    try sendNewRequest(from: sender)
    actionLog.activity = earlierActivity ?? .automaticRequest
  }

  /// Starts a request every 300 ms and runs, or stops those requests.
  mutating func toggleTraffic() throws(InputRefusal) {
    guard world.loadInterval == nil else {
      return try give(.chosen([.load(every: nil)], explanation: "the traffic stops"))
    }
    let advice = "press \(keys.name(of: .toggleLoad)) again to stop the traffic"
    try give(
      .chosen([.load(every: .milliseconds(300))], explanation: display.isPlainMode ? nil : advice))
    if !display.isPlainMode { isRunning = true }
  }
}
