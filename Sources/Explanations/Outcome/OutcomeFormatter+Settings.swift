internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Compares a run with the same commands under the default settings.
extension OutcomeFormatter {
  private typealias Run = SettingComparison.Run

  /// A reader would expect signatures and larger clusters to cost time.
  var computingRemark: [String] {
    guard let comparison = outcome.comparison else { return [] }
    let own: World = comparison.actual.world
    let usual: World = comparison.withDefaults.world
    let changesComputing: Bool =
      own.configuration.settings.cluster != usual.configuration.settings.cluster
      || own.configuration.scheme != usual.configuration.scheme
      || changesAuthentication(own, usual)
    return changesComputing ? ["computing takes no simulated time"] : []
  }

  private func changesAuthentication(_ own: World, _ usual: World) -> Bool {
    own.settings.usesMACs != usual.settings.usesMACs
      || own.settings.requestsUseMACs != usual.settings.requestsUseMACs
  }

  func clause(_ comparison: SettingComparison) -> String {
    let own: Configuration = comparison.actual.world.configuration
    let defaults: Configuration = comparison.withDefaults.world.configuration
    let settings: [Setting] = own.changedSettings.filter { !defaults.changedSettings.contains($0) }
    let start: String = "with the default, \(defaults.text(of: settings)), "
    let rejectedCount: Int = comparison.withDefaults.rejectedCommandCount
    guard rejectedCount == 0 else {
      return start + "\(rejectedCount) of the commands cannot be given"
    }
    let differences: [String] = differences(comparison.withDefaults, from: comparison.actual)
    return differences.isEmpty
      ? "this run shows no effect of \(own.text(of: settings)) on the time or the messages"
      : start + "the run would " + Array(differences.prefix(3)).joinedAsList()
  }

  /// Two runs draw different latencies, so a difference within their spread says nothing.
  private func isWithinLatencySpread(_ microseconds: Int) -> Bool {
    let spread: Int =
      world.configuration.mostLatency.microseconds - world.configuration.leastLatency.microseconds
    return abs(microseconds) <= 3 * spread / 2
  }

  /// Returns phrases such as "send 29 messages instead of 92", the most important first.
  private func differences(_ other: Run, from actual: Run) -> [String] {
    func count(_ verb: String, _ noun: String, _ number: (Run) -> Int) -> [String] {
      number(other) == number(actual)
        ? [] : ["\(verb) \(pluralised(number(other), noun)) instead of \(number(actual))"]
    }
    func time(_ verb: String, _ instant: (Run) -> Instant) -> [String] {
      let texts: [String] = [other, actual].map { formatter.secondsText(instant($0)) }
      return texts[0] == texts[1] ? [] : ["\(verb) \(texts[0]) instead of \(texts[1])"]
    }
    // Nothing else is comparable if fewer requests get a result.
    guard other.resultCount == actual.resultCount else {
      return count("give", "result", \.resultCount)
    }
    let total: [String] = time("take", \.lastResultTime)
    let isSimilar: Bool = isWithinLatencySpread(
      other.lastResultTime.microseconds - actual.lastResultTime.microseconds)
    let countsSignatures: Bool =
      other.world.cluster != actual.world.cluster
      || changesAuthentication(actual.world, other.world)
    let main: [String] = [
      countsSignatures ? count("make", "signature", \.signedMessages.count) : [],
      count("use", "sequence number") {
        $0.world.machines.map($0.world.lastExecuted).max()?.number ?? 0
      },
      count("make", "stable checkpoint", \.stableCheckpoints.count),
      count("send", "result digest", \.digestReplyCount), isSimilar ? [] : total,
      count("send", "message", \.messageCount),
    ].flatMap(\.self)
    return [main, total].first { !$0.isEmpty }
      ?? time("give the first result after", \.firstResultTime)
  }
}
