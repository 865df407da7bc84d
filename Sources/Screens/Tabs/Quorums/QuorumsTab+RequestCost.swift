internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Answers the `cost` command of the line-based `--plain` mode.
extension QuorumsDrawing {
  /// Describes the cost of a PBFT request in message delays, messages and cryptographic operations.
  ///
  /// - Parameter words: The name of a request, such as `alice/1`. If empty, the requests in
  ///   `World.latestRequests` are described.
  /// - Returns: The cost or the reason why it is unavailable. Under PBFT, invalid `words` give nil.
  func costLines(_ words: [String]) -> [String]? {
    guard world.supports(.certificates) else {
      return ["the cost of a request is counted only in PBFT; `diagram` lists its messages"]
    }
    var requests: [RequestName] = world.latestRequests
    if let word = words.first {
      let parts: [Substring] = word.lowercased().split(separator: "/")
      guard words.count == 1, parts.count == 2, let timestamp = Int(parts[1]), timestamp > 0,
        let client = world.clients.first(where: { $0.id.description == parts[0] })
      else { return nil }
      guard timestamp <= client.lastTimestamp.number else {
        return ["\(client.id)/\(timestamp) has not been sent yet"]
      }
      requests = [RequestName(client.id, Timestamp(timestamp))]
    }
    guard !requests.isEmpty else { return ["no request has been sent yet"] }
    return requests.flatMap { request -> [String] in
      let cost: RequestCost = scene.historyCache.messageCosts.fullCost(
        of: request, upTo: world.step)
      return ["\(request): \(cost.delayText)", "  messages: \(cost.messages.label)"]
        + cost.cryptoSummaries.map { "  " + $0 }
    }
  }
}
