import PBFT

@testable import Simulation

/// A naive implementation of `History` that stores the full state at every step and finds events by
/// linear search.
///
/// The real `History` saves time and memory with snapshots, replays and per-step event flags, but
/// must give the same answers.
struct ReferenceHistory {
  /// The action taken at one step.
  enum StepAction: Equatable {
    case step
    case wait(Instant)
    case command(Command)
  }

  /// The state after one step, with the action and the events that produced it.
  struct Node {
    let action: StepAction?
    let world: World
    let traceEvents: [TraceEvent]
    /// The index of the branch that created this node.
    var owningBranchIndex: Int
  }

  /// The nodes of all branches.
  private(set) var nodes: [Node]
  /// For each branch, the indices of its nodes from step 0 onwards.
  private(set) var nodeIndicesByBranch: [[Int]] = [[0]]
  private(set) var branch = 0
  private(set) var step = 0
  var breakpoints: [Condition] = []
  /// Whether the last run, forwards or backwards, stopped because a breakpoint's condition became
  /// true.
  var isStoppedAtBreakpoint = false

  init(_ configuration: Configuration) {
    nodes = [Node(action: nil, world: World(configuration), traceEvents: [], owningBranchIndex: 0)]
  }

  var currentNodeIndices: [Int] { nodeIndicesByBranch[branch] }
  var lastStep: Int { currentNodeIndices.count - 1 }
  var world: World { world(at: step) }
  func world(at step: Int) -> World { nodes[currentNodeIndices[step]].world }
  func traceEvents(of step: Int) -> [TraceEvent] { nodes[currentNodeIndices[step]].traceEvents }

  // MARK: Forward

  /// Returns the state and events that `action` would produce at the current step.
  private func outcome(of action: StepAction) throws(CommandError) -> (World, [TraceEvent]) {
    var world = world
    let traceEvents: [TraceEvent]
    switch action {
    case .step: traceEvents = try world.perform(.step)
    case .wait(let instant):
      let waitMicroseconds = instant.microseconds - world.now.microseconds
      traceEvents = try world.perform(.run(Duration(microseconds: waitMicroseconds)))
      // `History` counts a wait as a step of its own.
      world.step += 1
    case .command(let command): traceEvents = try world.perform(command)
    }
    return (world, traceEvents)
  }

  mutating func perform(_ action: StepAction) throws(CommandError) {
    if step < lastStep, nodes[currentNodeIndices[step + 1]].action == action {
      step += 1
      return
    }
    let currentNodeIndex = currentNodeIndices[step]
    // Switch to an existing branch that takes the same action from this node.
    for otherBranch in nodeIndicesByBranch.indices
    where nodeIndicesByBranch[otherBranch].count > step + 1
      && nodeIndicesByBranch[otherBranch][step] == currentNodeIndex
    {
      let nextNodeIndex = nodeIndicesByBranch[otherBranch][step + 1]
      if nodes[nextNodeIndex].action == action {
        branch = nodes[nextNodeIndex].owningBranchIndex
        step += 1
        return
      }
    }
    let (world, traceEvents) = try outcome(of: action)
    if step < lastStep {
      nodeIndicesByBranch.append(Array(currentNodeIndices[...step]))
      branch = nodeIndicesByBranch.count - 1
    }
    nodes.append(
      Node(action: action, world: world, traceEvents: traceEvents, owningBranchIndex: branch))
    nodeIndicesByBranch[branch].append(nodes.count - 1)
    step += 1
  }

  /// Returns whether `condition` changes from false to true at `step` of the current branch.
  ///
  /// At step 0, it is enough that the condition holds.
  func becomesTrue(_ condition: Condition, at step: Int) -> Bool {
    world(at: step).holds(condition) && (step == 0 || !world(at: step - 1).holds(condition))
  }

  private func hitsBreakpoint(at step: Int) -> Bool {
    breakpoints.contains { becomesTrue($0, at: step) }
  }

  mutating func run(_ duration: Duration) throws(CommandError) {
    let limit = world.now + duration
    isStoppedAtBreakpoint = false
    while let action = nextAction(until: limit) {
      try perform(action)
      isStoppedAtBreakpoint = hitsBreakpoint(at: step)
      if isStoppedAtBreakpoint { return }
    }
    if step < lastStep { return }
    guard world.now < limit else { return }
    try perform(.wait(limit))
    isStoppedAtBreakpoint = hitsBreakpoint(at: step)
  }

  /// Returns the next action that is due by the time `limit`, if any.
  ///
  /// An action that is already recorded on the branch takes priority over a new one.
  private func nextAction(until limit: Instant) -> StepAction? {
    if step < lastStep, let recordedAction = nodes[currentNodeIndices[step + 1]].action {
      switch recordedAction {
      case .command: return recordedAction
      case .wait(let instant): return instant <= limit ? recordedAction : nil
      case .step: break
      }
    }
    guard let due = world.nextEvent?.due, due <= limit else { return nil }
    return .step
  }

  mutating func run(until condition: Condition, within duration: Duration) throws(CommandError) {
    let limit = world.now + duration
    isStoppedAtBreakpoint = false
    while !world.holds(condition) {
      guard let action = nextAction(until: limit) else {
        throw CommandError("the condition did not become true")
      }
      try perform(action)
      isStoppedAtBreakpoint = hitsBreakpoint(at: step)
      if isStoppedAtBreakpoint { return }
    }
  }

  // MARK: Branches

  mutating func go(to branch: Int, step: Int) {
    self.branch = branch
    self.step = step
  }

  /// Deletes the branch `target` and all its descendants; throws if that would delete the root or
  /// the current branch.
  mutating func deleteBranch(_ target: Int) throws(CommandError) {
    let keptBranches = nodeIndicesByBranch.indices.filter { index in
      !nodeIndicesByBranch[index].contains { nodes[$0].owningBranchIndex == target }
    }
    guard target != 0, let newIndex = keptBranches.firstIndex(of: branch) else {
      throw CommandError("it cannot be forgotten")
    }
    for index in nodes.indices {
      nodes[index].owningBranchIndex =
        keptBranches.firstIndex(of: nodes[index].owningBranchIndex) ?? -1
    }
    nodeIndicesByBranch = keptBranches.map { nodeIndicesByBranch[$0] }
    branch = newIndex
  }

  /// Returns the last step that two branches share.
  func lastCommonStep(_ first: Int, _ second: Int) -> Int {
    zip(nodeIndicesByBranch[first], nodeIndicesByBranch[second]).prefix { $0 == $1 }.count - 1
  }

  // MARK: Back

  mutating func rewind(by duration: Duration) {
    let targetMicroseconds = world.now.microseconds - duration.microseconds
    let targetStep =
      (0..<step).last { world(at: $0).now.microseconds <= max(0, targetMicroseconds) } ?? step - 1
    step = (targetStep..<step).last(where: hitsBreakpoint) ?? targetStep
    isStoppedAtBreakpoint = hitsBreakpoint(at: step)
  }

  mutating func rewind(until condition: Condition) throws(CommandError) {
    isStoppedAtBreakpoint = false
    let shouldStop = { [self] in becomesTrue(condition, at: $0) || hitsBreakpoint(at: $0) }
    guard let matchingStep = (0..<step).last(where: shouldStop) else {
      throw CommandError("it did not become true")
    }
    step = matchingStep
    isStoppedAtBreakpoint = hitsBreakpoint(at: step)
  }

  // MARK: Navigation targets

  /// Scans all events of the current branch, and returns the steps that match `target`.
  func steps(matching target: NavigationTarget) -> [Int] {
    var seenEventKeys: Set<[String]> = []
    return (0..<currentNodeIndices.count).filter { stepMatches(target, at: $0, &seenEventKeys) }
  }

  private func stepMatches(
    _ target: NavigationTarget, at step: Int, _ seenEventKeys: inout Set<[String]>
  ) -> Bool {
    // Do not stop at the first match, because later events may also need to be recorded in
    // `seenEventKeys`.
    traceEvents(of: step).filter {
      self.eventMatches($0.kind.unwrappingTwin, target, &seenEventKeys)
    }.count > 0
  }

  /// Returns whether an event is of the kind that `target` describes.
  ///
  /// Entering a view or reaching a phase counts only for the first replica to do so. This
  /// implementation does not support the targets `.event`, `.at`, `.note` and `.change`.
  private func eventMatches(
    _ kind: TraceEvent.Kind, _ target: NavigationTarget, _ seenEventKeys: inout Set<[String]>
  ) -> Bool {
    func isNew(_ keyParts: String...) -> Bool { seenEventKeys.insert(keyParts).inserted }
    switch (target, kind) {
    case (.phase, .observed(_, .phase(let phase, let view, let n, let digest, _))):
      return isNew("\(phase)", "\(view)", "\(n)", "\(digest)")
    case (.phase, .observed(_, .executedBatch(let n, let digest))):
      return isNew("x", "\(n)", "\(digest)")
    case (.phase, .observed(_, .accepted)): return true
    case (.view, .observed(_, .view(let view, active: true, _))): return isNew("\(view)")
    case (.violation, .violation): return true
    case (.checkpoint, .observed(_, .stable)), (.checkpoint, .observed(_, .transferred)):
      return true
    case (.fault, .crash), (.fault, .restart), (.fault, .fault): return true
    case (.timeout, .timerFired(_, .viewChange)): return true
    case (.refusal, .receive(_, _, _, _, let result)),
      (.refusal, .observed(_, .judgedLater(_, let result))):
      return result.verdict == .refused
    default: return false
    }
  }

  mutating func goToNext(_ target: NavigationTarget, maxSteps: Int) throws(CommandError) {
    if let nextMatch = steps(matching: target).first(where: { $0 > step }) {
      step = nextMatch
      return
    }
    if target == .fault { throw CommandError("no such moment") }
    // A failed search must leave the history unchanged.
    let savedState = self
    step = lastStep
    var seenEventKeys: Set<[String]> = []
    for step in 0...lastStep { _ = stepMatches(target, at: step, &seenEventKeys) }
    for _ in 0..<maxSteps where world.nextEvent?.due != nil {
      try perform(.step)
      if stepMatches(target, at: step, &seenEventKeys) { return }
    }
    self = savedState
    throw CommandError("no such moment")
  }

  mutating func goToPrevious(_ target: NavigationTarget) throws(CommandError) {
    guard let previousMatch = steps(matching: target).last(where: { $0 < step }) else {
      throw CommandError("no such moment")
    }
    step = previousMatch
  }
}
