package import Language
package import PBFT
package import Simulation

/// The part of a lesson in which the student controls the cluster, either to experiment freely or
/// to solve a task with graded goals.
package struct Assignment: Hashable, Sendable {
  package let text: String
  /// Whether the assignment is a graded task, rather than ungraded experimentation.
  package let isGraded: Bool
  /// The remarks for the student; each appears when its condition becomes true.
  package var remarks: [Remark] = []
  package var goals: [LessonLine.Goal] = []
  /// The keywords of the commands that the student may use, in addition to `step` and `run`.
  ///
  /// An empty list allows every keyword except `rule`, which turns protocol rules on and off.
  package var allowedCommands: [String] = []
  package var maxCommands: Int?
  package var maxFaults: Int?
  /// The time limit for reaching a goal, in simulated time from the student's last command.
  package var timeLimit = Duration.seconds(60)
  package var hints: [String] = []
  /// The commands of the shortest known solution.
  package var solution: [Command] = []
  /// Whether this is a handout, from which the solution has been taken out.
  package var omitsSolution: Bool = false

  package struct Remark: Hashable, Sendable {
    package let condition: Condition
    package let text: String
  }

  /// Explains why one of the assignment's conditions can never hold in this cluster; nil if no such
  /// condition is found.
  package func impossibleConditionReason(in world: World) -> String? {
    // Skip the check when emulating an earlier version of this program that lacked it.
    guard !world.settings.emulates(.acceptingImpossibleConditions) else { return nil }
    for condition in goals.map(\.condition) + remarks.map(\.condition) {
      do throws(CommandError) {
        try world.validate(condition)
      } catch {
        return "`\(condition.text)`: \(error.description)"
      }
    }
    return nil
  }

  /// Whether the student must give each command separately.
  package var hasLimits: Bool { isGraded || maxCommands != nil || namesCommands }

  /// Whether the assignment lists the commands that the student may use.
  package var namesCommands: Bool { !allowedCommands.isEmpty }

  /// Returns whether the student may use the commands with this keyword.
  package func allows(_ keyword: String) -> Bool {
    namesCommands ? allowedCommands.contains(keyword) : keyword != "rule"
  }

  /// States each limit, given the number of commands that the student has used.
  package func limitTexts(after usedCount: Int) -> [String] {
    let count = maxCommands.map {
      "\($0 > usedCount ? pluralised($0 - usedCount, "command") : "no commands") left"
    }
    let kinds = allowedCommandsText
    var texts: [String] = []
    if let count, let kinds {
      texts.append("\(count) (\(kinds))")
    } else if let text = count ?? kinds {
      texts.append(text)
    }
    if let maxFaults {
      texts.append(
        maxFaults == 0 ? "no faulty replica" : "at most \(pluralised(maxFaults, "faulty replica"))")
    }
    if isGraded { texts.append("goals within \(timeLimit.textInLargestUnit) of your last command") }
    return texts
  }

  private var allowedCommandsText: String? {
    if namesCommands { return "only " + allowedCommands.joinedAsList() }
    // The shortcuts are `advance` and `end-view` and, where commands are counted, `each`.
    return isGraded ? "no rule changes or multi-step shortcuts" : nil
  }

  /// Returns the reason why the assignment forbids a command; nil if the command is allowed.
  package func rejectionReason(for command: Command) -> String? {
    guard command.countsTowardsCommandLimit else { return nil }
    if maxCommands != nil, case .each = command.baseCommand {
      return "`each` is not allowed here, because commands are counted; name one message"
    }
    let commandKeyword = command.keyword
    if command.isPlanned, hasLimits {
      return "`\(commandKeyword)` is not allowed here, because it stands for several commands"
    }
    if allows(commandKeyword) { return nil }
    return allowedCommands.isEmpty
      ? "rules cannot be changed here"
      : "\(commandKeyword) is not allowed here; you may use \(allowedCommands.joined(separator: ", "))"
  }

  /// Also forbids a graded task to forge a sequence number that is too high to simulate.
  ///
  /// A view change fills every unused sequence number below the forged one, which could exhaust
  /// memory. No limit is needed if the replicas enforce watermarks and the student cannot disable
  /// that check.
  package func rejectionReason(for command: Command, in world: World) -> String? {
    if let reason = rejectionReason(for: command) { return reason }
    guard isGraded, let forgedSequence = command.highestForgedSequence else { return nil }
    let areWatermarksEnforced: Bool =
      world.settings.protocol.hasCheckpoints && !allowedCommands.contains("rule")
      && !world.rulesOff.contains(.withinWatermarks) && !world.rulesOff.contains(.garbageCollection)
    let lastExecuted: Int =
      world.members.replicas.map { world.lastExecuted(of: $0).number }.max() ?? 0
    let maxAllowedSequence: Int = lastExecuted + Self.maxSequenceGap
    return areWatermarksEnforced || forgedSequence.number <= maxAllowedSequence
      ? nil : "this sequence number is too high to simulate; use at most \(maxAllowedSequence)"
  }

  private static let maxSequenceGap: Int = 250
}

extension Command {
  /// The command's keyword, such as `crash` for both `crash R0` and `in pbft crash R0`.
  package var keyword: String { String(baseCommand.text.prefix { $0 != " " }) }

  /// Whether the command counts towards a task's command limit; `step` and `run` do not.
  package var countsTowardsCommandLimit: Bool {
    switch baseCommand {
    case .step, .run, .runUntil: false
    default: true
    }
  }

  /// The command without its `in PROTOCOL` prefix and its `if any` suffix.
  var baseCommand: Command {
    switch self {
    case .among(_, let inner), .ifAny(let inner): inner.baseCommand
    default: self
    }
  }
}

extension Scenario {
  /// Returns the assignment that begins at `lines[index]`; nil if none begins there.
  package func assignment(at index: Int) -> Assignment? {
    var assignment: Assignment
    switch lines[index].statement {
    case .lesson(.freePlay(let text)): assignment = Assignment(text: text, isGraded: false)
    case .lesson(.task(let text)): assignment = Assignment(text: text, isGraded: true)
    default: return nil
    }
    for line in lines[(index + 1)...] {
      guard case .lesson(let lessonLine) = line.statement, lessonLine.belongsToPreviousLessonStop
      else {
        break
      }
      switch lessonLine {
      case .conditionalText(let condition, let text):
        assignment.remarks.append(Assignment.Remark(condition: condition, text: text))
      case .targetCondition(let condition, let text):
        assignment.goals.append(LessonLine.Goal(condition, text: text))
      case .goal(let goal): assignment.goals.append(goal)
      case .allowedCommands(let keywords): assignment.allowedCommands += keywords
      case .limit(.commands(let count)): assignment.maxCommands = count
      case .limit(.faults(let count)): assignment.maxFaults = count
      case .limit(.time(let time)): assignment.timeLimit = time
      case .hint(let text): assignment.hints.append(text)
      case .solution(let command): assignment.solution.append(command)
      case .omittedSolution: assignment.omitsSolution = true
      default: break
      }
    }
    return assignment
  }

  /// The scenario's first graded assignment and its index in `lines`; nil if there is none.
  package var exercise: (line: Int, assignment: Assignment)? {
    for index in lines.indices {
      if let assignment = assignment(at: index), assignment.isGraded { return (index, assignment) }
    }
    return nil
  }
}
