internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The prompt or window that is drawn over the current tab.
enum Overlay: Sendable {
  case prompt
  case window(any Window)
}

/// Opening and closing windows.
extension Model {
  package var isPromptOpen: Bool { if case .prompt = overlay { true } else { false } }

  var window: (any Window)? {
    get { if case .window(let window) = overlay { window } else { nil } }
    set { setOverlay(newValue.map(Overlay.window)) }
  }

  /// Whether a window or the prompt is drawn over the tab.
  var isTabCovered: Bool { overlay != nil }

  package var hasWindow: Bool { window != nil }

  /// Whether keys reach the tab, because no prompt, window or open outcome takes them first.
  var tabTakesKeys: Bool { !isTabCovered && !presentation.isOutcomeOpen }

  /// Closes the prompt, the window or the outcome that takes the keys.
  mutating func returnToTab() { setOverlay(nil) }

  /// Runs `body` on the open window, and then performs the actions that `body` requested through
  /// its `ActionContext`.
  mutating func updateWindow(_ body: (inout any Window, inout ActionContext) -> Void)
    throws(InputRefusal)
    -> UpdateEffect
  {
    guard var openWindow = window else { return .none }
    return try withContext { model, context in
      body(&openWindow, &context)
      model.window = openWindow
    }
  }

  /// Returns whether the open window, or else the open outcome, has used a key.
  mutating func offerToWindowOrOutcome(_ key: Key, _ context: inout ActionContext) -> Bool {
    guard var openWindow = window else {
      return openOutcome?.handle(keys.defaultKey(key), &context) ?? false
    }
    defer { window = openWindow }
    return openWindow.handle(openWindow.receivesRawKeys ? key : keys.defaultKey(key), &context)
  }

  /// Opens `newWindow`; if a window of the same type is already open, closes that window instead.
  mutating func toggle<Kind: Window>(_ newWindow: Kind) {
    window = window is Kind ? nil : newWindow
  }

  /// Opens the command prompt with `text` already typed.
  mutating func openPrompt(_ text: String) {
    prompt = Prompt()
    prompt.replace(with: text)
    setOverlay(.prompt)
  }

  /// Opens the command prompt with a whole command, whose arguments the user may type over.
  package mutating func openPrompt(example: String) {
    openPrompt(example)
    prompt.isExample = true
  }

  /// Pauses, and opens the prompt with a command that the program suggests, and with its reason.
  package mutating func suggest(_ command: String, because reason: String) {
    isRunning = false
    notice = nil
    openPrompt(example: command)
    prompt.reason = reason
  }

  mutating func openActionsMenu() throws(InputRefusal) {
    let menu: ActionsMenu = ActionsMenu(self)
    guard !menu.availableActions(in: world).isEmpty else {
      throw InputRefusal(
        selection.copies.first.map(notInFlightReason)
          ?? "\(selection.name) is selected, and has no actions")
    }
    window = menu
    suspendRun()
  }

  /// Shows the evidence for an open outcome, or else opens or closes the Why window.
  mutating func explainProgress() {
    guard let openOutcome else {
      selectRecipientOfSelectedMessage()
      return toggleWhyWindow()
    }
    if window is EvidenceWindow {
      toggleWhyWindow(about: openOutcome.shown.explainedSequence)
    } else {
      window = EvidenceWindow()
    }
  }

  /// Opens or closes the Why window, which explains a replica's progress.
  ///
  /// There is little to explain about a crashed replica, so a running one is selected instead, if
  /// there is one. The user can select the crashed replica again by pressing its number.
  private mutating func toggleWhyWindow(about sequence: SequenceNumber? = nil) {
    if window is WhyWindow { return returnToTab() }
    if let client = cursor.client, sequence == nil {
      return toggle(QueryWindow(query: .client(client)))
    }
    if let sequence {
      if !world.correctReplicas.contains(replica) {
        cursor.replica = world.correctReplicas.first ?? replica
      }
      return window = WhyWindow(cell: PhaseGridCell(sequence, at: replica, in: world))
    }
    if world.isCrashed(replica), cursor.sequence == nil,
      let runningReplica = world.machines.first(where: { !world.isCrashed($0) })
    {
      notice = Notice("\(replica) has crashed, so the window shows \(runningReplica)")
      cursor.replica = runningReplica
    }
    var cell: PhaseGridCell = initialGridCell
    let ownWait: Wait? = Diagnosis(
      .goals([.phase(cell.milestone, cell.sequence, at: replica)]), of: world
    ).waits.first
    cell.defersToCluster =
      cursor.sequence == nil && (ownWait?.isUnderWay == true || !world.members.contains(replica))
      && Diagnosis(of: world).waits.first?.causes.isEmpty == false
    window = WhyWindow(cell: cell)
  }

  /// The sequence number and phase that a newly opened `WhyWindow` explains.
  ///
  /// If the replica has finished the sequence number in progress, it explains the next one.
  private var initialGridCell: PhaseGridCell {
    let n: SequenceNumber = Scene(self).focus.sequenceToInspect
    if n == cursor.sequence || n == world.sequenceInViolation || n > world.lastExecuted(of: replica)
    {
      return PhaseGridCell(n, at: replica, in: world)
    }
    return PhaseGridCell(for: replica, in: world)
  }

  /// Opens the Values window, which lists the selected replica's variables.
  ///
  /// The cursor starts on the row of the sequence number that the user was inspecting, if there is
  /// such a row.
  mutating func openValuesWindow() {
    let n: SequenceNumber? = (window as? WhyWindow)?.cell.sequence ?? cursor.sequence
    let expressions: [WatchExpression] = ValuesWindow.expressions(of: replica, in: world)
    window = ValuesWindow(
      selectedItemIndex: expressions.firstIndex { $0.quantity == n.map { .phase($0) } } ?? 0)
  }

  /// Opens or closes a window that compares the current timeline branch with another branch.
  ///
  /// The user can select the other branch on the Timeline tab. The default is the current branch's
  /// parent, or the newest branch if there is no parent.
  mutating func toggleBranchComparison() throws(InputRefusal) {
    if window is BranchComparisonWindow { return returnToTab() }
    guard history.branches.count > 1 else {
      throw InputRefusal(
        "there is only one branch; go back, do something different, "
          + "then press \(keys.name(of: .compareBranches)) to compare"
      )
    }
    let selectedBranch: Int = (tabs[tab] as? TimelineTab)?.selectedBranch ?? history.branch
    // An attack is followed by a branch with the same moves and the rule enabled.
    let controlBranch: Int? = history.branches.indices.first {
      $0 == history.branch + 1 && history.enabledRuleCount(on: $0, afterLeaving: history.branch) > 0
    }
    let fallbackBranch: Int =
      controlBranch ?? history.branches[history.branch].parent ?? history.branches.count - 1
    (window, isRunning) = (
      BranchComparisonWindow(
        otherBranch: selectedBranch == history.branch ? fallbackBranch : selectedBranch), false
    )
  }
}
