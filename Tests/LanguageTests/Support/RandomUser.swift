import Language
import PBFT
import Scenarios
import Simulation

/// A simulated user who performs random commands on a history and moves back and forth in time.
struct RandomUser {
  private var generator: SyntaxGenerator
  let scenario: Scenario
  private(set) var history: History
  /// The branch ID and step at which the user reached each lesson stop (a point where the lesson
  /// waits).
  private var lessonStopPositions: [(number: Int, branch: Int, step: Int)] = []
  /// A helper that runs each command in increments of random size.
  ///
  /// If nil, each command runs without interruption.
  var incrementalRunner: RandomIncrementalRunner?
  /// One line per command: its event count and final step, or the error that rejected the command.
  private(set) var transcript: [String] = []

  init(seed: UInt64) throws {
    generator = SyntaxGenerator(seed: seed)
    scenario = try Scenario(
      parsing: """
        title "A \\"page\\""
        world seed=\(seed) clients=3 scheme=ideal
        say "First this."
        request alice append x 1
        stop "one"
        run 100ms
        stop
        stop
        expect not violated

        """)
    history = History(scenario.configuration, limit: 1_500)
  }

  /// The lesson stops (points where the lesson waits) that the user has reached, on branches that
  /// still exist.
  var reachedLessonStops: [ReachedLessonStop] {
    lessonStopPositions.compactMap { stop in
      history.branches.firstIndex { $0.id == stop.branch }.map {
        ReachedLessonStop(stop.number, Moment(branch: $0, step: stop.step))
      }
    }
  }

  /// Performs one random action, such as running a command or moving through the history.
  mutating func performRandomAction() {
    switch generator.integer(below: 20) {
    case 0...8: perform(ResumableOperation(randomCommand()))
    case 9, 10:
      perform(ResumableOperation(.run(.milliseconds(generator.integer(below: 300)))))
    case 11...17: perform(ResumableOperation(randomHistoryCommand()))
    case 18:
      // Jump to a random step first, so that the command may fork the history.
      history.go(
        to: generator.integer(below: history.branches.count), step: generator.integer(below: 60))
      perform(ResumableOperation(generator.coinFlip() ? .run(.milliseconds(1)) : randomCommand()))
    default:
      if lessonStopPositions.count < scenario.lessonStopCount {
        lessonStopPositions.append(
          (lessonStopPositions.count + 1, history.branches[history.branch].id, history.step))
      }
    }
  }

  private mutating func perform(_ resumableOperation: ResumableOperation) {
    var eventCount = 0
    do throws(CommandError) {
      if incrementalRunner != nil {
        try incrementalRunner?.perform(resumableOperation, in: &history) { eventCount += $0.count }
      } else {
        var resumableOperation = resumableOperation
        try resumableOperation.finish(in: &history) { eventCount += $0.count }
      }
      transcript.append("\(eventCount) happenings to step \(history.step)")
    } catch {
      transcript.append(error.description)
    }
  }

  private mutating func randomCommand() -> Command {
    let replica = ReplicaID(generator.integer(below: 4))
    let client = ClientID(generator.integer(below: 3))
    let link = LinkPattern(
      from: .replica(replica),
      to: generator.valueOrNil { .replica(ReplicaID($0.integer(below: 4))) },
      bothWays: generator.coinFlip())
    return switch generator.integer(below: 18) {
    case 0, 1: .request(client, .append(key: "x", value: generator.text()))
    case 2, 3, 4: .step
    case 5: .run(Duration(microseconds: generator.integer(below: 900_000)))
    case 6:
      .runUntil(
        .executed(SequenceNumber(1 + generator.integer(below: 4)), nil, .anyCorrect),
        within: .seconds(2))
    case 7: .crash(replica)
    case 8: .restart(replica)
    case 9: .delay(link, by: .milliseconds(generator.integer(below: 500)))
    case 10: .cut(link)
    case 11: .heal(nil)
    case 12: .deliver(.number(generator.integer(below: 60)))
    case 13: .drop(.number(generator.integer(below: 60)))
    case 14: .fire(.replica(replica), .viewChange)
    case 15: .silence(replica)
    case 16: .misbehave(replica, FaultSpecification(.wrongDigest))
    default: .load(every: generator.valueOrNil { .milliseconds(100 + $0.integer(below: 300)) })
    }
  }

  private mutating func randomHistoryCommand() -> TimeCommand {
    let branch = generator.pick(history.branches)
    return switch generator.integer(below: 13) {
    case 0, 1: .forward(1 + generator.integer(below: 40))
    case 2: .back(1 + generator.integer(below: 20))
    case 3: .backFor(.milliseconds(generator.integer(below: 200)))
    case 4: .backUntil(.executed(SequenceNumber(1), nil, .anyCorrect))
    case 5: .next(generator.pick([.phase, .event]))
    case 6: .previous(generator.pick([.phase, .fault]))
    case 7: .goTo(step: generator.integer(below: branch.end + 1), branch: branch.name)
    case 8: .name(generator.pick(["calm", "Main", "main", "a", "b", "c", generator.branchName()]))
    case 9: .note(generator.text())
    case 10:
      generator.coinFlip()
        ? .breakAt(generator.condition(depth: 1))
        : .breakOff(generator.coinFlip() ? history.breakpoints.first : nil)
    case 11:
      generator.coinFlip()
        ? .watch(generator.watchExpression())
        : .watchOff(generator.valueOrNil { $0.watchExpression() })
    default: .forget(branch.name)
    }
  }

  /// Describes the first difference between `other` and this user's history, or returns nil if they
  /// match.
  func difference(from other: History, _ stops: [ReachedLessonStop]) -> String? {
    let (expected, actual) = (history.branches, other.branches)
    if expected.map(\.name) != actual.map(\.name) {
      return "names \(actual.map(\.name)), not \(expected.map(\.name))"
    }
    if expected.map(\.parent) != actual.map(\.parent)
      || expected.map(\.forkStep) != actual.map(\.forkStep)
    {
      return "another tree"
    }
    for index in expected.indices {
      let name = expected[index].name
      if expected[index].end != actual[index].end { return "\(name) ends at \(actual[index].end)" }
      if expected[index].notes != actual[index].notes { return "\(name) has other notes" }
      if expected[index].eventFlagsByStep != actual[index].eventFlagsByStep {
        return "\(name) has other marks"
      }
      let end = Moment(branch: index, step: expected[index].end)
      if history.world(at: end) != other.world(at: end) { return "\(name) ends otherwise" }
    }
    if history.breakpoints != other.breakpoints { return "other breakpoints" }
    if history.watchExpressions != other.watchExpressions { return "other watched values" }
    if history.branch != other.branch || history.step != other.step { return "another moment" }
    if history.world != other.world { return "another world" }
    return reachedLessonStops == stops ? nil : "stops \(stops), not \(reachedLessonStops)"
  }
}
