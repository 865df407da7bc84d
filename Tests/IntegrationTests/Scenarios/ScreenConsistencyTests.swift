import Explanations
import Language
import PBFT
import Screens
import SeedSupport
import Simulation
import Testing

/// The displayed text must not contradict the cluster's state, whichever rule is disabled.
@Suite struct `Consistency of displayed text with the cluster's state` {
  /// The test checks at most one in every `samplingInterval` pairs of scenario and rule, because
  /// checking them all takes too long.
  ///
  /// `PBFT_SEED` selects other pairs; at full scale, the seeds 0 to 15 together cover them all.
  static let samplingInterval = 16
  static let sampleOffset = Int(Seeds.fromEnvironment ?? 0)

  /// Runs each demo several times, disabling a different protocol rule each time.
  @Test
  func `displayed text matches the cluster's state even when a protocol rule is disabled`() throws {
    var (formulaLineCount, timerLineCount) = (0, 0)
    var problems: [String] = []
    for (index, path) in (try RepositoryFiles.demos() + RepositoryFiles.disabledRuleDemos())
      .enumerated()
    {
      let scenario = try DemoCache.scenario(path)
      let rules = Rule.allCases.filter {
        (Int($0.rawValue) + index + Self.sampleOffset) % Self.samplingInterval == 0
          && $0.reasonCannotBeDisabled == nil
      }
      for rule in Sweep.sample(rules, offset: index) {
        var configuration = scenario.configuration
        configuration.scheme = .ideal
        configuration.settings.rulesOff.insert(rule)
        var output = RenderedOutput(History(configuration))
        let commands = scenario.commands
        // Check the output after at most two of the scenario's commands. The choice depends on the
        // disabled rule, so that the runs cover different parts of the scenario.
        let checkedCommandIndices = [0, 1].map {
          (Int(rule.rawValue) / 2 + $0 * commands.count / 2) % commands.count
        }
        for (commandIndex, command) in commands.prefix((checkedCommandIndices.max() ?? 0) + 1)
          .enumerated()
        {
          _ = try? output.history.perform(command)
          guard checkedCommandIndices.contains(commandIndex) else { continue }
          let lines = output.lines
          formulaLineCount += lines.count { $0.contains("f + 1 = ") }
          timerLineCount += lines.count { $0.contains("timer off") }
          let checker = ConsistencyChecker(output.history.world)
          for line in lines {
            for problem in checker.problems(in: line) {
              problems.append(
                "\(path) without \(rule.name), command \(commandIndex + 1): \(problem)\n  \(line)")
            }
          }
        }
      }
    }
    #expect(formulaLineCount > Sweep.threshold(400) && timerLineCount > Sweep.threshold(400))
    #expect(
      problems.isEmpty, "\(problems.count) wrong:\n\(problems.prefix(12).joined(separator: "\n"))")
  }
}

/// A sample of the text that the program displays at the history's current step.
private struct RenderedOutput {
  var history: History

  init(_ history: History) { self.history = history }

  var lines: [String] {
    var model = Model(history: history)
    var lines: [String] = []
    for command in ["view-change", "replicas", "where", "why", "tab view-change 160x45"] {
      _ = model.handleLine(command) { lines.append($0) }
    }
    let highestExecutedSequence = history.world.replicas.map(\.lastExecuted.number).max() ?? 0
    _ = model.handleLine("quorums \(highestExecutedSequence + 1)") { lines.append($0) }
    for traceEvent in history.recentEvents.last ?? [] {
      lines.append(
        EventFormatter(labelledDigests: history.world.requestLabels, cluster: history.world.cluster)
          .sentence(
            traceEvent))
    }
    return lines
  }
}

/// Checks rendered text against the state of the cluster.
private struct ConsistencyChecker {
  let world: World
  private let f: Int

  // The regexes are built once for all lines, because compiling one takes longer than matching it.
  private let formulaPattern = #/(2f ?\+ ?1|f ?\+ ?1|2f) ?= ?(\d+)/#
  private let noTimerPattern =
    #/^[ ›>]*(R\d+)\b.*\b(?:timer off|no view-change timer is running)\b/#
  private let stoppedTimerPattern = #/(R\d+)'s view-change timer is not running/#
  private let noRequestWaitingPattern = #/no request is waiting/#
  private let disabledRulePattern = #/([a-z]+(?:-[a-z]+)*) is disabled\b/#
  private let viewChangeTallyPattern = #/^(R\d+)\b.*\bhas (\d+) of \d+ VIEW-CHANGEs/#

  init(_ world: World) {
    self.world = world
    // The simulator uses f = 1 for a cluster that starts with fewer than four replicas, until its
    // membership changes.
    f = max((world.cluster.replicaCount - 1) / 3, world.members.epoch == 0 ? 1 : 0)
  }

  func problems(in line: String) -> [String] {
    formulaProblems(line) + timerProblems(line) + disabledRuleProblems(line)
      + viewChangeProblems(line)
  }

  /// Checks that each formula such as `2f + 1 = 3` has the right value for the cluster's f,
  /// whichever rules are disabled.
  private func formulaProblems(_ line: String) -> [String] {
    guard line.contains("=") else { return [] }
    return line.matches(of: formulaPattern).compactMap { match in
      let formula = match.output.1.filter { $0 != " " }
      let expected = ["2f+1": 2 * f + 1, "f+1": f + 1, "2f": 2 * f][formula]
      return Int(match.output.2) == expected ? nil : "\(match.output.0) in a cluster of f = \(f)"
    }
  }

  /// Checks a line that says that a replica's view-change timer is off.
  ///
  /// The timer must really be off. If the line adds "no request is waiting", that must be true too.
  private func timerProblems(_ line: String) -> [String] {
    guard line.contains("timer"),
      let match = line.firstMatch(of: noTimerPattern) ?? line.firstMatch(of: stoppedTimerPattern),
      let replica = world.replicas.first(where: { $0.id.description == match.output.1 })
    else { return [] }
    var problems: [String] = []
    if !world.isCrashed(replica.id),
      world.pendingTimers.contains(where: {
        $0.owner == .replica(replica.id) && $0.name == .viewChange && !$0.isTwin
      })
    {
      problems.append("\(replica.id)'s view-change timer runs")
    }
    let isAboutOneReplica =
      line.matches(of: noRequestWaitingPattern).count == 1
      && line.matches(of: stoppedTimerPattern).count <= 1
    if isAboutOneReplica, !replica.waitingRequests.isEmpty, line.contains("no request is waiting") {
      problems.append("\(replica.id) holds \(replica.waitingRequests.map(\.request))")
    }
    return problems
  }

  /// Checks that a line does not misstate whether a protocol rule is enabled.
  ///
  /// For example, "timeout doubled" must not appear while the `backOff` rule is disabled.
  private func disabledRuleProblems(_ line: String) -> [String] {
    var problems: [String] = []
    for match in line.contains(" is disabled") ? line.matches(of: disabledRulePattern) : [] {
      guard let rule = Rule(name: String(match.output.1)) else { continue }
      if !world.rulesOff.contains(rule) { problems.append("\(rule.name) is on") }
    }
    let phrasesImplyingRuleIsOn: [(Rule, [String])] = [
      (.newViewComputed, ["recomputes O", "every backup checks"]),
      (
        .join,
        ["needed to join", "joins in", "replicas join", "others to join", "sends its own, even if"]
      ),
      (.timeout, ["then it requests view", "will request view"]),
      (.backOff, ["doubles the timeout", "timeout doubled"]),
      (.proofsInViewChange, ["its prepared certificates above h"]),
      (.active, ["The backup stops accepting"]),
    ]
    for (rule, phrases) in phrasesImplyingRuleIsOn where world.rulesOff.contains(rule) {
      for phrase in phrases where line.contains(phrase) {
        problems.append("\(rule.name) is off")
      }
    }
    return problems
  }

  /// Checks a displayed count of VIEW-CHANGEs against those that the replica holds, counting each
  /// sender once.
  private func viewChangeProblems(_ line: String) -> [String] {
    guard line.hasPrefix("R"), let match = line.firstMatch(of: viewChangeTallyPattern),
      line.contains("VIEW-CHANGEs and waits")
        || line.hasPrefix("\(match.output.1) has \(match.output.2) of "),
      let replica = world.replicas.first(where: { $0.id.description == match.output.1 })
    else { return [] }
    // The new primary counts only VIEW-CHANGEs for its own view; a backup also counts those for
    // higher views (§4.5.2).
    let isPrimary = replica.isPrimary
    let countedViewChanges = replica.viewChanges.filter {
      isPrimary ? $0.view == replica.view : $0.view >= replica.view
    }
    let senderCount = Set(countedViewChanges.map(\.replica)).count
    return Int(match.output.2) == senderCount ? [] : ["\(replica.id) holds \(senderCount)"]
  }
}
