internal import Language
internal import Scenarios
internal import Simulation

/// Chooses the notice after a user's command, wherever the command came from.
extension Model {
  /// Returns the part of the notice that depends on the state before the command.
  func remark(before input: UserCommand) -> String? {
    guard let first = input.commands.first else { return nil }
    let warning = history.warning(before: .command(first))
    switch input {
    case .chosen(let commands, let explanation):
      guard commands.count == 1 else { return explanation }
      return warning ?? explanation ?? world.remarkOnOtherMatchingMessages(first)
    case .typed: return warning ?? world.remarkOnOtherMatchingMessages(first)
    case .question(let plan):
      let keepsRunning = playback.isSuspended || isRunning
      return warning ?? plan.remark ?? (keepsRunning ? nil : hint(.outcome))
    case .setUp(let setUp): return display.isPlainMode ? setUp.sentences[0] : nil
    case .opening: return nil
    }
  }

  /// Returns the notice for a command that has just been applied.
  func notice(after started: StartedCommand) -> Notice? {
    switch started.input {
    case .typed(let commands) where commands.count > 1:
      // Both front ends list the commands already, to show how they have read the line.
      let hasBranched = history.branches.count > started.start.branchCount
      return hasBranched ? Notice("on a new branch, keeping the old one") : nil
    case .setUp(let setUp) where setUp.isChoice:
      // The deliveries are of no interest, and their notice would take a row from the fates.
      return nil
    case .setUp(let setUp):
      let more = setUp.commands.count > 1 ? "; and \(setUp.commands.count - 1) more" : ""
      return notice(naming: setUp.name?.text ?? setUp.commands[0].text + more, started)
    case .opening(_, let announcement): return Notice(announcement)
    case .chosen, .typed, .question: return notice(naming: started.input.commands.summary, started)
    }
  }

  /// After a rewind, the notice also says whether the commands started a branch or repeated one.
  private func notice(naming commands: String, _ started: StartedCommand) -> Notice {
    if let breakpointNotice { return breakpointNotice }
    var additions: [String] = []
    if isJustBeforeTask {
      let key = display.isPlainMode ? "Enter" : keys.name(of: .continueOrPause)
      additions.append(" (does not count; press \(key) to start the task)")
    }
    if history.branches.count > started.start.branchCount {
      additions.append(" (on a new branch, keeping the old one; \(otherBranchesHint))")
    } else if started.start.isInPast, history.stepCount == started.start.stepCount {
      additions.append(" (already on \(reference(toBranch: history.branch)))")
    }
    if let remark = started.remark { additions.append(": \(remark)") }
    var notice = Notice(commands + additions.joined())
    notice.repeatsEvent = additions.isEmpty
    return notice
  }
}

extension World {
  /// Returns a notice for a command that acts on one message but matches several; otherwise nil.
  fileprivate func remarkOnOtherMatchingMessages(_ command: Command) -> String? {
    guard case (let action, .described(let pattern))? = command.messageAction else { return nil }
    let matchingMessages: [Envelope] = inFlightMessages(matching: pattern, for: action)
    guard matchingMessages.count > 1 else { return nil }
    return
      "took 1 of \(matchingMessages.count) copies, the one to \(matchingMessages[0].to); `\(Command.each(action, pattern).text)` takes all"
  }
}
