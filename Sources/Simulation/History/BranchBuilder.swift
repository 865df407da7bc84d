package import PBFT

/// Performs a list of commands incrementally in a copy of a history, to build a new branch.
///
/// It follows the recorded steps, and forks where the commands first differ from them.
package struct BranchBuilder: Sendable {
  package private(set) var history: History

  private let commands: [Command]
  private let notes: [StepNote]
  private let name: String
  private let initialBranchCount: Int
  /// The step at which each command started.
  private var commandStartSteps: [Int] = []
  private var index: Int = 0
  private var operation: ResumableOperation?

  /// The simulated time that passes when a branch must be extended by one step but has no pending
  /// event.
  package static let idleStep: Duration = .milliseconds(1)

  /// A note to attach to the step that is `offset` steps after the start of one of the commands.
  package struct StepNote: Hashable, Sendable {
    package let text: String
    package let command: Int
    package let offset: Int

    package init(_ text: String, command: Int, offset: Int) {
      (self.text, self.command, self.offset) = (text, command, offset)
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
  package mutating func proceed(for steps: Int) throws(CommandError) -> Bool {
    var remainingSteps: Int = steps
    while index < commands.count {
      guard remainingSteps > 0 else { return false }
      if operation == nil { try begin(commands[index]) }
      remainingSteps -= 1
      guard try operation?.proceed(in: &history, for: &remainingSteps) == true else { return false }
      (index, operation) = (index + 1, nil)
    }
    addNotes()
    if hasBranched {
      let uniqueName: String = history.branchIndex.uniqueName(name)
      try history.rename(uniqueName)
    }
    return true
  }

  /// Attaches the notes, joining those for the same step and keeping any note that a step already
  /// has.
  private mutating func addNotes() {
    let last: Int = history.step
    let texts: [Int: String] = Dictionary(
      notes.map { (min(commandStartSteps[$0.command] + $0.offset, last), $0.text) }
    ) { "\($0) \($1)" }
    for (step, text) in texts.sorted(by: <) where history.note(at: step) == nil {
      history.seek(step)
      // A note that is too long is left out.
      try? history.setNote(text)
    }
    history.seek(last)
  }

  private mutating func begin(_ command: Command) throws(CommandError) {
    commandStartSteps.append(history.step)
    operation = ResumableOperation(command, ignoring: history.breakpoints, onOwnWay: true)
    switch command {
    case .step, .run, .runUntil: return
    default: guard !hasBranched, history.step == history.end else { return }
    }
    // A branch cannot fork from its parent's last step, so extend the parent by one step first.
    let (step, now): (Int, Instant) = (history.step, history.world.now)
    _ = try history.performAndRecord(
      history.world.nextDue == nil ? .wait(from: now, to: now + Self.idleStep) : .step)
    history.seek(step)
  }
}
