internal import Language
internal import PBFT
internal import Simulation

/// The timeline branches of a saved session, reconstructed from the file without running the
/// simulation.
///
/// Steps are counted from the text alone: `step 5` is five steps, and a command such as `crash R0`
/// is one. The time to build the tree therefore depends on the file's length, not on the cluster or
/// the simulator's version.
struct SessionTree: Sendable {
  private struct Branch {
    let parent: Int?
    let forkStep: Int
    var name: String?
    var isForgotten: Bool = false
    var recordedActions: [SubmittedSession.StudentMove] = []

    var endStep: Int { recordedActions.last?.endStep ?? forkStep }
  }

  /// The current branch and step, which change as the session file is read.
  private(set) var position: Moment = Moment(branch: 0, step: 0)
  /// The branch and step of each lesson stop (a point where the lesson waits for the student),
  /// keyed by stop number; a restart of the lesson leaves them, because its earlier branches stay.
  private(set) var lessonStopPositions: [Int: Moment] = [:]
  private var branches: [Branch] = [Branch(parent: nil, forkStep: 0, name: "main")]
  private var indicesByName: [String: Int] = ["main": 0]
  private let clientCount: Int

  init(clientCount: Int) { self.clientCount = clientCount }

  mutating func apply(_ entry: Session.Entry, line: Int) throws(LanguageError) {
    switch entry {
    case .command(.step): append(.steps(1), line: line)
    case .command(let command):
      append(.command(command.decodedFromSession(clients: clientCount)), line: line)
    case .skipped(let command): append(.skipped(command), line: line)
    case .reachedLessonStop(let stopNumber): lessonStopPositions[stopNumber] = position
    case .stateHash, .eventHash, .checksum, .header, .question, .screen, .note, .screenOfNote,
      .saved, .partList:
      break
    case .historyCommand(let command):
      guard apply(command, line: line) else {
        throw LanguageError(
          line: line, column: 1, problem: "`\(command.text)` does not fit the saved session",
          expected: "a session as `save` writes it")
      }
    }
  }

  /// Applies a timeline command such as `back` or `goto`, and returns whether it succeeded.
  ///
  /// It fails if the target step does not exist. A command such as `goto 3s` also fails, because
  /// its target cannot be found without running the simulation.
  private mutating func apply(_ command: TimeCommand, line: Int) -> Bool {
    switch command {
    case .forward(let count):
      let existingStepCount: Int = min(count, branches[position.branch].endStep - position.step)
      position = Moment(branch: position.branch, step: position.step + existingStepCount)
      if count > existingStepCount { append(.steps(count - existingStepCount), line: line) }
    case .back(let count): return go(to: position.step - count, of: position.branch)
    case .goTo(let step, let name):
      guard let branch = name.map({ indicesByName[$0.lowercased()] }) ?? position.branch else {
        return false
      }
      return go(to: step ?? branches[branch].endStep, of: branch)
    case .name(let name):
      if let oldName = branches[position.branch].name { indicesByName[oldName.lowercased()] = nil }
      branches[position.branch].name = name
      indicesByName[name.lowercased()] = position.branch
    case .forget(let name):
      if let index = indicesByName[name.lowercased()] { branches[index].isForgotten = true }
    case .note, .breakAt, .breakOff, .watch, .watchOff: break
    case .backFor, .backUntil, .next, .previous, .goToTime: return false
    }
    return true
  }

  private mutating func go(to step: Int, of branch: Int) -> Bool {
    guard (0...branches[branch].endStep).contains(step) else { return false }
    position = Moment(branch: branch, step: step)
    return true
  }

  private mutating func append(_ action: RecordedAction, line: Int) {
    var branch: Int = position.branch
    if position.step < branches[branch].endStep {
      branches.append(Branch(parent: branch, forkStep: position.step))
      branch = branches.count - 1
    }
    let count: Int = if case .steps(let count) = action { count } else { 1 }
    position = Moment(branch: branch, step: position.step + count)
    branches[branch].recordedActions.append(
      SubmittedSession.StudentMove(line: line, action: action, endStep: position.step))
  }

  /// The branches that the student has kept: the current one, and then the others from the newest on.
  var keptBranches: [Int] {
    var isKept: [Bool] = []
    for branch in branches {
      isKept.append(!branch.isForgotten && branch.parent.map { isKept[$0] } ?? true)
    }
    return [position.branch]
      + branches.indices.reversed().filter { isKept[$0] && $0 != position.branch }
  }

  func name(of branch: Int) -> String { branches[branch].name ?? "number \(branch + 1)" }

  /// Returns what the student did between `start` and the end of a timeline branch.
  ///
  /// Returns nil if `start` is not in that branch's history.
  func recordedActions(on branch: Int, after start: Moment) -> [SubmittedSession.StudentMove]? {
    guard start.step <= branches[branch].endStep,
      originatingBranch(of: start)
        == originatingBranch(of: Moment(branch: branch, step: start.step))
    else { return nil }
    var actionsPerBranch: [[SubmittedSession.StudentMove]] = []
    var (nextBranch, lastStep): (Int?, Int) = (branch, .max)
    while let index = nextBranch {
      actionsPerBranch.append(
        branches[index].recordedActions.compactMap { $0.trimmed(after: start.step, upTo: lastStep) }
      )
      (nextBranch, lastStep) = (branches[index].parent, min(lastStep, branches[index].forkStep))
    }
    return Array(actionsPerBranch.reversed().joined())
  }

  /// Returns the index of the branch that stores the step at `moment`.
  ///
  /// A branch stores only the steps after its fork, so the result may be an ancestor of
  /// `moment.branch`.
  private func originatingBranch(of moment: Moment) -> Int {
    var branch: Int = moment.branch
    while let parent = branches[branch].parent, moment.step <= branches[branch].forkStep {
      branch = parent
    }
    return branch
  }
}
