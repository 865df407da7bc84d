internal import AttackExplanations
internal import Search
internal import Simulation

/// Adds an attack to the history, and then the same moves with the disabled rules enabled.
struct AttackRecorder: Sendable {
  let summary: String
  private let explanation: AttackExplanation
  private let startStep: Int
  private var builder: BranchBuilder
  /// The last step of the attack, once it is recorded.
  private var attackEnd: Moment?

  init(_ attack: Attack, named name: String, summary: String, in history: History) {
    (self.summary, startStep) = (summary, history.step)
    explanation = AttackExplanation(attack, from: history.world)
    builder = BranchBuilder(
      attack.commands, notes: explanation.sentences, named: .chosen(name), from: history.step,
      of: history)
  }

  var step: Int { builder.history.step }

  /// Records some steps; the last call returns the report, and the history at the attack's end.
  mutating func record(maxSteps: Int) throws(CommandError) -> (
    report: SearchCommandRunner.Report, history: History
  )? {
    guard try builder.build(maxSteps: maxSteps) else { return nil }
    var history: History = builder.history
    var report: SearchCommandRunner.Report = SearchCommandRunner.Report(
      summary: summary, lines: explanation.linesBelowPicture, describesAttack: true,
      overlap: explanation.overlap)
    var controlText: String = ""
    if let cause = explanation.cause {
      guard let attackEnd else {
        attackEnd = Moment(branch: history.branch, step: history.step)
        builder = BranchBuilder(
          cause.controlCommands, named: .chosen("with-rule"), from: cause.forkStep, of: history)
        return nil
      }
      report.offer = .cause(
        SearchResultWindow.Cause(
          step: cause.step, node: cause.node,
          lineIndex: explanation.introduction.count + cause.sentenceIndex,
          controlBranch: history.branch))
      controlText =
        " The branch \(history.branches[history.branch].name) has the same moves with the rule."
      history.go(to: attackEnd.branch, step: attackEnd.step)
    }
    report.lines.append(
      "This is step \(history.step) of the branch \(history.branches[history.branch].name). "
        + "To step through it, type `goto \(startStep)` and then `next note`." + controlText)
    return (report, history)
  }
}
