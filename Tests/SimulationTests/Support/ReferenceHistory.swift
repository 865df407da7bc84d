import PBFT

@testable import Simulation

/// A naive implementation of `History`, which stores the state at every step and searches all steps
/// for each command.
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
    var owner: Int
  }

  /// The nodes of all branches.
  private(set) var nodes: [Node]
  /// For each branch, the indices of its nodes from step 0 onwards.
  private(set) var paths: [[Int]] = [[0]]
  private(set) var branch = 0
  private(set) var step = 0
  var breakpoints: [Condition] = []
  /// Whether the last run, in either direction, ended where a breakpoint became true.
  var isStopped = false

  init(_ configuration: Configuration) {
    nodes = [Node(action: nil, world: World(configuration), traceEvents: [], owner: 0)]
  }

  var path: [Int] { paths[branch] }
  var end: Int { path.count - 1 }
  var world: World { world(at: step) }
  func world(at step: Int) -> World { nodes[path[step]].world }
  func traceEvents(of step: Int) -> [TraceEvent] { nodes[path[step]].traceEvents }

  // MARK: Forward

  /// Returns the state and events that `action` would produce at the current step.
  private func outcome(of action: StepAction) throws(CommandError) -> (World, [TraceEvent]) {
    var world = world
    let traceEvents: [TraceEvent]
    switch action {
    case .step: traceEvents = try world.perform(.step)
    case .wait(let instant):
      let pause = instant.microseconds - world.now.microseconds
      traceEvents = try world.perform(.run(Duration(microseconds: pause)))
      // `History` counts a wait as a step of its own.
      world.step += 1
    case .command(let command): traceEvents = try world.perform(command)
    }
    return (world, traceEvents)
  }

  mutating func act(_ action: StepAction) throws(CommandError) {
    if step < end, nodes[path[step + 1]].action == action {
      step += 1
      return
    }
    let currentNode = path[step]
    // Switch to an existing branch that takes the same action from this node.
    for other in paths.indices
    where paths[other].count > step + 1 && paths[other][step] == currentNode {
      let next = paths[other][step + 1]
      if nodes[next].action == action {
        branch = nodes[next].owner
        step += 1
        return
      }
    }
    let (world, traceEvents) = try outcome(of: action)
    if step < end {
      paths.append(Array(path[...step]))
      branch = paths.count - 1
    }
    nodes.append(Node(action: action, world: world, traceEvents: traceEvents, owner: branch))
    paths[branch].append(nodes.count - 1)
    step += 1
  }

  /// Returns whether `condition` changes from false to true at `step` of the current branch.
  func becomesTrue(_ condition: Condition, at step: Int) -> Bool {
    world(at: step).holds(condition) && (step == 0 || !world(at: step - 1).holds(condition))
  }

  private func hitsBreakpoint(at step: Int) -> Bool {
    breakpoints.contains { becomesTrue($0, at: step) }
  }

  mutating func run(_ duration: Duration) throws(CommandError) {
    let limit = world.now + duration
    isStopped = false
    while let action = nextAction(until: limit) {
      try act(action)
      isStopped = hitsBreakpoint(at: step)
      if isStopped { return }
    }
    if step < end { return }
    guard world.now < limit else { return }
    try act(.wait(limit))
    isStopped = hitsBreakpoint(at: step)
  }

  /// Returns the action recorded for the next step, or `.step` if none is recorded.
  ///
  /// Returns nil if no action is due by the time `limit`.
  private func nextAction(until limit: Instant) -> StepAction? {
    if step < end, let recorded = nodes[path[step + 1]].action {
      switch recorded {
      case .command: return recorded
      case .wait(let instant): return instant <= limit ? recorded : nil
      case .step: break
      }
    }
    guard let due = world.next?.due, due <= limit else { return nil }
    return .step
  }

  mutating func run(until condition: Condition, within duration: Duration) throws(CommandError) {
    let limit = world.now + duration
    isStopped = false
    while !world.holds(condition) {
      guard let action = nextAction(until: limit) else {
        throw CommandError("the condition did not become true")
      }
      try act(action)
      isStopped = hitsBreakpoint(at: step)
      if isStopped { return }
    }
  }

  // MARK: Branches

  mutating func go(to branch: Int, step: Int) {
    self.branch = branch
    self.step = step
  }

  /// Deletes the branch `target` and all its descendants.
  mutating func forget(_ target: Int) throws(CommandError) {
    let kept = paths.indices.filter { index in
      !paths[index].contains { nodes[$0].owner == target }
    }
    guard target != 0, let newIndex = kept.firstIndex(of: branch) else {
      throw CommandError("it cannot be forgotten")
    }
    for index in nodes.indices {
      nodes[index].owner = kept.firstIndex(of: nodes[index].owner) ?? -1
    }
    paths = kept.map { paths[$0] }
    branch = newIndex
  }

  /// Returns the last step that two branches share.
  func lastCommonStep(_ first: Int, _ second: Int) -> Int {
    zip(paths[first], paths[second]).prefix { $0 == $1 }.count - 1
  }

  // MARK: Back

  mutating func back(_ duration: Duration) {
    let target = world.now.microseconds - duration.microseconds
    let targetStep =
      (0..<step).last { world(at: $0).now.microseconds <= max(0, target) } ?? step - 1
    step = (targetStep..<step).last(where: hitsBreakpoint) ?? targetStep
    isStopped = hitsBreakpoint(at: step)
  }

  mutating func back(until condition: Condition) throws(CommandError) {
    isStopped = false
    let shouldStop = { [self] in becomesTrue(condition, at: $0) || hitsBreakpoint(at: $0) }
    guard let found = (0..<step).last(where: shouldStop) else {
      throw CommandError("it did not become true")
    }
    step = found
    isStopped = hitsBreakpoint(at: step)
  }

  // MARK: Navigation targets

  /// Scans all events, and returns every step of the current branch that has the kind of event that
  /// `target` describes.
  func steps(matching target: NavigationTarget) -> [Int] {
    var seen: Set<[String]> = []
    return (0..<path.count).filter { stepMatches(target, at: $0, &seen) }
  }

  private func stepMatches(
    _ target: NavigationTarget, at step: Int, _ seen: inout Set<[String]>
  ) -> Bool {
    // Do not stop at the first match, because every event must be recorded in `seenEventKeys`.
    traceEvents(of: step).filter { self.is($0.kind.unwrappingTwin, target, &seen) }.count > 0
  }

  /// Returns whether an event is of the kind that `target` describes.
  ///
  /// A phase or view matches only the first time that any replica reaches it.
  private func `is`(
    _ kind: TraceEvent.Kind, _ target: NavigationTarget, _ seen: inout Set<[String]>
  ) -> Bool {
    func isNew(_ words: String...) -> Bool { seen.insert(words).inserted }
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

  mutating func next(_ target: NavigationTarget, farthest: Int) throws(CommandError) {
    if let nextMatch = steps(matching: target).first(where: { $0 > step }) {
      step = nextMatch
      return
    }
    if target == .fault { throw CommandError("no such moment") }
    // A failed search must leave the history unchanged.
    let before = self
    step = end
    var seen: Set<[String]> = []
    for step in 0...end { _ = stepMatches(target, at: step, &seen) }
    for _ in 0..<farthest where world.next?.due != nil {
      try act(.step)
      if stepMatches(target, at: step, &seen) { return }
    }
    self = before
    throw CommandError("no such moment")
  }

  mutating func previous(_ target: NavigationTarget) throws(CommandError) {
    guard let previousMatch = steps(matching: target).last(where: { $0 < step }) else {
      throw CommandError("no such moment")
    }
    step = previousMatch
  }
}
