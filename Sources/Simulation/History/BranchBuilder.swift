package import PBFT

/// Builds a new branch by performing a list of commands in a copy of the history, a few steps at a
/// time.
///
/// The builder reuses recorded steps while they match the commands, and forks at the first
/// difference.
package struct BranchBuilder: Sendable {
  package private(set) var history: History

  private let commands: [Command]
  private let notes: [StepNote]
  private let name: String
  private let initialBranchCount: Int
  /// The step at which each command started.
  private var commandStartSteps: [Int] = []
  private var commandIndex: Int = 0
  private var operation: ResumableOperation?

  /// How much simulated time passes in a filler step.
  ///
  /// A filler step lengthens a branch when the simulation has no event to run.
  package static let idleWaitDuration: Duration = .milliseconds(1)

  /// A note to attach to a step of the new branch.
  ///
  /// The step comes `offset` steps after the start of the command at `commandIndex`.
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
  /// The new branch's name gets a numeric suffix if it is already in use.
  package init(
    _ commands: [Command], notes: [StepNote] = [], named name: String, from step: Int,
    of history: History
  ) {
    (self.history, initialBranchCount) = (history, history.branches.count)
    (self.commands, self.notes, self.name) = (commands, notes, name)
    self.history.seek(step)
  }

  private var hasBranched: Bool { history.branches.count > initialBranchCount }

  /// Performs at most `steps` more steps, and returns whether all commands have been performed.
  ///
  /// - Throws: `CommandError` if the history is full.
  package mutating func build(maxSteps steps: Int) throws(CommandError) -> Bool {
    var remainingSteps: Int = steps
    while commandIndex < commands.count {
      guard remainingSteps > 0 else { return false }
      if operation == nil { try begin(commands[commandIndex]) }
      remainingSteps -= 1
      guard try operation?.proceed(in: &history, for: &remainingSteps) == true else { return false }
      (commandIndex, operation) = (commandIndex + 1, nil)
    }
    addNotes()
    if hasBranched {
      let uniqueName: String = history.branchLookup.uniqueName(name)
      try history.rename(uniqueName)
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
    operation = ResumableOperation(command, ignoring: history.breakpoints, onOwnWay: true)
    switch command {
    case .step, .run, .runUntil: return
    default: guard !hasBranched, history.step == history.end else { return }
    }
    // At the end of a branch, the command would extend that branch instead of starting a new one.
    // Add a step and go back, so that the command forks.
    let (step, now): (Int, Instant) = (history.step, history.world.now)
    _ = try history.performAndRecord(
      history.world.nextDueTime == nil ? .wait(from: now, to: now + Self.idleWaitDuration) : .step)
    history.seek(step)
  }
}
