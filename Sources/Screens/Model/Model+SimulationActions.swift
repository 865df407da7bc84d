internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Handles the key presses that change the simulation.
extension Model {
  /// Performs a command on the simulation and shows the outcome in an on-screen notice.
  @discardableResult
  mutating func performCommand(_ command: Command, explaining explanation: String? = nil) -> Bool {
    runToCompletion(PendingWork(command, explaining: explanation, in: history))
  }

  /// Performs the commands atomically: if one is rejected, none takes effect.
  @discardableResult
  mutating func performCommands(_ commands: [Command], explaining explanation: String? = nil)
    -> Bool
  {
    guard commands.count > 1 else { return performCommand(commands[0], explaining: explanation) }
    var updatedModel: Model = self
    for command in commands where !updatedModel.performCommand(command) {
      notice = updatedModel.notice
      return false
    }
    let firstCommandWork: PendingWork = PendingWork(commands[0], in: history)
    self = updatedModel
    playback.undoLog.record(from: firstCommandWork.startStep, in: history)
    showCommandNotice(commands.summary, explanation, firstCommandWork)
    return true
  }

  /// Shows a notice that names the commands performed.
  ///
  /// After a rewind, the notice also says whether the commands started a new history branch or
  /// repeated the steps of an existing one.
  mutating func showCommandNotice(
    _ commandsText: String, _ explanation: String?, _ work: PendingWork
  ) {
    var text: String = commandsText
    if isJustBeforeTask {
      text +=
        " (does not count; press \(display.isPlainMode ? "Enter" : keys.name(of: .continueOrPause)) to start the task)"
    }
    if history.branches.count > work.initialBranchCount {
      text += " (on a new branch, keeping the old one; \(otherBranchesHint))"
    } else if work.startedInPast, history.stepCount == work.initialStepCount {
      text += " (already on \(reference(toBranch: history.branch)))"
    }
    if let explanation { text += ": \(explanation)" }
    notice = Notice(text)
    notice?.repeatsEvent = text == commandsText
    reportBreakpoint()
  }

  // MARK: Requests

  /// Sends a new request from this client, the selected one, the one in question or the least busy.
  mutating func sendNewRequest(from sender: ClientID? = nil) {
    let clients = world.clients
    guard let first = clients.first else { return }
    let client =
      clients.min { lhs, rhs in
        (lhs.queue.count, lhs.outstandingRequest == nil ? 0 : 1, lhs.lastTimestamp.number)
          < (rhs.queue.count, rhs.outstandingRequest == nil ? 0 : 1, rhs.lastTimestamp.number)
      } ?? first
    performCommands(
      world.newRequests(of: [sender ?? cursor.client ?? clientInQuestion ?? client.id]))
  }

  /// Sends the request that a run or an outcome needs, which undo does not count as a command.
  mutating func sendAutomaticRequest(from sender: ClientID? = nil) {
    let earlierActivity: ActionLog.Activity? = actionLog.activity
    sendNewRequest(from: sender)
    actionLog.activity = earlierActivity ?? .automaticRequest
  }

  /// Starts a request every 300 ms and runs, or stops those requests.
  mutating func toggleTraffic() {
    guard world.loadInterval == nil else {
      performCommand(.load(every: nil), explaining: "the traffic stops")
      return
    }
    let hasStarted: Bool = performCommand(
      .load(every: .milliseconds(300)),
      explaining: display.isPlainMode
        ? nil : "press \(keys.name(of: .toggleLoad)) again to stop the traffic")
    if hasStarted, !display.isPlainMode { isRunning = true }
  }
}

extension World {
  /// The clients that wait for no result, without the administrator.
  var idleClients: [ClientID] {
    clients.filter { $0.outstandingRequest == nil && !$0.id.isAdministrator }.map(\.id)
  }

  /// Returns a notice for a command that acts on one message but matches several; otherwise nil.
  func remarkOnOtherMatchingMessages(_ command: Command) -> String? {
    guard case (let action, .described(let pattern))? = command.messageAction else { return nil }
    let matchingMessages: [Envelope] = inFlightMessages(matching: pattern, for: action)
    guard matchingMessages.count > 1 else { return nil }
    return
      "took 1 of \(matchingMessages.count) copies, the one to \(matchingMessages[0].to); `\(Command.each(action, pattern).text)` takes all"
  }
}
