package import PBFT

/// Runs a list of commands on a copy of the history, to record them as a new branch.
///
/// Call `build(maxSteps:)` repeatedly until it returns true. No branch is created if the commands
/// merely repeat steps that are already recorded.
package struct BranchBuilder: Sendable {
  package private(set) var history: History

  private let commands: [Command]
  private let notes: [StepNote]
  private let name: Branch.Naming?
  private let initialBranchCount: Int
  /// The step at which each command started.
  private var commandStartSteps: [Int] = []
  private var commandIndex: Int = 0
  private var commandInProgress: ResumableOperation?

  /// The simulated duration of a placeholder step, in which nothing happens.
  ///
  /// A branch cannot be forked at its last step. If the cluster has no event left to supply one
  /// more step, the builder appends a placeholder.
  package static let placeholderWaitDuration: Duration = .milliseconds(1)

  /// A note to attach to a step of the new branch.
  ///
  /// The step comes `offset` steps after the start of the command at `commandIndex`, but no later
  /// than the end of the last command.
  package struct StepNote: Hashable, Sendable {
    package let text: String
    package let commandIndex: Int
    package let offset: Int

    package init(_ text: String, commandIndex: Int, offset: Int) {
      (self.text, self.commandIndex, self.offset) = (text, commandIndex, offset)
    }
  }

  /// Creates a builder that starts at a step of the current branch.
  ///
  /// The new branch's name gets a numeric suffix if it is already in use; nil keeps the default.
  package init(
    _ commands: [Command], notes: [StepNote] = [], named name: Branch.Naming?, from step: Int,
    of history: History
  ) {
    (self.history, initialBranchCount) = (history, history.branches.count)
    (self.commands, self.notes, self.name) = (commands, notes, name)
    self.history.seek(step)
  }

  private var hasBranched: Bool { history.branches.count > initialBranchCount }

  /// Performs roughly `steps` more steps, and returns whether all commands have been performed.
  ///
  /// - Throws: `CommandError` if a command fails or the history is full.
  package mutating func build(maxSteps steps: Int) throws(CommandError) -> Bool {
    var remainingSteps: Int = steps
    while commandIndex < commands.count {
      guard remainingSteps > 0 else { return false }
      if commandInProgress == nil { try begin(commands[commandIndex]) }
      remainingSteps -= 1
      guard try commandInProgress?.proceed(in: &history, for: &remainingSteps) == true else {
        return false
      }
      (commandIndex, commandInProgress) = (commandIndex + 1, nil)
    }
    addNotes()
    if hasBranched, let name {
      let uniqueName: String = history.branchLookup.uniqueName(name.text)
      try history.renameCurrentBranch(to: uniqueName, isDefault: name.isDefault)
    }
    return true
  }

  /// Attaches each note to its step in the history, joining the notes for the same step.
  ///
  /// A step that already has a note is left unchanged.
  private mutating func addNotes() {
    let lastStep: Int = history.step
    let textsByStep: [Int: String] = Dictionary(
      notes.map { (min(commandStartSteps[$0.commandIndex] + $0.offset, lastStep), $0.text) }
    ) { "\($0) \($1)" }
    for (step, text) in textsByStep.sorted(by: <) where history.note(at: step) == nil {
      history.seek(step)
      // A note that is too long is left out.
      try? history.setNote(text)
    }
    history.seek(lastStep)
  }

  private mutating func begin(_ command: Command) throws(CommandError) {
    commandStartSteps.append(history.step)
    commandInProgress = ResumableOperation(command, ignoring: history.breakpoints, onOwnWay: true)
    switch command {
    case .step, .run, .runUntil: return
    default: guard !hasBranched, history.step == history.end else { return }
    }
    // At the end of a branch, the command would extend that branch instead of forking it. To force
    // a fork, record one more step and then go back.
    let (step, now): (Int, Instant) = (history.step, history.world.now)
    _ = try history.performAndRecord(
      history.world.nextDueTime == nil
        ? .wait(from: now, to: now + Self.placeholderWaitDuration) : .step)
    history.seek(step)
  }
}

extension History {
  /// Returns the history on a new branch, which leaves this one at an earlier step.
  ///
  /// The branch begins with a wait of microseconds, of a length that no other branch has there.
  package func forked(at step: Int, named name: Branch.Naming?) throws(CommandError) -> History {
    var copy: History = self
    for microseconds in 1...(branches.count + 1) where copy.branches.count == branches.count {
      var builder: BranchBuilder = BranchBuilder(
        [.run(Duration(microseconds: microseconds))], named: name, from: step, of: self)
      _ = try builder.build(maxSteps: .max)
      copy = builder.history
    }
    return copy
  }
}
