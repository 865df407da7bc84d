import PBFT
import SeedSupport
import Simulation
import SoakTest
import Testing

/// Compares the simulation's incremental count of sent messages with a count over the whole trace.
@Suite struct `Counting sent messages` {
  /// Returns the history of a run with random faults, and the messages sent at each step.
  ///
  /// Each message is represented by a `LinkPattern` with its sender, recipient, kind, view and
  /// sequence number.
  private func randomHistory(_ seed: UInt64) -> (history: History, sent: [[LinkPattern]]) {
    var randomRun = RandomWalk(seed: seed)
    randomRun.injectFaults(rounds: 60)
    var history = History(randomRun.world.configuration)
    for command in randomRun.soakRun.commands { _ = try? history.perform(command) }
    let messagesByStep = history.traceEvents(in: 1...history.end).map { events in
      events.compactMap { traceEvent -> LinkPattern? in
        guard case .send(_, let message, let from, let to, _) = traceEvent.kind else { return nil }
        return LinkPattern(
          from: from, to: to,
          only: MessageFilter(
            message.kind, views: message.view.map { $0...$0 },
            numbers: message.sequence.map { $0...$0 }))
      }
    }
    return (history, messagesByStep)
  }

  /// Returns a pattern that matches `message`, with a random subset of its fields replaced by
  /// wildcards.
  private func pattern(like message: LinkPattern, _ randomSource: inout RandomSource) -> LinkPattern
  {
    LinkPattern(
      from: randomSource.chance(percent: 50) ? message.from : nil,
      to: randomSource.chance(percent: 30) ? message.to : nil,
      only: MessageFilter(
        randomSource.chance(percent: 80) ? message.filter.kind : nil,
        views: randomSource.chance(percent: 30) ? message.filter.views : nil,
        numbers: randomSource.chance(percent: 30) ? message.filter.sequences : nil))
  }

  private func isMessage(_ message: LinkPattern, matchedBy pattern: LinkPattern) -> Bool {
    (pattern.from == nil || pattern.from == message.from)
      && (pattern.to == nil || pattern.to == message.to)
      && (pattern.filter.kind == nil || pattern.filter.kind == message.filter.kind)
      && (pattern.filter.views == nil || pattern.filter.views == message.filter.views)
      && (pattern.filter.sequences == nil || pattern.filter.sequences == message.filter.sequences)
  }

  @Test
  func `the simulation can be run until a given number of messages has been sent`()
    throws
  {
    for seed in Seeds.sweep(1...24) {
      var (history, messagesByStep) = randomHistory(seed)
      var randomSource = RandomSource(seed)
      for _ in 0..<20 {
        let pattern = pattern(
          like: randomSource.randomElement(of: messagesByStep.filter { !$0.isEmpty }.joined() + []),
          &randomSource)
        var cumulativeCounts = [0]
        for stepMessages in messagesByStep {
          cumulativeCounts.append(
            cumulativeCounts[cumulativeCounts.count - 1]
              + stepMessages.count { isMessage($0, matchedBy: pattern) })
        }
        let startStep = randomSource.integerBelow(history.end)
        history.seek(startStep)
        guard let total = cumulativeCounts.last, total > cumulativeCounts[startStep] else {
          continue
        }
        let targetCount = randomSource.integer(in: cumulativeCounts[startStep] + 1...total)
        let condition = Condition.sent(pattern, .atLeast, targetCount)
        if randomSource.chance(percent: 50) {
          _ = try history.perform(.runUntil(condition, within: nil))
        } else {
          try history.perform(.breakAt(condition))
          _ = try history.perform(.run(.seconds(3_600)))
          try history.perform(.breakOff(nil))
        }
        if cumulativeCounts.firstIndex(where: { $0 >= targetCount }) != history.step {
          fail(
            "\(pattern) \(targetCount) times from step \(startStep): ended at \(history.step)", seed
          )
        }
        if !history.world.holds(.sent(pattern, .equal, cumulativeCounts[history.step])) {
          fail("\(pattern) at \(history.step): not \(cumulativeCounts[history.step])", seed)
        }
      }
    }
  }
}
