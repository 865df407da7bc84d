internal import Language
internal import PBFT
package import Simulation

/// A student's progress with an assignment, on the current branch of a history.
///
/// The same checks apply to interactive play, to a submission and to the scenario's own solution.
package struct Attempt: Sendable {
  package let assignment: Assignment
  /// The step at which the student took control.
  package let start: Int
  /// For each goal, the step at which it became true or, for a `keep` goal, false; nil if that has
  /// not happened.
  package private(set) var decided: [Int?]
  /// For each remark, the step at which its condition became true; nil if it has not.
  package private(set) var remarked: [Int?]
  /// The student's commands that count towards the command limit.
  package private(set) var commands: [Command] = []
  /// The first violation of the task's rules, after which no further goal can be reached.
  package private(set) var breach: Breach?
  /// Whether every `goal` is reached, after which nothing changes the points.
  private var hasReachedGoals: Bool = false
  private var lastCommand: Instant
  private var trail = HistoryCursor()
  /// The last step of the history that has been evaluated.
  private var seen: Int

  package struct Breach: Hashable, Sendable {
    package let step: Int
    package let text: String
  }

  /// An attempt that begins at the present moment of a history.
  package init(_ assignment: Assignment, from history: History) {
    self.assignment = assignment
    (start, seen) = (history.step, history.step)
    lastCommand = history.world.now
    decided = Array(repeating: nil, count: assignment.goals.count)
    remarked = Array(repeating: nil, count: assignment.remarks.count)
    _ = trail.turn(to: history)
    look(at: history.world)
  }

  /// Evaluates the steps taken since the last call.
  ///
  /// After a rewind or a change of branch, evaluates the attempt again from its start.
  package mutating func follow(_ history: History) {
    let common = trail.turn(to: history)
    guard history.step != seen || common < seen else { return }
    guard common >= start, history.step >= start else { return }
    if common < seen || history.step < seen {
      // The history has switched to another branch or gone back on this one, so start again.
      var beginning = history
      beginning.seek(start)
      var again = Attempt(assignment, from: beginning)
      again.walk(to: history)
      again.trail = trail
      self = again
    } else {
      walk(to: history)
    }
  }

  /// Checks the one step taken since the last call, if any; for callers that never go back in time.
  package mutating func advance(with history: History) {
    guard history.step > seen else { return }
    look(at: history.world, after: history.recordedAction(after: history.step - 1))
    seen = history.step
  }

  private mutating func walk(to history: History) {
    guard history.step > seen else { return }
    if history.step > seen + 1 {
      var past = history
      past.seek(seen)
      while past.step + 1 < history.step {
        past.seek(past.step + 1)
        look(at: past.world, after: history.recordedAction(after: past.step - 1))
      }
    }
    look(at: history.world, after: history.recordedAction(after: history.step - 1))
    seen = history.step
  }

  private mutating func look(at world: World, after action: RecordedAction?) {
    if case .command(let command)? = action, command.counts { take(command, world) }
    // A faulty spare starts to count when it joins, which is some steps after the command.
    if world.settings.isReconfigurable, !commands.isEmpty { checkFaults(in: world) }
    look(at: world)
  }

  private mutating func take(_ command: Command, _ world: World) {
    commands.append(command)
    lastCommand = world.now
    if let obstacle = assignment.obstacle(to: command) { breach(obstacle, world.step) }
    if let most = assignment.mostCommands, commands.count > most {
      breach("this is command \(commands.count), but the limit is \(most)", world.step)
    }
    checkFaults(in: world)
  }

  private mutating func checkFaults(in world: World) {
    guard let most = assignment.mostFaults, case let faults = world.faultCount, faults > most else {
      return
    }
    let faulty: String = faults == 1 ? "1 replica is" : "\(faults) replicas are"
    breach("\(faulty) faulty, but the limit is \(most)", world.step)
  }

  private mutating func breach(_ text: String, _ step: Int) {
    if breach == nil { breach = Breach(step: step, text: text) }
  }

  private mutating func look(at world: World) {
    for (index, remark) in assignment.remarks.enumerated()
    where remarked[index] == nil && world.holds(remark.condition) {
      remarked[index] = world.step
    }
    if hasReachedGoals { return }
    let isLate =
      world.now.microseconds - lastCommand.microseconds > assignment.patience.microseconds
    for (index, goal) in assignment.goals.enumerated() where decided[index] == nil {
      if goal.isKept {
        if !world.holds(goal.condition) { decided[index] = world.step }
      } else if breach == nil, !isLate, world.holds(goal.condition) {
        decided[index] = world.step
      }
    }
    let goals: [LessonLine.Goal] = assignment.goals
    hasReachedGoals =
      goals.contains { !$0.isKept }
      && goals.indices.allSatisfy { goals[$0].isKept || decided[$0] != nil }
  }
}

extension Attempt {
  /// Returns whether a goal is met.
  ///
  /// If the task also has ordinary goals, a `keep` goal counts only once one of those is reached.
  package func isReached(_ index: Int) -> Bool {
    guard assignment.goals[index].isKept else { return decided[index] != nil }
    let others = assignment.goals.indices.filter { !assignment.goals[$0].isKept }
    return decided[index] == nil && (breach == nil || hasReachedGoals)
      && (others.isEmpty || others.contains { decided[$0] != nil })
  }

  /// Whether every goal is reached.
  package var isSolved: Bool {
    !assignment.goals.isEmpty && assignment.goals.indices.allSatisfy(isReached)
  }

  /// Runs the simulation until every goal is reached or no further goal can be.
  ///
  /// The attempt must already have evaluated the history up to its current step.
  package mutating func wait(in history: inout History, atMost steps: Int = .max) {
    let end = history.world.now + assignment.patience
    let last = history.step + Swift.min(steps, 1 << 40)
    while !isSettled, history.step < last, let due = history.world.next?.due, due <= end {
      guard (try? history.perform(.step)) != nil else { return }
      advance(with: history)
    }
  }

  /// Whether waiting can no longer change the points.
  private var isSettled: Bool { breach != nil || hasReachedGoals }
}
