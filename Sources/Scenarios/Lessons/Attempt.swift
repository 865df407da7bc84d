internal import Language
internal import PBFT
package import Simulation

/// Tracks a student's progress towards the goals of an assignment, along the current branch of the
/// simulation's history.
///
/// The same checks apply to interactive use, to a submitted session and to the scenario's own
/// solution.
package struct Attempt: Sendable {
  package let assignment: Assignment
  /// The step at which the student took control.
  package let startStep: Int
  /// For each goal, the step at which it was reached, or nil if it has not been reached.
  ///
  /// For a goal that must hold throughout the run, the entry is instead the step at which the goal
  /// was first violated.
  package private(set) var goalOutcomeSteps: [Int?]
  /// For each of the assignment's feedback messages (`remarks`), the step at which its condition
  /// first held; nil if it has not held yet.
  package private(set) var feedbackTriggerSteps: [Int?]
  package private(set) var commandCount: CommandCount
  /// The first violation of the assignment's restrictions; neither its step nor a later one counts.
  package private(set) var restrictionViolation: RestrictionViolation?
  /// A step after which the student's commands may add points, but must not lose any.
  private var fallbackStep: Int?
  /// The step after which commands were left out of the score, because they lose points.
  package private(set) var lastCountedStep: Int?
  /// Whether the goals already have their final outcomes, which is the case after a violation.
  private var isConcluded: Bool = false
  /// Whether the student has reached all the goals, which makes the score final.
  ///
  /// Goals that must hold throughout the run are ignored here. The value stays false if the
  /// assignment has no other goals.
  private var hasReachedGoals: Bool = false
  private var lastCommandTime: Instant
  private var cursor = HistoryCursor()
  /// The last step of the history that has been evaluated.
  private var lastEvaluatedStep: Int

  /// A breach of the assignment's restrictions: a forbidden command, too many commands or too many
  /// faulty replicas.
  package struct RestrictionViolation: Hashable, Sendable {
    package let step: Int
    /// Nil if an event has exceeded the limit.
    package let command: Command?
    package let text: String
  }

  /// The most steps that are simulated to find a score; a longer run is treated as endless.
  package static let maxSteps: Int = 20_000

  /// The student's commands that count towards the command limit.
  package var commands: [Command] { commandCount.commands }

  /// Creates an attempt that starts at the history's current step.
  package init(_ assignment: Assignment, from history: History) {
    self.assignment = assignment
    commandCount = CommandCount(for: assignment)
    (startStep, lastEvaluatedStep) = (history.step, history.step)
    lastCommandTime = history.world.now
    goalOutcomeSteps = Array(repeating: nil, count: assignment.goals.count)
    feedbackTriggerSteps = Array(repeating: nil, count: assignment.remarks.count)
    _ = cursor.markAllStepsProcessed(in: history)
    evaluateConditions(in: history.world)
  }

  /// Evaluates the steps taken since the last call.
  ///
  /// After a rewind or a change of branch, the whole attempt is evaluated again. Nothing is
  /// evaluated if the user has gone back to a step earlier than `startStep`. After a violation, a
  /// graded attempt has the goals of its `Score`.
  package mutating func updateProgress(from history: History) {
    let lastUnchangedStep = cursor.markAllStepsProcessed(in: history)
    guard history.step != lastEvaluatedStep || lastUnchangedStep < lastEvaluatedStep else { return }
    guard lastUnchangedStep >= startStep, history.step >= startStep else { return }
    if let violation = restrictionViolation, violation.step <= min(lastUnchangedStep, history.step)
    {
      lastEvaluatedStep = history.step
    } else if lastUnchangedStep < lastEvaluatedStep || history.step < lastEvaluatedStep {
      // The history has switched to another branch or gone back on this one, so start again.
      var historyAtStart = history
      historyAtStart.seek(startStep)
      var restartedAttempt = Attempt(assignment, from: historyAtStart)
      restartedAttempt.evaluateSteps(upTo: history)
      restartedAttempt.cursor = cursor
      self = restartedAttempt
    } else {
      evaluateSteps(upTo: history)
    }
    guard assignment.isGraded, restrictionViolation != nil, !isConcluded else { return }
    var concluded: Attempt = Score(of: self, in: history).attempt
    // The remarks are about the run on the screen.
    concluded.feedbackTriggerSteps = feedbackTriggerSteps
    concluded.cursor = cursor
    concluded.lastEvaluatedStep = history.step
    self = concluded
  }

  /// Evaluates the latest step, if it is new.
  ///
  /// The caller must call this after every step and must never rewind the history.
  package mutating func evaluateLatestStep(of history: History) {
    guard history.step > lastEvaluatedStep else { return }
    evaluateCurrentStep(of: history)
    lastEvaluatedStep = history.step
  }

  private mutating func evaluateSteps(upTo history: History) {
    guard history.step > lastEvaluatedStep else { return }
    if history.step > lastEvaluatedStep + 1 {
      var rewoundHistory = history
      rewoundHistory.seek(lastEvaluatedStep)
      while rewoundHistory.step + 1 < history.step, restrictionViolation == nil {
        rewoundHistory.seek(rewoundHistory.step + 1)
        evaluateCurrentStep(of: rewoundHistory)
      }
    }
    evaluateCurrentStep(of: history)
    lastEvaluatedStep = history.step
  }

  private mutating func evaluateCurrentStep(of history: History) {
    guard restrictionViolation == nil else { return }
    let world = history.world
    let action = history.recordedAction(after: history.step - 1)
    if case .command(let command)? = action, command.countsTowardsCommandLimit {
      var count: CommandCount = commandCount
      if let breach = count.add(
        command, events: { history.traceEvents(of: history.step) }, in: world)
      {
        return record(breach, by: command, at: world.step)
      }
      if fallbackStep == nil, mustKeepScore { fallbackStep = world.step - 1 }
      commandCount = count
      lastCommandTime = world.now
    }
    // Check the limit on faulty replicas after every step, not just after the student's commands. A
    // reconfiguration can exceed the limit by adding an already faulty replica to the cluster.
    if world.settings.isReconfigurable, !commands.isEmpty,
      let breach = commandCount.breachOfFaultLimit(in: world)
    {
      return record(breach, by: nil, at: world.step)
    }
    evaluateConditions(in: world)
  }

  /// Whether a further command may only improve the score.
  ///
  /// That is so once the task is solved, and if the command is allowed only because some drops are free.
  private var mustKeepScore: Bool {
    isSolved && !commands.isEmpty
      || commands.count + commandCount.freeDropCount == assignment.maxCommands
  }

  private mutating func record(_ breach: CommandCount.Breach, by command: Command?, at step: Int) {
    restrictionViolation = RestrictionViolation(step: step, command: command, text: breach.text)
  }

  private mutating func evaluateConditions(in world: World) {
    for (index, remark) in assignment.remarks.enumerated()
    where feedbackTriggerSteps[index] == nil && world.holds(remark.condition) {
      feedbackTriggerSteps[index] = world.step
    }
    if hasReachedGoals { return }
    let isPastTimeLimit: Bool = isPastTimeLimit(in: world)
    for (index, goal) in assignment.goals.enumerated() where goalOutcomeSteps[index] == nil {
      if goal.mustHoldThroughout {
        if !world.holds(goal.condition) { goalOutcomeSteps[index] = world.step }
      } else if !isPastTimeLimit, world.holds(goal.condition) {
        goalOutcomeSteps[index] = world.step
      }
    }
    let goals: [LessonLine.Goal] = assignment.goals
    hasReachedGoals =
      goals.contains { !$0.mustHoldThroughout }
      && goals.indices.allSatisfy { goals[$0].mustHoldThroughout || goalOutcomeSteps[$0] != nil }
  }
}

extension Attempt {
  /// Returns whether the goal at `index` is met.
  package func isGoalMet(at index: Int) -> Bool {
    guard assignment.goals[index].mustHoldThroughout else { return goalOutcomeSteps[index] != nil }
    // A student could satisfy a goal that must hold throughout just by staying idle. So if the
    // assignment also has goals to reach, require at least one of those as well.
    let goalsToReach = assignment.goals.indices.filter { !assignment.goals[$0].mustHoldThroughout }
    return goalOutcomeSteps[index] == nil
      && (goalsToReach.isEmpty || goalsToReach.contains { goalOutcomeSteps[$0] != nil })
  }

  /// Returns whether so much time has passed since the last command that a goal no longer counts.
  package func isPastTimeLimit(in world: World) -> Bool {
    world.now > lastCommandTime + assignment.timeLimit
  }

  /// Returns whether the student's last command has had five simulated seconds to take effect.
  package func hasWaitedLong(in world: World) -> Bool { world.now >= lastCommandTime + .seconds(5) }

  /// The author's remark whose condition became true last; of several, the first in the file.
  package var latestRemark: String? {
    zip(feedbackTriggerSteps, assignment.remarks).compactMap { step, remark in
      step.map { ($0, remark.text) }
    }.max { $0.0 < $1.0 }?.1
  }

  /// Whether the assignment has goals and all of them are met.
  package var isSolved: Bool {
    !assignment.goals.isEmpty && assignment.goals.indices.allSatisfy(isGoalMet)
  }

  package var points: Int {
    assignment.goals.indices.filter(isGoalMet).reduce(0) { $0 + assignment.goals[$1].points }
  }

  /// Gives the goals their final outcomes, and moves the history to the step at which they are known.
  ///
  /// The attempt must have been evaluated up to the history's current step.
  mutating func conclude(in history: inout History) {
    guard !isConcluded else { return }
    let violation: RestrictionViolation? = restrictionViolation.take()
    if let violation {
      history.seek(violation.step - 1)
      lastEvaluatedStep = history.step
    }
    runUntilScoreIsFinal(in: &history)
    if !isSolved, let fallbackStep {
      var shorterHistory: History = history
      shorterHistory.seek(startStep)
      var shorter = Attempt(assignment, from: shorterHistory)
      shorterHistory.seek(fallbackStep)
      shorter.evaluateSteps(upTo: shorterHistory)
      shorter.runUntilScoreIsFinal(in: &shorterHistory)
      if shorter.points > points {
        self = shorter
        history = shorterHistory
        lastCountedStep = fallbackStep
      }
    }
    restrictionViolation = violation ?? restrictionViolation
    isConcluded = true
  }

  /// Runs the simulation without further commands, until the goals are reached or time or steps run out.
  private mutating func runUntilScoreIsFinal(in history: inout History) {
    let deadline = history.world.now + assignment.timeLimit
    let lastStep: Int = history.step + Self.maxSteps
    while restrictionViolation == nil, !hasReachedGoals, history.step < lastStep,
      let due = history.world.nextEvent?.due, due <= deadline
    {
      guard (try? history.perform(.step)) != nil else { return }
      evaluateLatestStep(of: history)
    }
  }
}
