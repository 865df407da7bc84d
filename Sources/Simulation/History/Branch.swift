public import PBFT

/// One timeline in a history: the steps taken from the start, or after forking from a parent
/// branch.
public struct Branch: Sendable {
  /// The branch's serial number, from zero.
  ///
  /// Unlike its array index, it does not change when another branch is deleted.
  public let id: Int
  /// The branch's unique name.
  public internal(set) var name: String

  /// Whether the program has derived the name from a command, so that it says nothing new.
  package internal(set) var hasDefaultName: Bool = true
  /// The index of the branch from which this one forked; nil for the root branch.
  public internal(set) var parent: Int?
  /// The last step that this branch shares with its parent.
  public let forkStep: Int
  /// The notes attached to this branch's steps, in step order.
  public private(set) var notes: [Note] = []
  /// The longest text among `notes`, for which a screen keeps room at every step.
  package private(set) var longestNote: String?
  /// The questions that end on this branch, in step order.
  package internal(set) var questions: [AskedQuestion] = []
  /// The kinds of event that occurred at each step after the fork.
  public private(set) var eventFlagsByStep: [StepMarks] = []
  /// The kinds of event that occurred in each block of `chunkSize` consecutive steps.
  ///
  /// This cache lets a long timeline be drawn without reading every step.
  private(set) var eventFlagsByChunk: [StepMarks] = []
  static let chunkSize = 64
  /// The fixed cost of a branch, counted towards the history's limit on the number of steps.
  ///
  /// The limit bounds memory use, and even the shortest branch takes 600 bytes.
  public static let overheadInSteps = 4
  /// The steps at which each view was first entered by any replica, in step order.
  private(set) var enteredViews: [(step: Int, view: View)] = []

  private(set) var actions = ActionList()
  /// For each step of the branch, a hash of the observable events up to that step.
  var eventHashes: [UInt64] = []
  /// Copies of the simulation at regular step intervals, starting at `firstSnapshotStep`.
  var snapshots: [World]
  /// The cached summary and hash of the branch's last step; cleared when the branch grows.
  var cachedEndState: EndState?

  /// The summary and state hash at the end of a branch.
  ///
  /// Caching these avoids keeping a copy of the whole simulation, which takes 28 kB.
  struct EndState: Sendable {
    let summary: BranchSummary
    let hash: StateHash

    init(_ world: World) { (summary, hash) = (BranchSummary(world), world.stateHash) }
  }

  /// The step of the branch's first snapshot.
  let firstSnapshotStep: Int

  init(
    id: Int, name: String, parent: Int?, forkStep: Int, firstSnapshotStep: Int = 0,
    snapshots: [World] = []
  ) {
    self.id = id
    self.name = name
    self.parent = parent
    self.forkStep = forkStep
    self.firstSnapshotStep = firstSnapshotStep
    self.snapshots = snapshots
  }

  /// The last step of the branch.
  public var end: Int { forkStep + actions.count }

  /// Records one step: its action, the kinds of event that occurred, and the view that it started,
  /// if any.
  mutating func append(_ action: History.Action, _ stepFlags: StepMarks, entering view: View?) {
    actions.append(action)
    if self.eventFlagsByStep.count % Self.chunkSize == 0 {
      eventFlagsByChunk.append(stepFlags)
    } else {
      eventFlagsByChunk[eventFlagsByChunk.count - 1].formUnion(stepFlags)
    }
    self.eventFlagsByStep.append(stepFlags)
    if let view { enteredViews.append((end, view)) }
    cachedEndState = nil
  }

  /// Looks at the other notes only if the longest is among those that it replaces.
  mutating func replaceNotes(at indices: Range<Int>, with new: [Note]) {
    let replacesLongest: Bool = notes[indices].contains { $0.text == longestNote }
    notes.replaceSubrange(indices, with: new)
    if replacesLongest { longestNote = nil }
    for note in replacesLongest ? notes : new
    where note.text.utf8.count > longestNote?.utf8.count ?? 0 {
      longestNote = note.text
    }
  }
}

/// The main statistics of the state at the end of a branch, for a one-line summary.
public struct BranchSummary: Hashable, Sendable {
  /// The highest view of a correct replica, or of any replica if none is correct; nil if the
  /// protocol reports no views.
  public let view: View?
  /// The highest sequence number executed by a correct replica, or by any replica if none is
  /// correct.
  public let lastExecuted: SequenceNumber
  public let violationCount: Int
  public let time: Instant

  package init(_ world: World) {
    let replicas = world.correctReplicas.isEmpty ? world.members.replicas : world.correctReplicas
    view = replicas.compactMap { world.viewStatus(of: $0)?.view }.max()
    lastExecuted = replicas.map(world.lastExecuted).max() ?? .zero
    violationCount = world.violations.count
    time = world.now
  }
}

/// Navigating and extending the tree of branches.
extension History {
  /// Returns the index of the branch that stores `step` of the current branch.
  ///
  /// A branch stores the steps after its fork, and its ancestors store the earlier ones. Step 0
  /// belongs to the root branch.
  public func indexOfBranch(storing step: Int) -> Int {
    indexOfBranch(storing: Moment(branch: branch, step: step))
  }

  /// Returns the index of the branch that stores `moment.step`: either `moment.branch` or one of
  /// its ancestors.
  public func indexOfBranch(storing moment: Moment) -> Int {
    var branch = moment.branch
    while let parent = branches[branch].parent, moment.step <= branches[branch].forkStep {
      branch = parent
    }
    return branch
  }

  /// The current position in the history: a step, and the index of the branch that stores that
  /// step.
  public var moment: Moment { Moment(branch: indexOfBranch(storing: step), step: step) }

  /// Returns the existing branch that continues from the current step with this action, if there is
  /// one.
  func branch(continuingWith action: Action) -> Int? {
    // At the end of the current branch, no next step has been recorded yet.
    guard step < end else { return nil }
    let owningBranch = indexOfBranch(storing: step)
    if step < branches[owningBranch].end,
      branches[owningBranch].actions[step - branches[owningBranch].forkStep] == action
    {
      return owningBranch
    }
    return branchLookup[BranchLookup.Origin(parent: owningBranch, forkStep: step, action: action)]
  }

  mutating func createBranch(after step: Int, with action: Action) {
    let parent = indexOfBranch(storing: step)
    branches.append(
      Branch(
        id: createdBranchCount, name: branchLookup.uniqueName(action.branchName), parent: parent,
        forkStep: step,
        firstSnapshotStep: firstSnapshotStep(after: step)))
    createdBranchCount += 1
    branch = branches.count - 1
    branchLookup.add(branches[branch], begunBy: action, at: branch)
  }

  /// Returns the step at which to take the first snapshot of a branch that forks after `step`.
  private func firstSnapshotStep(after step: Int) -> Int {
    let hasRecentSnapshot = step - snapshot(atOrBefore: step).step < 2 * Self.snapshotInterval
    // A branch's first snapshot is costly, because it shares little memory with other snapshots. If
    // a recent snapshot exists, postpone the new one, so that a short branch needs none.
    let earliestStep = hasRecentSnapshot ? step + Self.snapshotInterval / 2 : step + 1
    return (earliestStep + Self.snapshotInterval - 1) / Self.snapshotInterval
      * Self.snapshotInterval
  }

  /// Returns the index of the branch with this name, ignoring case.
  public func index(named name: String) -> Int? { branchLookup[name] }

  /// Returns the last step that two branches have in common.
  public func lastCommonStep(_ left: Int, _ right: Int) -> Int {
    var (left, right) = (Moment(branch: left, step: branches[left].end), right)
    var step = min(left.step, branches[right].end)
    while true {
      left = Moment(
        branch: indexOfBranch(storing: Moment(branch: left.branch, step: step)), step: step)
      right = indexOfBranch(storing: Moment(branch: right, step: step))
      if left.branch == right { return step }
      // Move back to the later of the two fork points.
      step = max(branches[left.branch].forkStep, branches[right].forkStep)
    }
  }

  /// Returns the summary of the state at the end of a branch.
  public func summary(of branch: Int) -> BranchSummary {
    branches[branch].cachedEndState?.summary
      ?? BranchSummary(world(at: Moment(branch: branch, step: branches[branch].end)))
  }

  /// Returns the hash of the simulation's state at a step of any branch.
  public func stateHash(at moment: Moment) -> StateHash {
    if moment.step == branches[moment.branch].end,
      let endState = branches[moment.branch].cachedEndState
    {
      return endState.hash
    }
    return world(at: moment).stateHash
  }

  /// Caches the summary and state hash of the current branch, if the current step is the branch's
  /// last.
  mutating func cacheEndState() {
    if step == end, branches[branch].cachedEndState == nil {
      branches[branch].cachedEndState = Branch.EndState(world)
    }
  }

  /// Returns the kinds of event that occurred at a step of the current branch.
  public func eventFlags(of step: Int) -> StepMarks {
    guard step >= 1, step <= end else { return [] }
    // Access the branch in place, to avoid the reference-counting cost of copying it.
    let owningBranch = indexOfBranch(storing: step)
    return branches[owningBranch].eventFlagsByStep[step - branches[owningBranch].forkStep - 1]
  }
}
