internal import Language
internal import Simulation

/// The steps that an export covers, in the order in which they are shown.
///
/// A lesson may rewind the simulation and continue on another branch of its history. Each rewind
/// begins a new part of the plan.
struct ExportPlan {
  typealias StopPosition = (index: Int, moment: Moment)

  /// A range of consecutive steps on one branch of the history.
  struct Part {
    var branch: Int
    var steps: ClosedRange<Int>
    var lessonStops: [LessonStop] = []
  }

  /// A point at which a lesson waits for the user.
  struct LessonStop {
    /// The zero-based index of this `LessonStop` within its lesson.
    let index: Int
    let step: Int
  }

  /// The parts in the order in which they are shown; there is always at least one.
  private(set) var parts: [Part]
  /// The names of the history branches that the export leaves out, wholly or in part.
  ///
  /// The list is computed before `--from` and `--to` are applied. It is meaningful only without
  /// `--branch`.
  private(set) var omittedBranches: [String] = []

  /// The range from the earliest to the latest exported step.
  var steps: ClosedRange<Int> {
    (parts.map(\.steps.lowerBound).min() ?? 0)...(parts.map(\.steps.upperBound).max() ?? 0)
  }

  /// Plans the export of a single branch: the current one, unless the options name another.
  init(alongBranchOf history: History, stops: [StopPosition], _ options: ExportOptions)
    throws(ExportError)
  {
    guard let branch = options.branch.map(history.index(named:)) ?? history.branch else {
      let names: [String] = history.branches.map(\.name)
      throw ExportError(
        "--branch: there is no branch \(quoted(options.branch ?? "")); expected "
          + (names.prefix(8) + (names.count > 8 ? ["…"] : [])).joined(separator: ", "))
    }
    let lessonStops: [LessonStop] = stops.filter {
      history.branch(branch, passesThrough: $0.moment)
    }
    .map { LessonStop(index: $0.index, step: $0.moment.step) }
    parts = [
      Part(
        branch: branch, steps: 0...history.branches[branch].end,
        lessonStops: lessonStops.sorted { ($0.step, $0.index) < ($1.step, $1.index) })
    ]
    try restrictToRequestedSteps(options, in: history)
  }

  /// Plans an export that passes through the stops in order, and then shows the rest of the current branch.
  ///
  /// If the options name a branch, only that branch is exported.
  init(following stops: [StopPosition], in history: History, _ options: ExportOptions)
    throws(ExportError)
  {
    guard options.branch == nil else {
      parts = try ExportPlan(alongBranchOf: history, stops: stops, options).parts
      return
    }
    parts = []
    for (index, moment) in stops {
      extend(to: moment, in: history)
      parts[parts.count - 1].lessonStops.append(LessonStop(index: index, step: moment.step))
    }
    let end: Moment = history.lastEvent(of: history.branch)
    if !covers(end, in: history) { extend(to: end, in: history) }
    try restrictToRequestedSteps(options, in: history)
  }

  private func covers(_ moment: Moment, in history: History) -> Bool {
    parts.contains {
      moment.step <= $0.steps.upperBound && history.branch($0.branch, passesThrough: moment)
    }
  }

  private mutating func extend(to moment: Moment, in history: History) {
    guard let last = parts.last else {
      return parts.append(Part(branch: moment.branch, steps: 0...moment.step))
    }
    let end: Int = last.steps.upperBound
    if moment.step >= end,
      history.branch(moment.branch, passesThrough: Moment(branch: last.branch, step: end))
    {
      parts[parts.count - 1].branch = moment.branch
      parts[parts.count - 1].steps = last.steps.lowerBound...moment.step
    } else {
      let start: Int = min(history.lastCommonStep(last.branch, moment.branch), end, moment.step)
      parts.append(Part(branch: moment.branch, steps: start...moment.step))
    }
  }

  private mutating func restrictToRequestedSteps(_ options: ExportOptions, in history: History)
    throws(ExportError)
  {
    omittedBranches = history.branches.indices
      .filter { !covers(history.lastEvent(of: $0), in: history) }
      .map { history.branches[$0].name }
    let end: Int = steps.upperBound
    let (first, last): (Int, Int) = (options.firstStep ?? 0, options.lastStep ?? end)
    for (option, step) in [("--from", first), ("--to", last)] where !(0...end).contains(step) {
      throw ExportError("\(option) \(step): expected a step from 0 to \(end)")
    }
    guard first <= last else {
      throw ExportError("--from \(first) is after --to \(last); expected the earlier step first")
    }
    parts = parts.filter { $0.steps.overlaps(first...last) }.map { part in
      Part(
        branch: part.branch, steps: part.steps.clamped(to: first...last),
        lessonStops: part.lessonStops.filter { (first...last).contains($0.step) })
    }
    let stepCount: Int = parts.reduce(0) { $0 + $1.steps.count - 1 }
    guard stepCount <= RunExporter.stepLimit else {
      throw ExportError(
        "the run has \(stepCount) steps, and one export reads at most \(RunExporter.stepLimit); "
          + "narrow it with --from STEP and --to STEP, such as --from \(first) --to \(first + 200)")
    }
  }
}

extension History {
  /// Returns the end of a branch, or its fork if it has only the wait with which a take-back opens it.
  fileprivate func lastEvent(of index: Int) -> Moment {
    let (fork, end): (Int, Int) = (branches[index].forkStep, branches[index].end)
    guard index > 0, end == fork + 1,
      case .wait? = recordedActions(of: index, after: fork, upTo: end).first
    else { return Moment(branch: index, step: end) }
    return Moment(branch: index, step: fork)
  }

  func branch(_ branch: Int, passesThrough moment: Moment) -> Bool {
    moment.step <= branches[branch].end
      && indexOfBranch(storing: Moment(branch: branch, step: moment.step))
        == indexOfBranch(storing: moment)
  }
}
