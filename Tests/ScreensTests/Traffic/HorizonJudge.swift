import Language
import PBFT
import Simulation

@testable import Screens

/// Checks an outcome's caption against 30 s more of its run, by its words alone.
struct HorizonJudge {
  private let start: World
  private var end: World
  private var servedClients: Set<String> = []
  private var longestLatency = 0.0
  private var lastResultTime: Instant
  private var affectsMessage = false
  /// The least and the greatest number of requests that each replica lacks when a client gets a result.
  private var lags: [String: ClosedRange<Int>] = [:]

  init(after world: World) throws {
    start = world
    end = world
    lastResultTime = world.now
    var sendTimes: [ClientID: Instant] = [:]
    while let due = end.nextEvent?.due, due <= world.now + .seconds(30) {
      for event in try end.perform(.step) {
        switch event.kind {
        case .observed(.client(let id), .requested): sendTimes[id] = event.time
        case .observed(.client(let id), .accepted): noteResult(of: id, sentAt: sendTimes[id])
        case .drop, .hold: affectsMessage = true
        default: break
        }
      }
    }
  }

  private mutating func noteResult(of client: ClientID, sentAt time: Instant?) {
    servedClients.insert("\(client)")
    lastResultTime = end.now
    longestLatency = max(
      longestLatency, Double(end.now.microseconds - (time ?? end.now).microseconds) / 1e6)
    let front = end.machines.map(end.lastExecuted).max() ?? .zero
    for id in end.machines {
      let lag = front.number - end.lastExecuted(of: id).number
      let seen = lags["\(id)"] ?? lag...lag
      lags["\(id)"] = min(seen.lowerBound, lag)...max(seen.upperBound, lag)
    }
  }

  func falseClaims(in caption: String) -> [String] {
    var claims: [String] = []
    func check(_ claim: String, isFalseFor isFalse: (_ wordBefore: String) -> Bool) {
      guard let range = caption.firstRange(of: claim) else { return }
      if isFalse(String(caption[..<range.lowerBound].split(separator: " ").last ?? "")) {
        claims.append(claim)
      }
    }
    check("no message") { _ in affectsMessage }
    for verb in ["catches", "catch"] { check("\(verb) up by") { lags[$0]?.upperBound ?? 0 > 3 } }
    for verb in ["stays", "stay"] { check("\(verb) behind") { lags[$0]?.lowerBound == 0 } }
    for verb in ["is", "are"] { check("\(verb) left waiting", isFalseFor: servedClients.contains) }
    let hasViewFailed =
      start.settings.rotationInterval == nil
      && end.clusterView.enteredView ?? View(0) > start.clusterView.view
    check(", with no ") { _ in hasViewFailed }
    guard !caption.contains("left waiting") else { return claims }
    let bounds = caption.matches(of: #/(?:within|result after|takes|waits) ([\d.]+) s/#).compactMap
    {
      Double($0.1)
    }
    let bound = bounds.max() ?? 0
    let finalWait = Double(end.now.microseconds - lastResultTime.microseconds) / 1e6
    if max(longestLatency, finalWait) > 1.5 * bound + 0.6 {
      claims.append("later requests fare alike")
    }
    return claims
  }
}
