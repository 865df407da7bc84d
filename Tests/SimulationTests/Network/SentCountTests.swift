import PBFT
import Search
import SeedSupport
import Simulation
import Testing

/// Compares the simulation's incremental count of sent messages with a count over the whole trace.
@Suite struct `Counting sent messages` {
  /// Replays a random faulty run into a history, and returns it with an exact pattern for each
  /// message sent at each step.
  private func storm(_ seed: UInt64) -> (history: History, sent: [[LinkPattern]]) {
    var walk = RandomWalk(seed: seed)
    walk.injectFaults(rounds: 60)
    var history = History(walk.world.configuration)
    for command in walk.trial.commands { _ = try? history.perform(command) }
    let sent = history.traceEvents(in: 1...history.end).map { those in
      those.compactMap { traceEvent -> LinkPattern? in
        guard case .send(_, let message, let from, let to, _) = traceEvent.kind else { return nil }
        return LinkPattern(
          from: from, to: to,
          only: MessageFilter(
            message.kind, views: message.view.map { $0...$0 },
            numbers: message.sequence.map { $0...$0 }))
      }
    }
    return (history, sent)
  }

  /// Returns a pattern that matches `message`, with a random subset of its fields replaced by
  /// wildcards.
  private func pattern(like one: LinkPattern, _ randomSource: inout RandomSource) -> LinkPattern {
    LinkPattern(
      from: randomSource.chance(50) ? one.from : nil, to: randomSource.chance(30) ? one.to : nil,
      only: MessageFilter(
        randomSource.chance(80) ? one.only.kind : nil,
        views: randomSource.chance(30) ? one.only.views : nil,
        numbers: randomSource.chance(30) ? one.only.numbers : nil))
  }

  private func belongs(_ one: LinkPattern, to pattern: LinkPattern) -> Bool {
    (pattern.from == nil || pattern.from == one.from)
      && (pattern.to == nil || pattern.to == one.to)
      && (pattern.only.kind == nil || pattern.only.kind == one.only.kind)
      && (pattern.only.views == nil || pattern.only.views == one.only.views)
      && (pattern.only.numbers == nil || pattern.only.numbers == one.only.numbers)
  }

  @Test(arguments: 0..<4)
  func `a run until a sent-message count stops at the step that reaches the count`(part: Int) throws {
    for seed in Seeds.part(part, of: 4, outOf: 24) {
      var (history, sent) = storm(seed)
      var randomSource = RandomSource(seed)
      for _ in 0..<20 {
        let pattern = pattern(
          like: randomSource.one(of: sent.filter { !$0.isEmpty }.joined() + []), &randomSource)
        var counts = [0]
        for those in sent {
          counts.append(counts[counts.count - 1] + those.count { belongs($0, to: pattern) })
        }
        let start = randomSource.below(history.end)
        history.seek(start)
        guard let most = counts.last, most > counts[start] else { continue }
        let wanted = randomSource.number(counts[start] + 1...most)
        let condition = Condition.sent(pattern, .atLeast, wanted)
        if randomSource.chance(50) {
          _ = try history.perform(.runUntil(condition, within: nil))
        } else {
          try history.perform(.breakAt(condition))
          _ = try history.perform(.run(.seconds(3_600)))
          try history.perform(.breakOff(nil))
        }
        if counts.firstIndex(where: { $0 >= wanted }) != history.step {
          fail("\(pattern) \(wanted) times from step \(start): ended at \(history.step)", seed)
        }
        if !history.world.holds(.sent(pattern, .equal, counts[history.step])) {
          fail("\(pattern) at \(history.step): not \(counts[history.step])", seed)
        }
      }
    }
  }
}
