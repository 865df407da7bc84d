package import Language
internal import PBFT
package import Simulation

/// Follows the lines of a scenario, to find the question that its next `outcome` answers.
///
/// Without a `QuestionMarker`, the question begins with the first fault or repair. Without one of
/// those either, it is about the cluster's settings.
struct QuestionTracker: Sendable {
  /// The step of the previous outcome.
  private let firstStep: Int
  private var start: Int?
  private var followUpStart: Int?
  private var isMarked: Bool = false
  private var setUpStart: Int?
  private var setUp: [ClosedRange<Int>] = []
  private var settings: [Setting] = []
  private var commands: [Command] = []

  init(after step: Int) { firstStep = step }

  /// Notes a line that is about to be played at this step.
  mutating func note(_ statement: Scenario.Statement, at step: Int) {
    // A lesson that goes back in time leaves its question behind.
    if step < max(start ?? firstStep, followUpStart ?? 0) { self = QuestionTracker(after: step) }
    switch statement {
    case .lesson(.questionMarker(let marker)): note(marker, at: step)
    case .lesson(.outcome): endSetUp(at: step)
    case .command(let command) where command.role != .neither && setUpStart == nil:
      start = start ?? step
      commands.append(command)
    default: break
    }
  }

  private mutating func note(_ marker: QuestionMarker, at step: Int) {
    if !isMarked {
      isMarked = true
      start = step
      commands = []
    }
    endSetUp(at: step)
    switch marker {
    case .setUp: setUpStart = step
    case .whatIf(let named): settings += named
    case .followUp: followUpStart = step
    }
  }

  private mutating func endSetUp(at step: Int) {
    if let first = setUpStart.take(), first < step { setUp.append((first + 1)...step) }
  }

  func question(in world: World) -> AskedQuestion {
    let compared: [Setting] = start == nil ? world.configuration.settingsInQuestion : settings
    let cluster = compared.isEmpty ? [] : [QuestionPart(compared, of: world.configuration)]
    var question: AskedQuestion = AskedQuestion(
      cluster + commands.map(QuestionPart.init), after: start ?? firstStep,
      upTo: world.step, at: ReplicaID(0))
    question.followUpStart = followUpStart ?? question.start
    question.setUp = setUp
    question.settings = compared.map(\.keyword)
    question.opensSession = question.start == 0
    return question
  }
}

extension Configuration {
  /// The settings that the outcome of a run without faults compares with their defaults.
  package var settingsInQuestion: [Setting] {
    changedSettings(since: Configuration()).filter {
      ![.protocol, .seed, .scheme, .without].contains($0)
    }
  }
}

extension Scenario {
  /// Plays the lines before the `outcome` or `play-answer` at this index, and returns its question.
  package func whatIf(answeredAt index: Int) throws(CommandError) -> AskedQuestion {
    var opening: Scenario = Scenario(configuration: configuration, lines: Array(lines[..<index]))
    opening.configuration.scheme = .ideal
    var player: ScenarioPlayer = ScenarioPlayer(opening)
    do throws(LanguageError) { try player.play() } catch { throw CommandError(error.description) }
    player.questionTracker.note(lines[index].statement, at: player.history.step)
    return player.questionTracker.question(in: player.history.world)
  }
}
