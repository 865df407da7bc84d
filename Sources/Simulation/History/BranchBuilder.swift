package import PBFT

/// Performs prepared commands on a new branch, in increments and in a copy of a history.
///
/// It follows the steps that the history already has, and branches where the commands first differ.
package struct BranchBuilder: Sendable {
  package private(set) var history: History

  private let commands: [Command]
  private let notes: [StepNote]
  private let name: String
  private let branchCount: Int
  /// The step before each command that has been started.
  private var starts: [Int] = []
  private var index: Int = 0
  private var operation: ResumableOperation?

  /// The wait by which a branch without pending events is extended.
  package static let idleStep: Duration = .milliseconds(1)

  /// A note for a step, counted from the start of one of the commands.
  package struct StepNote: Hashable, Sendable {
    package let text: String
    package let command: Int
    package let offset: Int

    package init(_ text: String, command: Int, offset: Int) {
      (self.text, self.command, self.offset) = (text, command, offset)
    }
  }

  /// Starts at a step of the present line; a number is added to the name if it is taken.
  package init(
    _ commands: [Command], notes: [StepNote] = [], named name: String, from step: Int,
    of history: History
  ) {
    (self.history, branchCount) = (history, history.branches.count)
    (self.commands, self.notes, self.name) = (commands, notes, name)
    self.history.seek(step)
  }

  private var hasBranched: Bool { history.branches.count > branchCount }

  /// Continues for at most `steps` steps, and returns whether it is done.
  ///
  /// - Throws: `CommandError` if the history is full.
  package mutating func proceed(for steps: Int) throws(CommandError) -> Bool {
    var left: Int = steps
    while index < commands.count {
      guard left > 0 else { return false }
      if operation == nil { try begin(commands[index]) }
      left -= 1
      guard try operation?.proceed(in: &history, for: &left) == true else { return false }
      (index, operation) = (index + 1, nil)
    }
    addNotes()
    if hasBranched {
      let free: String = history.branchIndex.free(name)
      try history.rename(free)
    }
    return true
  }

  /// Notes for one step are joined, and a step that has a note already keeps it.
  private mutating func addNotes() {
    let last: Int = history.step
    let texts: [Int: String] = Dictionary(
      notes.map { (min(starts[$0.command] + $0.offset, last), $0.text) }
    ) { "\($0) \($1)" }
    for (step, text) in texts.sorted(by: <) where history.note(at: step) == nil {
      history.seek(step)
      // A note that is too long is left out.
      try? history.setNote(text)
    }
    history.seek(last)
  }

  private mutating func begin(_ command: Command) throws(CommandError) {
    starts.append(history.step)
    operation = ResumableOperation(command, ignoring: history.breakpoints, onOwnWay: true)
    switch command {
    case .step, .run, .runUntil: return
    default: guard !hasBranched, history.step == history.end else { return }
    }
    // A branch can only start where another continues, so the old one gets one more step.
    let (step, now): (Int, Instant) = (history.step, history.world.now)
    _ = try history.performAndRecord(
      history.world.nextDue == nil ? .wait(from: now, to: now + Self.idleStep) : .step)
    history.seek(step)
  }
}
