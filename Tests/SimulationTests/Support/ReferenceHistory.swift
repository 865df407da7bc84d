import PBFT

@testable import Simulation

/// A naive implementation of `History`, which stores the state at every step and searches all steps
/// for each command.
///
/// `History`, which uses snapshots, replays and step marks, must give the same answers.
struct ReferenceHistory {
  /// The action taken at one step.
  enum StepAction: Equatable {
    case step
    case wait(Instant)
    case command(Command)
  }

  /// The state after one step, with the action and the events that produced it.
  struct Node {
    let deed: StepAction?
    let world: World
    let traceEvents: [TraceEvent]
    /// The index of the branch that created this node.
    var owner: Int
  }

  /// The nodes of all branches.
  private(set) var nodes: [Node]
  /// For each branch, the indices of its nodes from step 0 onwards.
  private(set) var lines: [[Int]] = [[0]]
  private(set) var branch = 0
  private(set) var step = 0
  var breakpoints: [Condition] = []
  /// Whether the last run, in either direction, ended where a breakpoint became true.
  var isStopped = false

  init(_ configuration: Configuration) {
    nodes = [Node(deed: nil, world: World(configuration), traceEvents: [], owner: 0)]
  }

  var line: [Int] { lines[branch] }
  var end: Int { line.count - 1 }
  var world: World { world(at: step) }
  func world(at step: Int) -> World { nodes[line[step]].world }
  func traceEvents(of step: Int) -> [TraceEvent] { nodes[line[step]].traceEvents }

  // MARK: Forward

  /// Returns the state and events that `action` would produce at the current step.
  private func outcome(of deed: StepAction) throws(CommandError) -> (World, [TraceEvent]) {
    var world = world
    let traceEvents: [TraceEvent]
    switch deed {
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

  mutating func act(_ deed: StepAction) throws(CommandError) {
    if step < end, nodes[line[step + 1]].deed == deed {
      step += 1
      return
    }
    let here = line[step]
    // Switch to an existing branch that takes the same action from this node.
    for other in lines.indices where lines[other].count > step + 1 && lines[other][step] == here {
      let next = lines[other][step + 1]
      if nodes[next].deed == deed {
        branch = nodes[next].owner
        step += 1
        return
      }
    }
    let (world, traceEvents) = try outcome(of: deed)
    if step < end {
      lines.append(Array(line[...step]))
      branch = lines.count - 1
    }
    nodes.append(Node(deed: deed, world: world, traceEvents: traceEvents, owner: branch))
    lines[branch].append(nodes.count - 1)
    step += 1
  }

  /// Returns whether `condition` changes from false to true at `step` of the current branch.
  func becomesTrue(_ condition: Condition, at step: Int) -> Bool {
    world(at: step).holds(condition) && (step == 0 || !world(at: step - 1).holds(condition))
  }

  private func breaks(at step: Int) -> Bool { breakpoints.contains { becomesTrue($0, at: step) } }

  mutating func run(_ duration: Duration) throws(CommandError) {
    let limit = world.now + duration
    isStopped = false
    while let deed = deedByItself(until: limit) {
      try act(deed)
      isStopped = breaks(at: step)
      if isStopped { return }
    }
    if step < end { return }
    guard world.now < limit else { return }
    try act(.wait(limit))
    isStopped = breaks(at: step)
  }

  /// Returns the next recorded action, or else a step to the next event.
  ///
  /// Returns nil if that would pass `limit`.
  private func deedByItself(until limit: Instant) -> StepAction? {
    if step < end, let known = nodes[line[step + 1]].deed {
      switch known {
      case .command: return known
      case .wait(let instant): return instant <= limit ? known : nil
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
      guard let deed = deedByItself(until: limit) else {
        throw CommandError("the condition did not become true")
      }
      try act(deed)
      isStopped = breaks(at: step)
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
    let kept = lines.indices.filter { index in
      !lines[index].contains { nodes[$0].owner == target }
    }
    guard target != 0, let place = kept.firstIndex(of: branch) else {
      throw CommandError("it cannot be forgotten")
    }
    for index in nodes.indices {
      nodes[index].owner = kept.firstIndex(of: nodes[index].owner) ?? -1
    }
    lines = kept.map { lines[$0] }
    branch = place
  }

  /// Returns the last step that two branches share.
  func lastCommonStep(_ one: Int, _ other: Int) -> Int {
    zip(lines[one], lines[other]).prefix { $0 == $1 }.count - 1
  }

  // MARK: Back

  mutating func back(_ duration: Duration) {
    let target = world.now.microseconds - duration.microseconds
    let there = (0..<step).last { world(at: $0).now.microseconds <= max(0, target) } ?? step - 1
    step = (there..<step).last(where: breaks) ?? there
    isStopped = breaks(at: step)
  }

  mutating func back(until condition: Condition) throws(CommandError) {
    isStopped = false
    let stops = { [self] in becomesTrue(condition, at: $0) || breaks(at: $0) }
    guard let found = (0..<step).last(where: stops) else {
      throw CommandError("it did not become true")
    }
    step = found
    isStopped = breaks(at: step)
  }

  // MARK: Navigation targets

  /// Returns every step of the current branch that matches `target`, by scanning all events.
  func landmarks(_ landmark: NavigationTarget) -> [Int] {
    var seen: Set<[String]> = []
    return (0..<line.count).filter { isLandmark(landmark, at: $0, &seen) }
  }

  private func isLandmark(
    _ landmark: NavigationTarget, at step: Int, _ seen: inout Set<[String]>
  ) -> Bool {
    // Do not stop at the first match, because every event must be recorded in `seen`.
    traceEvents(of: step).filter { self.is($0.kind.ofEither, landmark, &seen) }.count > 0
  }

  /// Returns whether an event matches `target`.
  ///
  /// A phase or view matches only the first time that any replica reaches it.
  private func `is`(
    _ kind: TraceEvent.Kind, _ landmark: NavigationTarget, _ seen: inout Set<[String]>
  ) -> Bool {
    func isNew(_ words: String...) -> Bool { seen.insert(words).inserted }
    switch (landmark, kind) {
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
    case (.refusal, .receive(_, _, _, _, let finding)),
      (.refusal, .observed(_, .judgedLater(_, let finding))):
      return finding.verdict == .refused
    default: return false
    }
  }

  mutating func next(_ landmark: NavigationTarget, farthest: Int) throws(CommandError) {
    if let known = landmarks(landmark).first(where: { $0 > step }) {
      step = known
      return
    }
    if landmark == .fault { throw CommandError("no such moment") }
    // A failed search must leave the history unchanged.
    let before = self
    step = end
    var seen: Set<[String]> = []
    for step in 0...end { _ = isLandmark(landmark, at: step, &seen) }
    for _ in 0..<farthest where world.next?.due != nil {
      try act(.step)
      if isLandmark(landmark, at: step, &seen) { return }
    }
    self = before
    throw CommandError("no such moment")
  }

  mutating func previous(_ landmark: NavigationTarget) throws(CommandError) {
    guard let known = landmarks(landmark).last(where: { $0 < step }) else {
      throw CommandError("no such moment")
    }
    step = known
  }
}
